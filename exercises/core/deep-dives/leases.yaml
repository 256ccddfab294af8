title: Workers that die
topic: leases-and-fencing
blanks:
  task: A unit of work, such as "job".
  longSeconds: How long a long one takes. Several times leaseSeconds.
defaults:
  task: job
  longSeconds: 1200
  leaseSeconds: 30
  worker: worker
vary:
  leaseSeconds: [15, 20]
opening: "A {worker} takes a {task} and goes silent. It may be dead, or just slow: a long {task} takes {longSeconds} seconds. How does the {task} get done, without two {worker}s spoiling each other's result?"
hint: How long does a {worker} own the {task}, and what if it comes back afterward?

approaches:
  - id: heartbeat
    name: A lease with heartbeats
    says: The {worker} gets a short lease, and keeps renewing it while it works. If the lease runs out, another {worker} takes the {task}.
    when: This is the default when durations vary. Recovery is quick, at the cost of renewal traffic. A paused {worker} can still come back, so the store has to reject its late result, which is called fencing.
    probes: [takeover-time, zombie, stuck-alive, when-done, claim-ahead, deployment]

  - id: timeout
    name: A fixed visibility timeout
    says: The {task} is hidden from the others for a fixed time. If the {worker} hasn't acknowledged it by then, it's handed out again.
    when: Right when all durations are short and similar. The timeout has to be longer than the slowest run, yet short enough to recover quickly from a crash.
    topic: messaging
    probes: [copies, poison, zombie, when-done, claim-ahead, deployment]

  - id: coordinator
    name: A coordinator that assigns work
    says: A coordinator assigns the work and watches each {worker}'s health. When one drops out, its share goes to the others.
    when: Right when work benefits from staying on one {worker}, as with partitions or local state. The coordinator needs failover itself, and can be wrong about who's dead.
    topic: failure-detection
    probes: [false-death, takeover-time, coordinator-down, when-done, claim-ahead, deployment]

  - id: lock-forever
    name: A lock without an expiry
    says: The {worker} marks the {task} as taken in one atomic write, and clears the mark in a finally block, so only one ever runs it.
    exposedBy: The machine loses power in the middle of the {task}. Who clears the mark?
    unfit: If the machine loses power, no finally block runs, so the {task} stays marked as taken forever.

probes:
  - id: takeover-time
    ask: A {worker} counts as dead after {leaseSeconds} seconds of silence. One dies just before the end of a {task} that takes {longSeconds} seconds, and it saved no progress. About how many seconds after the first start is the {task} done?
    number: longSeconds * 2 + leaseSeconds
    unit: s
    hint: The new run starts from the beginning.
    because: The lost run takes {longSeconds} seconds, noticing takes {leaseSeconds}, and the new run takes {longSeconds} again, which makes {answer}.

  - id: zombie
    ask: One {worker} pauses, and a second takes over its {task}. Then the first wakes up and writes its result. What keeps it from overwriting the second one's?
    right: A conditional write, so that the store accepts a result only if it carries the current attempt's number.
    wrong:
      - text: The {worker} checks that it still owns the {task} just before it writes.
        note: It can pause again between the check and the write.
      - text: The claim lives in a consensus store, which allows only one owner.
        note: The consensus store knows the new owner, but the first {worker} doesn't ask it again, and writes anyway.
      - text: The store keeps the result with the later timestamp.
        note: The {worker} that woke up writes last, so its stale result would win.
    hint: The first {worker} doesn't know that any time has passed.
    because: Each takeover raises the attempt's number, so the store can reject the old {worker}'s result. That's a fencing token.

  - id: stuck-alive
    ask: A {task} hangs forever on a network call. The heartbeat that renews its lease runs on a thread of its own. What happens?
    right: The lease keeps being renewed, so the {task} stays stuck forever.
    wrong:
      - text: The lease runs out, and another {worker} takes over.
        note: The heartbeat thread keeps renewing the lease.
      - text: The liveness probe fails, and the process is restarted.
        note: Only one thread is stuck, so the process still answers its probe.
      - text: It moves to the dead-letter queue after its last attempt.
        note: The first attempt never ends, so it's never counted as a failure.
    hint: What does that heartbeat prove?
    because: The heartbeat thread keeps running while the work hangs, so no other {worker} takes over. Give each attempt a deadline.

  - id: copies
    ask: A queue hands out an unfinished {task} again every {leaseSeconds} seconds, and a healthy one takes {longSeconds}. There are plenty of idle {worker}s. By the time the first one finishes, how many have started on it?
    number: longSeconds / leaseSeconds
    hint: What happens each time that the timeout passes?
    because: Another {worker} starts every {leaseSeconds} seconds for {longSeconds} seconds, so about {answer} end up doing the same work.

  - id: poison
    ask: One {task} crashes the whole process of every {worker} that takes it. How do you stop that?
    right: Count its deliveries, and move it to a dead-letter queue after a few.
    wrong:
      - text: Catch the error in the {worker}, and publish it to a dead-letter queue.
        note: The whole process dies, so no code is left to catch the error.
      - text: Retry it with exponential backoff and full jitter.
        note: The {task} would crash {worker}s less often, but it would never stop.
      - text: Have the {worker} raise a failure count when an attempt ends.
        note: The process crashes before it can raise the count.
    hint: The {worker} doesn't live to report anything.
    because: Such a {task} is called a poison message. The queue counts each delivery before the {worker} starts, so even an attempt that crashes is counted.

  - id: false-death
    ask: The coordinator can't reach one {worker}, which is healthy and can still reach the store. It gives that {worker}'s share to another right away. Who works on that share now?
    right: Both of them, until the store fences the old one.
    wrong:
      - text: Only the new one, as the coordinator has revoked the old assignment.
        note: The coordinator can't reach the old {worker} to tell it.
      - text: Only the new one, if a quorum agreed on the failure.
        note: The old {worker} doesn't hear what the quorum decided, so it keeps working.
      - text: Neither of them, until the network partition has healed.
        note: Both can reach the store, so both keep working.
    hint: Declaring a process dead doesn't stop it.
    because: The old {worker} doesn't know that it was replaced, so it carries on until the store rejects its writes. That's fencing.

  - id: coordinator-down
    ask: The coordinator that assigns work to {worker}s fails over, and the new one starts with no recent heartbeats. What should it do first?
    right: Load the saved assignments, and give heartbeats time to arrive.
    wrong:
      - text: Reassign the share of every {worker} without a valid heartbeat.
        note: No {worker} has had time to send it a heartbeat, so you'd restart everyone's work at once.
      - text: Rebalance all shares from scratch, starting from a consistent state.
        note: You'd move work that was running fine, and run it twice.
      - text: Tell all {worker}s to stop, until it has rebuilt its view.
        note: Then each failover of the coordinator is a full outage.
    hint: Are the heartbeats missing because the {worker}s failed?
    because: The {worker}s are probably fine, and just haven't reached the new coordinator yet. If the coordinator waits for their heartbeats, their work carries on undisturbed.

  - id: deployment
    ask: Each deployment restarts every {worker}, and their work then sits idle until its leases expire. What do you change?
    right: Shut down gracefully, so that each {worker} finishes its work or releases its leases.
    wrong:
      - text: Shorten all leases to a second or two.
        note: Then every short pause looks like a crash.
      - text: Have each new process clear all existing leases.
        note: Some of those leases belong to processes that are still working.
      - text: Restart them all at once, to get it over with sooner.
        note: The work would still sit idle until its leases expire.
    hint: Unlike in a crash, the process knows that it's about to stop.
    because: On shutdown, a {worker} stops taking work, and releases what it can't finish in the grace period. Leases then expire only after real crashes.

  # Only for interviews that have stopped at it.
  - id: checkpoints
    ask: A deployment kills {leaseSeconds * 3} {worker}s, each at a random point in a {task} of {longSeconds} seconds. None has saved any progress. About how many seconds of work are lost?
    number: leaseSeconds * 3 * longSeconds / 2
    unit: s
    hint: How far along is the average {task} when it's killed?
    because: The average {task} is half done, so each {worker} loses {longSeconds / 2} seconds, which makes {answer} in all.

  - id: when-done
    ask: A {worker} has to save its result, and report the {task} as done. In which order?
    right: Save the result first and report afterward, since running twice is better than losing the result.
    wrong:
      - text: Report first, so that no other one starts on it.
        note: If it crashes after reporting, the {task} counts as done but has no result.
      - text: Both in parallel, to keep the window small.
        note: The report can succeed while the save fails.
      - text: In either order, as long as it still owns the work.
        note: Owning the work doesn't keep it from crashing between the two steps.
    hint: Try a crash between the two.
    because: After a crash between the two steps, the {task} runs again instead of being lost. So saving its result has to be idempotent.

  - id: claim-ahead
    ask: To save round trips, a {worker} takes ten leases at once, but renews only the lease on the {task} that it's working on. What happens?
    right: The nine other leases expire, so other {worker}s do that work too.
    wrong:
      - text: The waiting ones are lost if it crashes.
        note: They were never reported as done, so they'd be handed out again.
      - text: The waiting ones stay hidden until it starts them.
        note: The store doesn't know which ones it has started, so every lease that isn't renewed expires.
      - text: The current one expires ten times as fast.
        note: Each lease has its own deadline, which doesn't depend on how many others the {worker} holds.
    hint: When does each lease begin?
    because: All ten leases start at the same time, and each one expires unless it's renewed. So renew every lease that you hold.

references:
  - title: "Amazon SQS Developer Guide: Visibility timeout"
    url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-visibility-timeout.html
