title: Logging in far from home
topic: region-loss
defaults:
  rttMs: 250
vary:
  rttMs: [180, 220]
opening: A customer from India logs in while in the US, and their data may be stored only in India. How do you find their home region from an email address, and where are the password and the one-time code checked?
hint: Which region can check that a code is used only once?

approaches:
  - id: directory
    name: A pseudonymous directory
    says: Each region has a directory that maps a keyed hash of the address to its home region. I forward the login there to be checked.
    when: This is the default. Only travelers wait for a round trip to another region. You manage the hash's secret key, and the directory needs legal approval.
    probes: [hash, latency, home-down, guesses, once, logs, unknown-address]

  - id: ask-all
    name: Asking every region
    says: A region that doesn't know the address asks the other two, and forwards the login to the one that has the account. It stores nothing.
    when: Right when nothing at all may be stored abroad. Each login with an unknown address causes a lookup in every region.
    probes: [latency, once, home-down, guesses, logs, stuffing, unknown-address]

  - id: replicate
    name: Encrypted replicas
    says: I replicate the accounts to all regions in encrypted form, so that the nearest one can check the password and the code.
    unfit: Each region could decrypt its copy, so the data is in effect stored abroad. And a one-time code would work once in each region.

  - id: geo
    name: Routing by location
    says: GeoDNS sends each customer to the nearest region, and each region keeps and checks only the accounts that were opened there.
    exposedBy: Which region does the traveler reach, and what does it know about them?
    unfit: GeoDNS sends the traveler to the US region, which doesn't have their account.

probes:
  - id: hash
    ask: A worldwide directory maps email addresses to home regions, and has to hide the addresses. Why isn't a plain SHA-256 of each good enough?
    right: An attacker who steals the directory can run a dictionary attack, by hashing likely addresses and comparing.
    wrong:
      - text: With 60 million addresses, some hashes will collide.
        note: With 256 bits, a collision among 60 million hashes is practically impossible.
      - text: It needs a random salt for each row, like a password.
        note: You'd have to find the row to get its salt, so you couldn't look up an address.
      - text: Similar addresses give hashes that are close together.
        note: One changed letter changes the whole hash.
    hint: How hard is it to guess people's email addresses?
    because: Email addresses are easy to guess, and anyone can compute a plain hash. With a keyed hash (HMAC), a thief would need the key too.

  - id: latency
    ask: You forward a login to its home region, a round trip of {rttMs} ms away. The password and the code are separate requests, and each opens a new connection with TCP and TLS 1.3. How many ms does that add?
    number: rttMs * 6
    unit: ms
    hint: Each handshake takes a round trip before the request does.
    because: TCP, TLS and the request itself each take a round trip, and you do that twice, which makes {answer} ms.

  - id: home-down
    ask: A traveler whose data may be stored only in India logs in from the US, and India is unreachable. What happens?
    right: The login fails until India is reachable again.
    wrong:
      - text: The US checks it, and reconciles the code later.
        note: The password hash is only in India, so the US can't check it.
      - text: The US and Europe decide it, as a majority.
        note: Neither of them has this account's data, so they have nothing to check the login against.
      - text: The US uses what it cached at the last login.
        note: That cache would store the traveler's data in the US, which isn't allowed.
    hint: What would another region need to know?
    because: Only India may have the data that checks a login, so no other region can step in. Any redundancy has to be inside India.

  - id: guesses
    ask: Suppose each of three regions allowed ten wrong six-digit codes by itself. An attacker has the passwords of {rttMs * 2000} accounts. About how many do they break into?
    number: rttMs * 2000 * 30 / 1000000
    hint: Work out the chance for one account.
    because: Three regions allow 30 guesses out of a million codes for each account, so the attacker breaks into about {answer}.

  - id: once
    ask: The same valid one-time code reaches two servers at once. What lets only one of the logins in?
    right: A conditional update on the account, which succeeds only if the code is still unused.
    wrong:
      - text: A consistent read of the account before the write.
        note: Both servers would read that the code is unused, and both would accept it.
      - text: The code's lifetime of only thirty seconds.
        note: Both requests arrive within those thirty seconds.
      - text: An idempotency key on each of the requests.
        note: An attacker who copied the code would just send a different key.
    hint: Both servers can read before either one writes.
    because: A conditional update checks the code and marks it as used in one step, so only one server succeeds.

  - id: logs
    ask: The US region only forwards Indian customers' logins to India. Where is it most likely to store their personal data anyway?
    right: In the gateway's request logs and traces.
    wrong:
      - text: In the public keys that verify India's tokens.
        note: Those keys say nothing about any customer.
      - text: In its counters of logins for each region.
        note: Those counters are totals, with no customer's data in them.
      - text: In the CDN's copy of the login page.
        note: The login page is the same for everyone.
    hint: What does a server write down about each request?
    because: Logs and traces can record email addresses and request bodies, even for forwarded requests. So redact those before anything is written.

  # Only for interviews that have stopped at it.
  - id: directory-size
    ask: Each region keeps a directory of all 60 million customers. Suppose an entry takes {rttMs / 5} bytes, and you keep two versions while you rotate the hash's key. How many GB is that in one region?
    number: 0.06 * rttMs / 5 * 2
    unit: GB
    hint: During a rotation, each customer has two entries.
    because: That's {answer} GB, so the directory fits into one server's memory, and a lookup needs no other region.

  - id: stuffing
    ask: A bot tries {rttMs * 20} unknown addresses a second in each of the three regions. A region asks both others about every address that it doesn't know. How many lookups a second are there in all, including the local ones?
    number: rttMs * 20 * 9
    unit: /s
    hint: Count the regions that look up one attempt.
    because: Each attempt is looked up in all three regions, which makes {answer} a second. So limit attempts before you ask the other regions.

  - id: unknown-address
    ask: A login with an unknown address and one with a wrong password get the same error message. How can an attacker still find out who banks with you?
    right: From the response times, which is a timing attack.
    wrong:
      - text: From the region that GeoDNS sends them to.
        note: DNS answers before the attacker has typed any address.
      - text: From the certificate of the login page.
        note: The certificate is the same for every visitor.
      - text: From the salt of the stored password hash.
        note: The salt never leaves the server.
    hint: Think of the work that only a real account causes.
    because: A login to a real account takes longer, because you hash the password, and may forward the login to its home region. So delay all failed logins to about the same duration.

references:
  - title: "OWASP: Multifactor Authentication Cheat Sheet, on single-use codes and limits on attempts"
    url: https://cheatsheetseries.owasp.org/cheatsheets/Multifactor_Authentication_Cheat_Sheet.html
  - title: "OWASP: Logging Cheat Sheet, on keeping personal data out of logs"
    url: https://cheatsheetseries.owasp.org/cheatsheets/Logging_Cheat_Sheet.html
