
title: Real-time delivery
topic: real-time-delivery
blanks:
  update: What has to arrive, such as "message".
  client: Who receives it, such as "device".
  clients: How many are connected at the peak.
  deadlineSeconds: How soon it has to arrive.
defaults:
  update: update
  client: client
  clients: 3000000
  deadlineSeconds: 1
  perServer: 50000
  handshakes: 2000
  idleSeconds: 30
vary:
  idleSeconds: [20, 40, 50]
opening: You have {clients} {client}s online, and a new {update} has to reach the right ones within {deadlineSeconds} s. How does it get from the server that accepted it to them?
hint: Either the {client} asks, or you keep a connection open. If it's open, how do you find the server that holds it?

approaches:
  - id: pub-sub
    name: Persistent connections with pub/sub
    says: Each {client} keeps a WebSocket or an event stream open. Its server subscribes to that {client}'s pub/sub channels, and I publish to those.
    when: This is the default, especially when many receivers want the same {update}. Plain pub/sub keeps nothing, so receivers have to catch up from a store.
    probes: [reconnect, gap, slow-client, last-lost, new-servers, access-revoked]

  - id: registry
    name: Persistent connections with a registry
    says: Each {client} keeps a connection open. A registry or a hash ring says which server holds it, and I send straight to that server.
    when: Right when each {update} has few receivers. No server gets traffic that it doesn't need, but a route goes stale whenever a {client} reconnects to another server.
    probes: [stale-route, reconnect, half-open, last-lost, new-servers, access-revoked]

  - id: long-poll
    name: Long polling
    says: Each {client} sends a request that the server holds until there's something new. Then the server answers, and the {client} asks again.
    when: Right when updates are rare, or proxies get in the way of streams. It holds as many connections as WebSockets do, and each delivery takes a new request.
    probes: [between-polls, held-requests, reconnect-cause, last-lost, new-servers, access-revoked]

  - id: poll
    name: Polling
    says: Each {client} asks for what's new on a short timer. The servers keep no connection state, and a cache absorbs most of the requests.
    when: Right when receivers are few or share one cacheable answer, and some delay is fine. The next poll makes up for a failed one, but the load grows with the receivers, even when nothing changes.
    probes: [poll-staleness, poll-cost, poll-herd, last-lost, access-revoked]

  - id: sticky
    name: Sticky sessions
    says: Each {client} keeps a WebSocket to one server, behind sticky sessions. The server that accepts the {update} pushes it to its sockets.
    exposedBy: The {update} arrives at one server, and the {client} is connected to another. How does it get there?
    unfit: A server can only write to its own connections. Sticky sessions keep a {client} on one server, but nothing carries the {update} to that server.

probes:
  - id: reconnect
    ask: You lose a zone, and a third of your {clients} connections drop at once. The surviving servers can accept {handshakes} new connections a second in total, and clients spread their attempts perfectly. How many seconds until the last one is back?
    number: clients / 3 / handshakes
    unit: s
    hint: The limit is the rate of new connections, not how many a server can hold.
    because: The {clients / 3} clients need {answer} seconds, and far longer if all retry at once. So have each wait a random time before it reconnects.

  - id: gap
    ask: A {client} is offline for five seconds, and misses a {update}. When it reconnects, in which order does it do things so that it misses nothing?
    right: It subscribes first, and then fetches what it missed from the store.
    wrong:
      - text: Fetch what it missed, then subscribe, and drop any repeats.
        note: You'd miss anything published between the fetch and the subscription.
      - text: Subscribe, and let the channel redeliver what wasn't acknowledged.
        note: A plain pub/sub channel delivers to whoever is listening, and keeps nothing.
    hint: What if something is published between the two steps?
    because: Anything published between the two steps then arrives twice, and the {client} drops the repeat. If the {client} fetched first, anything published between the fetch and the subscription would never arrive.

  - id: slow-client
    ask: One {client} has a terrible connection, and reads more slowly than you send. What does its server do?
    right: The server bounds that connection's send buffer, and disconnects the {client} when it's full.
    wrong:
      - text: Apply backpressure to the channel until that {client} has caught up.
        note: Then every other {client} that gets the same updates has to wait for the slow one.
      - text: Keep writing, and leave it to TCP's flow control.
        note: TCP stops taking your data, so it piles up in your server's memory.
      - text: Keep buffering, so that at-least-once delivery still holds.
        note: That buffer keeps growing, until it uses up the server's memory.
    hint: The server has thousands of other connections to look after.
    because: An unlimited buffer would let a few slow receivers use up the server's memory. After a disconnect, the {client} fetches what it missed from the store.

  - id: stale-route
    ask: A {client} moves from server A to server B, and B writes its route to a registry. Then A notices the dead connection and deletes the route, so the {client} gets nothing. What's the fix?
    right: Use a conditional delete, so that server A removes the route only if it still points to A's own connection.
    wrong:
      - text: The registry becomes linearizable for all reads and writes of routes.
        note: A's delete really does come after B's write, so a linearizable store applies it too.
      - text: Routes get a shorter TTL, and expire unless they're in use.
        note: A TTL removes outdated routes, but here A has deleted a valid one.
      - text: A and B take a distributed lock before they change the route.
        note: A and B would take turns, but A's delete would still come second.
    hint: Whose route did A remove?
    because: The route now names B's connection, so A's conditional delete leaves the route alone.

  - id: half-open
    ask: A {client} loses its network without closing the connection. Your server writes a {update} to the socket, and the write succeeds. What do you know?
    right: I only know that the bytes are in my own kernel's send buffer.
    wrong:
      - text: That TCP will deliver it, sooner or later.
        note: TCP gives up after a while if the other side never answers.
      - text: That the other side's kernel has it, but maybe not the app.
        note: The write doesn't wait for the other side at all.
      - text: That the connection was alive at the time of the write.
        note: Your server just hasn't noticed yet that the connection is dead.
    hint: When does a write to a socket return?
    because: A write returns as soon as your kernel has the bytes. Only an acknowledgment from the {client} proves that they arrived.

  - id: between-polls
    ask: With long polling, a {update} is published after one request has been answered, and before the next arrives. How does the {client} get it?
    right: The next request carries a cursor for the last {update} that it saw, and I answer from a store.
    wrong:
      - text: HTTP keep-alive holds the connection open between the requests.
        note: Even on an open connection, the server can send something only in answer to a request.
      - text: Sticky sessions bring the next request back to the very same server.
        note: That server had no request to answer when the {update} came, and didn't keep it.
      - text: The next request carries its local time, and I send whatever is newer.
        note: The {update} was published before that request, so it isn't newer, and you'd skip it.
    hint: No request is waiting at that moment.
    because: The store keeps every {update}, and each request says where the {client} left off. So nothing is lost between two requests.

  - id: held-requests
    ask: All {clients} {client}s are waiting, and nothing is happening. You hold each request for at most 25 seconds, and one server can hold {perServer} of them. How many requests a second does the whole fleet get?
    number: clients / 25
    unit: /s
    hint: Each one comes back as soon as its request times out.
    because: Each {client} asks again every 25 seconds, so even an idle fleet gets {answer} requests a second.

  - id: reconnect-cause
    ask: To save requests, you hold each long poll for up to five minutes. Now many fail after exactly 60 seconds. What's the likeliest cause?
    right: A proxy or load balancer along the way has an idle timeout of 60 seconds.
    wrong:
      - text: The servers have run out of ephemeral ports for new sockets.
        note: That would make new connections fail at once, not open ones after 60 seconds.
      - text: The DNS record's TTL runs out while the request is open.
        note: An open connection doesn't look up the name again.
      - text: TCP gives up on a connection that carries no data.
        note: TCP itself lets a connection stay idle indefinitely.
    hint: What sits between the {client} and your server?
    because: Load balancers and proxies close a connection that has been idle for a set time. Answer, or send a heartbeat, before the shortest of those timeouts.

  - id: poll-staleness
    ask: A {update} has to arrive within {deadlineSeconds} s. Your cache may serve an answer that's {deadlineSeconds * 0.6} s old, and you can ignore the network. If all {clients} {client}s poll just often enough, how many requests a second is that?
    number: clients / (deadlineSeconds * 0.4)
    unit: /s
    hint: The cache's age and the polling interval add up.
    because: The cache's age leaves only {deadlineSeconds * 0.4} s, so each {client} has to poll that often. That's {answer} requests a second, even when nothing changes.

  - id: poll-cost
    ask: Nearly all polls find nothing new. You add ETags, so those get an empty "304 Not Modified". What does that save?
    right: It saves the bandwidth for the response bodies, but the number of requests stays the same.
    wrong:
      - text: Most requests, as clients now answer from their own cache.
        note: A client has to ask in order to get the 304.
      - text: Most of the delay, as changes are now seen sooner.
        note: Clients still poll at the same interval, so they see changes no sooner.
    hint: What has to happen before a client gets a 304?
    because: A client still has to send a request to get the 304. Only a longer interval or a push reduces the number of requests.

  - id: poll-herd
    ask: The average load is fine, but after an outage it comes in sharp spikes, one polling interval apart. What do you change?
    right: Add jitter, a random offset, to the polling timer of each {client}.
    wrong:
      - text: Synchronize the clients' clocks more tightly.
        note: More accurate clocks would only make more clients poll at the same instant.
      - text: Autoscale on the request rate, not on CPU.
        note: A spike is over long before a new server starts.
      - text: Double the interval for every {client}.
        note: The spikes are then further apart, and just as high.
    hint: Why do they all ask at the same moment?
    because: All clients reconnected when the outage ended, so their timers now run in step. A random offset spreads the polls over the whole interval again.

  - id: access-revoked
    ask: A {client} stays signed in for days. Its access is revoked, yet it keeps getting updates. What do you add?
    right: Make each authorization expire, so that the server has to check the {client}'s access again.
    wrong:
      - text: A stricter check at the first request.
        note: The {client} did have access at the time of its first request.
      - text: A message that asks it to sign out.
        note: The {client} can simply ignore that message.
      - text: Encryption for every connection.
        note: Encryption only keeps outsiders from reading. The {client} is the other end of the connection, so it can decrypt everything.
    hint: When did the server last check this {client}'s access?
    because: Access can be revoked long after a connection was opened. Check again every few minutes, and push revocations to the servers if that's too slow.

  # Only for interviews that have stopped at it.
  - id: idle-traffic
    ask: Each of {clients} {client}s checks in every {idleSeconds} seconds, which takes 700 bytes. How many GB an hour is that, with nothing to deliver?
    number: clients / idleSeconds * 700 * 3600 / 1000000000
    unit: GB
    hint: Start with the check-ins in one second.
    because: That's {clients / idleSeconds} check-ins a second, or {answer} GB an hour. Checking in less often would cost less, but find dead connections later.

  - id: last-lost
    ask: Updates are numbered. One is lost on its way to a {client}, and no other follows for an hour. How can it find out sooner?
    right: It regularly compares its latest sequence number with the server's.
    wrong:
      - text: By watching for a gap between the numbers of the updates that it gets.
        note: It has every update before the lost one, so it sees no gap.
      - text: By turning on TCP keepalive for its connection.
        note: The connection is fine, so keepalives would succeed.
    hint: A gap shows only when something comes after it.
    because: If each heartbeat or poll carries the server's latest number, the {client} sees that it's behind, and fetches the rest.

  - id: new-servers
    ask: Suppose your servers are overloaded by long-lived connections. You add more, and those stay nearly idle. What do you do?
    right: Gradually close connections on the old servers, so that their clients reconnect and rebalance.
    wrong:
      - text: Switch the balancer to least connections, and wait.
        note: The balancer places only new connections, and few are coming.
      - text: Restart the old servers together, to even things out.
        note: All of their clients would reconnect in the same second.
      - text: Lower the TTL of the service's DNS record.
        note: An open connection never looks up the DNS name again.
    hint: When does a load balancer make its choice?
    because: A load balancer chooses a server only when a connection opens. So clients have to reconnect to reach the new servers, a few at a time.

references:
  - title: "Centrifugo: Scaling WebSocket in Go and beyond, on pub/sub between servers and mass reconnects"
    url: https://centrifugal.dev/blog/2020/11/12/scaling-websocket
  - title: "Centrifugo documentation: History and recovery, on catching up after a disconnect"
    url: https://centrifugal.dev/docs/server/history_and_recovery
