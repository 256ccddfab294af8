title: Sessions without a central check
topic: region-loss
defaults:
  tokenMinutes: 10
vary:
  tokenMinutes: [5, 20]
opening: Three regions check 300,000 requests a second. How does a server know that a user is signed in, so that losing a region signs no one out, and "Sign me out everywhere" works within a minute?
hint: A check that asks no one is fast, but doesn't hear about a sign-out. What has to reach each region?

approaches:
  - id: deny-list
    name: Signed tokens and a revocation list
    says: Servers verify signed tokens that last minutes, against a small list of revocations. Refreshes use sessions that are replicated everywhere.
    when: The default. Requests need no store, but you run a pipeline for revocations.
    probes: [refreshes, list-entry, cut-off, list-size, resurrect, keys]

  - id: short-tokens
    name: Very short tokens
    says: Servers verify signed tokens that last well under a minute. Each refresh checks the session, which is replicated to all regions.
    when: Right when you want one mechanism. Refreshes approach the rate of requests.
    probes: [refreshes, cut-off, resurrect, list-size, keys]

  - id: sessions
    name: Replicated sessions
    says: The cookie is a random ID. Each request looks it up in the region's own replica of the session store, and a sign-out revokes it there.
    when: The simplest to reason about. Every request depends on the local store.
    probes: [resurrect, lookups, cut-off, refreshes]

  - id: refresh-only
    name: Deleting the refresh tokens
    says: Servers verify signed tokens that last a quarter of an hour. Signing out deletes the user's refresh tokens in all of the regions.
    unfit: A stolen access token keeps working for up to 15 minutes, and you promised one.

probes:
  - id: refreshes
    ask: Say 15 million users each renew a token every {tokenMinutes} minutes. How many more renewals a second would a lifetime of {tokenMinutes * 2} seconds cause?
    number: 15000000 / (tokenMinutes * 2) - 250000 / tokenMinutes
    unit: /s
    hint: Each user renews once in each lifetime.
    because: About {answer} more. Revoking by expiry alone costs about as much as looking up each request.

  - id: lookups
    ask: Say three regions share {tokenMinutes * 30000} lookups a second equally. One fails, and all its users go to the nearest other. How many a second does that one's store get?
    number: tokenMinutes * 20000
    unit: /s
    hint: The load doesn't split evenly.
    because: It gets {answer}, twice its usual load, and needs that capacity beforehand.

  - id: list-entry
    ask: What do you put on the list for "Sign me out everywhere"?
    right: The user and a time before which all of their sign-ins are void.
    wrong:
      - text: The IDs of all the tokens that the user has right now.
        note: Another region is just issuing a new one.
      - text: The user, whose tokens are all refused while listed.
        note: They can't sign in again.
      - text: The signing key that was used for their tokens.
        note: Millions of others share that key.
    hint: A lagging region may issue one more token for an old session.
    because: One entry covers every device and every later refresh, and the user can still sign in again.

  - id: cut-off
    ask: Tokyo is cut off from the other regions for ten minutes, and a user signs out everywhere in Ireland. Can Tokyo keep the one-minute promise?
    right: Only by refusing sessions that may well be valid.
    wrong:
      - text: Yes, by reading from a quorum of its own replicas.
        note: None of them has heard of it.
      - text: Yes, if revocations travel through a durable queue.
        note: They arrive after the ten minutes.
      - text: Only by issuing tokens with a shorter lifetime.
        note: It renews them from its own stale sessions.
    hint: What can Tokyo know?
    because: In a partition, you choose. A common answer is to keep serving, and refuse risky actions.

  - id: list-size
    ask: Suppose tokens last {tokenMinutes} minutes, sessions last 30 days, and 50 users a second sign out everywhere. How many entries would each server's revocation list need?
    number: 3000 * tokenMinutes
    hint: When does an entry stop mattering to a server?
    because: About {answer}. Once the tokens have expired, only the refresh has to know.

  - id: resurrect
    ask: Ireland deletes a session. A moment later, Virginia rewrites it with a new "last seen" time. The last writer wins. What's the fix?
    right: Store the revocation in a record of its own.
    wrong:
      - text: Make Virginia's write require that it exists.
        note: It still exists in Virginia.
      - text: Synchronize the regions' clocks more tightly.
        note: Virginia's write really is later.
      - text: Set a revoked flag in the session instead.
        note: Virginia's version replaces the whole record.
    hint: Two regions write the same record.
    because: A record that routine writes never touch can't lose to them.

  - id: keys
    ask: Each region signs with its own key. Ireland is lost, and its users arrive in Virginia. What does Virginia need to accept their tokens?
    right: Ireland's public key, fetched ahead of time.
    wrong:
      - text: Ireland's private key, restored from a backup.
        note: Verifying doesn't take the private key.
      - text: Ireland's key endpoint, named in the token.
        note: That's down with Ireland.
      - text: The public key that the token itself carries.
        note: A forger would include their own.
    hint: Ireland can't answer anymore.
    because: Distribute verification keys before they're used, so that a failover needs nothing from the failed region.
