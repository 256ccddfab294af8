/**
 * Freezes the prototypes that V8's fast paths rely on, before `--frozen-intrinsics` gets to them. Node would turn their
 * methods into accessors, which makes `filter`, `push` and spreading several times as slow in every realm of the process.
 * It leaves frozen ones as they are, and freezes the rest only after the modules of `--require` have run.
 */
export function freezeEarly(): void {
  if (!process.execArgv.includes('--frozen-intrinsics')) return;
  const iterators = [[], '', new Map(), new Set()].map((each): unknown =>
    Object.getPrototypeOf(each[Symbol.iterator]()),
  );
  for (const { prototype } of [Array, String, Map, Set, Promise]) Object.freeze(prototype);
  for (const prototype of [...iterators, Object.getPrototypeOf(iterators[0])]) Object.freeze(prototype);
}
