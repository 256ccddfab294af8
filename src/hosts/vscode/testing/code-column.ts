/** Keeps the code readable beside the calls of a failed test. On a laptop, half of the editor area is 40 characters. */
import type * as vscode from 'vscode';
import * as v from 'valibot';
import type { VsCode } from '../host.ts';

/** In pixels: about 60 characters, with line numbers and the minimap. */
const MIN_CODE_WIDTH = 640;
const CODE_SHARE = 0.62;

const Column = v.object({ size: v.number(), groups: v.optional(v.never()) });
/** Any other layout is the learner's own. */
const TwoColumns = v.object({ orientation: v.literal(0), groups: v.strictTuple([Column, Column]) });

/** Widens the code beside a panel if it is too narrow: closes the side bar, and gives the code the larger column. */
export async function widenCodeBeside(
  { commands, window, ViewColumn }: VsCode,
  panelColumn: vscode.ViewColumn,
): Promise<void> {
  const code = window.visibleTextEditors.find(({ viewColumn }) => viewColumn && viewColumn !== panelColumn);
  if (!code) return;
  const layout = await commands.executeCommand('vscode.getEditorLayout');
  if (!v.is(TwoColumns, layout)) return;
  const codeIndex = panelColumn === ViewColumn.One ? 1 : 0;
  if (layout.groups[codeIndex].size >= MIN_CODE_WIDTH) return;
  await commands.executeCommand('workbench.action.closeSidebar');
  const groups = layout.groups.map((_, index) => ({ size: index === codeIndex ? CODE_SHARE : 1 - CODE_SHARE }));
  await commands.executeCommand('vscode.setEditorLayout', { ...layout, groups });
}
