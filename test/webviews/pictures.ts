/** Drawings are compared whole with the files in `pictures/`. `npm run transcripts -- panels pictures` writes those anew. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const folder = fileURLToPath(new URL('./pictures', import.meta.url));

export function expectPicture(name: string, drawn: string): void {
  const file = path.join(folder, name);
  if (process.env['DSM_ACCEPT_TRANSCRIPTS'] !== undefined) writeFileSync(file, drawn);
  assert.equal(drawn, readFileSync(file, 'utf8'), `${name} is drawn differently.`);
}
