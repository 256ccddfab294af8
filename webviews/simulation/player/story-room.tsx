/**
 * Invisible stand-ins for all pages of a story, on top of each other. They give its row the height of the tallest page,
 * so that no option is clipped, and neither the picture nor *Next* moves from page to page.
 */
import { memo } from '../../kit/panel/memo.tsx';
import type { SimulationModel } from '../model/model.ts';
import { listMoments } from '../scene/moments.ts';
import { captionOf, type StoryPage } from './pages.ts';
import { HYPOTHETICAL, isMultiple, SELECT_ALL } from './question.tsx';

export function StoryRoom({ model }: { readonly model: SimulationModel }) {
  const pages = model.narrator.pages.value;
  const moments = listMoments(model.view.value);
  return <StandIns pages={pages} captions={pages.map((_, index) => captionOf(pages, index, moments, true))} />;
}

/** The texts are attributes, which keeps the answers away from searches and screen readers. */
const StandIns = memo(
  ({ pages, captions }: { readonly pages: readonly StoryPage[]; readonly captions: readonly string[] }) => (
    <div class="story-room" aria-hidden="true">
      {pages.map((page, index) => (
        <div key={index} data-page={page.kind}>
          {captions[index] && <p data-text={captions[index]} />}
          <div>
            {linesOf(page).map((line) => (
              <p key={line} data-text={line} />
            ))}
          </div>
        </div>
      ))}
    </div>
  ),
  ({ pages }) => [pages],
);

/** Lists a page's texts at their longest. For an explanation, that is after the longest wrong answer. */
function linesOf(page: StoryPage): string[] {
  if (page.kind === 'text') return [];
  const { question, answers, explanation, isHypothetical } = page.question;
  const note = isMultiple(page.question) ? SELECT_ALL : '';
  if (page.kind === 'question') return [question + note, ...answers.map(({ text }) => text)];
  const textsOf = (isRight: boolean) => answers.flatMap((answer) => (answer.isRight === isRight ? answer.text : []));
  const [longest = ''] = textsOf(false).sort((one, other) => other.length - one.length);
  return [
    isHypothetical ? `${HYPOTHETICAL} ${question}` : question,
    `✗ You chose: ${longest}`,
    `The answer: ${textsOf(true).join(' ')} ${explanation}`,
  ];
}
