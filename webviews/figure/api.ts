/** What a panel knows of `figure.js`. */
import type { FigureContract } from '#shared/contract/simulation/figure-methods.ts';
import type { TermInText } from '#shared/contract/course/lesson.ts';
import type { Bridge } from '../kit/panel/bridge.ts';

export interface FigureProps {
  /** The scene, as in a link of the lesson, or the id of a question. */
  readonly target: string;
  /** Shows only the first moment, because the rest is the answer to an open question. */
  readonly isStill?: boolean;
  /** Whether the figure is a newcomer's first puzzle, which points at its move. */
  readonly isWelcome?: boolean;
  readonly request: Bridge<FigureContract>['request'];
  /** Tells the page whether the scene has a question that the reader has neither answered nor skipped. */
  readonly onAsking?: (isAsking: boolean) => void;
  /** Splits each text at the terms of the glossary. */
  readonly explain?: ((texts: string[]) => Promise<(string | TermInText)[][]>) | undefined;
}

declare global {
  /**
   * Draws the figure into the element until the signal is aborted. It is defined once `figure.js` has loaded.
   * @throws Error with a message for users if the scene can't play
   */
  var mountFigure: ((element: HTMLElement, props: FigureProps, signal: AbortSignal) => Promise<void>) | undefined;
}
