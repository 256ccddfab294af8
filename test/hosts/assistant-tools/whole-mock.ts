/** A short mock on ticket booking as an assistant would lead it, with a race that breaks, its fix, and a load. */
const quoted = (quote: string, entries: object[]) => entries.map((entry) => ({ ...entry, quote }));
const boxes = quoted('the seats are in PostgreSQL', [{ id: 'db', label: 'PostgreSQL', kind: 'database' }]);
const holding = (quote: string, code: string) => ({ boxes, lines: [{ code: 'hold:' }, { code, quote }] });

export const HOLD = { test: 'one-seat', operations: ['hold'], faults: ['race'] };
export const CARELESS = holding(
  'I read the seat, and take it if it is free',
  `  select holder from seat where id = 1
  if holder is not null return 409
  update seat set holder = :user where id = 1`,
);
export const CAREFUL = holding(
  'a conditional update on an empty holder',
  `  update seat set holder = :user where id = 1 and holder is null
  if rows = 0 return 409`,
);
export const UNGUARDED = {
  boxes,
  roles: { orders: 'db' },
  arrows: quoted('the service queries it', [{ from: 'api', to: 'db' }]),
};

export const linkIn = (text: string): string => /\]\((\S+)\)/u.exec(text)![1];

/** @param call gives a tool's text */
export async function playWholeMock(call: (name: string, input: Record<string, unknown>) => Promise<string>) {
  const started = await call('dsim_start_mock', { question: 'ticket booking' });
  const mock = /id is "(.+?)"/u.exec(started)![1];
  const run = (input: object) => call('dsim_run_mock_test', { mock, ...input });
  const form = await run(HOLD);
  const broken = await run({ ...HOLD, design: CARELESS });
  const fixed = await run({ ...HOLD, design: CAREFUL });
  const load = await run({ test: 'on-sale', design: UNGUARDED });
  const verdict = {
    hire: false,
    defended: true,
    summary: 'You fixed the race, but not the rush.',
    topics: ['isolation'],
  };
  return { started, form, broken, fixed, load, ended: await call('dsim_end_mock', { mock, ...verdict }) };
}
