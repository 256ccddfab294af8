import assert from 'node:assert/strict';
import { STORIES } from '#course/experience/work.ts';
import { migrate } from '#course/interview/legacy/index.ts';
import { findRetold, findSaved, viewOfTellings } from '#course/interview/talk/tellings.ts';
import { STORY } from '../../experience/invented.ts';
import { open } from '../box-office.ts';
import { startRound } from './talked.ts';

const TELLING = { ...STORY, result: 'It saved [How much?].' };
const storyOf = (at: number, result: string) => ({ ...STORIES.blank(at), texts: { ...STORY, title: 'Mine', result } });

describe('a telling that was saved', () => {
  for (const [name, telling] of Object.entries({ 'a new story': TELLING, 'an old one': { ...TELLING, story: 7 } }))
    it(`as ${name} stays saved after edits and a reload, until that story is deleted`, async () => {
      const stories = [storyOf(3, 'Another one.'), storyOf(7, 'It saved a day a week.')];
      const mock = await startRound('behavioral', {}, { stories });
      await mock.reply('Welcome.');
      mock.say('We fixed it.');
      await mock.reply('Thanks.', { do: 'end' });
      await mock.reply('No hire.', { verdict: 'no hire', gaps: [], tellings: [telling, { ...STORY, title: 'Other' }] });
      const shown = () => {
        const stored = migrate(JSON.parse(JSON.stringify(mock.interview().saved)), mock.context);
        return open(mock.context, stored)
          .view()
          .debrief.tellings.map(({ isSaved, hasBlanks }) => [isSaved, hasBlanks]);
      };
      assert.deepEqual(shown(), [
        [false, true],
        [false, false],
      ]);
      mock.send({ kind: 'tellingSaved', title: STORY.title, story: 7 });
      assert.deepEqual(shown(), [
        [true, false],
        [false, false],
      ]);
      stories.pop();
      assert.deepEqual(shown()[0], [false, true]);
    });
});

describe("a telling's story in the bank", () => {
  const bank = [storyOf(3, 'Another one.'), storyOf(5, TELLING.result), storyOf(7, 'Edited.')];

  it('is the one that it was saved as, by its title or its id, or else one with all of its words', () => {
    const savedAs = (telling, ...savedTellings) => findSaved(telling, { savedTellings }, bank)?.at;
    const other = { title: 'Other', story: 3 };
    assert.equal(savedAs(TELLING, other, { title: TELLING.title, story: 7 }), 7);
    assert.equal(savedAs({ ...TELLING, story: 7 }, other, { title: 'An earlier title', story: 7 }), 7);
    assert.equal(savedAs(TELLING, other), 5);
    assert.equal(savedAs({ ...TELLING, task: 'Another task.' }, other), undefined);
  });

  it('is replaced only if the interviewer was told about it', () =>
    assert.deepEqual(
      [{ recalled: [] }, { story: 7 }, { story: 3 }, {}].map(
        (known) => findRetold({ ...TELLING, story: 7 }, known, bank)?.at,
      ),
      [7, 7, undefined, undefined],
    ));

  it('shows as edited once its words differ, and names the story that it would replace', () => {
    const tellings = [TELLING, { ...STORY, title: 'Saved' }, { ...STORY, title: 'Retold', story: 3 }];
    const conversation = { feedback: { tellings }, recalled: [], savedTellings: [{ title: 'Saved', story: 7 }] };
    const shown = viewOfTellings({ state: { conversation }, context: { readBackground: () => ({ stories: bank }) } });
    assert.deepEqual(
      shown.map(({ isSaved, isEdited, replaces }) => [isSaved, isEdited, replaces]),
      [
        [true, false, null],
        [true, true, null],
        [false, false, 'Mine'],
      ],
    );
  });
});
