#!/usr/bin/env node
/** The `dsim` command in the built package. The files that it starts are next to its folder. */
import { fileURLToPath } from 'node:url';
import { main } from './terminal.ts';

const built = (file: string): string => fileURLToPath(new URL(`../${file}`, import.meta.url));

await main({
  scripts: {
    grading: built('lab-child.cjs'),
    scenarios: built('scenario-worker.js'),
    search: built('search-worker.js'),
    programs: built('program-child.js'),
    diagrams: built('webviews/diagram.js'),
  },
  built: built(''),
  builtInPack: built('../exercises/core'),
  types: { dsim: built('dsim.d.ts'), grading: built('dsim-grading.ts') },
});
