/** Programs that go wrong at some isolation levels, with the rows that they need. */
import type { Key } from './statements.ts';

export interface Example {
  readonly name: string;
  readonly meaning: string;
  readonly rows: Readonly<Record<Key, number>>;
  /** One program per application. They start almost at the same time. */
  readonly programs: readonly string[];
}

const withdrawal = 'begin, read balance, need >= 80, write balance = balance - 80, commit';
const sickLeave = (doctor: string): string => `begin, sum doctor*, need >= 2, write ${doctor} = 0, commit`;
const voucher = (use: string): string => `begin, sum use*, need = 0, write ${use} = 1, commit`;

export const EXAMPLES: readonly Example[] = [
  {
    name: 'two withdrawals',
    meaning: 'Two requests withdraw 80 from an account with 100.',
    rows: { balance: 100 },
    programs: [withdrawal, withdrawal],
  },
  {
    name: 'a report',
    meaning: 'A report adds up two accounts while 50 moves from one to the other.',
    rows: { checking: 100, savings: 100 },
    programs: [
      'begin, read checking, read savings, write checking = checking - 50, write savings = savings + 50, commit',
      'begin, read checking, wait 150 ms, read savings, commit',
    ],
  },
  {
    name: 'doctors on call',
    meaning: 'Two doctors are on call. Each may leave as long as there are two.',
    rows: { doctor1: 1, doctor2: 1 },
    programs: [sickLeave('doctor1'), sickLeave('doctor2')],
  },
  {
    name: 'one voucher',
    meaning: 'Two orders use the same voucher. Each first makes sure that nobody has used it.',
    rows: {},
    programs: [voucher('use1'), voucher('use2')],
  },
  {
    name: 'opposite transfers',
    meaning: 'Two transfers lock the same two accounts, in opposite order.',
    rows: { checking: 100, savings: 100 },
    programs: [
      'begin, add -10 to checking, add 10 to savings, commit',
      'begin, add -20 to savings, add 20 to checking, commit',
    ],
  },
  {
    name: 'your own',
    meaning: 'Nothing happens until you say so.',
    rows: { balance: 100, savings: 100 },
    programs: [],
  },
];
