/** Hinted handoff: what a client still owes a replica, judged by the writes that it has sent. */
import type { Grading } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { citeResponse, type Client } from './client.ts';
import { covers, isSame } from './versions.ts';

/** Calls handOff(). Afterwards, every replica within reach has every write of this client. */
export function expectHandedOff(t: Grading, client: Client, hint: string): void {
  client.handOff();
  expectDelivered(t, client, hint);
}

export function expectDelivered(t: Grading, client: Client, hint: string): void {
  const { replicas, puts, title } = client;
  for (const [replica, delay] of replicas.delays.entries()) {
    if (delay === null) continue;
    for (const { key, value, version, call } of puts) {
      if (!version || covers(replicas.held(replica, key), version)) continue;
      const attempts = client.writesTo(replica, key).filter(({ versions }) => covers(versions, version));
      const history =
        attempts.length > 1
          ? `The client stopped after ${attempts.length} attempts, all of which failed`
          : 'The client never sent it there again';
      t.expect.fail(
        `Replica ${replica} missed ${title}’s ${call?.state === 'threw' ? 'failed ' : ''}put() of "${value}" under "${key}", and still lacks it after a handOff() that could reach it. ${history}.`,
        {
          hint,
          evidence: [
            cite.context(call?.event, `puts "${value}"`),
            ...attempts.slice(-2).map(citeResponse),
            cite.failure(
              client.lastHandOff?.event?.end ?? client.lastHandOff?.event,
              `replica ${replica} still lacks "${value}"`,
            ),
          ],
        },
      );
    }
  }
}

/** Calls handOff(), which sends no replica a write that it has confirmed. */
export function expectNothingRepeated(t: Grading, client: Client, hint: string): void {
  const confirmed = client.requests.filter(({ kind, fails }) => kind === 'write' && !fails);
  const earlier = client.requests.length;
  client.handOff();
  for (const { kind, replica, key, versions, event } of client.requests.slice(earlier)) {
    const before = confirmed.filter((each) => each.replica === replica && each.key === key);
    const there = before.flatMap((each) => each.versions);
    if (
      kind === 'write' &&
      there.length > 0 &&
      versions.every((version) => there.some((each) => isSame(each, version)))
    )
      t.expect.fail(
        `handOff() wrote "${key}" to replica ${replica} again, although that replica had already acknowledged the write.`,
        { hint, evidence: [citeResponse(before.at(-1)!), cite.failure(event, 'sent the write again')] },
      );
  }
}
