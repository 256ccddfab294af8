title: Alert storms
topic: what-users-suffer
defaults:
  alerts: 20000
vary:
  alerts: [12000, 30000]
opening: The network fails, and {alerts} rules fire within a minute. What do the on-call engineers get, and how does an unrelated problem still get through?
hint: The bottleneck is a person. How many problems are there really?

approaches:
  - id: group
    name: Grouping
    says: I collect alerts with the same team and cluster for a few seconds, and send one page. Later ones join that incident.
    when: The default. It needs no model of dependencies, but each affected team is still woken.
    probes: [calls, group-key, escalate, flapping]

  - id: inhibit
    name: Grouping and inhibition
    says: I group alerts, and let one about a cause, such as an unreachable cluster, suppress those of the services within it.
    when: Right when labels are consistent. Only the team that can fix it is paged, but a wrong rule hides real problems.
    probes: [calls, cause-late, group-key, escalate, flapping]

  - id: queue
    name: A queue of pages
    says: I put every page into a durable queue, and workers place the calls in order, at the rate that the provider allows.
    unfit: At ten calls a second, the last one rings after {alerts / 600} minutes. An unrelated page waits behind them all.

probes:
  - id: calls
    ask: The {alerts} alerts belong to {alerts / 100} teams, each in three clusters. You group by team and cluster, and can place ten calls a second. How many seconds do the calls take?
    number: alerts * 3 / 1000
    unit: s
    hint: Count the groups.
    because: They take {answer} seconds, instead of {alerts / 10}. Suppressing symptoms cuts that further.

  - id: group-key
    ask: A teammate adds the host's name to the grouping key, for more detail. What happens in the next storm?
    right: Pages multiply, because each host forms its own group.
    wrong:
      - text: Pages get longer, because each one lists all its hosts.
        note: Would two hosts still be in one group?
      - text: Pages come later, once all of the hosts have reported.
        note: A group waits for a fixed time.
      - text: Pages get lost, with hosts overwriting each other.
        note: Different keys don't collide.
    hint: What does one group produce?
    because: Group by what one person handles as one problem, and put the details in the page.

  - id: cause-late
    ask: "\"Cluster unreachable\" should suppress the services' alerts. The labels match, and yet all teams were paged. What's the likeliest cause?"
    right: The services' rules fired before the cluster's did.
    wrong:
      - text: Both evaluators reported the same cluster alert.
        note: A duplicate suppresses just as well.
      - text: The network team hadn't acknowledged its own page.
        note: It suppresses by firing.
      - text: The groups waited too long before they were sent.
        note: Waiting gives the cause more time.
    hint: Inhibition applies at the moment of sending.
    because: The cause's rule has to be quicker than those of its symptoms.

  - id: escalate
    ask: The provider accepts the call, but the engineer sleeps through it. What gets the incident handled?
    right: A stored timer that calls the next person until one acknowledges.
    wrong:
      - text: Retries with backoff until the provider reports success.
        note: It already has.
      - text: The next evaluation, which sends the alert again.
        note: That's deduplicated into the same incident.
      - text: A second provider that takes over on errors.
        note: There was no error.
    hint: What proves that a page has worked?
    because: Only a human acknowledgment ends the escalation, and its timer has to survive a restart.

  - id: flapping
    ask: An error rate hovers around its threshold, and pages anew every few minutes. What fixes that without delaying the first page?
    right: Resolve it only after a long healthy stretch.
    wrong:
      - text: Fire it only after a long unhealthy stretch.
        note: That delays the first page.
      - text: Evaluate the rule several times as often.
        note: You'd see even more crossings.
      - text: Average the error rate over the last half hour.
        note: A new problem then takes longer to show.
    hint: Firing and resolving needn't be symmetric.
    because: That's hysteresis. The incident stays open until the problem is really gone.
