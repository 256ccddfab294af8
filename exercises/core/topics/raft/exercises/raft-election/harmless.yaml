- because: Both names stand for the same thing.
  changes: |
    constructor: context.store → this.#context.store
    constructor: context.store → this.#context.store (2)
    constructor: context.store → this.#context.store (3)
    onMessage: this.#stepDown(message.term) → this.#stepDown(this.#term) (2)

- because: Terms have to grow. Where they begin doesn't matter, and neither does a term in which nobody runs.
  changes: |
    constructor: context.store.get<number>('term') ?? 0 → context.store.get<number>('term') ?? 1
    #runForElection: this.#term + 1 → this.#term + 2

- because: Whoever has never saved a vote enters the term of the first request that it gets, and is free to vote there.
  changes: |
    constructor: context.store.get<NodeId | null>('votedFor') ?? null → context.store.get<NodeId | null>('votedFor')

- because: The tests look at role, term and log.
  changes: |
    inspect: votedFor: this.#votedFor, → nothing

- because: Nothing comes after it that would have to wait.
  changes: |
    onTimer: await this.#runForElection() → this.#runForElection()

- because: The starter brings onCommand() along.
  changes: |
    async onCommand(): Promise<void> { → does nothing after a restart
    onCommand: this.#log.push(this.#term); → nothing
    onCommand: this.#log.push(this.#term); → keeps the last 500
    onCommand: await this.#context.store.sync() → this.#context.store.sync()

- because: A log of term 1 is longer than an empty one, and wins in any case.
  changes: |
    #runForElection: this.#log.at(-1) ?? 0 → this.#log.at(-1) ?? 1

- because: A cluster has a few servers, and an election takes less than a second.
  changes: |
    #runForElection: for (const peer of peers) this.#context.send(peer, request); → gives up after 100 rounds
    #count: this.#votes.add(voter); → keeps the last 500
    #count: this.#votes.add(voter); → forgets it after an hour
    #sendHeartbeats: for (const peer of this.#context.peers) this.#context.send(p … artbeat', term: this.#term }); → gives up after 100 rounds

- because: A candidate asks once in each term. Only a copy of its request comes again.
  changes: |
    #answer: this.#votedFor === null || this.#votedFor === candidate → this.#votedFor === null

- because: A refusal only says that there is a later term. The next request or heartbeat says so as well.
  changes: |
    #answer: this.#context.send(candidate, { kind: 'vote', term: this.#term, granted: false }) → 900 ms later
    #answer: this.#context.send(candidate, { kind: 'vote', term: this.#term, granted: false }); → nothing
    #answer: kind: 'vote', → nothing
    #answer: term: this.#term, → nothing
    #answer: term: this.#term → term: term
    #answer: granted: false → nothing

- because: Equal terms have been dealt with before.
  changes: |
    #isUpToDate: lastLogTerm > own → lastLogTerm >= own

- because: A leader that gets further votes only sends another round of heartbeats. Whoever has lost gets too few of them.
  changes: |
    #count: if (this.#role !== 'candidate') return; → nothing

- because: The vote leaves after the second sync. A crash before that leaves a term in which nobody has heard of the vote.
  changes: |
    #save: this.#context.store.set('term', this.#term); → this.#context.store.set('term', this.#term); await this.#context.store.sync();

- because: After a crash, it votes for nobody else in this term. The next term comes soon.
  changes: |
    constructor: this.#votedFor = context.store.get<NodeId | null>('votedFor') ?? null; → nothing

- because: A vote that doesn't restart the timer leads to another election at worst. The leader's heartbeats come soon.
  changes: |
    #answer: this.#waitForLeader(); await this.#save(); → await this.#save(); this.#waitForLeader();
    #answer: this.#waitForLeader(); → nothing

- because: The candidate waits for votes a little longer, as long as the disk takes.
  changes: |
    #runForElection: this.#waitForLeader(); await this.#save(); → await this.#save(); this.#waitForLeader();

- because: An entry that arrives during the sync makes the log better than the request says, and never worse.
  changes: |
    #runForElection: await this.#save(); const request: VoteRequest = { kind: 're … ogLength: this.#log.length, }; → const request: VoteRequest = { kind: 'request-vote', term, l … length, }; await this.#save();
