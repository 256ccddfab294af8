/** Hinted handoff: what a client still owes a replica, judged by the writes that it has sent. */
import type { Grading } from 'dsim/grading';
import type { Client } from './client.ts';
import { covers, isSame } from './versions.ts';

/** Calls handOff(). Afterwards, every replica within reach has every write of this client. */
export function expectHandedOff(t: Grading, client: Client, hint: string, at?: string): void {
  client.handOff();
  expectDelivered(t, client, hint, at);
}

export function expectDelivered(t: Grading, client: Client, hint: string, at = 'QuorumStore.handOff'): void {
  const { replicas, puts, name } = client;
  for (const [replica, delay] of replicas.delays.entries()) {
    if (delay === null) continue;
    for (const { key, value, version, call } of puts) {
      if (!version || covers(replicas.held(replica, key), version)) continue;
      const attempts = client.writesTo(replica, key).filter(({ versions }) => covers(versions, version)).length;
      const history =
        attempts > 1
          ? `The client stopped after ${attempts} attempts, all of which failed`
          : 'The client never sent it there again';
      t.expect.fail(
        `Replica ${replica} missed ${name}’s ${call?.state === 'threw' ? 'failed ' : ''}put() of "${value}" under "${key}", and still lacks it after a handOff() that could reach it. ${history}.`,
        { at, hint },
      );
    }
  }
}

/** Calls handOff(), which sends no replica a write that it has confirmed. */
export function expectNothingRepeated(t: Grading, client: Client, hint: string): void {
  const confirmed = client.requests.filter(({ kind, fails }) => kind === 'write' && !fails);
  const earlier = client.requests.length;
  client.handOff();
  for (const { kind, replica, key, versions } of client.requests.slice(earlier)) {
    const there = confirmed
      .filter((each) => each.replica === replica && each.key === key)
      .flatMap((each) => each.versions);
    if (
      kind === 'write' &&
      there.length > 0 &&
      versions.every((version) => there.some((each) => isSame(each, version)))
    )
      t.expect.fail(
        `handOff() wrote "${key}" to replica ${replica} again, although that replica had already confirmed the write.`,
        { at: 'QuorumStore.handOff', hint },
      );
  }
}
