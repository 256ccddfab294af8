/** An application. It sends each request at once and doesn't retry. */
import { Actor } from '../../sim/actor.ts';
import type { Context, NodeId } from '../../sim/process.ts';
import { BATCH, TRANSACTION_ACTIONS } from '../dynamodb/limits.ts';
import { nameOf, parseCall, type Call } from './commands.ts';
import type { ItemResult, TransactionMessage, TransactionNote } from './messages.ts';

interface VolatileState {
  /** Unanswered requests by number. */
  open: Readonly<Record<number, Call>>;
  answer: string | null;
}

export class Application extends Actor<TransactionMessage, TransactionNote> {
  state: VolatileState = { open: {}, answer: null };
  private readonly coordinator: NodeId;

  constructor(context: Context<TransactionMessage, TransactionNote>, coordinator: NodeId) {
    super(context);
    this.coordinator = coordinator;
  }

  onStart(): void {}

  onRestart(): void {}

  onTimer(): void {}

  onCommand(text: string): void {
    const { context, state } = this;
    const call = parseCall(text);
    // An answer to a request from before a crash must not be mistaken for one to a new request.
    const serial = ((context.store.get('serial') as number | undefined) ?? 0) + 1;
    context.store.set('serial', serial);
    context.store.sync();
    state.open = { ...state.open, [serial]: call };
    context.note({ note: 'called', serial, name: nameOf(call) });
    context.send(this.coordinator, { type: 'request', serial, call });
  }

  objectionTo(text: string): string | undefined {
    const call = parseCall(text);
    const { mode, actions } = call;
    const writes = actions.filter((action) => action.op === 'put');
    if (mode === 'batch' && writes.some(({ condition }) => condition !== null))
      return 'BatchWriteItem knows no conditions: send single writes, or a transaction.';
    const most = mode === 'transaction' ? TRANSACTION_ACTIONS : writes.length > 0 ? BATCH.writes : BATCH.reads;
    return actions.length > most
      ? `${nameOf(call)} takes at most ${most} items, not ${actions.length}: send several requests.`
      : undefined;
  }

  onMessage(_: NodeId, message: TransactionMessage): void {
    const { state } = this;
    if (message.type !== 'response') return;
    const { [message.serial]: call, ...others } = state.open;
    if (!call) return;
    state.open = others;
    state.answer = resultOf(call, message.outcomes);
    this.context.note({ note: 'answered', serial: message.serial, name: nameOf(call), result: state.answer });
  }
}

/** For example `seat anna, payment nothing`, `done`, or the exception that the application gets. */
function resultOf({ mode, actions }: Call, outcomes: readonly ItemResult[]): string {
  const failed = outcomes.find(({ reason }) => reason !== 'None');
  const isProcessed = (place: number): boolean => outcomes[place]?.reason === 'None';
  if (failed && mode === 'transaction')
    return `TransactionCanceledException [${outcomes.map(({ reason }) => reason).join(', ')}]`;
  if (failed && !outcomes.some(({ place }) => isProcessed(place))) return `${failed.reason}Exception`;
  const isWrite = actions[0]?.op === 'put';
  const results = actions.flatMap(({ key }, place) =>
    isProcessed(place) ? `${key} ${outcomes[place]?.value ?? 'nothing'}` : [],
  );
  const unprocessed = actions.flatMap(({ key }, place) => (isProcessed(place) ? [] : key));
  return [
    ...(isWrite ? ['done'] : results),
    ...(failed ? [`${isWrite ? 'UnprocessedItems' : 'UnprocessedKeys'}: ${unprocessed.join(' ')}`] : []),
  ].join(', ');
}
