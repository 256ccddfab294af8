/** Settings for which measurements of Raft's elections were published. */
import type { ElectionSetting } from '../../model/elections/election.ts';
import type { Preset } from '../exploration.ts';
import {
  LAN_RANGES,
  lan,
  lanId,
  SPLIT_VOTES,
  simulatedSplitVoteId,
  splitVoteSetting,
  wan,
  wanId,
  wanLogsId,
  wanWithLogs,
  type Range,
} from '../../published/measurements/raft.ts';
import { raftTables } from '../../published/tables/raft.ts';
import { valuesOfSetting } from './parameters.ts';

const WAN = 'Thesis, simulated WAN';
const LAN = 'Paper, Figure 16: a leader crashes';
const SPLIT = 'Thesis, split votes';

const firstPreset = wanPreset(0, 'none');

export const TIMING_PRESETS: readonly [Preset, ...Preset[]] = [
  firstPreset,
  wanPreset(1, 'one'),
  { ...preset(WAN, 'WAN, one of five failed, logs differ', wanWithLogs(1), 10_000, wanLogsId), baseline: { logs: 0 } },
  ...LAN_RANGES.filter(isPublished).map(lanPreset),
  ...SPLIT_VOTES.map((vote) =>
    preset(
      SPLIT,
      `Split votes, ${vote.alive} of ${vote.servers} up, latency ${vote.latency} of the range`,
      splitVoteSetting(vote),
      100_000,
      simulatedSplitVoteId(vote),
    ),
  ),
];

function wanPreset(failed: number, name: string): Preset {
  return preset(WAN, `WAN, ${name} of five failed`, wan(failed), 10_000, wanId(failed));
}

/**
 * Creates the preset for one line of Figure 16. The paper ran a thousand elections for each line, but only a hundred
 * for those with a fixed timeout.
 */
function lanPreset([minimum, maximum]: Range): Preset {
  return preset(
    LAN,
    `Figure 16, ${minimum}–${maximum} ms`,
    lan([minimum, maximum]),
    minimum === maximum ? 100 : 1_000,
    lanId([minimum, maximum]),
  );
}

function isPublished(range: Range): boolean {
  return raftTables.some(({ rows }) => rows.some(({ reproduction }) => reproduction === lanId(range)));
}

function preset(group: string, label: string, setting: ElectionSetting, trials: number, reproduction: string): Preset {
  return { group, label, values: { ...valuesOfSetting(setting), trials, seed: 0 }, reproduction };
}
