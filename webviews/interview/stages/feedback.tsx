/** What the candidate learns about the stages: after each one in a guided round or a drill, and in the review. */
import { STAGE_TITLES, type StageFeedback, type StagesState } from '../../../src/shared/contract/stages.ts';
import type { AnsweringPanel } from '../../questions/answering.ts';
import { Illustrated } from '../../questions/illustrated.tsx';
import { Evidence } from '../review/evidence.tsx';
import { Exchanges } from './clarifying.tsx';
import { clockOf } from './stage-bar.tsx';

interface FeedbackProps {
  readonly panel: AnsweringPanel;
  readonly feedback: StageFeedback;
  readonly stages: StagesState;
}

export function Feedback({ panel, feedback, stages }: FeedbackProps) {
  const { observations, points, model } = feedback;
  const own = stages.notes.find(({ stage }) => stage === stages.stage);
  return (
    <>
      <div>
        {observations.map((observation, place) => (
          <Evidence key={place} {...observation} />
        ))}
      </div>
      <Unasked unasked={stages.unasked} />
      {own && (
        <div>
          <h3>You wrote</h3>
          <p class="stage-note">{own.text}</p>
        </div>
      )}
      {model !== '' && (
        <div>
          <h3>A model answer</h3>
          <Illustrated panel={panel} html={model} />
        </div>
      )}
      {points.length > 0 && (
        <div>
          <h3>What an interviewer listens for</h3>
          <ul class="review-lines">
            {points.map((point) => (
              <li key={point}>{point}</li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}

export function Unasked({ unasked }: Pick<StagesState, 'unasked'>) {
  const others = unasked.filter(({ isEssential }) => !isEssential);
  if (unasked.length === 0) return null;
  return (
    <div>
      <h3>What you never asked</h3>
      <Exchanges exchanges={unasked.filter(({ isEssential }) => isEssential)} />
      {others.length > 0 && (
        <details>
          <summary>Questions that matter less ({others.length})</summary>
          <Exchanges exchanges={others} />
        </details>
      )}
    </div>
  );
}

export function PaceTable({ pace }: Pick<StagesState, 'pace'>) {
  return (
    <div>
      <h3 id="pace-heading">Your pace</h3>
      <table class="pace" aria-labelledby="pace-heading">
        <thead>
          <tr>
            <th scope="col">Stage</th>
            <th scope="col">You took</th>
            <th scope="col">Planned</th>
          </tr>
        </thead>
        <tbody>
          {pace.map(({ stage, planned, spent }) => (
            <tr key={stage}>
              <th scope="row">{STAGE_TITLES[stage]}</th>
              <td>{clockOf(spent ?? 0)}</td>
              <td>{clockOf(planned)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
