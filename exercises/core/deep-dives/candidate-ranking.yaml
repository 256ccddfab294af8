title: Candidates and ranking
topic: search-and-location
defaults:
  candidates: 500
  budgetMs: 60
vary:
  candidates: [300, 800]
  budgetMs: [40, 90]
opening: There are 50 million products, and scoring one for a shopper takes 0.02 ms. How do you pick the best 20 within 150 ms, including what they viewed a minute ago?
hint: You can afford the model for only a tiny share of the catalog. What picks that share?

approaches:
  - id: lists
    name: Candidates from precomputed lists
    says: I look up a few hundred products that are similar to the shopper's recent views, or popular. The model ranks only those.
    when: The default. Lookups are cheap and easy to explain. The ranker can't recommend what they miss.
    probes: [cores, recall, features, budget, skew, fallback]

  - id: embeddings
    name: Candidates from a vector index
    says: I compute an embedding of the shopper, fetch the nearest few hundred products from a vector index, and rank those.
    when: Right for better recall. It's another model, and a large index to keep in sync with it.
    probes: [cores, versions, features, budget, recall, fallback, skew]

  - id: nightly
    name: Nightly lists
    says: A nightly job scores products for every customer, and stores the best 20. A request just reads that customer's list.
    unfit: A view has to affect the recommendations within a minute, and this list is up to a day old.

  - id: everything
    name: Scoring everything in parallel
    says: I shard the catalog over a fleet of scoring servers. Each scores its part for the request, and I merge their best 20.
    unfit: One request takes 1,000 seconds of CPU time. At 10,000 a second, that's 10 million cores.

probes:
  - id: cores
    ask: You score {candidates} candidates for each of 10,000 requests a second, at 0.02 ms each. How many cores do you need at 50% utilization?
    number: candidates * 0.4
    hint: Start with one request's CPU time.
    because: You need {answer} cores. More candidates give better recommendations, but the cost grows in proportion.

  - id: recall
    ask: New products are never recommended, although the ranker scores them well in tests. What do you change?
    right: Add a source of candidates that goes by the attributes of products.
    wrong:
      - text: Boost the score of recent products in the ranking model.
        note: The ranker scores them well already, but never gets them as candidates.
      - text: Retrain the ranker every hour instead of daily.
        note: The ranker isn't what leaves them out.
      - text: Shorten the TTL of the cached recommendations.
        note: A freshly computed list leaves out new products too.
    hint: Which products does the ranker get to see?
    because: Candidates that are based on views never include a product that has none yet. That's the cold start problem, and matching by attributes avoids it.

  - id: features
    ask: Scoring is quick, but fetching the features of {candidates} candidates one by one takes too long. What do you do?
    right: Cache product features locally, and batch the misses.
    wrong:
      - text: Add shards to the feature store to spread the lookups.
        note: You'd still make one round trip for each candidate.
      - text: Cache each shopper's final list for an hour.
        note: A cached list would ignore what the shopper viewed a minute ago.
      - text: Move the model to GPUs, and score in batches.
        note: Scoring isn't the slow part.
    hint: Which features are the same for all shoppers?
    because: The time goes into round trips. Product features are the same for everyone and change slowly, so only the shopper's features need a fresh read.

  - id: budget
    ask: After the network and the lookups, {budgetMs} ms are left. You keep half of that in reserve. How many candidates can one core score, at 0.02 ms each?
    number: budgetMs / 2 / 0.02
    hint: Divide the usable time by the cost of one.
    because: One core can score {answer} of the 50 million products. So the cheap step that picks the candidates does nearly all of the selecting.

  - id: versions
    ask: You deploy a retrained shopper model, but keep yesterday's product index. What happens?
    right: Results turn bad without any error.
    wrong:
      - text: Results stay good, except that new products are missing.
        note: Retraining moves all embeddings, so old products match wrongly too.
      - text: Queries fail until the index has been rebuilt.
        note: The vectors still have the same length, so the index reports no error.
      - text: Queries slow down while the index adapts to it.
        note: An index doesn't learn from queries.
    hint: What makes two embeddings comparable?
    because: Embeddings are comparable only if they come from the same training run. So switch the shopper model and the product index together.

  - id: skew
    ask: A model does well offline and badly in production. It was trained on last month's clicks, joined with today's features. What's the fix?
    right: Train on the features as they were served.
    wrong:
      - text: Train on a full year of clicks, so that it learns more.
        note: The older clicks would also be joined with today's features.
      - text: Refresh the online features more often than you do now.
        note: However fresh they are, live features can't include a click that hasn't happened yet.
      - text: Hold out a random tenth of the joined rows for validation.
        note: The validation rows also have today's features, so they would look just as good.
    hint: What did the features know at the time of the click?
    because: Today's features already reflect the clicks that the model should predict, which is called leakage. In production, the model doesn't have that help.

  - id: fallback
    ask: The ranker is overloaded and misses its deadline. You already have the candidates. What does the page get?
    right: The candidates, in the first stage's order.
    wrong:
      - text: The result of a retry on another ranker.
        note: The deadline has passed, and a retry adds load to the rankers.
      - text: The faster of two hedged calls to the ranker.
        note: Hedging sends extra calls to a fleet that's already overloaded.
      - text: An error, which makes the page back off.
        note: The page has to show something useful.
    hint: What's the best answer that needs no ranker?
    because: The candidates were picked for this shopper, so they're useful even without ranking.

references:
  - title: "TensorFlow Recommenders: the retrieval tutorial, on the two stages of a recommender"
    url: https://www.tensorflow.org/recommenders/examples/basic_retrieval
