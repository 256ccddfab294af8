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
hint: You can't tell dead from slow. How long does a {worker} own the {task}, and what if it comes back afterward?

approaches:
  - id: heartbeat
    name: A lease with heartbeats
    says: The {worker} gets a short lease, and keeps renewing it while it works. If the lease runs out, another {worker} takes the {task}.
    when: The default when durations vary. Recovery is quick, at the cost of renewal traffic. A paused {worker} can still come back, so results need fencing.
    probes: [takeover-time, flow, zombie, stuck-alive, checkpoints, when-done, claim-ahead]

  - id: timeout
    name: A fixed visibility timeout
    says: The {task} is hidden from the others for a fixed time. If the {worker} hasn't acknowledged it by then, it's handed out again.
    when: Right when all durations are short and similar. One number has to be both longer than the slowest run and short enough for recovery.
    topic: messaging
    probes: [copies, flow, poison, zombie, checkpoints, when-done, claim-ahead]

  - id: coordinator
    name: A coordinator that assigns work
    says: A coordinator assigns the work and watches each {worker}'s health. When one drops out, its share goes to the others.
    when: Right when work benefits from staying on one {worker}, as with partitions or local state. The coordinator needs failover itself, and can be wrong about who's dead.
    topic: failure-detection
    probes: [false-death, flow, takeover-time, coordinator-down, checkpoints, when-done, claim-ahead]

  - id: lock-forever
    name: A lock without an expiry
    says: The {worker} marks the {task} as taken in one atomic write, and clears the mark in a finally block, so only one ever runs it.
    unfit: The machine loses power, so no finally block runs. The {task} stays marked as taken forever.

probes:
  - id: flow
    ask: Now show me in your flow. Change its steps so that it's safe when a {worker} crashes, or pauses and comes back.
    flow: true
    hint: Let the claim expire while the first {worker} is paused. What does it do when it wakes up?
    because: A claim that expires means that the work can run twice, so its effect has to be fenced or idempotent.

  - id: takeover-time
    ask: A {worker} counts as dead after {leaseSeconds} seconds of silence. One dies just before the end of a {task} that takes {longSeconds} seconds, and it saved no progress. About how many seconds after the first start is the {task} done?
    number: longSeconds * 2 + leaseSeconds
    unit: s
    hint: Add up the lost run, the wait and what comes after it.
    because: The lost run, the silence and a whole new run make {answer} seconds. For long work, checkpoints save more than quicker detection does.

  - id: zombie
    ask: The first {worker} was only paused. A second one has taken over, and now the first wakes up and reports its result. What keeps it from overwriting the second one's?
    right: The store takes a result only with the current attempt's number.
    wrong:
      - text: The {worker} checks that it still owns the {task} just before it writes.
        note: It can pause again between the check and the write.
      - text: The claim lives in a consensus store, which allows only one owner.
        note: It has one owner, but the first {worker} still believes that it's the one.
      - text: The store keeps the result with the later timestamp.
        note: The one that woke up writes last.
    hint: The first {worker} doesn't know that any time has passed.
    because: That's a fencing token. Effects outside that store can still happen twice, so they have to be idempotent.

  - id: stuck-alive
    ask: A {task} hangs forever on a network call. The heartbeat runs on a thread of its own. What happens?
    right: The lease keeps being renewed forever.
    wrong:
      - text: The lease runs out, and another {worker} takes over.
        note: What would stop the heartbeat thread?
      - text: The liveness probe fails, and the process is restarted.
        note: The process is alive, and answers its probe.
      - text: It moves to the dead-letter queue after its last attempt.
        note: The first attempt never ends.
    hint: What does that heartbeat prove?
    because: It proves that the process is alive, not that the work advances. Give each attempt a deadline, or renew only on progress.

  - id: copies
    ask: Say the timeout is {leaseSeconds} seconds, and a healthy {task} takes {longSeconds}. There are plenty of idle {worker}s. By the time the first one finishes, how many have started on it in total?
    number: longSeconds / leaseSeconds
    hint: What happens each time that the timeout passes without an acknowledgment?
    because: It's handed out again every {leaseSeconds} seconds, so about {answer} run it. A timeout long enough to prevent that delays every recovery just as long.

  - id: poison
    ask: One {task} crashes the whole process of every {worker} that takes it. How do you stop that?
    right: Count its deliveries, and set it aside after a few.
    wrong:
      - text: Catch the error in the {worker}, and publish it to a dead-letter queue.
        note: The process is killed. No handler runs.
      - text: Retry it with exponential backoff and full jitter.
        note: It then kills a {worker} less often, but forever.
      - text: Have the {worker} raise a failure count when an attempt ends.
        note: The attempt ends with the process. Who raises the count?
    hint: The {worker} doesn't live to report anything.
    because: The count has to rise on delivery, outside the {worker}. That's how a dead-letter queue catches a poison message.

  - id: false-death
    ask: The coordinator can't reach one {worker}, which is healthy and can still reach the store. The coordinator reassigns its share right away. Who works on that share now?
    right: Both of them, until the store fences the old one.
    wrong:
      - text: Only the new one, as the coordinator has revoked the old assignment.
        note: How would the old one hear about that?
      - text: Only the new one, if a quorum agreed on the failure.
        note: A quorum makes the decision unique. It doesn't stop the old process.
      - text: Neither of them, until the network partition has healed.
        note: What would stop either of them?
    hint: Declaring a process dead doesn't stop it.
    because: Each assignment needs an epoch that the store checks. The {worker} should also stop by itself when it loses contact.

  - id: coordinator-down
    ask: The coordinator itself fails over, and the new one starts with no recent heartbeats. What should it do first?
    right: Load the saved assignments, and give heartbeats time to arrive.
    wrong:
      - text: Reassign the share of every {worker} without a valid heartbeat.
        note: They're all healthy. You'd restart all of the work at once.
      - text: Rebalance all shares from scratch, starting from a consistent state.
        note: That moves work that was running fine, and runs it twice.
      - text: Tell all {worker}s to stop, until it has rebuilt its view.
        note: Then each failover of the coordinator is a full outage.
    hint: Are the heartbeats missing because the {worker}s failed?
    because: The heartbeats are missing because the coordinator was away. Work should carry on without the control plane, and a grace period prevents a mass reassignment.

  - id: checkpoints
    ask: A deployment kills {leaseSeconds * 3} {worker}s, each at a random point in a {task} of {longSeconds} seconds. None has saved any progress. About how many seconds of work are lost?
    number: leaseSeconds * 3 * longSeconds / 2
    unit: s
    hint: How far along is the average one?
    because: About {answer} seconds. Let them finish or checkpoint before they stop.

  - id: when-done
    ask: A {worker} has to save its result, and report the {task} as done. In which order?
    right: Save first, since a repeat is better than a loss.
    wrong:
      - text: Report first, so that no other one starts on it.
        note: It crashes, and the work is done with no result.
      - text: Both in parallel, to keep the window small.
        note: The report can succeed alone.
      - text: In either order, as long as it still owns the work.
        note: Owning it doesn't prevent a crash.
    hint: Try a crash between the two.
    because: A crash then runs the work again, so saving has to be idempotent.

  - id: claim-ahead
    ask: To save round trips, a {worker} claims ten at once, and keeps only the current one's claim alive. What happens?
    right: The waiting ones expire and are also run somewhere else.
    wrong:
      - text: The waiting ones are lost if it crashes.
        note: They were never reported as done.
      - text: The waiting ones stay hidden until it starts them.
        note: What tells the store that it hasn't started?
      - text: The current one expires ten times as fast.
        note: Each claim has its own deadline.
    hint: When does each claim's time begin?
    because: Claim only what you can start, or renew everything that you hold.
