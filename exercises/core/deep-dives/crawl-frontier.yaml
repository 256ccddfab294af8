title: The frontier and politeness
topic: messaging
defaults:
  pages: 400
  sitePages: 20000000
vary:
  pages: [600, 1000]
  sitePages: [5000000, 12000000]
opening: Say you fetch about {pages} pages a second, but no site may get more than one request a second, and most links on a page lead to the same site. How does a fetcher choose its next URL?
hint: How could you group the URLs, instead of keeping one queue?

approaches:
  - id: owner
    name: One owner for each host
    says: I assign each host to one fetcher. It keeps a queue for each host, and a heap of the times when each host may be fetched next.
    when: This is the default. Each fetcher enforces its hosts' rate limits by itself. But fetchers are stateful, and a host must never have two owners.
    probes: [largest, cut-off, trap, hosts, priority, robots]

  - id: shared
    name: Shared queues with a lock for each host
    says: The queues, one for each host, are in a shared store. Any fetcher can lease a host that's due, and fetch its next URL.
    when: Right when you want stateless fetchers. Every fetch depends on the store.
    probes: [hosts, cut-off, trap, largest, priority, robots]

  - id: fifo
    name: One queue, and a pause in each fetcher
    says: All fetchers take URLs from one queue, breadth first. Each one waits a second before it asks the same host again.
    exposedBy: Twenty fetchers each take a URL of the same site. How many requests a second does it get?
    unfit: Each fetcher counts only its own requests, so with twenty fetchers, a site can get twenty a second.

probes:
  - id: largest
    ask: One site has {sitePages} pages. A fetch takes half a second, and you then wait a second. You have 20 fetchers. How many days does that site take?
    number: sitePages * 1.5 / 86400
    unit: days
    hint: How many fetchers may work on that site at once?
    because: You may fetch only one of its pages every 1.5 seconds, however many fetchers you have, so the site takes {answer} days.

  - id: hosts
    ask: A fetch takes 2 seconds, and you then leave that host alone for one more. How many hosts need to have URLs waiting for you to reach {pages} pages a second?
    number: pages * 3
    hint: How many pages a second does one host yield?
    because: Each host yields a page every three seconds, so for {pages} pages a second, you need {answer} hosts at once.

  - id: cut-off
    ask: Fetchers lease hosts from a store, so that each host gets only one request a second. One fetcher can reach the web, but not the store. What should it do?
    right: It should stop fetching from its hosts before its leases on them expire.
    wrong:
      - text: Fall back to a local limit of one request a second per host.
        note: Another fetcher will take over the host, and also send one request a second.
      - text: Keep going, and send a fencing token with each request.
        note: A fencing token works only if the receiver checks it, and websites don't.
      - text: Keep going at half the rate until the store is back.
        note: The host's next owner sends at the full rate, so together you'd exceed the limit.
    hint: Who is hurt by a pause, and who by a second fetcher?
    because: Once the leases expire, other fetchers take over those hosts. If the cut-off fetcher kept going, each host would get requests from two fetchers.

  - id: trap
    ask: A site's calendar links to the next month forever, and each page is a little different. What keeps it from filling your queue of URLs?
    right: A crawl budget, which limits the number of pages and the link depth for each site.
    wrong:
      - text: The set of the URLs that you've already seen.
        note: Each month has a new URL, so none of them is in that set.
      - text: A checksum of the contents of each fetched page.
        note: Each page differs a little, so each has a new checksum.
      - text: Normalizing the order of query parameters.
        note: The URLs would still differ in their month.
    hint: Every one of those URLs is really new.
    because: That's a crawler trap. Every one of those pages is new, so no duplicate check stops them, but a budget cuts the site off.

  - id: priority
    ask: Important pages should be fetched first, but each host may get only one request a second. How do you choose the next URL?
    right: Take the highest-priority URL among the hosts whose politeness delay has passed.
    wrong:
      - text: Take the best URL overall, and wait for its host.
        note: The best thousand URLs may all be on one host, and you'd fetch one a second.
      - text: Give important URLs their own fleet of fetchers.
        note: Both fleets would then fetch from the same host, and exceed its limit.
      - text: Let idle hosts save up requests for a burst.
        note: A burst would exceed the limit of one request a second.
    hint: One of the two is a hard limit, and the other is only a preference.
    because: You consider only hosts that you haven't contacted in the last second, so you keep to the limit without waiting. Priority decides among their URLs.

  - id: robots
    ask: URLs can wait in the queue for weeks. When do you apply a site's robots.txt?
    right: Right before the fetch, using a recently cached copy of robots.txt.
    wrong:
      - text: When the link is found, before it joins the queue.
        note: The site may have disallowed that URL in the weeks since.
      - text: Right before the fetch, downloading it every time.
        note: Half of your allowed requests to that site would go to robots.txt.
      - text: After the fetch, before the page is indexed.
        note: By then, you've already fetched a page that the site may have told you not to.
    hint: The rules can change, and fetching them is a request too.
    because: The rules may change while a URL waits, so check at the last moment. Caching robots.txt saves an extra request for each page.

references:
  - title: "Heritrix documentation: Configuring Crawl Jobs, on politeness and robots.txt"
    url: https://heritrix.readthedocs.io/en/latest/configuring-jobs.html
