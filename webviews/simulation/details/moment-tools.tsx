/** The ways through a run that the transport leaves out: its ends, a given time, and bookmarks. */
import { Button } from '../../kit/controls/button.tsx';
import { BookmarkIcon, EndIcon, StartIcon } from '../../kit/controls/icons.tsx';
import { Toolbar } from '../../kit/controls/toolbar.tsx';
import { addBookmark } from '../branches/bookmarks.ts';
import type { SimulationModel } from '../model/model.ts';
import { formatMoment, formatSpan } from '../time.ts';

export function MomentTools({ model }: { readonly model: SimulationModel }) {
  const { cursor, head, horizon } = model.view.value;
  return (
    <div class="moment-tools">
      <Toolbar label="Moments">
        <Button
          appearance="icon"
          aria-label="Go to the start"
          title="Go to the start (Home)"
          aria-disabled={cursor.step === 0 && cursor.time === 0}
          onClick={() => model.goTo({ step: 0 })}
        >
          <StartIcon />
        </Button>
        <Button
          appearance="icon"
          aria-label="Go to the latest step"
          title="Go to the latest step (End)"
          aria-disabled={cursor.step === head.step}
          onClick={() => model.goToHead()}
        >
          <EndIcon />
        </Button>
        <Button
          appearance="icon"
          aria-label="Add a bookmark"
          title="Add a bookmark here (B)"
          onClick={() => addBookmark(model)}
        >
          <BookmarkIcon />
        </Button>
      </Toolbar>
      <button
        type="button"
        class="chip"
        title="Go to a time (T)"
        aria-haspopup="dialog"
        onClick={() => model.dialogs.chooseTime()}
      >
        Go to a time…
      </button>
      <span class="small muted">
        Step {cursor.step}, run to {formatMoment(head.time)}
        {!model.isLive.value && ` of ${formatSpan(horizon)}`}
      </span>
    </div>
  );
}
