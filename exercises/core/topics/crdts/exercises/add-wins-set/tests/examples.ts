/** Short stories, each of which adds one difficulty to those before it. So its failure points to one decision. */
import type { Grading } from 'dsim/grading';
import { Devices } from './devices.ts';

export type Examples = Readonly<Record<string, (devices: Devices, t: Grading) => void>>;

export function play(t: Grading, examples: Examples): void {
  const all = Object.values(examples);
  t.seeds(all.length, (t) => all[(t.seed - 1) % all.length]!(new Devices(t), t));
}

export function numberedNames(name: string, length: number): readonly string[] {
  return Array.from({ length }, (_, index) => `${name} ${index + 1}`);
}
