// @tag slow
/** Home, the lists and a finished page agree on what comes next, and on how a mock went. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { NEW_ATTEMPT } from '#course/drills/attempt.ts';
import { suggestDrill } from '#course/drills/rotation.ts';
import { pastInterviews } from '#course/interview/past.ts';
import { refOf } from '#course/pack/design-drills/drill.ts';
import { designDrillsOf } from '#course/pack/design-drills/offered.ts';
import { LanguageModels } from '#hosts/vscode/language-model/language-models.ts';
import { drillListContent } from '#hosts/vscode/panels/drill-list/content.ts';
import { drillContent } from '#hosts/vscode/panels/drill/content.ts';
import { interviewContent } from '#hosts/vscode/panels/interview/panel.ts';
import { nextOffers, pastOffers } from '#hosts/vscode/panels/mock-list/offers.ts';
import { corePack } from '../../course/pack/loaded.ts';
import { rememberingPool } from '#harness/remembering-pool.ts';
import { createMemento, createSecrets, readGuide } from './fake.ts';
import { Learner } from './learner.ts';
import { runServiceFor } from './run-service.ts';
import { headlineIn } from '../../course/interview/interviewee.ts';

async function startCandidate() {
  const learner = new Learner({ kind: 'loaded', pack: await corePack(), problems: [] });
  await learner.prepare(21, 60, { level: 'senior', rounds: ['design'], company: 'Amazon' });
  return learner;
}

describe('the list of mocks', () => {
  async function offersAfterBeginning(topicId, questionId) {
    const { services, catalog } = await startCandidate();
    const scenario = { packId: 'core', topicId, questionId };
    const begun = { subject: { interview: 'design', scenario }, saved: { set: { since: 1, questions: [scenario] } } };
    return nextOffers({ ...services, work: { all: () => [begun] } }, catalog).map(({ label }) => label);
  }

  it("offers to start the plan's next mock beside another unfinished one", async () =>
    assert.deepEqual(await offersAfterBeginning('design-scenarios', 'url-shortener'), [
      'Resume: Design a URL shortener',
      'Design a shopping cart',
    ]));

  it("only offers to resume the plan's next mock once it's begun, under the same name", async () =>
    assert.deepEqual(await offersAfterBeginning('amazon-designs', 'shopping-cart'), [
      'Resume: Design a shopping cart',
    ]));
});

describe("a finished drill that wasn't on today's list", () => {
  it("leads to the plan's next drill, as the list does", async () => {
    const learner = await startCandidate();
    const drills = designDrillsOf(learner.catalog.packs);
    const ref = refOf(drills.find(({ drillId }) => drillId === 'lost-post'));
    await learner.designDrills(ref);
    const runService = { create: async () => ({ ...rememberingPool(), stop() {} }) };
    const finished = { ...NEW_ATTEMPT, step: 'say', isFixedAtOnce: true, saidFix: '', saidCost: '' };
    const page = await drillContent({ ...learner.services, runService }, ref, finished);
    const { title } = (await learner.next.findPlanned('drill')).drill;
    assert.notEqual(
      suggestDrill(drills, learner.progress.current, learner.now).title,
      title,
      'The plan has no effect.',
    );
    assert.equal((await page.state()).next, title);
    assert.equal((await drillListContent(learner.services).state()).next.title, title);
  });
});

describe('interviews that released versions stored', () => {
  const stored = JSON.parse(readFileSync(inProject('test/fixtures/interview/released/finished.json'), 'utf8'));
  async function withStored(entries = Object.entries(stored)) {
    const learner = await startCandidate();
    learner.now = pastInterviews(stored).at(-1).at;
    for (const [key, text] of entries) await learner.written.keep(key, text);
    return learner;
  }
  async function reviewOf({ services, vscode }, past) {
    const models = new LanguageModels(vscode, createMemento(), createSecrets());
    const more = { models, runService: runServiceFor(vscode), readGuide };
    const page = await interviewContent({ ...services, ...more }, { interview: 'design', past }, undefined);
    const state = await page.state();
    page.dispose();
    return state;
  }

  it('have the same summary in the list of mocks and in their reviews', async () => {
    const learner = await withStored();
    const listed = pastOffers(learner.services).map(({ detail }) => detail.split(' · ')[0]);
    assert.deepEqual(listed, [
      'You left the deep dive “Buyers who never pay” unanswered',
      'Your design survived one load test and one race',
      'Passed, by earlier rules',
      '10.5 of 15 points, judged by a language model',
    ]);
    for (const [index, { at }] of pastInterviews(stored).toReversed().slice(0, 2).entries()) {
      const { report, whyNotCounted } = await reviewOf(learner, at);
      assert.deepEqual([headlineIn(report), whyNotCounted], [`${listed[index]}.`, undefined]);
    }
  });

  it("say in their reviews why they don't count", async () => {
    const [earlier, latest] = pastInterviews(stored).slice(-2);
    const challenges = latest.panel.challenges.map((each) => ({ ...each, isSkipped: true }));
    for (const [reason, mocks] of Object.entries({
      'it was guided': [{ ...latest, isGuided: true }],
      'you left most of its challenges or tests unanswered': [{ ...latest, panel: { ...latest.panel, challenges } }],
      'you had seen its solution that day or the day before': [{ ...earlier, at: latest.at - 1 }, latest],
    })) {
      const learner = await withStored(mocks.map((mock) => [`interview/${mock.at}`, JSON.stringify(mock)]));
      const { whyNotCounted } = await reviewOf(learner, latest.at);
      assert.equal(whyNotCounted, `This mock doesn't count toward your plan, because ${reason}.`);
    }
  });
});
