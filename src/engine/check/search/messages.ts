/** Numbers the messages: equal ones between the same nodes get the same number. */
import type { NodeId } from '../../sim/process.ts';
import { canonical } from './canonical.ts';
import type { SentMessage } from './model.ts';

export class Messages<Message> {
  private readonly all: SentMessage<Message>[] = [];
  private readonly numbers = new Map<string, number>();

  at(number: number): SentMessage<Message> {
    return this.all[number]!;
  }

  number(from: NodeId, to: NodeId, message: Message): number {
    const key = `${from},${to},${canonical(message)}`;
    const known = this.numbers.get(key);
    if (known !== undefined) return known;
    this.numbers.set(key, this.all.length);
    return this.all.push({ from, to, message }) - 1;
  }

  renamed(number: number, rename: (node: NodeId) => NodeId, renameMessage: (message: Message) => Message): number {
    const { from, to, message } = this.at(number);
    return this.number(rename(from), rename(to), renameMessage(message));
  }
}
