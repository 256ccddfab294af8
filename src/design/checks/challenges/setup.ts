/** What a candidate sees before a run. It makes no run, so it can follow every answer and edit. */
import {
  MECHANISM_IDS,
  NO_BOX,
  SOMETHING_ELSE,
  type Approach,
  type ChallengeSetup,
  type MechanismOffer,
} from '../../../shared/contract/challenge.ts';
import { formatNumber } from '../../../shared/util/numbers.ts';
import { listed } from '../../../shared/util/text.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Component } from '../../drawing/model/model.ts';
import { duration } from '../../report/words.ts';
import { Binding } from './binding.ts';
import type { ChallengeInput } from './challenge.ts';
import { tellGoals } from './goals.ts';
import { MECHANISMS, parseAmount, tellUse } from '../mechanisms.ts';
import { optionFor } from './questions.ts';

export function setUpChallenge(input: ChallengeInput): ChallengeSetup {
  const binding = new Binding(input);
  const { challenge, numbers, questions, routes, boxes, uses } = binding;
  const obstacle = obstacleIn(binding, input.approach);
  return {
    situation: numbers.fill(challenge.situation),
    goals: challenge.traffic.flatMap((traffic) => tellGoals(traffic, numbers)),
    questions,
    paths: routes.map(({ traffic, stops }) => ({
      operation: traffic.name,
      rate: numbers.of(traffic.rate),
      path: stops.map(({ box }) => box.id),
      hops: stops.flatMap(({ box, caller, buffer }) =>
        caller ? { from: caller.box.id, to: box.id, waits: buffer !== caller.box } : [],
      ),
    })),
    givens: [
      ...boxes.flatMap((box) => tellCapacity(box, binding)),
      ...(challenge.threads === undefined
        ? []
        : [`Each service has ${formatNumber(numbers.of(challenge.threads))} threads in total.`]),
      ...uses.map((use) => `${tellUse(use)}.`),
      ...(boxes.length > 0 ? ['Nothing else limits this run.'] : []),
    ],
    mechanisms: offersIn(binding),
    ...(obstacle !== undefined && { obstacle }),
  };
}

/** Why a challenge has no result yet. "Something else" and "no box" need no further answers. */
export function obstacleIn({ questions, routes }: Binding, { mechanisms }: Approach): string | undefined {
  if (questions.some(({ answer }) => answer?.value === SOMETHING_ELSE || answer?.value === NO_BOX)) return undefined;
  const cut = routes.find(({ missed }) => missed);
  if (cut) return `“${cut.traffic.name}” doesn’t reach ${cut.missed!.name}. Draw the arrows, or correct its path.`;
  const open = questions.find(({ answer }) => !answer);
  if (open) return `Still open: ${open.text}`;
  const vague = mechanisms.find(({ mechanism, value = '' }) => parseAmount(mechanism, value) === undefined);
  return (
    vague &&
    `“${MECHANISMS[vague.mechanism].label}” needs a number of at least 1 (${MECHANISMS[vague.mechanism].unit}).`
  );
}

function offersIn(binding: Binding): readonly MechanismOffer[] {
  return MECHANISM_IDS.flatMap((id) => {
    const { label, where, unit } = MECHANISMS[id];
    const boxes = binding.placesFor(id).map((box) => optionFor(box, binding.model));
    return boxes.length === 0 ? [] : { id, label, where, boxes, ...(unit !== undefined && { unit }) };
  });
}

function tellCapacity(box: Component, binding: Binding): readonly string[] {
  const { unit, servers, rate, concurrency, seconds, keyRate, quota } = binding.capacityOf(box);
  const each = servers === 1 ? '' : ' per server or shard';
  const facts = [
    servers !== undefined && servers > 1 && `has ${formatNumber(servers)} servers`,
    rate !== undefined && `handles ${formatNumber(rate)} ${unit} a second${each}`,
    keyRate !== undefined && `takes ${formatNumber(keyRate)} ${unit} a second on one key`,
    concurrency !== undefined && `works on ${formatNumber(concurrency)} at a time${each}`,
    quota !== undefined && `rejects more than ${formatNumber(quota)} ${unit} a second`,
    seconds !== undefined && `normally takes ${duration(seconds * SECOND)}`,
  ].filter((fact) => fact !== false);
  return facts.length === 0 ? [] : [`${box.name} ${listed(facts)}.`];
}
