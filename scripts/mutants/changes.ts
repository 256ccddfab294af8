/** Small changes of the product's code, of the kinds in which people get things wrong. */
import { hash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from '@babel/parser';
import type { Node } from '@babel/types';
import { createPatch } from 'diff';
import type { TextEdit } from '#shared/util/text-positions.ts';
import { applyEdits } from '#authoring/check/gaps/change.ts';
import * as conditions from '#authoring/check/gaps/kinds/conditions.ts';
import { dropStatement, swapStatements } from '#authoring/check/gaps/kinds/statements.ts';
import { blurName, dropStep, forgetField, offByOne, takeTheOpposite } from '#authoring/check/gaps/kinds/values.ts';
import { confuseNeighbors } from '#authoring/check/gaps/kinds/variables.ts';
import { endOf, isFunction, ParsedSource, startOf } from '#authoring/check/gaps/syntax.ts';
import { inProject, root } from '../lib/project.ts';

const KINDS = [
  ...Object.values(conditions),
  dropStatement,
  swapStatements,
  offByOne,
  takeTheOpposite,
  dropStep,
  forgetField,
  blurName,
  confuseNeighbors,
];

export interface Change {
  readonly file: string;
  /** The whole file without the change. */
  readonly original: string;
  readonly edits: readonly TextEdit[];
  /** Whether the change is outside of all functions, so that it runs only once, when its module is loaded. */
  readonly isStatic: boolean;
}

function matches(...patterns: readonly string[]): readonly string[] {
  const found = globSync([...patterns], { cwd: root, exclude: ['**/generated/**', '**/*.d.ts'] });
  return found.map((file) => file.split(path.sep).join('/')).sort();
}

/** The folders of each layer, and the webviews. */
export function allModules(): readonly string[] {
  return [...matches('src/*/*/'), 'webviews'];
}

/** Whether a path belongs to the panels or to their tests. */
export const isOfPanels = (place: string): boolean => /^(test\/)?webviews\b/.test(place);

/** @param place a folder, a file, or a glob that matches several of them */
export function filesIn(place: string): readonly string[] {
  const files = matches(place, `${place}/**`).filter((file) => /\.tsx?$/.test(file));
  if (files.length === 0) throw new Error(`No TypeScript file matches ${place}.`);
  return files;
}

export function generateChanges(file: string): readonly Change[] {
  const original = readFileSync(inProject(file), 'utf8');
  const plugins = file.endsWith('.tsx') ? (['typescript', 'jsx'] as const) : (['typescript'] as const);
  const source = new ParsedSource(original, parse(original, { sourceType: 'module', plugins: [...plugins] }).program);
  const functions = source.spots.map(({ node }) => node).filter(isFunction);
  const isInFunction = ({ start, end }: TextEdit): boolean =>
    functions.some((node) => startOf(node) < start && end <= endOf(node));
  const drafts = source.spots.flatMap((spot) => KINDS.flatMap((kind) => kind(spot, source)));
  const declarations = new Map(
    source.spots.flatMap(({ node }) => (node.type.endsWith('Declaration') ? [[startOf(node), node]] : [])),
  );
  const isVoid = (edits: readonly TextEdit[]): boolean => {
    const swapped = edits.length === 2 ? edits.flatMap(({ start }) => declarations.get(start) ?? []) : [];
    return (
      edits.every(({ start, end, text }) => original.slice(start, end) === text) ||
      (swapped.length === 2 && swapped.some(isInert))
    );
  };
  const different = new Map(drafts.flatMap(({ edits }) => (isVoid(edits) ? [] : [[JSON.stringify(edits), edits]])));
  return Array.from(different.values(), (edits) => ({ file, original, edits, isStatic: !edits.every(isInFunction) }));
}

/** Declaring a function or a literal neither reads nor changes anything, so it can trade places with its neighbor. */
function isInert(declaration: Node): boolean {
  const isConstant = (value: Node): boolean =>
    isFunction(value) ||
    /^(String|Numeric|Boolean|Null|RegExp)Literal$/.test(value.type) ||
    (value.type === 'ArrayExpression' && value.elements.length === 0);
  if (declaration.type !== 'VariableDeclaration') return isFunction(declaration);
  return declaration.declarations.every(({ init }) => init && isConstant(init));
}

/**
 * Shuffles changes by sorting their hashes. Editing one file leaves the hashes of the other files as they are, so most
 * of a sample stays the same.
 */
export function shuffleChanges(changes: readonly Change[], seed: string): readonly Change[] {
  return changes
    .map((change) => ({ change, lot: hash('sha1', JSON.stringify([seed, change.file, change.edits])) }))
    .sort((one, other) => (one.lot < other.lot ? -1 : 1))
    .map(({ change }) => change);
}

export function textOf({ original, edits }: Change): string {
  return applyEdits(original, edits);
}

export function diffOf(change: Change): string {
  const patch = createPatch(change.file, change.original, textOf(change), '', '', { context: 1 });
  return patch.trimEnd().split('\n').slice(4).join('\n');
}
