/** The amplification of an engine: how much more it reads, writes and stores than its clients request. */
import type { StorageEngine, Totals } from './model/engine.ts';
import { sizeOf } from './model/lsm-tree.ts';
import { LsmEngine } from './model/lsm.ts';
import { ROWS, type EngineOptions } from './model/settings.ts';

/** An LSM tree or a B-tree. */
export type Engine = StorageEngine<EngineOptions>;

/** Rows written to disk for each row that clients write; undefined before the first. */
export const writeAmplification = ({ rows, rowsWritten }: Totals): number | undefined =>
  rows > 0 ? rowsWritten / rows : undefined;

/** Pages read from disk for each read; undefined before the first. */
export const readAmplification = ({ reads, pagesRead }: Totals): number | undefined =>
  reads > 0 ? pagesRead / reads : undefined;

/** Rows on disk for each existing row. */
export const spaceAmplification = (engine: Engine): number =>
  engine instanceof LsmEngine ? sizeOf(engine.levels.flat()) / ROWS : 1;
