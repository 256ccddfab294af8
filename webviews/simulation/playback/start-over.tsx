/** Begins the run again, without the learner's actions. Asks first if that would discard branches or bookmarks. */
import { useState } from 'preact/hooks';
import { Button } from '../../kit/controls/button.tsx';
import { Dialog } from '../../kit/controls/dialog.tsx';
import { RestartIcon } from '../../kit/controls/icons.tsx';
import type { SimulationModel } from '../model/model.ts';

export function StartOver({ model }: { readonly model: SimulationModel }) {
  const [asks, setAsks] = useState(false);
  const startOver = (): void => {
    setAsks(false);
    model.startOver();
  };
  const { branches, notebook, scene, play } = model.view.value;
  // A scene without controls returns to its own run, and keeps the others. Only the tools show branches.
  const discards = scene === null || play !== undefined;
  const hasMore = discards && ((branches.length > 1 && model.look.tools.value) || notebook.bookmarks.length > 0);
  return (
    <>
      <Button
        appearance="icon"
        aria-label="Start over"
        title="Start over and undo everything you did"
        onClick={() => (hasMore ? setAsks(true) : startOver())}
      >
        <RestartIcon />
      </Button>
      {asks ? (
        <Dialog title="Start over?" onClose={() => setAsks(false)}>
          <p>This deletes the branches and bookmarks of this run.</p>
          <div class="dialog-actions">
            <Button appearance="secondary" onClick={() => setAsks(false)}>
              Cancel
            </Button>
            <Button onClick={startOver}>Start over</Button>
          </div>
        </Dialog>
      ) : null}
    </>
  );
}
