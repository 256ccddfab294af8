title: Sharding an inverted index
topic: search-and-location
defaults:
  shards: 1000
  words: 20
vary:
  shards: [600, 1500]
  words: [15, 30]
opening: Five years make 180 billion posts. A user searches for two words, and wants the newest or the most liked matches. What does the index look like, and how do you split it over machines?
hint: You can split by word, by post or by time. Which shards does a search then need?

approaches:
  - id: by-time
    name: By time, then by document
    says: I keep an inverted index for each week, sharded by post, and another for popular posts. A search goes back week by week until its page is full.
    when: This is the default when most searches want recent or popular posts. A rare word still reaches every shard.
    probes: [intersect, fan-out, likes, postings, rare-word, stragglers]

  - id: by-document
    name: By document
    says: I hash the posts over shards that each have their own inverted index. A search asks all of them, and merges their best results.
    when: Right for even load and simple routing, but only with a far larger budget. Every search asks every shard, so you need many replicas, and have to ask a second one when the first is slow.
    probes: [fan-out, stragglers, likes, postings, intersect]

  - id: by-term
    name: By term
    says: I hash the words over the shards, so the list of all posts with a word is on one shard. A search fetches its words' lists, and intersects them.
    exposedBy: One of the two words is in billions of posts. What crosses the network for that search?
    unfit: A common word is in billions of posts, and each search would send that list to another shard to intersect it. That takes far too long.

probes:
  - id: intersect
    ask: Each word has a sorted list of its posts. One has a thousand entries, and another ten million. How do you find the posts with both words?
    right: Walk the short list, and skip ahead in the long one.
    wrong:
      - text: Walk both lists in step, one entry after another.
        note: That reads ten million entries for at most a thousand matches.
      - text: Take the newest hundred of each, and intersect those.
        note: The long list's newest hundred cover a much shorter time than the short list's, so you'd miss most matches.
      - text: Put the long list in a hash set, and probe that.
        note: Building the set would read all ten million entries.
    hint: Do you have to read all of the long list?
    because: You look up only the short list's thousand posts in the long list. Skip pointers let you jump over the entries in between.

  - id: fan-out
    ask: You have {shards} shards and 4,000 searches a second. Say a cache or the newest shards answer nine in ten, and the rest ask every shard. How many shard queries a second do those cause?
    number: 400 * shards
    unit: /s
    hint: Each wide search is one query on each shard.
    because: Each second, 400 searches ask all {shards} shards, which makes {answer} shard queries.

  - id: likes
    ask: Say the index is Elasticsearch. There are 20,000 likes a second, and results can be sorted by them. How do the counts get into the index?
    right: The counts are aggregated outside the index, and written to it in batches every few minutes.
    wrong:
      - text: As a partial update of that one field for each like.
        note: Elasticsearch reindexes the whole document, even for a partial update.
      - text: They don't. I look up the count of each match.
        note: A common word has millions of matches, and you'd need a lookup for each.
      - text: They don't. I sort the newest thousand matches.
        note: The most liked post may be years old, so it wouldn't be among those thousand.
    hint: What does an update cost in an index of immutable segments?
    because: Elasticsearch reindexes the whole post for each update. A batch turns all of a post's likes from those minutes into one update.

  - id: postings
    ask: Each of 180 billion posts has {words} distinct words, and an index entry takes 2 bytes. How many TB is the index, with three copies?
    number: 0.18 * words * 6
    unit: TB
    hint: There's one entry for each word of each post.
    because: Each post adds {words} entries of 2 bytes, so one copy takes {0.18 * words * 2} TB, and three take {answer}.

  - id: rare-word
    ask: Shards are split by time, and a search wants one page of the newest matches. What kind of search touches the most shards?
    right: A misspelled word that hardly any post has.
    wrong:
      - text: A common word that's in most of the posts.
        note: The newest shards alone have enough matches to fill the page.
      - text: A hashtag that has been trending since noon.
        note: Today's posts alone fill the page, so the search stops at the newest shards.
      - text: Two common words that often go together.
        note: The newest shards have enough posts with both words, so the search stops there.
    hint: When can a search stop?
    because: A search goes back in time until its page is full. A rare word never fills the page, so that search reaches every shard.

  - id: stragglers
    ask: A search that asks every shard usually waits for one that happens to pause. What cuts that wait?
    right: Asking a second replica whenever a shard's answer is late.
    wrong:
      - text: Splitting the index into more, smaller shards.
        note: With more shards, it's more likely that one of them pauses.
      - text: Moving the slowest shard to a larger machine.
        note: Next time, a different shard will be the one that pauses.
      - text: Retrying the whole search after a timeout.
        note: The retry is just as likely to meet a paused shard.
    hint: It's a different shard each time.
    because: Two replicas rarely pause at the same moment, so one of them answers quickly. That's a hedged request.

references:
  - title: "Vespa documentation: the guide to sizing, on sending each query to all nodes"
    url: https://docs.vespa.ai/en/performance/sizing-search.html
