/** Saves the picture that the whiteboard has made of a drawing. */
import type * as vscode from 'vscode';
import type { VsCode } from '../host.ts';

/**
 * Asks where to save the picture of a drawing, and writes it there.
 * @param data the text of an SVG, or a PNG in base64
 */
export async function savePicture(
  { window, workspace }: VsCode,
  drawing: vscode.Uri,
  format: 'svg' | 'png',
  data: string,
): Promise<void> {
  const beside = drawing.with({ path: drawing.path.replace(/(?:\.[^./]*)?$/, `.${format}`) });
  const file = await window.showSaveDialog({
    ...(drawing.scheme !== 'untitled' && { defaultUri: beside }),
    filters: { [format.toUpperCase()]: [format] },
  });
  const bytes =
    format === 'svg' ? new TextEncoder().encode(data) : Uint8Array.from(atob(data), (byte) => byte.charCodeAt(0));
  if (file) await workspace.fs.writeFile(file, bytes);
}
