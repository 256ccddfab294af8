import type { Answer, Content, Request } from '../../simulation/catalog/user-systems/service/operations.ts';
import { quoted } from './command.ts';

/** Makes the real calls of one client. */
export interface Caller {
  /** @throws ProgramError if the run can't go on */
  call(request: Request): Promise<Answer>;
  /** The raw answer from which it last took this value, if it has to parse answers. */
  sampleOf?(key: string, value: Content): string | undefined;
  end(): void;
}

/** A value as stores return it: `7`, `"7"`, or nothing at all. */
export function parseContent(text: string): Content {
  const plain = text.trim().replace(/^"(.*)"$/, '$1');
  if (/^(?:|null|nil|none)$/i.test(plain)) return null;
  return /^\d{1,15}$/.test(plain) ? Number(plain) : quoted(plain);
}
