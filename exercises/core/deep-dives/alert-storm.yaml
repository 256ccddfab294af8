title: Alert storms
topic: what-users-suffer
defaults:
  alerts: 20000
vary:
  alerts: [12000, 30000]
opening: The network fails, and {alerts} rules fire within a minute. What do the on-call engineers get, and how does an unrelated problem still get through?
hint: How many separate problems are there really?

approaches:
  - id: group
    name: Grouping
    says: I collect alerts with the same team and cluster for a few seconds, and send one page. Later alerts join that page's incident.
    when: This is the default. It needs no model of dependencies, but each affected team still gets paged.
    probes: [calls, group-key, escalate, flapping]

  - id: inhibit
    name: Grouping and inhibition
    says: I group alerts, and let an alert for a root cause, such as an unreachable cluster, suppress the alerts of the services in that cluster.
    when: Right when alerts are labeled consistently. Only the team that can fix the root cause is paged, but a wrong rule hides real problems.
    probes: [calls, cause-late, group-key, escalate, flapping]

  - id: queue
    name: A queue of pages
    says: I put every page into a durable queue, and workers place the calls in order, at the rate that the provider allows.
    exposedBy: An unrelated alert fires a minute later. When does its on-call engineer's phone ring?
    unfit: At ten calls a second, the last call is placed after {alerts / 600} minutes. An unrelated page waits behind them all.

probes:
  - id: calls
    ask: Suppose the {alerts} alerts reach only {alerts / 100} teams, each in three clusters. You group by team and cluster, and can place ten calls a second. How many seconds do the calls take?
    number: alerts * 3 / 1000
    unit: s
    hint: Count the groups.
    because: There are {alerts * 3 / 100} groups with one call each, which takes {answer} seconds. Calling for every alert would take {alerts / 10} seconds.

  - id: group-key
    ask: You send one page for each group of alerts. A teammate adds the host's name to the grouping key. What happens in the next storm?
    right: Pages multiply, because each host forms its own group.
    wrong:
      - text: Pages get longer, because each one lists all its hosts.
        note: Each host now has a group of its own, so a page lists only one host.
      - text: Pages come later, once all of the hosts have reported.
        note: A group is sent after a fixed time, without waiting for particular hosts.
      - text: Pages get lost, with hosts overwriting each other.
        note: Hosts have different keys, so they can't overwrite each other.
    hint: How many groups are there now?
    because: A thousand failing hosts now make a thousand groups, and each sends a page. Put host names in the page's text instead.

  - id: cause-late
    ask: "\"Cluster unreachable\" should suppress the services' alerts. The labels match, and yet all teams were paged. What's the likeliest cause?"
    right: The services' rules fired before the cluster's did.
    wrong:
      - text: Both evaluators reported the same cluster alert.
        note: That would only make a second copy of the cluster alert, which suppresses the others just as well.
      - text: The network team hadn't acknowledged its own page.
        note: An alert suppresses others as soon as it fires, acknowledged or not.
      - text: The groups waited too long before they were sent.
        note: A longer wait would have given the cluster alert more time to suppress them.
    hint: When can one alert suppress another?
    because: The services' pages went out before there was anything to suppress them. So the cluster's rule has to fire faster.

  - id: escalate
    ask: Your phone provider places the call, but the on-call engineer sleeps through it. What gets the incident handled?
    right: "An escalation policy: a durable timer pages the next person until someone acknowledges."
    wrong:
      - text: Retries with backoff until the provider reports success.
        note: The provider has already reported success, so nothing would be retried.
      - text: The next evaluation, which sends the alert again.
        note: The repeated alert joins the open incident, and causes no new call.
      - text: A second provider that takes over on errors.
        note: The first provider reported no error, so the second would never be used.
    hint: What proves that a page has worked?
    because: Only an acknowledgment shows that a person is awake. The timer is stored so that a restart doesn't end the escalation.

  - id: flapping
    ask: An error rate hovers around its threshold, so its alert flaps and pages again every few minutes. What fixes that without delaying the first page?
    right: Resolve the alert only after the error rate has stayed below the threshold for a long time.
    wrong:
      - text: Fire the alert only after the error rate has stayed high for a long time.
        note: The first page would then be delayed by that whole time.
      - text: Evaluate the rule several times as often.
        note: You'd catch even more crossings of the threshold, and page for each.
      - text: Average the error rate over the last half hour.
        note: A sudden problem takes minutes to move that average, so the first page is late.
    hint: Does the alert have to resolve as quickly as it fires?
    because: The alert still fires right away, but a brief dip no longer closes it, so the engineer is paged only once. That's called hysteresis.

references:
  - title: "Prometheus documentation: Alertmanager, on grouping and inhibition"
    url: https://prometheus.io/docs/alerting/latest/alertmanager/
