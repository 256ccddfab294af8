/** Python projects. The interpreter loads only what is imported, and `dsim_driver/imports.py` tells it where to look. */
import { ownerPattern } from '../declarations.ts';
import { nameIn, python } from '../language.ts';
import { fileNameOf, FIT, type ProjectLayout } from './layout.ts';

export const pythonLayout: ProjectLayout = {
  rateEntry({ path, text }, { exports }) {
    if (/(?:^|\/)solution(?:\/__init__)?\.py$/i.test(path)) return FIT.certain;
    if (!/^\w+\.py$/.test(fileNameOf(path))) return FIT.none;
    // Any module will do that defines one of the exports, and has the others, too.
    const words = new Set(text.match(/\w+/g));
    const hasAll = exports.every((name) => words.has(nameIn(python, name)));
    const definesOne = exports.some((name) => new RegExp(ownerPattern(python, name), 'm').test(text));
    const gathersThem = exports.length > 1 && fileNameOf(path) === '__init__.py';
    if (!hasAll) return FIT.none;
    return gathersThem ? FIT.likely : definesOne ? FIT.possible : FIT.none;
  },

  arrange: (entry, { code }) => ({ entry: entry.path, sources: code, running: code, copies: code }),
};
