/** What we can say about a stage: after it in a guided round or a drill, and otherwise in the review. */
import type { ReviewArea } from '../../../shared/contract/scorecard.ts';
import type { Stage, StageFeedback } from '../../../shared/contract/stages.ts';
import { counts } from '../../../shared/contract/judgment.ts';
import { listed } from '../../../shared/util/text.ts';
import { renderSolution, sectionOf } from '../../pack/markdown.ts';
import { ARCHITECTURE_SECTION, DEEP_DIVES_SECTION } from '../../pack/solution-sections.ts';
import { checkEstimates } from '../../practice/estimates.ts';
import { wrongNumbers } from '../arithmetic.ts';
import { judgeDrawing } from '../judged.ts';
import { pointsOf } from '../material.ts';
import type { Evidence } from '../verdict/performance.ts';
import { tablesIn } from './data-model.ts';
import { readApi } from './endpoints.ts';
import type { Stages } from './stages.ts';

const AREAS: Readonly<Record<Stage, readonly ReviewArea[]>> = {
  requirements: ['requirements'],
  estimates: ['estimation'],
  api: [],
  // One area has the points of both stages, and would give this one away.
  'data-model': ['api-and-data'],
  design: ['architecture', 'scaling', 'failures', 'trade-offs'],
  'deep-dives': [],
  'wrap-up': [],
};

const source = 'checked';

export function feedbackOnStage(stage: Stage, stages: Stages): StageFeedback {
  const { question, format } = stages;
  // In a whole round, the walkthrough has said what there is to say about the drawing.
  const found = stage === 'design' && format.mode === 'drill' ? ofDrawing(stages) : (CHECKS[stage]?.(stages) ?? []);
  return {
    observations: found.map(({ text, outcome }) => ({ text, outcome, source })),
    points: pointsOf(question).flatMap(({ text, area }) => (area && AREAS[stage].includes(area) ? text : [])),
    model: renderSolution(modelAnswer(stage, stages)),
    ...(stage === 'design' && question.design !== undefined && { design: question.design }),
  };
}

/** For the review, which has the estimates already. */
export function observedIn(stages: Stages): Evidence[] {
  return [ofQuestions, ofApi, ofDataModel].flatMap((check) => check(stages));
}

const CHECKS: Partial<Record<Stage, (stages: Stages) => Evidence[]>> = {
  requirements: ofQuestions,
  estimates: ofEstimates,
  api: ofApi,
  'data-model': ofDataModel,
};

function modelAnswer(stage: Stage, { question: { interview, solution, turns } }: Stages): string {
  if (stage === 'design') return sectionOf(solution, ARCHITECTURE_SECTION) || solution;
  if (stage === 'deep-dives') {
    const answers = turns.map((turn) => `> ${turn.prompt.trim()}\n\n${turn.solution}`);
    return [...answers, sectionOf(solution, DEEP_DIVES_SECTION)].join('\n\n');
  }
  if (!interview || stage === 'wrap-up') return '';
  const { requirements, estimation, api, dataModel } = interview;
  return { requirements, estimates: estimation, api, 'data-model': dataModel }[stage];
}

/** Nobody asks everything in five minutes, so half of the essential questions are enough. */
function ofQuestions({ question, unasked }: Stages): Evidence[] {
  const essential = (question.interview?.facts ?? []).filter((fact) => fact.essential);
  if (essential.length === 0) return [];
  const asked = essential.filter((fact) => !unasked.includes(fact)).length;
  return [
    {
      area: 'requirements',
      text: `You asked ${asked} of the ${essential.length} questions whose answers change the design.`,
      outcome: 2 * asked >= essential.length ? 'met' : asked > 0 ? 'partly' : 'missed',
      ...(unasked[0] && { practice: `You never asked: ${unasked[0].question}` }),
      source,
    },
  ];
}

function ofEstimates(stages: Stages): Evidence[] {
  const { text = '', numbers = [] } = stages.workOf('estimates') ?? {};
  const common = { area: 'estimation', source } as const;
  return [
    ...checkEstimates(stages.question.estimates, numbers, new Map()).map(
      ({ ask, given, right, because }): Evidence => ({
        ...common,
        text: right ? `${ask}: ${given}` : `${ask}: you ${given ? `said ${given}` : 'left it empty'}. ${because}`,
        outcome: right ? 'met' : 'missed',
      }),
    ),
    ...wrongNumbers(text).map((wrong): Evidence => ({ ...common, text: wrong, outcome: 'missed' })),
  ];
}

/** An operation without an endpoint may be internal, so only an empty stage is a miss. */
function ofApi(stages: Stages): Evidence[] {
  const { text = '', endpoints = {} } = stages.workOf('api') ?? {};
  const common = { area: 'api-and-data', source } as const;
  if (text === '') return [{ ...common, text: 'You wrote no API.', outcome: 'missed' }];
  const known = readApi(text, []).endpoints;
  const served = Object.entries(endpoints).flatMap(([name, endpoint]) =>
    known.includes(endpoint) ? `${endpoint} for “${name}”` : [],
  );
  return served.length === 0
    ? []
    : [{ ...common, text: `You named ${listed(served)}. We didn't check the API itself.`, outcome: 'unchecked' }];
}

function ofDataModel(stages: Stages): Evidence[] {
  const { text = '' } = stages.workOf('data-model') ?? {};
  const common = { area: 'api-and-data', source } as const;
  if (text === '') return [{ ...common, text: 'You wrote no data model.', outcome: 'missed' }];
  const keyed = tablesIn(text).flatMap(({ name, key }) => (key.length === 0 ? [] : `${name} by ${key.join(' and ')}`));
  const { conditions, design } = stages.question;
  const hot =
    conditions &&
    design &&
    judgeDrawing(design, stages.applyTo(conditions)).judgment?.findings.find(({ id }) => id === 'partition key');
  return [
    ...(keyed.length === 0
      ? []
      : [
          {
            ...common,
            text: `We read your keys as ${listed(keyed)}, and didn't check the rest.`,
            outcome: hot ? 'partly' : 'unchecked',
            earnsNothing: true,
          } as const,
        ]),
    ...(hot && !stages.workOf('design')
      ? [{ ...common, text: `In our solution's design: ${hot.statement}`, outcome: 'missed' } as const]
      : []),
  ];
}

/** Nobody has confirmed our reading, so only what the drawing states is a miss. */
function ofDrawing(stages: Stages): Evidence[] {
  const result = judgeDrawing(stages.workOf('design')?.design ?? '', stages.question.conditions);
  const common = { area: 'architecture', source } as const;
  if (!result.judgment) return [{ ...common, text: result.why, outcome: 'partly' }];
  const { outcome, reason, findings, questions } = result.judgment;
  const open = questions.flatMap(({ text, answer }) => (answer ? [] : text));
  if (outcome === 'sound')
    return [
      { ...common, text: "Each responsibility has a box. We didn't check how it does its job.", outcome: 'unchecked' },
    ];
  if (findings.filter(counts).length + open.length === 0) return [{ ...common, text: reason, outcome: 'partly' }];
  return [
    ...findings
      .filter(counts)
      .map(({ statement, remedy }): Evidence => ({ ...common, text: `${statement} ${remedy}`, outcome: 'missed' })),
    ...open.map((text): Evidence => ({ ...common, text: `An interviewer would ask: ${text}`, outcome: 'partly' })),
  ];
}
