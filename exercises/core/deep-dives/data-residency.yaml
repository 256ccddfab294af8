title: Logging in far from home
topic: region-loss
defaults:
  rttMs: 250
vary:
  rttMs: [180, 220]
opening: A customer from India logs in while in the US, and their data may be stored only in India. How do you find their home from an email address, and where are the password and the code checked?
hint: A code works once, worldwide. How many places may decide that, and what may the others know?

approaches:
  - id: directory
    name: A pseudonymous directory
    says: Each region has a directory from a keyed hash of the address to its home. I forward the login there, and the home decides.
    when: The default. Only travelers pay a round trip. You manage a key, and the directory needs legal approval.
    probes: [hash, latency, home-down, guesses, once, logs]

  - id: ask-all
    name: Asking every region
    says: A region that doesn't know the address asks the other two, and forwards the login to the one that does. It stores nothing.
    when: Right when nothing at all may be stored abroad. Each unknown address loads every region.
    probes: [latency, once, home-down, guesses, logs]

  - id: replicate
    name: Encrypted replicas
    says: I replicate the accounts to all regions in encrypted form, so that the nearest one can check the password and the code.
    unfit: Each region needs the key, so the data is stored abroad. And a code works once in each region.

  - id: geo
    name: Routing by location
    says: GeoDNS sends each customer to the nearest region, and each region keeps and checks only the accounts that were opened there.
    unfit: The traveler reaches the US, which has never heard of them.

probes:
  - id: hash
    ask: Why isn't a plain SHA-256 of the address good enough for the directory?
    right: A thief can hash a list of likely addresses and compare.
    wrong:
      - text: With 60 million addresses, some hashes will collide.
        note: Not with 256 bits.
      - text: It needs a random salt for each row, like a password.
        note: How would you then find the row?
      - text: Similar addresses give hashes that are close together.
        note: One changed letter changes the whole hash.
    hint: How many plausible addresses are there?
    because: An HMAC with a protected key makes the table useless by itself. It's still pseudonymous, not anonymous.

  - id: latency
    ask: The home is a round trip of {rttMs} ms away. The password and the code are separate requests, and each opens a new connection with TCP and TLS 1.3. How many ms do the crossings add in total?
    number: rttMs * 6
    unit: ms
    hint: Each handshake takes a round trip before the request does.
    because: Six round trips take {answer} ms. Warm connections between regions cut that to two.

  - id: home-down
    ask: India is unreachable from the US. What happens to the traveler's login?
    right: The US refuses it until India is back.
    wrong:
      - text: The US checks it, and reconciles the code later.
        note: Against which password hash?
      - text: The US and Europe decide it, as a majority.
        note: Neither has the account.
      - text: The US uses what it cached at the last login.
        note: That cache would be personal data abroad.
    hint: What would another region need to know?
    because: For a bank, refusing is the safe side. Redundancy has to be inside the home's borders.

  - id: guesses
    ask: Suppose each of three regions allowed ten wrong six-digit codes by itself. An attacker has the passwords of {rttMs * 2000} accounts. About how many do they break into?
    number: rttMs * 2000 * 30 / 1000000
    hint: Work out the chance for one account.
    because: About {answer}, three times as many as with one counter at home.

  - id: once
    ask: The same valid code reaches two servers in the home region at once. What lets only one in?
    right: An update of the account that requires the code to be unused.
    wrong:
      - text: A consistent read of the account before the write.
        note: Both read that it's unused.
      - text: The code's lifetime of only thirty seconds.
        note: Both are within it.
      - text: An idempotency key on each of the requests.
        note: The thief chooses a different key.
    hint: One region still has many servers.
    because: The check and the write are one step, which also enforces the limit on wrong codes.

  - id: logs
    ask: The US only forwards these logins. Where is it most likely to store personal data anyway?
    right: In the gateway's request logs and traces.
    wrong:
      - text: In the public keys that verify India's tokens.
        note: Those say nothing about a customer.
      - text: In its counters of logins for each region.
        note: Those are totals.
      - text: In the CDN's copy of the login page.
        note: That's the same for everyone.
    hint: What gets written without anyone designing it?
    because: Residency covers logs, queues and backups too. Redact before anything is written.
