/** The grader of a learner who waits for the verdict. */
import { availableParallelism } from 'node:os';
import type * as vscode from 'vscode';
import { createGrader } from '../../../course/grader/grader.ts';
import type { Grader } from '../../../course/grader/verdict.ts';
import type { VsCode } from '../host.ts';

export function createEditorGrader({ Uri }: VsCode, extensionUri: vscode.Uri, log: vscode.LogOutputChannel): Grader {
  const childScript = Uri.joinPath(extensionUri, 'dist', 'lab-child.cjs').fsPath;
  return createGrader({ childScript, cores: availableParallelism(), warn: (message) => log.warn(message) });
}
