/** Offers to take the interview as a conversation, and says what that sends and costs. */
import type { InterviewContract } from '../../../src/shared/contract/interview/interview.ts';
import type { Seniority } from '../../../src/shared/contract/course/questions.ts';
import { Button } from '../../kit/controls/button.tsx';
import type { Panel } from '../../kit/panel/panel.tsx';
import { answeringPart } from '../../questions/answering.ts';
import { ModelChoice } from '../../questions/model-choice.tsx';

interface InvitationProps {
  readonly panel: Panel<InterviewContract>;
  readonly onTalk: (interviewer: { model: string; level: Seniority }) => unknown;
}

/** Takes the invitation's place in an editor that lends us no language model. */
export function OwnAssistant({ panel }: Pick<InvitationProps, 'panel'>) {
  const { offersAssistant, scenario } = panel.state.value;
  if (!offersAssistant) return null;
  return (
    <div class="invitation">
      <p>
        Your own assistant, such as Claude Code, Codex or Cursor, can lead this interview and run your design as you
        describe it. Set it up once, and then tell it: <q>Interview me: {scenario}</q>
      </p>
      <Button appearance="secondary" onClick={() => void panel.attempt('setUpAssistant', null)}>
        Set up an assistant…
      </Button>
    </div>
  );
}

export function Invitation({ panel, onTalk }: InvitationProps) {
  const { interviewers } = panel.state.value;
  if (!interviewers) return null;
  return (
    <div class="invitation">
      <p>
        A language model can interview you, and run your design as you describe it. It gets the question, and what you
        say and draw. That takes one request for each message and two more for each run, which count toward your
        allowance for the model.
      </p>
      <ModelChoice
        panel={answeringPart(panel)}
        models={interviewers}
        hasLevel
        action={(name) => `Talk with ${name}`}
        onChoose={(model, level) => void (level && onTalk({ model, level }))}
      />
    </div>
  );
}
