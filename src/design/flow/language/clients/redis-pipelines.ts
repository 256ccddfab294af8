/** A pipeline of redis-py, which sends its commands between MULTI and EXEC. */
import { UserError } from '../../../../shared/util/user-error.ts';
import type { Sentence } from '../outline.ts';

const START = /^(?:(?:const|let) )?(\w+) ?= ?(\w+)\.pipeline\((.*)\)$/i;

/**
 * The statements that a pipeline stands for, if one starts here.
 * @param rest the sentences after it, from which it takes its commands
 */
export function takePipeline(start: Sentence, rest: Sentence[]): readonly Sentence[] | undefined {
  const [, name, client, options = ''] = START.exec(start.text) ?? [];
  if (name === undefined) return undefined;
  const execute = new RegExp(`^(?:([\\w, ]+?) ?= ?)?(?:await )?${name}\\.(execute|exec)\\(\\)$`);
  const commands = rest.splice(0, rest.findIndex(({ text }) => execute.test(text)) + 1);
  const end = commands.pop();
  const [, names, verb] = execute.exec(end?.text ?? '') ?? [];
  const isPlain = commands.every(({ text }) => text.startsWith(`${name}.`) && !/^\w+\.(?:watch|multi)\(/.test(text));
  if (!end || verb !== 'execute' || !isPlain || !/^(?:transaction ?= ?true)?$/i.test(options))
    throw new UserError(
      'The checker takes a pipeline only as a transaction of redis-py, with nothing but commands before its execute().',
      'Write the commands by themselves, between MULTI and EXEC if they run together.',
    );
  const targets = names?.includes(',') ? names.split(/, ?/) : commands.map((_, at) => names && `${names}[${at}]`);
  if (targets.length !== commands.length)
    throw new UserError(
      `The pipeline has ${commands.length} replies for ${targets.length} variables.`,
      'Give each reply one variable.',
    );
  const queued = commands.map((command, at) => ({
    ...command,
    text: `${targets[at] ? `${targets[at]} = ` : ''}${client === 'r' ? 'redis' : client}${command.text.slice(name.length)}`,
  }));
  return [{ ...start, text: 'MULTI' }, ...queued, { ...end, text: 'EXEC' }];
}
