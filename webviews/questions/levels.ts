import type { Level } from '../../src/shared/contract/course/questions.ts';

export const LEVELS: readonly (readonly [level: Level, name: string])[] = [
  ['mid', 'Mid-level'],
  ['senior', 'Senior'],
  ['principal', 'Principal'],
];
