deepDives:
  - dive: gpu-scheduling
    defining: true
    estimates:
      fleet: servers

  - dive: rate-limits
    opening: Say a user may send {limit} messages a minute, through any of your API servers. How do the servers enforce that together, so that one user can't crowd out the others?
    with:
      client: user
      limit: 20
      servers: 10
      period: minute
      requests: messages
      floodRate: 500
    unfit:
      local-sync: Until the next sync, each server thinks that the user still has all {limit} messages left. So one user can get {limit * servers} through.

  - dive: real-time
    skip: [last-lost]
    opening: A GPU server produces an answer token by token, for eight seconds. Say {clients} browsers have a chat open. How does each token get to the right one, even if its connection drops halfway?
    with:
      update: piece of the answer
      client: browser
      clients: 300000
      deadlineSeconds: 2
    unfit:
      poll: Each browser needs its own answer, several times a second, so no cache can absorb those requests.

  - dive: backpressure
    retired: true
    opening: For ten minutes, {arrivals} messages a second arrive, and your GPUs can start {capacity} answers a second. New servers won't be ready before it's over. What happens to the rest, and how do you protect paying users?
    with:
      work: messages
      bottleneck: the GPU fleet
      arrivals: 800
      capacity: 500
      burstSeconds: 600
      urgent: paying users' messages
    unfit:
      buffer: The queue grows until the wait is six minutes, and paying users wait in it with everyone else.
      autoscale: The new GPU servers arrive only after the burst is over. Until then, retries just add load.
