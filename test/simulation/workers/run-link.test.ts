// @tag slow
import assert from 'node:assert/strict';
import { deflateRawSync } from 'node:zlib';
import { UserError } from '#shared/util/user-error.ts';
import { createSession, replayRun, type Session } from '#harness/sessions.ts';
import {
  encodeRunLink,
  linkWithBookmarks,
  MAX_BYTES,
  MAX_CHARACTERS,
  decodeRunLink,
} from '#simulation/workers/run-link.ts';

const BASE = 'vscode://publisher.name';

/** A session that shows the second of two branches, at a moment between two steps. */
async function session(): Promise<Session> {
  const made = createSession('raft', { thinkTime: 40_000, seed: 3, loss: 0.1 });
  await made.seek({ step: 900 });
  await made.seek({ step: 250 });
  await made.act({ kind: 'crash', node: 1, torn: true });
  await made.act({ kind: 'partition', groups: [[0], [2, 3]] });
  await made.seek({ step: 700 });
  const { cursor, nextTime } = await made.seek({ step: 333 });
  await made.seek({ time: cursor.time + Math.floor(((nextTime ?? 0) - cursor.time) / 2) });
  return made;
}

function queryOf(link: string | null): string {
  assert.ok(link !== null);
  return new URL(link).search.slice(1);
}

function packed(data: unknown, version = '1'): string {
  return `v=${version}&data=${deflateRawSync(JSON.stringify(data)).toString('base64url')}`;
}

describe('a link to a moment of a run', () => {
  it('restores the shown branch at the same moment', async () => {
    const made = await session();
    const before = await made.snapshot();
    const link = encodeRunLink(BASE, await made.shared());
    assert.match(link ?? '', /^vscode:\/\/publisher\.name\/run\?v=2&data=[\w-]+$/);
    assert.ok((link ?? '').length < 1_000, `${link?.length} characters are many for so little`);
    const { session: again, deviation } = await replayRun(decodeRunLink(queryOf(link)));
    assert.equal(deviation, null);
    const after = await again.snapshot();
    assert.deepEqual(after.cursor, before.cursor);
    assert.deepEqual(
      [after.nodes, after.messages, after.now, after.head],
      [before.nodes, before.messages, before.now, before.head],
    );
    assert.equal(after.branches.length, 1);
  });

  it('always opens, whichever version wrote it', () => {
    const [old, present] = [
      'v=1&data=TVFNb9swDP0vPKuYnXbDonOP3WkbdihyYCS6EawPQ6SSGoH_-2BZRqPT08Pj4yN5hyHlgAIarGPJ7lyE7BPPLBT4KSAL5flbLhEUXCmzSxF0r4CJN3z_og8KKH64SFUh80SgwRMyrcXoC_GqN95RFK76yZFZ2U5twteSUarZ9259Cm4pj39cINCHxnhkeUtprFWZIt24QcnzKk1FQPdNHfDThRJesxsaq8Bun-olFM38y7WOXwx-gu4blXjrYMvknWkBOwWDx9sGsHjhB_g3ivN75NWDiSzoflFwzhjNZR36_Q4TZooCOhbv1XqL8bfQ1KKdyYOGfymPoICFJgZ9VMDmQrZ4qgb4MCoaaScZXbSgwaQQMFpQEJOluvCd0nWxsCyn5bRnqm1NyZzyasJ7Eqnr75ZFweDiB-Upu3rA9_tDLLpuV-1_KnBRKF_R7wu_IG8Tw_O5Ox5ffhwGJHrB5wFOy2n5Dw',
      'v=2&data=o30Yj_b80cpfUpNbeH5RNiLJWVKS4IyQExwoYKmW6CyRkpwFvgRnnGRgaWliZpSWmJpqkmicphRbG1sLAA',
    ].map(decodeRunLink);
    assert.deepEqual([present?.session.type, present?.session.branches[0]?.label], ['lease', 'Work']);
    assert.deepEqual(present, old);
  });

  it('is short for a long run too', async () => {
    const made = createSession('raft', { thinkTime: 10_000, heartbeatInterval: 10_000 });
    await made.seek({ time: 30_000_000 });
    assert.ok((encodeRunLink(BASE, await made.shared()) ?? '').length < 1_000);
  });

  it('includes the bookmarks of its branch if there is room for them', async () => {
    const run = await (await session()).shared();
    const bookmark = (branch: number, step: number, label: string) => ({ branch, step, time: 1_000 * step, label });
    const brought = (bookmarks: readonly ReturnType<typeof bookmark>[]) => {
      const made = linkWithBookmarks(BASE, run, { bookmarks: [...bookmarks] }, 1) ?? assert.fail('There is no link.');
      return { isWhole: made.isWhole, bookmarks: decodeRunLink(queryOf(made.link)).bookmarks };
    };
    assert.deepEqual(brought([bookmark(0, 1, 'elsewhere'), bookmark(1, 2, 'here')]), {
      isWhole: true,
      bookmarks: [bookmark(0, 2, 'here')],
    });
    assert.deepEqual(brought([bookmark(0, 1, 'elsewhere')]), { isWhole: true, bookmarks: undefined });
    const many = Array.from({ length: 2_000 }, (_, index) =>
      bookmark(1, index * index, `moment ${(index * 7_919) % 10_007}`),
    );
    assert.deepEqual(brought(many), { isWhole: false, bookmarks: undefined });
    assert.equal(
      linkWithBookmarks(
        BASE,
        { ...run, session: { ...run.session, type: 'x'.repeat(MAX_BYTES) } },
        { bookmarks: [] },
        0,
      ),
      null,
    );
  });

  it("isn't created if it would be too long", async () => {
    const made = createSession('raft');
    const run = await made.shared();
    const [branch] = run.session.branches;
    assert.ok(branch);
    const acts = (count: number, node: (index: number) => number) =>
      Array.from({ length: count }, (_, index) => ({
        at: index * 7919,
        action: { kind: 'pause' as const, node: node(index) },
      }));
    const withActs = (schedule: typeof branch.schedule) => ({
      ...run,
      session: { ...run.session, branches: [{ ...branch, schedule }] },
    });
    assert.notEqual(encodeRunLink(BASE, withActs(acts(100, (index) => index % 5))), null);
    assert.equal(
      encodeRunLink(BASE, withActs(acts(5_000, (index) => (index * index * 31) % 5))),
      null,
      'too many characters',
    );
    assert.equal(
      encodeRunLink(BASE, {
        ...run,
        session: { ...run.session, branches: [{ ...branch, label: 'x'.repeat(MAX_BYTES) }] },
      }),
      null,
      'too many bytes',
    );
  });

  for (const [what, query, why] of [
    ['is empty', '', /doesn't contain a run/],
    ['has lost its data', 'v=1', /doesn't contain a run/],
    ['is of another version', packed({}, '3'), /is of version 3; this version of the extension reads versions up to 2/],
    ['has an endless version', packed({}, '9'.repeat(99)), /is of version 9{20};/],
    [
      'is too long',
      `v=1&data=${'A'.repeat(MAX_CHARACTERS + 1)}`,
      /too long: its data may have 8000 characters, and has 8001/,
    ],
    ['has strange characters', 'v=1&data=a%00b', /contains invalid characters/],
    ['was cut off', packed({ format: 'x'.repeat(50), other: [1, 2, 3] }).slice(0, -9), /The link is damaged/],
    ['is no deflated text', 'v=1&data=____', /The link is damaged/],
    [
      'unfolds to more than it may',
      packed('0'.repeat(MAX_BYTES + 1)),
      /holds more than a run may take up, which is 262144 bytes/,
    ],
    ['holds no JSON', `v=1&data=${deflateRawSync('{').toString('base64url')}`, /it doesn't contain a run/],
    ['holds something else', packed({ format: 'other' }), /This isn’t a stored run of version 1/],
    ['holds nothing', packed(null), /This isn’t a stored run of version 1/],
  ] as const) {
    it(`is refused with an explanation if it ${what}`, () => {
      assert.throws(() => decodeRunLink(query), { name: 'UserError', message: why });
    });
  }

  it('of an impossible run is refused when it is run', async () => {
    const run = await (await session()).shared();
    const [branch] = run.session.branches;
    assert.ok(branch);
    const changed = (change: object): unknown => ({ ...run, session: { ...run.session, ...change } });
    const reread = (data: unknown) => decodeRunLink(packed(data));
    const withActions = (schedule: unknown) => changed({ branches: [{ ...branch, schedule }] });
    await assert.rejects(replayRun(reread(withActions([{ at: 0, action: { kind: 'crash', node: 99 } }]))), UserError);
    await assert.rejects(replayRun(reread(changed({ type: 'constructor' }))), UserError);
    await assert.rejects(replayRun(reread(changed({ values: { nodes: 1e9 } }))), UserError);
    assert.throws(() => reread(withActions([{ at: 0, action: { kind: 'evil' } }])), /isn’t a stored run/);
    const endless = await replayRun(
      reread(changed({ branches: [{ ...branch, steps: 1e9 }], cursor: { step: 1e9, time: 0 } })),
    );
    assert.ok((await endless.session.snapshot()).head.step <= 1_000_000);
  });
});
