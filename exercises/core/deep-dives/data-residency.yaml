title: Logging in far from home
topic: region-loss
defaults:
  rttMs: 250
vary:
  rttMs: [180, 220]
opening: A customer from India logs in while in the US, and their data may be stored only in India. How do you find their home from an email address, and where are the password and the code checked?
hint: A one-time code must work only once, worldwide. Which region can check that, and what may the others know?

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
    unfit: Each region needs the key, so the data is in effect stored abroad. And a one-time code would work once in each region.

  - id: geo
    name: Routing by location
    says: GeoDNS sends each customer to the nearest region, and each region keeps and checks only the accounts that were opened there.
    unfit: GeoDNS sends the traveler to the US region, which doesn't have their account.

probes:
  - id: hash
    ask: Why isn't a plain SHA-256 of the address good enough for the directory?
    right: A thief can hash a list of likely addresses and compare.
    wrong:
      - text: With 60 million addresses, some hashes will collide.
        note: With 256 bits, a collision among 60 million hashes is practically impossible.
      - text: It needs a random salt for each row, like a password.
        note: With a random salt, you can't look up an address.
      - text: Similar addresses give hashes that are close together.
        note: One changed letter changes the whole hash.
    hint: How hard is it to guess people's email addresses?
    because: Addresses are easy to guess, so a plain hash hides little. With a keyed hash (HMAC), the table is useless without the key, although it's still personal data.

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
        note: The password hash is only in India, so the US can't check it.
      - text: The US and Europe decide it, as a majority.
        note: Neither the US nor Europe has this account.
      - text: The US uses what it cached at the last login.
        note: That cache would be personal data abroad.
    hint: What would another region need to know?
    because: Only India may have the data that checks a login, so no other region can step in. Any redundancy has to be inside India.

  - id: guesses
    ask: Suppose each of three regions allowed ten wrong six-digit codes by itself. An attacker has the passwords of {rttMs * 2000} accounts. About how many do they break into?
    number: rttMs * 2000 * 30 / 1000000
    hint: Work out the chance for one account.
    because: The attacker gets 30 guesses for each account, and breaks into about {answer}. One counter in the home region would cut that to a third.

  - id: once
    ask: The same valid code reaches two servers in the home region at once. What lets only one in?
    right: An update of the account that requires the code to be unused.
    wrong:
      - text: A consistent read of the account before the write.
        note: Both servers would read that the code is unused, and both would accept it.
      - text: The code's lifetime of only thirty seconds.
        note: Both requests arrive within those thirty seconds.
      - text: An idempotency key on each of the requests.
        note: An attacker who copied the code would just send a different key.
    hint: Both servers can read the account before either one writes to it.
    because: A conditional update checks the code and marks it as used in one step, so only one server succeeds.

  - id: logs
    ask: The US only forwards these logins. Where is it most likely to store personal data anyway?
    right: In the gateway's request logs and traces.
    wrong:
      - text: In the public keys that verify India's tokens.
        note: Those keys say nothing about any customer.
      - text: In its counters of logins for each region.
        note: Those counters are totals, with no customer's data in them.
      - text: In the CDN's copy of the login page.
        note: The login page is the same for everyone.
    hint: What does a server write down about each request, even if it only forwards it?
    because: Logs and traces record addresses and request bodies unless you stop them. Residency rules cover those too, so redact before anything is written.

references:
  - title: "OWASP: Multifactor Authentication Cheat Sheet, on single-use codes and limits on attempts"
    url: https://cheatsheetseries.owasp.org/cheatsheets/Multifactor_Authentication_Cheat_Sheet.html
  - title: "OWASP: Logging Cheat Sheet, on keeping personal data out of logs"
    url: https://cheatsheetseries.owasp.org/cheatsheets/Logging_Cheat_Sheet.html
