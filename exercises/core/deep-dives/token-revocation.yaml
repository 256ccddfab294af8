title: Sessions without a central check
topic: region-loss
defaults:
  tokenMinutes: 10
vary:
  tokenMinutes: [5, 20]
opening: Three regions check 300,000 requests a second. How does a server know that a user is signed in, so that losing a region signs no one out, and "Sign me out everywhere" works within a minute?
hint: A signature doesn't show a sign-out. What has to reach each region?

approaches:
  - id: deny-list
    name: Signed tokens and a revocation list
    says: Servers verify signed tokens that last minutes, against a small list of revocations. Renewing a token checks a session that every region has.
    when: This is the default. Requests need no session lookup, but you have to deliver each revocation to every server.
    probes: [refreshes, list-entry, cut-off, list-size, resurrect, keys]

  - id: short-tokens
    name: Very short tokens
    says: Servers verify signed tokens that last well under a minute. Renewing a token checks the session, which is replicated to all regions.
    when: Right when you don't want to run a revocation list. Token renewals can outnumber the requests themselves.
    probes: [refreshes, cut-off, resurrect, keys]

  - id: sessions
    name: Replicated sessions
    says: The cookie is a random session ID. Each request looks it up in the region's replica of the session store, where a sign-out revokes the session.
    when: The simplest to reason about. Every request depends on its region's session store.
    probes: [resurrect, lookups, cut-off]

  - id: refresh-only
    name: Deleting the refresh tokens
    says: Servers verify signed tokens that last a quarter of an hour. Signing out deletes the user's refresh tokens in all of the regions.
    exposedBy: A thief has a token that was issued a minute ago, and the user signs out everywhere. How long does it keep working?
    unfit: A token that's already issued keeps working for up to 15 minutes after the sign-out, and you promised one minute.

probes:
  - id: refreshes
    ask: Say 15 million users each renew a token every {tokenMinutes} minutes. How many more renewals a second would a lifetime of {tokenMinutes * 2} seconds cause?
    number: 15000000 / (tokenMinutes * 2) - 250000 / tokenMinutes
    unit: /s
    hint: Each user renews once in each lifetime.
    because: Each user would renew 30 times as often, which adds about {answer} renewals a second. Each of those has to look up a session.

  - id: lookups
    ask: Say three regions share {tokenMinutes * 30000} lookups a second equally. One fails, and all its users go to the nearest other. How many a second does that one's store get?
    number: tokenMinutes * 20000
    unit: /s
    hint: Only one region takes the extra load.
    because: That store gets {answer} lookups a second, twice its usual load. It needs that capacity before the failure.

  - id: list-entry
    ask: Servers check signed tokens against a revocation list. What do you put on it for "Sign me out everywhere"?
    right: The user's ID and a cutoff time, before which all of their sign-ins are invalid.
    wrong:
      - text: The IDs of all the tokens that the user has right now.
        note: Another region may be issuing a new token right now, which that list would miss.
      - text: The user, whose tokens are all refused while listed.
        note: Then the user couldn't sign in again, even with the password.
      - text: The signing key that was used for their tokens.
        note: That key also signed millions of other users' tokens, so you'd sign them all out.
    hint: A lagging region may issue one more token for an old session.
    because: That one entry rejects every token from an earlier sign-in, on any device. A new sign-in comes after the cutoff time, so it still works.

  - id: cut-off
    ask: Tokyo is cut off from the other regions for ten minutes, and a user signs out everywhere in Ireland. Can Tokyo honor that within a minute?
    right: Only by failing closed, which also rejects sessions that are still valid.
    wrong:
      - text: Yes, by reading from a quorum of its own replicas.
        note: None of Tokyo's replicas has heard of the sign-out.
      - text: Yes, if revocations travel through a durable queue.
        note: The revocations would reach Tokyo only after the ten minutes.
      - text: Only by issuing tokens with a shorter lifetime.
        note: Tokyo hasn't heard of the sign-out, so it would keep renewing those tokens.
    hint: Can Tokyo learn of the sign-out while it's cut off?
    because: Tokyo can't tell which sessions were revoked, so it has to refuse all of them or miss the deadline. A common compromise is to refuse only risky actions.

  - id: list-size
    ask: Suppose tokens last {tokenMinutes} minutes, sessions last 30 days, and 50 users a second sign out everywhere. How many entries would each server's revocation list need?
    number: 3000 * tokenMinutes
    hint: When does an entry stop mattering to a server?
    because: You can remove an entry after {tokenMinutes} minutes, once the revoked tokens have expired. At 50 a second, that leaves about {answer}.

  - id: resurrect
    ask: Ireland deletes a session to revoke it. Before Virginia hears of that, it rewrites the session with a new "last seen" time, and the last writer wins. What's the fix?
    right: Store the revocation as a separate record, instead of deleting or changing the session.
    wrong:
      - text: Make Virginia's write require that it exists.
        note: The session still exists in Virginia, so that condition passes.
      - text: Synchronize the regions' clocks more tightly.
        note: Virginia's write really is later, so it wins with perfect clocks too.
      - text: Set a revoked flag in the session instead.
        note: Virginia's write replaces the whole record, including the flag.
    hint: Two regions write the same record.
    because: Updates of "last seen" never touch the revocation's record, so they can't undo the revocation.

  - id: keys
    ask: Each region signs with its own key. Ireland is lost, and its users arrive in Virginia. What does Virginia need to accept their tokens?
    right: Ireland's public key, fetched ahead of time.
    wrong:
      - text: Ireland's private key, restored from a backup.
        note: Verifying a signature takes only the public key.
      - text: Ireland's key endpoint, named in the token.
        note: That endpoint is down, along with the rest of Ireland.
      - text: The public key that the token itself carries.
        note: A forger would simply put their own key into the token.
    hint: Ireland can't answer anymore.
    because: Virginia can then verify Ireland's tokens by itself. Distribute keys before they're used, so that a failover needs nothing from the failed region.

references:
  - title: "OWASP: JSON Web Token Cheat Sheet, on deny lists"
    url: https://github.com/OWASP/CheatSheetSeries/blob/master/cheatsheets/JSON_Web_Token_Cheat_Sheet.md
