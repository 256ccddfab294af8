/** All tools for assistants. */
import { assessDesign } from './assess-design.ts';
import { describeSimulation } from './describe-simulation.ts';
import { findFailingRun } from './find-failing-run.ts';
import { judgeHistory } from './judge-history.ts';
import { runScenario } from './run-scenario.ts';
import { searchCourse } from './search-course.ts';
import type { Tool } from './tool.ts';

export const tools: readonly Tool[] = [
  runScenario,
  findFailingRun,
  describeSimulation,
  judgeHistory,
  searchCourse,
  assessDesign,
];
