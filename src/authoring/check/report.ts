import type { Position } from '../../course/pack/documents/document.ts';

/**
 * Records a problem that the pack check has found.
 * @param file path in the pack
 */
export type Report = (file: string, at: Position, message: string, remedy: string) => void;
