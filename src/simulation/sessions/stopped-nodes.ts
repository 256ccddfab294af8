/** Retells the events whose usual words would have a crashed or paused node act. */
import type { NodeId } from '../../engine/sim/process.ts';
import type { Envelope, EventId, EventKind, TraceEvent, TraceView } from '../../engine/sim/trace.ts';
import type { NameOf, Narration } from '../catalog/kit/definition.ts';

interface Context {
  readonly trace: TraceView;
  readonly nameOf: NameOf;
  readonly subjectOf: (message: unknown) => string | undefined;
  /** The event's words for any run. The usual words differ from them where they say what came of it in this run. */
  readonly narrateGenerally: () => Narration | undefined;
}

/** @returns the usual words, unless a command waits for a paused node, or a message has outlived its sender */
export function retellIfStopped(event: TraceEvent, usual: Narration, context: Context): Narration {
  const { trace, nameOf, subjectOf, narrateGenerally } = context;
  const listFaults = (node: NodeId | null, since: EventId): EventKind[] =>
    trace
      .inputsUntil(trace.stepOf(event.id))
      .flatMap((input) => (input.node === node && input.id > since ? input.kind : []));
  if (event.kind === 'command' && endsPaused(listFaults(event.node, -1)))
    return {
      title: `${nameOf(event.node)} is paused, so the command has to wait`,
      explanation: 'A paused node handles its commands, messages and timers when it resumes.',
      reference: null,
    };
  if (event.kind !== 'deliver') return usual;
  const { id, from, to, message } = event.payload as Envelope;
  const faults = listFaults(from, id);
  const fate = faults.includes('crash') ? 'crashed' : endsPaused(faults) && 'was paused';
  if (!fate) return usual;
  // What came of the arrival is the receiver's doing, so it stays true.
  const general = narrateGenerally() ?? usual;
  if (usual.title !== general.title) return usual;
  const subject = subjectOf(message);
  const title = `A message that ${nameOf(from)} sent before it ${fate} reaches ${nameOf(to)}${subject ? `, about ${subject}` : ''}`;
  if (usual.explanation !== general.explanation) return { ...usual, title };
  return {
    title,
    explanation: `A message in flight still arrives, and doesn’t tell ${nameOf(to)} what has become of its sender.`,
    reference: null,
  };
}

const endsPaused = (faults: readonly EventKind[]): boolean =>
  faults.findLast((kind) => kind === 'pause' || kind === 'resume' || kind === 'crash') === 'pause';
