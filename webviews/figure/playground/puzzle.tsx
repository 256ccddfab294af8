/** A puzzle: its goal, the run so far, and the moves. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { PuzzleView } from '../../../src/shared/contract/playground.ts';
import { narrationOf } from '../../../src/shared/contract/scene-questions.ts';
import type { SceneView } from '../../../src/shared/contract/simulation.ts';
import { Button } from '../../kit/button.tsx';
import type { MenuItem } from '../../kit/menu.tsx';
import { WithCode } from '../../kit/with-code.tsx';
import type { NextStep } from '../api.ts';
import type { PlayModel } from './model.ts';
import { Panes, Timeline } from './panes.tsx';

interface PuzzleProps {
  readonly play: PlayModel;
  readonly scene: SceneView;
  readonly next: NextStep | undefined;
}

export function Puzzle({ play, scene, next }: PuzzleProps) {
  const [asText, setAsText] = useState(false);
  const [hintsShown, setHintsShown] = useState(0);
  const story = useRef<HTMLDivElement>(null);
  const state = play.state.value!;
  const puzzle = state.puzzle!;
  const made = state.input.choices.map((choice) => puzzle.moves[choice]!.label);
  const isSolved = puzzle.explanation !== null;
  const awaitsReplay = puzzle.fix?.holds === null;
  const movesAt = (node: number): readonly MenuItem[] =>
    puzzle.moves.flatMap(({ label, nodes, isOffered }, move) =>
      !isSolved && isOffered && nodes.includes(node) ? { label, run: () => void play.move(move) } : [],
    );
  // The winning move's button disappears, and would take the focus with it.
  const wasSolved = useRef(isSolved);
  useLayoutEffect(() => {
    if (isSolved && !wasSolved.current) story.current?.querySelector<HTMLElement>('[role=status]')?.focus();
    wasSolved.current = isSolved;
  }, [isSolved]);
  return (
    <div class="puzzle">
      <p class="puzzle-goal">
        <WithCode text={narrationOf(scene.moments)} /> <strong>Your goal: {scene.goal}</strong>
      </p>
      <Panes play={play} asText={asText} actionsAt={movesAt} />
      <div ref={story} class="figure-story">
        <div class="figure-narration">
          {!isSolved && <Moves play={play} moves={puzzle.moves} />}
          <div role="status" tabIndex={-1}>
            <p class="figure-text">
              <Score made={made.length} par={puzzle.par} isSolved={isSolved} />{' '}
              <span class="muted">{made.join(' → ')}</span>
            </p>
            <Remark text={play.failure.value ?? remarkOn(puzzle)} />
            {!isSolved && hintsShown > 0 && <Remark text={`Hint: ${puzzle.hints.slice(0, hintsShown).join(' ')}`} />}
          </div>
        </div>
        <div class="figure-controls">
          {isSolved && puzzle.fix && (
            <Button appearance={awaitsReplay ? 'primary' : 'secondary'} onClick={() => void play.replayOnFix()}>
              Replay on the fixed system
            </Button>
          )}
          {isSolved && next && <NextButton next={next} isPrimary={!awaitsReplay} />}
          <Button appearance="secondary" aria-disabled={made.length === 0} onClick={() => void play.undo()}>
            Undo
          </Button>
          <Button appearance="secondary" aria-disabled={made.length === 0} onClick={() => void play.reset()}>
            Start over
          </Button>
          {!isSolved && puzzle.hints.length > 0 && (
            <Button
              appearance="secondary"
              aria-disabled={hintsShown >= puzzle.hints.length}
              onClick={() => setHintsShown(hintsShown + 1)}
            >
              Hint
            </Button>
          )}
          {state.beats.length > 1 && <Timeline play={play} />}
          <Button appearance="secondary" onClick={() => setAsText(!asText)}>
            {asText ? 'As picture' : 'As text'}
          </Button>
        </div>
      </div>
    </div>
  );
}

function NextButton({ next, isPrimary }: { readonly next: NextStep; readonly isPrimary: boolean }) {
  const [title, setTitle] = useState<string | null>(null);
  useLayoutEffect(() => next.subscribe(setTitle), [next]);
  return title === null ? null : (
    <Button appearance={isPrimary ? 'primary' : 'secondary'} onClick={() => next.open()}>
      Next: {title}
    </Button>
  );
}

/** Moves that aren't offered keep their place and can keep the focus. */
function Moves({ play, moves }: { readonly play: PlayModel } & Pick<PuzzleView, 'moves'>) {
  return (
    <div class="figure-setting puzzle-moves" role="group" aria-label="Moves">
      {moves.map(({ label, isOffered }, move) => (
        <button
          key={move}
          type="button"
          class="figure-choice"
          aria-disabled={!isOffered}
          onClick={() => isOffered && void play.move(move)}
        >
          {label}
        </button>
      ))}
    </div>
  );
}

function Score({ made, par, isSolved }: { readonly made: number; readonly par: number; readonly isSolved: boolean }) {
  const score = `${made} ${made === 1 ? 'move' : 'moves'} (par ${par})`;
  return isSolved ? <strong class="puzzle-solved">✓ Solved in {score}</strong> : <strong>{score}</strong>;
}

function Remark({ text }: { readonly text: string }) {
  return text === '' ? null : (
    <p class="figure-text">
      <WithCode text={text} />
    </p>
  );
}

function remarkOn({ moves, objection, explanation, fix }: PuzzleView): string {
  if (fix?.holds === true) return `The fix stops your moves. ${fix.explanation}`;
  if (fix?.holds === false) return 'Your moves reach the goal on the fixed system, too. This fix doesn’t cover them.';
  if (explanation !== null) return explanation;
  if (moves.every(({ isOffered }) => !isOffered)) return 'No moves are left. Undo one, or start over.';
  return objection === null ? '' : `Part of that move had no effect. ${objection}`;
}
