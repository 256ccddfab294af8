/** A load or an incident: the few things that decide it, and the board on which it plays. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { TrialView } from '../../../src/shared/contract/challenge-step.ts';
import type { Playback } from '../../../src/shared/contract/live.ts';
import { PlaybackBar, usePlayer } from '../../drawing/playback-bar.tsx';
import { Whiteboard } from '../../questions/whiteboard.tsx';
import { Mechanisms } from './mechanisms.tsx';
import { Paths, usePaths } from './paths.tsx';
import type { ChallengeProps } from './props.ts';
import { Question } from './question.tsx';
import { Cost, Result, Verdict } from './verdict.tsx';

export function Run(props: ChallengeProps & { readonly trial: TrialView }) {
  const { panel, design, trial, move } = props;
  const { questions, givens, mechanisms } = trial.setup;
  const playback = usePlayback(props);
  const paths = usePaths(trial, move, () => (playback.value = null));
  const player = usePlayer(paths.picked ? null : playback.value);
  const { snapshot } = player;
  const overlay = snapshot
    ? { loads: snapshot.boxes, flows: snapshot.flows, highlight: player.highlight }
    : { highlight: paths.highlight, onPick: paths.onPick };
  const isOther = useSignal(false);
  const hasHeld = trial.result?.outcome === 'held';
  return (
    <div class="challenge-body">
      <div class="challenge-side">
        <div class="challenge-scroll">
          <Result trial={trial} />
          {hasHeld ? (
            <Cost trial={trial} />
          ) : (
            <>
              {questions.map((question) => (
                <Question key={question.id} question={question} move={move} />
              ))}
              {givens.length > 0 && (
                <p class="challenge-givens">
                  <strong>Given:</strong> {givens.join(' ')}
                </p>
              )}
              <Paths trial={trial} paths={paths} />
              {mechanisms.length > 0 && <Mechanisms trial={trial} move={move} isOther={isOther} />}
            </>
          )}
        </div>
        <Verdict {...props} isOther={isOther.value} isBusy={paths.picked !== null} />
      </div>
      <div class="challenge-board">
        <Whiteboard panel={panel} design={design} {...overlay} />
        {snapshot && <PlaybackBar player={player} onClose={() => (playback.value = null)} />}
      </div>
    </div>
  );
}

/** A run is shown only while the design is the one that ran. */
function usePlayback({ trial: { result, runs }, fetchPlayback }: ChallengeProps & { readonly trial: TrialView }) {
  const playback = useSignal<Playback | null>(null);
  const isCurrent = result?.isOutdated === false;
  useEffect(() => {
    let isWanted = isCurrent;
    playback.value = null;
    if (isWanted) void fetchPlayback().then((fetched) => isWanted && (playback.value = fetched));
    return () => void (isWanted = false);
  }, [runs, isCurrent]);
  return playback;
}
