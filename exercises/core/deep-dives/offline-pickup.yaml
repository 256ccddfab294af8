title: Pickup while offline
topic: cap
defaults:
  parcels: 50
  hours: 6
vary:
  parcels: [40, 20]
  hours: [4, 9]
opening: A site has been offline for {hours} hours. A customer types in their code. How does the locker decide whether to open, and which door?
hint: The site can't ask anyone. What could it have been given earlier?

approaches:
  - id: synced
    name: Codes synced ahead of time
    says: The site gets a keyed hash of each code before the drop-off. It checks codes by itself, and logs events to upload later.
    when: The default. Short codes work offline, but you can't revoke one until the site is back.
    probes: [guesses, revoke, truth, attack, reuse, event-order]

  - id: signed
    name: Signed codes
    says: The customer shows a QR code that I've signed. The site verifies it with a public key, and logs the pickup to upload later.
    when: Right when you can't count on any sync. The code is too long to type, so customers need a phone or a fallback.
    probes: [reuse, guesses, revoke, attack, truth, event-order]

  - id: cloud
    name: Asking the cloud
    says: The site sends the code to my service, which checks it and names the door. The site retries with backoff, and caches answers.
    unfit: The link is down for hours, and a code is used only once, so it's never in the cache. The customer leaves without the parcel.

probes:
  - id: guesses
    ask: Say the keypad takes six-digit codes, and {parcels} parcels are waiting. About how many random guesses does it take to open some door?
    number: 1000000 / parcels
    hint: Any of the valid codes will do.
    because: About {answer}. The site itself has to slow down guessing, since it may be offline.

  - id: revoke
    ask: A customer cancels for a refund while the site is offline with their parcel. What do you do?
    right: Hold the refund, since the code may still be used.
    wrong:
      - text: Revoke the code in the database, and then refund.
        note: The site doesn't read the database.
      - text: Issue a new code that replaces the old one, and refund.
        note: How would the site learn of it?
      - text: Refund, since no pickup has been reported.
        note: An offline site reports nothing.
    hint: What does the site know?
    because: You chose availability at the door. A revocation counts only once the site has acknowledged it.

  - id: truth
    ask: The site reconnects. The cloud has door 12 as empty, and the site says that a courier filled it. Which is right?
    right: The site for its doors, and the cloud for bookings.
    wrong:
      - text: The cloud, which has the replicated system of record.
        note: The parcel is in there all the same.
      - text: Whichever of the two has the later timestamp.
        note: A later write in the cloud doesn't empty a compartment.
      - text: The site, for its doors and also for bookings.
        note: It hasn't heard of the last hours' bookings.
    hint: Who can observe each fact?
    because: Give each fact one owner. The cloud promises capacity, and the site reports what physically happened.

  - id: attack
    ask: The keypad allows 5 wrong six-digit codes a minute, and {parcels} codes are valid. A thief tries for {hours} hours. Roughly what's the chance, in percent, that a door opens?
    number: 300 * hours * parcels / 10000
    unit: "%"
    hint: Multiply the tries by the chance of each.
    because: About {answer}%. The delay has to grow with each wrong code.

  - id: reuse
    ask: A customer collects a parcel, and the compartment is refilled, all while offline. What keeps their code from opening it again?
    right: It names a parcel that the site has already marked as collected.
    wrong:
      - text: It expires three days after the parcel's drop-off.
        note: They come back within the hour.
      - text: The cloud puts it on a revocation list at the pickup.
        note: The cloud doesn't know yet.
      - text: It's cryptographically bound to the door's number.
        note: It's the same door.
    hint: The code is still authentic.
    because: Single use takes state. The site writes the pickup to its disk, so it survives a reboot.

  - id: event-order
    ask: The site rebooted while offline, and its clock was reset. In which order do you apply its events?
    right: By a counter that the site keeps on disk.
    wrong:
      - text: By the site's monotonic clock at each event.
        note: That starts over at each boot.
      - text: By the time when they reach the cloud.
        note: Retries can reorder them.
      - text: By their timestamps, less the current skew.
        note: The skew was different before the reboot.
    hint: What survives a reboot and never goes back?
    because: A sequence number gives the order, and shows gaps and repeats.
