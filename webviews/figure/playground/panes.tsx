/** The picture of a playground: one run, or two side by side, and the time that they share. */
import { Button } from '../../kit/button.tsx';
import type { MenuItem } from '../../kit/menu.tsx';
import { formatSpan } from '../../simulation/time.ts';
import { MainPicture, ViewText } from '../../simulation/views/main-picture.tsx';
import { shareScale } from '../../simulation/views/traffic/plot.ts';
import type { PlayModel } from './model.ts';

interface PanesProps {
  readonly play: PlayModel;
  readonly asText: boolean;
  readonly actionsAt: (node: number) => readonly MenuItem[];
}

export function Panes({ play, asText, actionsAt }: PanesProps) {
  const panes = play.frame.value?.panes ?? [];
  const scaled = shareScale(panes.map(({ view }) => view));
  return (
    <div class="figure-panes">
      {panes.map(({ label, view, violations }, position) => (
        <div key={position} class="figure-pane" role="group" aria-label={label || 'The run'}>
          {panes.length > 1 && <strong class="figure-pane-label">{label}</strong>}
          {asText ? (
            <div class="text-equivalent" tabIndex={0}>
              <ViewText view={view} />
            </div>
          ) : (
            <MainPicture view={scaled[position]!} time={play.time} actionsAt={actionsAt} />
          )}
          <div class="figure-violations" aria-live="polite">
            {violations.map((title) => (
              <span key={title} class="figure-violation">
                ✗ {title}
              </span>
            ))}
          </div>
        </div>
      ))}
    </div>
  );
}

/** The slider moves from beat to beat, because what matters often happens within a few milliseconds. */
export function Timeline({ play }: { readonly play: PlayModel }) {
  const beats = play.state.value?.beats ?? [0];
  const time = play.frame.value?.time ?? 0;
  const isPlaying = play.isPlaying.value;
  return (
    <>
      <Button
        class="figure-replay"
        appearance="secondary"
        onClick={() => void (isPlaying ? play.stop() : play.replay())}
      >
        {isPlaying ? 'Pause' : time < beats.at(-1)! ? 'Play' : 'Replay'}
      </Button>
      <input
        class="figure-timeline"
        type="range"
        aria-label="Time"
        aria-valuetext={formatSpan(time)}
        max={beats.length - 1}
        value={beats.findLastIndex((beat) => beat <= time)}
        onInput={({ currentTarget }) => void play.seek(beats[currentTarget.valueAsNumber]!)}
      />
      <span class="figure-time muted">{formatSpan(time)}</span>
    </>
  );
}
