/** Finished behavioral rounds, as they are listed among the past interviews. */
import type * as vscode from 'vscode';
import { finishedRounds } from '../../../course/experience/round.ts';
import { commandOf } from '../commands.ts';
import type { VsCode } from '../host.ts';

export interface PastRound {
  readonly at: number;
  readonly title: string;
  readonly result: string;
  readonly command: vscode.Command;
}

/**
 * Lists the finished behavioral rounds, the oldest first.
 * @param written all written answers by key
 */
export function pastRounds({ l10n }: VsCode, written: Readonly<Record<string, string>>): PastRound[] {
  return finishedRounds(written).map((round) => {
    const { at, asked } = round;
    const title = l10n.t('Behavioral round');
    const result = asked.map((each) => each.title).join(', ');
    return { at, title, result, command: commandOf('behavioralRound', title, { past: at }) };
  });
}
