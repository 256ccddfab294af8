decisions:
  - title: Close an open request on both success and failure
    explanation: >-
      A slow server accumulates open requests, so that count steers traffic away from it without any latency
      measurement. The count has to go down however a request ends. If only successes closed a request, each error would
      make the server look busier forever.
  - title: Filter by health before comparing load
    explanation: >-
      A server that fails immediately has almost no open requests, so least connections alone would send it most of the
      traffic. The solution first removes the ejected servers, and picks the least loaded of the rest. Results that
      arrive during an ejection don't affect the server's health, because a late success would otherwise erase the
      errors, and a late error would extend the ejection.
  - title: Fail open when most servers are ejected
    explanation: >-
      When most servers fail together, the likely cause is a shared dependency, which ejection can't fix. Sending all
      traffic to the few remaining servers would overload them too, and turn a partial outage into a total one. The
      balancer therefore chooses among all servers until at least half are back.
followUps:
  - balancing-algorithms
  - all-servers-out
  - service-discovery
