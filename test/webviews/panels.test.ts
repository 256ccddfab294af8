/** Transcripts of every panel in a browser, over scripted states. `visits/` has the scripts. */
import { transcripts } from '../transcripts/kit/transcript.ts';
import { panelOpener } from './panels.ts';
import { branches, faults, forms, time } from './visits/controls.ts';
import { design } from './visits/designs.ts';
import { arrangement, cards, plain, spaceTime } from './visits/drawings.ts';
import { project, stories } from './visits/experience.ts';
import { controls, figure, network, puzzle } from './visits/figures.ts';
import { flow, flowQuestion } from './visits/flows.ts';
import { home } from './visits/home.ts';
import { interview } from './visits/interview.ts';
import { search, timing } from './visits/jobs.ts';
import { questions } from './visits/questions.ts';
import { article, lesson, plots } from './visits/reading.ts';
import { solution } from './visits/solution.ts';
import { predictions, scene, violations } from './visits/stories.ts';
import { summary } from './visits/summary.ts';
import { exercise, views } from './visits/views.ts';
import { Visit } from './visits/visit.ts';
import { imported, load, mouse, whiteboard } from './visits/whiteboard.ts';

const SCRIPTS = {
  ...{ time, faults, forms, branches, scene, predictions, violations, search, timing },
  ...{ plain, cards, arrangement, 'space-time': spaceTime },
  ...{ questions, interview, design, lesson, article, plots },
  ...{ home, summary, stories, project, figure, network, controls, puzzle, views, exercise },
  ...{ whiteboard, mouse, imported, load, flow, 'flow-question': flowQuestion, solution },
};

describe('a visit to a panel', () => {
  const open = panelOpener();
  transcripts('../transcripts/panels', Object.keys(SCRIPTS), (name) => new Visit(open, SCRIPTS[name]).lines());
});
