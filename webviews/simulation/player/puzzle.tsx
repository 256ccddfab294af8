/** A puzzle's goal and moves, and what came of them. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ComponentChildren } from 'preact';
import type { PlayView, PuzzleView } from '../../../src/shared/contract/playground.ts';
import { narrationOf } from '../../../src/shared/contract/scene-questions.ts';
import type { SceneView } from '../../../src/shared/contract/simulation.ts';
import { WithCode } from '../../kit/with-code.tsx';
import type { SimulationModel } from '../model.ts';
import { Turn } from './turn.tsx';

export function PuzzleGoal({ scene }: { readonly scene: SceneView }) {
  return (
    <p class="puzzle-goal">
      <WithCode text={narrationOf(scene.moments)} /> <strong>Your goal: {scene.goal}</strong>
    </p>
  );
}

interface PuzzleProps {
  readonly model: SimulationModel;
  readonly play: PlayView;
  readonly puzzle: PuzzleView;
  /** Leads on from a solved puzzle. */
  readonly next: (isPrimary: boolean) => ComponentChildren;
}

export function Puzzle({ model, play, puzzle, next }: PuzzleProps) {
  const [hintsShown, setHintsShown] = useState(0);
  const status = useRef<HTMLDivElement>(null);
  const made = play.input.choices.map((choice) => puzzle.moves[choice]!.label);
  const isPlayingOut = model.playback.traveling.value || model.isChoosing.value;
  // The win is announced when the picture has shown it.
  const isSolved = puzzle.explanation !== null && (!isPlayingOut || play.input.isPaired);
  const awaitsReplay = puzzle.fix?.holds === null;
  // The winning move's button disappears, and would take the focus with it.
  const wasSolved = useRef(isSolved);
  useLayoutEffect(() => {
    if (isSolved && !wasSolved.current) status.current?.focus();
    wasSolved.current = isSolved;
  }, [isSolved]);
  const remark = puzzle.explanation !== null && !isSolved ? '' : remarkOn(puzzle);
  return (
    <div class="narration puzzle">
      <div class="narration-text">
        {!isSolved && <Moves model={model} moves={puzzle.moves} />}
        <div ref={status} role="status" tabIndex={-1}>
          <p>
            <Score made={made.length} par={puzzle.par} isSolved={isSolved} />{' '}
            <span class="muted">{made.join(' → ')}</span>
          </p>
          <Remark text={remark} />
          {!isSolved && hintsShown > 0 && <Remark text={`Hint: ${puzzle.hints.slice(0, hintsShown).join(' ')}`} />}
        </div>
      </div>
      <div class="narration-turns">
        {isSolved && puzzle.fix && (
          <Turn label="Replay on the fixed system" isPrimary={awaitsReplay} onClick={() => model.showSide('both')} />
        )}
        {isSolved && next(!awaitsReplay)}
        {!isSolved && puzzle.hints.length > 0 && (
          <Turn
            label="Hint"
            isDisabled={hintsShown >= puzzle.hints.length}
            onClick={() => setHintsShown(hintsShown + 1)}
          />
        )}
        {model.playback.traveling.value && <Turn label="Skip" onClick={() => model.playback.arrive()} />}
      </div>
    </div>
  );
}

/** Moves that aren't offered keep their place and can keep the focus. */
function Moves({ model, moves }: { readonly model: SimulationModel } & Pick<PuzzleView, 'moves'>) {
  return (
    <div class="setting" role="group" aria-label="Moves">
      {moves.map(({ label, isOffered }, move) => (
        <button
          key={move}
          type="button"
          class="choice"
          aria-disabled={!isOffered}
          onClick={() => isOffered && model.move(move)}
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
    <p>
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
