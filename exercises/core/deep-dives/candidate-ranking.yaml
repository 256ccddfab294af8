title: Candidates and ranking
topic: search-and-location
defaults:
  candidates: 500
  budgetMs: 60
vary:
  candidates: [300, 800]
  budgetMs: [40, 90]
opening: There are 50 million products, and scoring one for a shopper takes 0.02 ms. How do you pick the best 20 within 150 ms, including what they viewed a minute ago?
hint: You can score only a tiny share of the catalog. What picks it?

approaches:
  - id: lists
    name: Candidates from precomputed lists
    says: I look up a few hundred products that are similar to the shopper's recent views, or popular. The model ranks only those.
    when: This is the default. Lookups are cheap and easy to explain. The ranker can't recommend a product that the lookups miss.
    probes: [cores, recall, features, budget, skew, fallback]

  - id: embeddings
    name: Candidates from a vector index
    says: I compute an embedding of the shopper, fetch the nearest few hundred products from a vector index, and rank those.
    when: Right when you need better recall, so that fewer good products are missed. You maintain a second model for the embeddings, and a large index that has to match that model.
    probes: [cores, versions, features, budget, recall, fallback, skew]

  - id: nightly
    name: Nightly lists
    says: A nightly job scores products for every customer, and stores the best 20. A request just reads that customer's list.
    exposedBy: The shopper looked at a tent a minute ago. What do they see now?
    unfit: That list is up to a day old, so it can't reflect what the shopper viewed a minute ago.

  - id: everything
    name: Scoring everything in parallel
    says: I shard the catalog over a fleet of scoring servers. Each scores its part for the request, and I merge their best 20.
    exposedBy: How much CPU time does one request take?
    unfit: Scoring 50 million products takes 1,000 seconds of CPU time. You'd need almost 7,000 cores to answer a single request in 150 ms.

probes:
  - id: cores
    ask: You score {candidates} candidates for each of 10,000 requests a second, at 0.02 ms each. How many cores do you need at 50% utilization?
    number: candidates * 0.4
    hint: Start with one request's CPU time.
    because: A request takes {candidates * 0.02} ms of CPU time, so 10,000 a second keep {candidates * 0.2} cores busy. At 50% utilization, you need {answer}.

  - id: recall
    ask: You pick candidates by past views, and a model ranks them. New products are never recommended, although it scores them well in tests. What do you change?
    right: Add a content-based source of candidates, which matches products by their attributes instead of their views.
    wrong:
      - text: Boost the score of recent products in the ranking model.
        note: A boost can't help a product that the model never gets to score.
      - text: Retrain the ranker every hour instead of daily.
        note: The model already scores new products well, so retraining won't change anything.
      - text: Shorten the TTL of the cached recommendations.
        note: A freshly computed list leaves out new products too.
    hint: Which products does the ranker get to see?
    because: A new product has no views yet, but it does have a category and a brand to match on. That solves the cold start problem.

  - id: features
    ask: Scoring is quick, but fetching the features of the candidates one by one takes too long. What do you do?
    right: Cache product features on each scoring server, and fetch the cache misses in one batch.
    wrong:
      - text: Add shards to the feature store to spread the lookups.
        note: You'd still make one round trip for each candidate.
      - text: Cache each shopper's final list for an hour.
        note: That list would ignore whatever the shopper views during the hour.
      - text: Move the model to GPUs, and score in batches.
        note: GPUs speed up scoring, but the time goes into fetching features.
    hint: Which features are the same for all shoppers?
    because: Product features are the same for all shoppers, so most will be in the cache. One batched call replaces hundreds of round trips.

  - id: budget
    ask: After the network and the lookups, {budgetMs} ms are left. You keep half of that in reserve. How many candidates can one core score, at 0.02 ms each?
    number: budgetMs / 2 / 0.02
    hint: Divide the usable time by the cost of one.
    because: You can use {budgetMs / 2} ms, which at 0.02 ms each is enough for {answer} candidates.

  - id: versions
    ask: You match a shopper's embedding against an index of product embeddings. You retrain the shopper model, but keep yesterday's index. What happens?
    right: The index returns irrelevant products, without any error.
    wrong:
      - text: Results stay good, except that new products are missing.
        note: Retraining moves all embeddings, so old products match wrongly too.
      - text: Queries fail until the index has been rebuilt.
        note: The vectors still have the same length, so the index reports no error.
      - text: Queries slow down while the index adapts to it.
        note: The index doesn't adapt to a model. It searches the same vectors as before, just as fast.
    hint: What makes two embeddings comparable?
    because: Embeddings are comparable only if they come from the same training run. So switch the shopper model and the product index together.

  - id: skew
    ask: A model does well offline and badly in production. It was trained on last month's clicks, joined with today's features, such as each product's click count. What's the fix?
    right: Log the features when a recommendation is served, and train on those point-in-time values.
    wrong:
      - text: Train on a full year of clicks, so that it learns more.
        note: The older clicks would also be joined with today's features.
      - text: Refresh the online features more often than you do now.
        note: Fresher features don't help, because the model was trained on ones from after each click.
      - text: Hold out a random tenth of the joined rows for validation.
        note: The validation rows also have today's features, so they would look just as good.
    hint: What values did the features have at the time of the click?
    because: Today's features already reflect the clicks that the model should predict, which is called leakage. In production, those clicks haven't happened yet, so the model does worse.

  - id: fallback
    ask: A first stage has picked a shopper's candidates, but the ranker is overloaded and misses its deadline. What does the page get?
    right: As a fallback, the page gets the candidates without ranking, in the first stage's order.
    wrong:
      - text: The result of a retry on another ranker.
        note: The deadline has passed, and a retry adds load to the rankers.
      - text: The faster of two hedged calls to the ranker.
        note: Hedging sends extra calls to a fleet that's already overloaded.
      - text: An error, which makes the page back off.
        note: The shopper would see no recommendations, although you have products to show.
    hint: What's the best answer that needs no ranker?
    because: The candidates were picked for this shopper, so they're useful even without ranking.

references:
  - title: "TensorFlow Recommenders: the retrieval tutorial, on the two stages of a recommender"
    url: https://www.tensorflow.org/recommenders/examples/basic_retrieval
