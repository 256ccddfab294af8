import assert from 'node:assert/strict';
import { areDecisive } from '../../../../src/course/interview/report/standings.ts';

describe('whether challenges decide a scenario', () => {
  for (const [kind, standing, expected] of [
    ['boxes', 'not checked', false],
    ['boxes', 'unsolved', true],
    ['load', 'not checked', true],
  ] as const)
    it(`${kind}, ${standing}: ${expected}`, () => assert.equal(areDecisive([{ kind, standing }]), expected));
});
