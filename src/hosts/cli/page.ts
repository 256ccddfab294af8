/** `dsim page RUN`: writes a run or a design as one HTML file. */
import path from 'node:path';
import { SECOND } from '#engine/sim/time.ts';
import { buildDesignPage } from '#simulation/html-export/design-page.ts';
import { renderPageHtml } from '#simulation/html-export/html.ts';
import { pageOfRun, type PageContent } from '#simulation/html-export/page.ts';
import { replayRun } from '#simulation/sessions/opening.ts';
import { readStoredRun } from '#simulation/sessions/stored-run.ts';
import { parseArguments } from './arguments.ts';
import { INTERRUPTED, type CommandContext } from './command-context.ts';
import { readDesignArgument, progressIn, readFileText } from './design.ts';
import { UsageError } from './usage-error.ts';

const USAGE = `usage: dsim page FILE [options]

  FILE          a run file, as "dsim run" and "dsim maelstrom --run" write it, or a design
  --title TEXT  the file's name by default
  --text TEXT   a few words for the reader
  --at TIME     the moment at which a run opens, such as 2.5s or 300ms; the run's own by default
  --out FILE    beside the input by default
  --help        prints this help

exit code: 0 written, 2 invalid input, 130 interrupted`;

const OPTIONS = {
  title: { type: 'string' },
  text: { type: 'string', default: '' },
  at: { type: 'string' },
  out: { type: 'string', short: 'o' },
  help: { type: 'boolean', short: 'h' },
} as const;

export async function writePage(args: readonly string[], context: CommandContext): Promise<number> {
  const { values, positionals } = parseArguments(args, OPTIONS, USAGE);
  if (values.help) {
    context.print(USAGE);
    return 0;
  }
  const [file] = positionals;
  if (file === undefined || positionals.length > 1) throw new UsageError(`Name one run file or design.\n\n${USAGE}`);
  if (/\.dsim$/i.test(file))
    throw new UsageError(
      `${file} is a scenario. Open it in VS Code and choose "Save as a Page…" under Details, or name a run file.`,
    );
  const isRun = /\.json$/i.test(file);
  if (!isRun && values.at !== undefined)
    throw new UsageError('--at is for runs. The rows of a design have their own moments.');
  const stem = file.replace(/(\.dsim-run)?\.\w+(:\d+)?$/i, '');
  const title = values.title ?? path.basename(stem);
  const content = await (isRun ? runIn(file, title, values.at, context) : runDesignForPage(file, context));
  if (!content) return INTERRUPTED;
  const out = values.out ?? `${stem}.html`;
  context.writeFile(out, await renderPageHtml({ title, words: values.text }, content, context.built));
  context.print(`The page is in ${out}. It opens in any browser, without a network.`);
  return 0;
}

async function runIn(
  file: string,
  title: string,
  at: string | undefined,
  context: CommandContext,
): Promise<PageContent> {
  const time = at === undefined ? undefined : parseTime(at);
  const stored = readStoredRun(jsonIn(file, context));
  const { session, deviation } = await replayRun(stored);
  if (deviation !== null) context.complain(`${file} can't be replayed exactly, so the page differs. ${deviation}`);
  if (time !== undefined) await session.seek({ time });
  return pageOfRun({ ...stored, session: session.save() }, title);
}

async function runDesignForPage(file: string, context: CommandContext): Promise<PageContent | undefined> {
  const { text } = readDesignArgument(file, context);
  const pool = await context.pool([], context.cores);
  const forget = context.onInterrupt(() => pool.stop());
  return buildDesignPage(text, pool, progressIn(context)).finally(() => {
    forget();
    pool.stop();
  });
}

function jsonIn(file: string, context: CommandContext): unknown {
  const text = readFileText(file, context);
  try {
    return JSON.parse(text);
  } catch {
    throw new UsageError(`${file} isn't a run file: it isn't JSON.`);
  }
}

function parseTime(text: string): number {
  const [, number, unit] = /^(\d+(?:\.\d+)?) ?(s|ms)$/i.exec(text.trim()) ?? [];
  if (number === undefined) throw new UsageError(`--at takes a time such as 2.5s or 300ms, not "${text}".`);
  return Math.round((Number(number) * SECOND) / (unit!.length === 1 ? 1 : 1000));
}
