/** What a trace has recorded of one step and of the time before it, so that a sentence can say what really happened. */
import type { NodeId } from '#engine/sim/process.ts';
import { type Envelope, type EventId, type Noted, type TraceEvent, type TraceView } from '#engine/sim/trace.ts';

type OfType<Message, Type> = Extract<Message, { readonly type: Type }>;

/** Nothing here depends on later steps, so a sentence stays the same however far the run has been computed. */
export class StepRecord<Message extends { readonly type: string }, Note extends { readonly note: string }> {
  readonly trace: TraceView;
  readonly step: number;
  /** The event that is being narrated. */
  readonly event: TraceEvent;
  private readonly events: readonly TraceEvent[];

  constructor(trace: TraceView, event: TraceEvent) {
    this.trace = trace;
    this.event = event;
    this.step = trace.stepOf(event.id);
    this.events = trace.eventsOf(this.step);
  }

  /** The message that began the step, if one did. */
  get received(): Envelope<Message> | undefined {
    const { kind, payload } = this.events[0]!;
    return kind === 'deliver' ? (payload as Envelope<Message>) : undefined;
  }

  get hasSynced(): boolean {
    return this.events.some(({ kind }) => kind === 'sync');
  }

  /** A slow disk holds back a step's sync and its messages, so the step alone doesn't show what the node did. */
  get isComplete(): boolean {
    const { node } = this.event;
    const fault = this.trace.inputsUntil(this.step).findLast((each) => each.kind === 'slow-disk' && each.node === node);
    return !fault || (fault.payload as { readonly perSync: number }).perSync === 0;
  }

  /** The notes of all nodes before the event. */
  get earlier(): readonly Noted<Note>[] {
    return (this.trace.notesUntil(this.step) as readonly Noted<Note>[]).filter(({ event }) => event < this.event.id);
  }

  /** Those of the nodes whose messages have had no way to the event's node since a partition. */
  listPartedFrom(nodes: readonly NodeId[]): NodeId[] {
    const inputs = this.trace.inputsUntil(this.step);
    const latest = inputs.findLast(({ kind }) => kind === 'partition' || kind === 'heal');
    if (latest?.kind !== 'partition') return [];
    const side = (latest.payload as readonly (readonly NodeId[])[]).find((group) => group.includes(this.event.node!));
    const mended = inputs
      .filter(({ kind, id }) => kind === 'mend' && id > latest.id)
      .map(({ payload }) => payload as { readonly from: NodeId; readonly to: NodeId })
      .flatMap(({ from, to }) => (to === this.event.node ? from : []));
    return nodes.filter((node) => node !== this.event.node && !side?.includes(node) && !mended.includes(node));
  }

  hasNoted(name: Note['note']): boolean {
    return this.events.some(({ kind, payload }) => kind === 'note' && (payload as Note).note === name);
  }

  /** The step's first message of one of these types. */
  findSent<Type extends Message['type']>(...types: Type[]): Envelope<OfType<Message, Type>> | undefined {
    return this.events
      .flatMap(({ kind, payload }) => (kind === 'send' ? (payload as Envelope<OfType<Message, Type>>) : []))
      .find(({ message }) => types.includes(message.type));
  }

  /** The notes of one name before the event. @param node whose; those of all nodes by default */
  listEarlier<Name extends Note['note']>(name: Name, node?: NodeId): Noted<Extract<Note, { readonly note: Name }>>[] {
    return this.earlier.filter(
      (each): each is Noted<Extract<Note, { readonly note: Name }>> =>
        each.note.note === name && each.node === (node ?? each.node),
    );
  }

  /** The messages of one type that were sent or delivered between an earlier event and this one. */
  listMessagesSince<Type extends Message['type']>(
    since: EventId,
    kind: 'send' | 'deliver',
    type: Type,
  ): Envelope<OfType<Message, Type>>[] {
    const found: Envelope<OfType<Message, Type>>[] = [];
    for (let id = since; id < this.event.id; id++) {
      const event = this.trace.at(id);
      const envelope = event.payload as Envelope<OfType<Message, Type>>;
      if (event.kind === kind && envelope.message.type === type) found.push(envelope);
    }
    return found;
  }
}
