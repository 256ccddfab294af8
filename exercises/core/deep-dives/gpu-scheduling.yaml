title: Sharing scarce GPUs
topic: serving-language-models
defaults:
  tokens: 400
  rate: 500
vary:
  tokens: [600, 800]
  rate: [320, 640]
opening: A GPU server streams 64 answers at once, and a new server takes ten minutes to start. Demand jumps past your fleet's capacity. How do requests get a slot, so that paying users still see words within two seconds?
hint: Who waits, for how long, and who is turned away?

approaches:
  - id: priority
    name: Admission by priority
    says: A scheduler fills free batch slots from a short queue for each tier, paying users first. It rejects requests that can't start soon.
    when: This is the default. No GPU idles while there's work. Free users get a rejection or a smaller model in a spike.
    probes: [fleet, batching, quota, queue-bound, routing, prefill]

  - id: pools
    name: Reserved capacity for each tier
    says: I reserve enough servers for the paying users' peak. Free users share the rest, and are rejected when those slots are full.
    when: Right when you want simple, hard isolation. Reserved GPUs sit idle outside the peak.
    probes: [fleet, quota, batching, queue-bound, routing, prefill]

  - id: queue
    name: One durable queue
    says: All messages go into one durable queue. GPU servers pull from it as slots free up, and I autoscale on the queue's depth.
    exposedBy: Five minutes into the jump, a paying user sends a message. How long do they wait?
    unfit: The queue keeps growing for the ten minutes that new servers take to start, and paying users wait in it with everyone else.

probes:
  - id: fleet
    ask: Say {rate} messages arrive each second. An answer has {tokens} tokens, at 50 a second, and a server runs 64 at once. How many servers are fully busy?
    number: rate * tokens / 50 / 64
    hint: How long does an answer hold its slot?
    because: An answer takes {tokens / 50} seconds, so {rate * tokens / 50} are running at any time. At 64 for each server, that's {answer} servers.

  - id: batching
    ask: A server starts 64 answers together, and takes the next 64 when all are done. Most slots are idle. What do you change?
    right: As soon as one answer ends, give its slot to a waiting request.
    wrong:
      - text: Wait longer, so that each batch starts out full.
        note: The batches do start full. The slots empty as the short answers end.
      - text: Group the requests by the length of their prompts.
        note: A prompt's length doesn't tell you how long its answer will be.
      - text: Double the number of answers in each batch.
        note: Even more slots would then sit idle until the longest answer ends.
    hint: Answers differ greatly in length.
    because: A slot whose answer was short no longer sits idle until the longest answer in the batch ends. That's continuous batching.

  - id: quota
    ask: One user stays below your limit on requests, but their long answers take a large share of the GPUs. How do you limit them?
    right: Limit tokens instead of requests, by reserving an answer's maximum up front and refunding the unused ones.
    wrong:
      - text: Deduct the tokens once each answer has finished.
        note: The user can start many long answers before the first one is counted.
      - text: Count their requests in an exact sliding window instead.
        note: That still counts requests, and one long answer can cost as much as a hundred short ones.
      - text: Limit the bytes in each message that they send.
        note: A short message can ask for a long answer.
    hint: You learn a request's cost only at its end.
    because: GPU work grows with the tokens that a model generates. Charging for them up front means that unfinished answers count against the limit too.

  - id: queue-bound
    ask: Take a full pool that frees {rate} slots a second. The first words are due in 2 seconds, and processing the prompt takes 1.5. How many requests may wait in its queue?
    number: rate / 2
    hint: How long may the last one wait?
    because: A request may wait for only half a second, in which {answer} slots free up. Any request behind those would be too late.

  - id: routing
    ask: A conversation's next message arrives. Why prefer the server that handled the last one?
    right: It may still have the KV cache of the earlier turns.
    wrong:
      - text: It has the only copy of the conversation's earlier turns.
        note: The earlier turns are stored in your database, where any server can get them.
      - text: It has adapted the model's weights to this conversation.
        note: Answering doesn't change a model's weights, so every server has the same model.
      - text: It generates each of the later tokens much faster.
        note: Generating the later tokens costs the same on any server.
    hint: What does a server compute before the first token?
    because: The KV cache holds what the model computed from the earlier turns. Reusing it saves that work, so the first token comes sooner.

  - id: prefill
    ask: Whenever a very long prompt joins a server, the other answers there stall. What helps?
    right: Process the long prompt in chunks, interleaved with the other answers.
    wrong:
      - text: Lower the limit on the length of each answer.
        note: The stall comes from reading the long prompt, before its answer begins.
      - text: Stream the tokens over WebSockets instead of SSE.
        note: The GPU produces no tokens during the stall, so there's nothing to stream.
      - text: Compress the prompt on its way to the GPU server.
        note: The GPU still has to process just as many tokens.
    hint: The prompt and the answers compete for one GPU.
    because: The GPU alternates between a piece of the long prompt and the other answers' next tokens, so they keep flowing. That's chunked prefill.

references:
  - title: "vLLM documentation: Performance and Tuning, on the KV cache and chunked prefill"
    url: https://github.com/vllm-project/vllm/blob/01d06efbf7e8719f0e25d0e101b617b7c4268ce0/docs/source/models/performance.rst
