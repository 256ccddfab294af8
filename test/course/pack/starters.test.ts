/** The formatter wraps only TypeScript, and neither its comments nor its strings. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { inProject } from '../../../scripts/lib/project.ts';
import { NARROW_EXERCISES, STARTER_WIDTH } from '../../../scripts/lint/narrow-starters.ts';

const TAB = ' '.repeat(4);

describe(`starters of ${STARTER_WIDTH} columns`, () => {
  for (const id of NARROW_EXERCISES)
    it(`${id} has no longer line in any language`, () => {
      const files = globSync(`exercises/core/topics/*/exercises/${id}/**/starter/*`, { cwd: inProject('.') });
      assert.notEqual(files.length, 0);
      const tooLong = files.flatMap((file) =>
        readFileSync(inProject(file), 'utf8')
          .split(/\r?\n/)
          .flatMap((line, index) =>
            line.replaceAll('\t', TAB).length > STARTER_WIDTH ? [`${file}:${index + 1}`] : [],
          ),
      );
      assert.deepEqual(tooLong, []);
    });
});
