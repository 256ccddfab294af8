/** Reads the interviewer's guide, which ships as a text file. */
import type * as vscode from 'vscode';
import type { VsCode } from '../host.ts';

export async function readGuide({ workspace, Uri }: VsCode, extensionUri: vscode.Uri): Promise<string> {
  return new TextDecoder().decode(await workspace.fs.readFile(Uri.joinPath(extensionUri, 'media', 'interviewer.md')));
}
