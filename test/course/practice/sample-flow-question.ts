export const LAST_SEAT = {
  questionId: 'last-seat',
  kind: 'flow',
  difficulty: 'intermediate',
  prompt: 'Two people click the last seat at once.',
  drawing: 'flowchart LR\n  fans[Users] --> api[Booking service x2] --> db[(Postgres)]\n',
  effect: {
    records: [{ name: 'seat', rule: 'one holder', example: 'seat 14C' }],
    calls: [],
    faults: ['race'],
    requests: 2,
    eventually: true,
  },
  broken:
    'select holder from seat where id = 1\nif holder is not null return 409\nupdate seat set holder = :user where id = 1',
  steps: 'update seat set holder = :user where id = 1 and holder is null\nif rows = 0 return 409',
  solution: 'A conditional update checks and writes in one step.',
  references: [],
  mistakes: [],
  followUps: [],
} as const;
