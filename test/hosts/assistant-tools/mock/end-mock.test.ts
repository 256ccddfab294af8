import assert from 'node:assert/strict';
import { call, readWhole } from '../context.ts';

const FOLDER = { read: async () => '{"runs": []}', write: async () => {} };

describe("the end of an assistant's mock", () => {
  for (const [where, mocks] of Object.entries({ 'in the folder': FOLDER, 'in a link': undefined }))
    it(`says what recording it does, if the mock is ${where}`, async () => {
      const verdict = { mock: 'project:mock:45:senior:7', hire: true, defended: true, summary: 'Good.' };
      const ended = await readWhole(await call('dsim_end_mock', verdict, undefined, { mocks }));
      assert.match(ended, /counts toward their plan, and its gaps return in their practice/u);
    });
});
