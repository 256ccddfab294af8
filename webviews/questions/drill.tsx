/** A flow drill: break the given flow by hand or predict how it breaks, then change the steps until they pass. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { DrawingView, Edit } from '../../src/shared/contract/design.ts';
import { passes, type FlowPlay, type FlowReport } from '../../src/shared/contract/flow-report.ts';
import type { QuestionsContract, QuestionView } from '../../src/shared/contract/questions.ts';
import { Scheduler } from '../flows/scheduler.tsx';
import { FlowWorkbench } from '../flows/workbench.tsx';
import { LONGEST_RUN_MS } from '../kit/bridge.ts';
import { Button } from '../kit/button.tsx';
import type { Panel } from '../kit/panel.tsx';
import { ChoiceAnswer } from './choice.tsx';
import type { Draft } from './drafts.ts';
import type { Moves } from './moves.ts';

interface DrillProps {
  readonly panel: Panel<QuestionsContract>;
  readonly question: QuestionView;
  readonly draft: Draft;
  readonly moves: Moves;
}

export function Drill({ panel, question, draft, moves }: DrillProps) {
  const { answer } = panel.state.value;
  const start = question.design ?? '';
  const [isPredicted] = draft.marks.value;
  const isScheduled = question.options.length === 0 && /^\s*%% end flow/m.test(start);
  const isPredicting = !answer && (isScheduled || question.options.length > 0) && isPredicted === undefined;
  const play = useSignal<FlowPlay | null>(null);
  const text = answer?.kind === 'flow' ? answer.design : isPredicting ? start : draft.design.value;
  const drawing = useSignal<DrawingView | null>(null);
  const checked = useSignal<{ readonly text: string; readonly report: FlowReport | 'searching' } | null>(null);

  const check = async (design: string, predicted?: number) => {
    checked.value = { text: design, report: 'searching' };
    const params = { design, ...(predicted !== undefined && { predicted }) };
    const reply = await panel.attempt('checkFlow', params, { timeout: LONGEST_RUN_MS });
    const result = reply && 'report' in reply ? reply : null;
    checked.value = result && { text: design, report: result.report };
    return result;
  };
  useEffect(() => {
    if (text !== drawing.peek()?.board.text)
      void panel.attempt('draw', { text, edit: null }).then((drawn) => (drawing.value = drawn));
    if (answer && text !== checked.peek()?.text) void check(text);
  }, [text, answer === null]);

  const apply = async (edit: Edit): Promise<DrawingView> => {
    const drawn = await panel.request('draw', { text: draft.design.peek(), edit });
    [drawing.value, draft.design.value] = [drawn, drawn.text];
    return drawn;
  };
  const predict = async ([predicted]: readonly number[]): Promise<void> => {
    const result = await check(start, predicted);
    if (!result) return;
    [draft.design.value, draft.marks.value] = [start, [result.comesTrue]];
    moves.heading.current?.focus({ preventScroll: true });
  };
  const playOut = async (schedule: readonly number[]): Promise<void> => {
    const reply = await panel.attempt('checkFlow', { design: start, schedule: [...schedule] });
    if (!reply || !('play' in reply)) return;
    [play.value, draft.chosen.value] = [reply.play, schedule];
    if (!reply.play.broken) return;
    checked.value = { text: start, report: reply.play.broken };
    [draft.design.value, draft.marks.value] = [start, [true]];
    moves.heading.current?.focus({ preventScroll: true });
  };
  useEffect(() => {
    if (isScheduled && isPredicting) void playOut(draft.chosen.peek());
  }, [isPredicting, start]);
  const handIn = (): Promise<void> => {
    if (isScheduled) return moves.submit({ kind: 'flow', design: text, schedule: [...draft.chosen.value] });
    const [predicted] = draft.chosen.value;
    return moves.submit({ kind: 'flow', design: text, ...(predicted !== undefined && { predicted }) });
  };
  const tryOut = async (): Promise<void> => {
    const result = await check(text);
    if (result && passes(result.report)) await handIn();
  };

  const scheduler = isPredicting && play.value && (
    <Scheduler
      play={play.value}
      schedule={draft.chosen.value}
      onChange={(schedule) => void playOut(schedule)}
      onGiveUp={() => void predict([])}
    />
  );
  const prediction = isPredicting && (
    <div class="drill-prediction">
      <h3>How can this flow break?</h3>
      <ChoiceAnswer
        action="Run it"
        question={question}
        chosen={draft.chosen}
        given={null}
        notes={[]}
        onAnswer={(chosen) => void predict(chosen)}
      />
    </div>
  );
  const isEditing = !answer && !isPredicting;
  // A counterexample stays in sight while the learner works on the fix.
  const report = checked.value?.report ?? null;
  const isOutdated = checked.value !== null && checked.value.text !== text;
  return (
    <>
      <p class="drill-predicted" role="status">
        {typeof isPredicted === 'boolean' && (isScheduled ? tellSchedule : tellPrediction)(isPredicted)}
      </p>
      <div class={isOutdated ? 'drill drill-outdated' : 'drill'}>
        {drawing.value && (
          <FlowWorkbench
            drawing={drawing.value}
            apply={isEditing ? apply : undefined}
            report={report}
            below={(isScheduled ? scheduler : prediction) || undefined}
          >
            {isEditing && (
              <>
                <Button onClick={() => void tryOut()}>Check the flow</Button>
                <button type="button" class="link" onClick={() => void handIn()}>
                  Show the solution
                </button>
              </>
            )}
          </FlowWorkbench>
        )}
      </div>
    </>
  );
}

function tellSchedule(isFound: boolean): string {
  return isFound ? '✓ You broke it. Now fix the code.' : 'Here is an order that breaks it. Now fix the code.';
}

function tellPrediction(isRight: boolean): string {
  return isRight
    ? '✓ Your prediction is right: that can happen.'
    : "✗ Your prediction is wrong: that can't happen here.";
}
