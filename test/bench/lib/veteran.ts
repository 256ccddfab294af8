/** The exported progress of a learner with many stories and design rounds. Each round has two runs and a whole debrief. */
import { STORIES } from '#course/experience/work.ts';
import { writtenInterview } from '#course/interview/past.ts';
import { NO_PROGRESS } from '#course/progress/progress.ts';
import { withPlan } from '#course/progress/students.ts';
import { toStored } from '#course/progress/stored/conversion.ts';
import { writeProgressFile } from '#course/progress/stored/progress-file.ts';
import { STORIES_TOLD } from '../../course/experience/invented.ts';
import { linesOf, PARTS } from '../../course/interview/talk/recorded-feedback.ts';
import { pastOf } from '../../course/interview/talk/talked.ts';
import { presented, RACY, SAFE, SEAT } from '../../course/interview/talk/what-ifs.ts';

const TURNS = 15;
const HOURS_BETWEEN_ROUNDS = 8;

/** An answer of about 150 words, which takes a minute to say. */
const ANSWER = 'Each seat is a row, and a hold is a conditional update that expires after ten minutes. '.repeat(9);

/** @param count the number of rounds, and of stories */
export async function exportVeteran(count: number): Promise<string> {
  const round = await playRound();
  const rounds = Array.from({ length: count }, (_, index) => {
    const at = Date.now() - (index + 1) * HOURS_BETWEEN_ROUNDS * 3_600_000;
    return writtenInterview({ ...round, at, panel: { ...round.panel, set: { ...round.panel.set, since: at } } });
  });
  const stories = Array.from({ length: count }, (_, index) => {
    const [story] = STORIES_TOLD;
    const at = index + 1;
    return [STORIES.keyOf(at), JSON.stringify({ ...story, at, texts: { ...story.texts, title: `Story ${at}` } })];
  });
  const progress = toStored(withPlan(NO_PROGRESS, Date.now()));
  return writeProgressFile({ progress, data: { written: Object.fromEntries([...rounds, ...stories]) } });
}

async function playRound() {
  const mock = await presented();
  for (const code of [RACY, SAFE]) {
    await mock.attempt(SEAT, code);
    await mock.reply('What do you see?');
    mock.say(ANSWER);
  }
  for (let turn = 0; turn < TURNS; turn++) {
    await mock.reply('What happens if the payment arrives after the hold has expired?');
    mock.say(ANSWER);
  }
  await mock.reply('Thanks.', { do: 'end' });
  await mock.reply(linesOf(PARTS));
  return pastOf(mock);
}
