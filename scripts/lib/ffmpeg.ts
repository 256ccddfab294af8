/** Makes pictures with a palette, using ffmpeg. A PNG is then less than half as large, and a GIF requires one. */
import { runQuietly } from './run.ts';

/** This filter doesn't dither, so text stays sharp. */
const WITH_PALETTE =
  'split[all][some];[some]palettegen=reserve_transparent=0[colors];[all][colors]paletteuse=dither=none:diff_mode=rectangle';

/**
 * @param input arguments that specify the input
 * @param filters to apply before the palette is chosen
 */
export async function encode(
  input: readonly string[],
  output: string,
  options: readonly string[] = [],
  filters: readonly string[] = [],
): Promise<void> {
  try {
    await runQuietly('ffmpeg', [
      '-y',
      '-v',
      'error',
      ...input,
      '-vf',
      [...filters, WITH_PALETTE].join(),
      ...options,
      output,
    ]);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    throw new Error('There is no ffmpeg on the PATH. Install it, on Debian with `sudo apt-get install ffmpeg`.');
  }
}
