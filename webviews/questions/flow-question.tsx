/** A flow question: break the given flow by hand or predict how it breaks, then change the steps until they pass. */
import { FlowWorkbench } from '../flows/workbench.tsx';
import { Button } from '../kit/controls/button.tsx';
import { ChoiceAnswer } from './choice.tsx';
import { useFlowAttempt, type FlowQuestionProps } from './flow-attempt.ts';
import { FlowQuestionLevel } from './flow-question-level.tsx';

export function FlowQuestion(props: FlowQuestionProps) {
  const { options, design = '' } = props.question;
  const isScheduled = options.length === 0 && /^\s*%% end flow/m.test(design);
  return isScheduled ? <FlowQuestionLevel {...props} /> : <FlowQuestionWorkbench {...props} />;
}

function FlowQuestionWorkbench(props: FlowQuestionProps) {
  const { panel, question, draft, moves } = props;
  const start = question.design ?? '';
  const [[isPredicted], [predicted]] = [draft.marks.value, draft.chosen.value];
  const isPredicting = !panel.state.value.answer && question.options.length > 0 && isPredicted === undefined;
  const { drawing, report, isOutdated, apply, check, tryOut, giveUp } = useFlowAttempt(
    props,
    !isPredicting,
    predicted === undefined ? {} : { predicted },
  );
  const predict = async ([option]: readonly number[]): Promise<void> => {
    const result = await check(start, option);
    if (!result) return;
    [draft.design.value, draft.marks.value] = [start, [result.comesTrue]];
    moves.heading.current?.focus({ preventScroll: true });
  };
  const prediction = isPredicting && (
    <div class="flow-question-prediction">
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
  return (
    <>
      <p class="flow-question-predicted" role="status">
        {typeof isPredicted === 'boolean' && tellPrediction(isPredicted)}
      </p>
      <div class={isOutdated ? 'flow-question flow-question-outdated' : 'flow-question'}>
        {drawing && (
          <FlowWorkbench drawing={drawing} apply={apply} report={report} below={prediction || undefined}>
            {apply && (
              <>
                <Button onClick={() => void tryOut()}>Check the flow</Button>
                <button type="button" class="link" onClick={() => void giveUp()}>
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

function tellPrediction(isRight: boolean): string {
  return isRight
    ? '✓ Your prediction is right: that can happen.'
    : "✗ Your prediction is wrong: that can't happen here.";
}
