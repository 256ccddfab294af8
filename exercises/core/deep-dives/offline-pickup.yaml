title: Pickup while offline
topic: cap
defaults:
  parcels: 50
  hours: 6
vary:
  parcels: [40, 20]
  hours: [4, 9]
opening: A parcel locker site has been offline for {hours} hours. A customer types in their code. How does the locker decide whether to open, and which door?
hint: The site can't ask anyone. What could it have been given earlier?

approaches:
  - id: synced
    name: Codes synced ahead of time
    says: The site gets a keyed hash of each code before the drop-off. It checks codes by itself, and logs events to upload later.
    when: This is the default. Short codes work offline, but you can't revoke one until the site is online again.
    probes: [revoke, truth, attack, reuse, event-order]

  - id: signed
    name: Signed codes
    says: The customer shows a QR code that I've signed. The site verifies it with a public key, and logs the pickup to upload later.
    when: Right when you can't count on syncing codes to the site in advance. The code is too long to type, so customers need a phone or a fallback.
    probes: [reuse, revoke, attack, truth, event-order]

  - id: cloud
    name: Asking the cloud
    says: The site sends the code to my service, which checks it and names the door. The site retries with backoff, and caches answers.
    unfit: The site can't reach your service, and a code is used only once, so it's never in the cache. The customer leaves without the parcel.

probes:
  # Only for interviews that have stopped at it.
  - id: guesses
    ask: Say the keypad takes six-digit codes, and {parcels} parcels are waiting. About how many random guesses does it take to open some door?
    number: 1000000 / parcels
    hint: Any of the valid codes will do.
    because: Of a million codes, {parcels} open a door, so a thief needs about {answer} guesses. The locker has to slow down guessing, even offline.

  - id: revoke
    ask: A customer cancels for a refund while the site is offline with their parcel. What do you do?
    right: Delay the refund, since the offline site would still accept the pickup code.
    wrong:
      - text: Revoke the code in the database, and then refund.
        note: The site is offline, so it never sees the change in the database.
      - text: Issue a new code that replaces the old one, and refund.
        note: The offline site can't learn of the new code, so the old one still opens the door.
      - text: Refund, since no pickup has been reported.
        note: An offline site can't report a pickup, even if there was one.
    hint: Does the offline site know about the cancellation?
    because: The site still accepts the code, so the customer could get both the parcel and the refund. Refund once the site has acknowledged the cancellation.

  - id: truth
    ask: A locker site reconnects. The cloud's records show compartment 12 as empty, and the site says that a courier filled it. Which one is the source of truth?
    right: The site is right about what's in its compartments, and the cloud is right about bookings.
    wrong:
      - text: The cloud, which has the replicated system of record.
        note: Whatever the cloud's record says, the parcel is behind door 12.
      - text: Whichever of the two has the later timestamp.
        note: A later write in the cloud doesn't empty a compartment.
      - text: The site, for its doors and also for bookings.
        note: The site hasn't heard of the bookings that were made while it was offline.
    hint: Who can observe each fact?
    because: Only the site can see what's behind its doors, and only the cloud knows all bookings. So each is the source of truth for its own facts.

  - id: attack
    ask: The keypad allows 5 wrong six-digit codes a minute, and {parcels} codes are valid. A thief tries for {hours} hours. Roughly what's the chance, in percent, that a door opens?
    number: 300 * hours * parcels / 10000
    unit: "%"
    hint: Multiply the tries by the chance of each.
    because: The thief gets {300 * hours} tries, each with a chance of {parcels} in a million, which makes about {answer}%. So the keypad has to wait longer after each wrong code.

  - id: reuse
    ask: A customer collects a parcel, and the compartment is refilled, all while offline. What keeps their code from opening it again?
    right: The code belongs to a parcel, not a compartment, and the site has marked that parcel as collected.
    wrong:
      - text: It expires three days after the parcel's drop-off.
        note: The customer can come back within the hour, while the code is still valid.
      - text: The cloud puts it on a revocation list at the pickup.
        note: The site is offline, so the cloud doesn't know about the pickup.
      - text: It's cryptographically bound to the door's number.
        note: The new parcel is behind that same door, so the code opens it.
    hint: What has to remember that the code was used?
    because: The site saves the pickup on its own disk, so it refuses that code from then on, even after a reboot.

  - id: event-order
    ask: The site rebooted while offline, and its clock was reset. In which order do you apply its events?
    right: In the order of a sequence number that the site assigns to each event, from a counter on its disk.
    wrong:
      - text: By the site's monotonic clock at each event.
        note: A monotonic clock starts over at each boot, so events after the reboot could sort first.
      - text: By the time when they reach the cloud.
        note: Retries can make events reach the cloud out of order.
      - text: By their timestamps, less the current skew.
        note: The clock was off by a different amount before the reboot, so you'd correct those events wrongly.
    hint: What survives a reboot and never goes back?
    because: A counter on disk keeps rising across reboots, so it gives the order in which the events really happened.

references:
  - title: "NIST Special Publication 800-63B, revision 3, section 5, on single-use secrets and limiting guesses"
    url: https://pages.nist.gov/800-63-3/sp800-63b.html
