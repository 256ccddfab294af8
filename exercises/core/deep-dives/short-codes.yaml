title: Generating short codes
topic: data-modeling
defaults:
  links: 12000000000
  block: 10000
vary:
  links: [7000000000, 35000000000]
  block: [50000, 200000]
opening: Many servers create links at once, and you'll have billions of them. How does each link get a short code that no other link has?
hint: Can you rule out a collision, or do you have to detect it?

approaches:
  - id: random
    name: A random code and a conditional insert
    says: I draw seven random base62 characters, and insert the link only if that code is free. On a collision, I draw again.
    when: This is the default. It needs no counter, and one code reveals nothing about the others. One place has to decide whether a code is free.
    probes: [collisions, two-regions, claim, guessing, alias, birthday]

  - id: counter
    name: A counter in base62
    says: Each server reserves a range of numbers from a durable counter, and encodes the next one in base62 for each new link.
    when: Right for the shortest codes, with no retries. Anyone can find every link by counting up, unless you encrypt the number.
    probes: [enumerate, counter-failover, guessing, alias]

  - id: pool
    name: A key generation service
    says: A service generates unique random codes in advance. Servers claim them in batches, and use one for each new link.
    when: Right when creation must never retry. It's one more service, and it has to record durably that a batch is taken before a server uses those codes.
    probes: [counter-failover, alias, guessing, birthday]

  - id: hash-check
    name: A hash, with a check for collisions
    says: I take seven characters of the URL's hash, and insert if absent. If another URL has that code, I add a salt and try again.
    when: Right when equal URLs should share a link. The hashes of different URLs collide as often as random codes do.
    probes: [collisions, claim, two-regions, guessing, alias, birthday]

  - id: hash
    name: A truncated hash
    says: I hash the URL with SHA-256, and store the link under the first seven characters, so servers need no check or coordination.
    exposedBy: Two different URLs get the same seven characters. Where does the first link lead now?
    unfit: Seven characters are too few to keep billions of URLs apart. Millions get a code that's taken, and overwrite another user's link.

  - id: check-first
    name: A random code and a lookup
    says: I generate a random code, and look it up to see whether it's taken. If it isn't, I save the link with a plain write.
    exposedBy: Two servers draw the same code, and look it up at the same moment. What happens next?
    unfit: Both find the code free, and the second write replaces the first link. The check and the write have to be one step.

probes:
  - id: collisions
    ask: Seven characters give 3.5 trillion codes, and {links} are taken. Of the next million new links, how many collide on their first try?
    number: links / 3500000
    hint: What share of the codes is taken?
    because: One code in {3500000000000 / links} is taken, so about {answer} links need a second try. That's too many to ignore.

  # Only for interviews that have stopped at it.
  - id: wasted
    ask: Take a fleet of 40 servers. Each takes {block} codes at a time, and forgets the rest when it restarts, once a day. About how many codes are wasted in a year?
    number: 40 * block / 2 * 365
    hint: On average, how much of a batch is left?
    because: Each restart wastes half a batch on average, which adds up to about {answer} codes a year. Seven characters give you trillions, so that's harmless.

  - id: two-regions
    ask: Two regions create links, and replicate asynchronously. How do the codes stay unique?
    right: Give each region its own set of first characters for its codes.
    wrong:
      - text: Use a conditional insert in each region's replica.
        note: Each region checks only its own copy, so both can insert the same code.
      - text: Let the earlier link win when the regions sync.
        note: By then, the later link's owner has shared a code that now leads to a stranger's page.
      - text: Look the code up in the other region first.
        note: Both regions can look, find nothing, and then insert the same code.
    hint: A region can check only its own copy.
    because: The two regions then never generate the same code, so each needs only a local check, even during a partition.

  - id: claim
    ask: An insert times out. You send it again, and the store says that the code is taken. What do you do?
    right: Read the row that has the code, since it may be from my own first attempt.
    wrong:
      - text: Return the code, since a collision is so unlikely.
        note: When a collision does happen, your user gets a stranger's link.
      - text: Write it once more, this time without the condition.
        note: That could overwrite another user's link.
      - text: Delete the row, and start over with a new code.
        note: That row may belong to another user.
    hint: Who could have taken that code just now?
    because: Your first insert may have succeeded before it timed out. If the row is yours, return its code, and otherwise try another.

  - id: enumerate
    ask: Your codes come from a counter, so a scraper finds every link by counting up. How do you stop that, with codes that stay short and can't collide?
    right: Encrypt the counter's value with a secret key, using a format-preserving cipher whose output is as long as its input.
    wrong:
      - text: Hash the number, and keep the first seven characters.
        note: Two numbers can have hashes that start with the same seven characters.
      - text: Shuffle the base62 alphabet, and keep it secret.
        note: Consecutive codes still differ only in the last character, so the scraper soon works out your alphabet.
      - text: Switch from the counter to Snowflake IDs.
        note: Those take up to 11 characters, and start with a timestamp, so they're still guessable.
    hint: You need a one-to-one mapping that outsiders can't compute.
    because: Different numbers encrypt to different codes, so they can't collide. Without the key, the scraper can't tell which code comes next.

  - id: counter-failover
    ask: A store hands out batches of unused codes to servers, and fails over to an asynchronous replica. What's the danger?
    right: Two servers can get the same batch, and issue duplicate codes.
    wrong:
      - text: One batch can be skipped and never used.
        note: A lagging replica knows of fewer batches, not more, so it wouldn't skip one.
      - text: Redirects fail until the replica is promoted.
        note: A redirect only looks up an existing link, so it doesn't need that store.
      - text: Servers lose the batches that they hold.
        note: The servers keep their batches in their own memory.
    hint: What if the replica missed the last claim?
    because: The replica may not know that the last batch was handed out, and hand it out again. So wait until the replica has recorded a batch as taken before you give that batch to a server.

  - id: guessing
    ask: Say {links} links are scattered over 3.5 trillion codes. A scanner tries 100 codes a second. How many real links does it find in an hour?
    number: links / 3500000000000 * 360000
    hint: Each try succeeds with the share of codes that are taken.
    because: The scanner makes 360,000 tries an hour, and about {answer} hit a link. So give private links longer codes.

  - id: alias
    ask: Users may now choose their own codes. How do you keep those from clashing with generated ones?
    right: Store custom and generated codes under the same unique constraint, and handle the conflict when an insert fails.
    wrong:
      - text: Check that a chosen code is free, and trust the generated ones.
        note: The generator may later produce a code that a user has chosen, and overwrite that link.
      - text: Keep chosen codes in a second table that redirects read first.
        note: A user could then choose an existing link's code, and take over its redirects.
      - text: Test each chosen code against a Bloom filter on the local server.
        note: Each server's filter misses what the others just added, so two can accept the same code.
    hint: Either the user or the generator can get to a code first.
    because: With one unique key, whichever insert comes second is refused. The generator then moves on to another code, or the user is asked to choose again.

  - id: birthday
    ask: With 3.5 trillion possible codes, drawn at random, when do you expect the first duplicate?
    right: After a few million codes.
    wrong:
      - text: After a few billion codes.
        note: By then, one draw in a thousand collides, so the first duplicate came long before.
      - text: After about a trillion codes.
        note: By then, over a quarter of all draws collide, so the first duplicate came long before.
      - text: After about 50,000 codes.
        note: Those codes make about a billion pairs, and each pair matches only once in 3.5 trillion.
    hint: Count pairs of codes.
    because: Any two codes can match, and a few million codes make trillions of pairs. That's the birthday paradox.

references:
  - title: "The System Design Primer: Design Pastebin.com (or Bit.ly), on base62 codes and checking for duplicates"
    url: https://github.com/donnemartin/system-design-primer/blob/master/solutions/system_design/pastebin/README.md
