challenges:
  - id: spike
    kind: load
    defining: true
    title: More messages than GPUs
    subject: Overload
    settles:
      gpu-scheduling:
        approaches:
          - id: priority
            mechanisms: { priority: [] }
            recap: You serve paying users' messages first.
          - id: pools
            mechanisms: { rate-limit: [] }
            recap: You let in {rate-limit} free messages a second, which keeps the other slots for paying users.
        opening: Let's look at the moment when a slot on a GPU server becomes free. What decides which message gets it?
    dive: gpu-scheduling
    situation: A viral post brings {free} messages a second from free users, on top of {paid} from paying users. Each of your {servers} GPU servers has 64 slots, and an answer holds one for 8 s. Here, a message is done once its answer starts. Paying users must not notice. The free tier has to stay open, and whoever gets in must not wait long.
    numbers: { servers: [80, 800], free: [1000, 10000], paid: [200, 2000], served: [100, 1000] }
    seconds: 30
    boxes:
      - id: gpus
        ask: Which box runs the model?
        by: [server, outside service]
        needs: { what: a model server, by: [outside service], words: [gpu, vllm, inference, llm, model, triton, sglang, tensorrt] }
        words: [gpu, vllm, inference, llm, model]
        takes: { unit: new answers, servers: servers, rate: 8 }
        callSeconds: 8
        sized: true
        allows: { fallback: true }
    traffic:
      - { name: paid message, does: writes, rate: paid, reaches: [gpus], words: [paid, paying, premium, high], goals: { errors: 0.01, done: 2 } }
      - { name: free message, does: writes, rate: free, mayWait: true, reaches: [gpus], words: [free, low], goals: { rate: served, slack: 0.25, done: 5 } }
    because:
      servers: A new GPU server takes ten minutes to start.
      batch: The 64 slots are already one continuous batch.
      local-copy: Each conversation is different, so answers can't be reused.
    harms:
      paid message:
        errors: { name: Paid messages answered, harm: "When free users rush in, too many paying users get an error." }
        done: { name: A paying user's wait, harm: "When free users rush in, paying users wait too long for an answer." }
      free message:
        rate: { name: Free messages answered, harm: "During the spike, too few free users get an answer." }
        done: { name: A free user's wait, harm: "During the spike, the free users who get in wait too long." }
    points: [4]
    hint: The fleet starts only so many answers a second, however long the line is. Who is ahead of a paying user in that line?
    fix: Admit only as many free messages as the GPUs have room for beside the paying users. Reject the rest, or send them to a smaller model.
    practice: { topic: overload, question: where-to-shed }
    sizing:
      fix: Work out what the bottleneck can do, subtract the traffic that must not suffer, and admit comfortably less than the rest.
      practice: { topic: overload, question: admission-rate }
    cost: Free users wait or get a 429. Strict priority can starve them, so their queue needs a deadline. A fixed limit leaves expensive slots idle when paying users are quiet.
    proofs:
      scale: { rate-limit: [1, 10] }
      tempting:
        drawing: |
          flowchart LR
            users[Users] --> chat[Chat service] --> queue[[Kafka]] --> gpus[Inference worker x200]
      alternative:
        drawing: |
          flowchart LR
            users[Users] --> gate[API gateway] --> chat[Chat service] --> gpus[vLLM servers]
        mechanisms: [{ mechanism: rate-limit, box: gate, value: "300" }]

  - { id: tunnel, kind: dive, title: The connection drops mid-answer, subject: Real-time delivery, dive: real-time }

  - { id: heavy-user, kind: dive, title: One user runs a script, subject: Overload, dive: rate-limits }
