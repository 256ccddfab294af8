// @tag slow
/** Checks that the statements and pictures of the public pages are true for this checkout. */
import assert from 'node:assert/strict';
import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { detailsPage } from '#scripts/build/details-page.ts';
import { CONTENTS_PAGE, contentsPage } from '#scripts/lib/contents-page.ts';
import { countCourse, PAGES_WITH_COUNTS, withCounts } from '#scripts/lib/course-counts.ts';
import { corePack } from '../course/pack/loaded.ts';

const root = path.resolve(import.meta.dirname, '../..');
const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');

describe('the pages', () => {
  const pages = globSync(['*.md', 'docs/**/*.md', 'media/walkthrough/*.md'], { cwd: root });
  const picturesOf = (page: string): string[] =>
    [...read(page).matchAll(/(?:\]\(|src(?:set)?=")([^)"]+\.(?:png|gif))/g)].map((match) => match[1]!);
  const shown = pages.flatMap((page) => picturesOf(page).map((file) => path.join(path.dirname(page), file)));

  // For a page outside the workspace, VS Code's Markdown preview loads only what is below that page's folder.
  it('of the manual keep their pictures below their own folder, so that an installed package shows them', () => {
    const pictures = pages.filter((page) => page.startsWith('docs')).flatMap(picturesOf);
    assert.notEqual(pictures.length, 0);
    assert.deepEqual(
      pictures.filter((file) => file.startsWith('..')),
      [],
    );
  });

  it('show existing pictures, and no other pictures are stored for them', () => {
    const stored = readdirSync(path.join(root, 'docs/learning/pictures')).map((file) =>
      path.join('docs/learning/pictures', file),
    );
    const missing = shown.filter((file) => !existsSync(path.join(root, file)));
    assert.deepEqual({ missing, unused: stored.filter((file) => !shown.includes(file)) }, { missing: [], unused: [] });
  });

  it('list the contents of the course (else: npm run generate)', async () =>
    assert.equal(read(CONTENTS_PAGE), contentsPage(await corePack())));

  it('have the right counts for the course (else: npm run generate)', async () => {
    const counts = countCourse(await corePack());
    for (const page of PAGES_WITH_COUNTS) assert.equal(read(page), withCounts(read(page), counts));
    assert.equal(withCounts('1 topics, 0 simulations', { topics: 35, simulations: 2 }), '35 topics, 2 simulations');
  });
});

describe('the extension’s Details page', () => {
  const page = read('MARKETPLACE.md');

  it('has its text, but no picture, while the repository has no address', () => {
    const paragraphs = page.split('\n\n').filter((paragraph) => !paragraph.includes('media/'));
    assert.equal(detailsPage(page, {}), detailsPage(paragraphs.join('\n\n'), {}));
    assert.equal(detailsPage('Text\n\n![A picture](media/a.png)\n\nMore', {}), 'Text\n\nMore');
  });

  it('has only the links to the web while the repository has no address', () =>
    assert.equal(
      detailsPage('[Manual](docs/a.md) [Web](https://example.com)', {}),
      'Manual [Web](https://example.com)',
    ));

  it('has its pictures once there is an address', () => {
    assert.equal(detailsPage(page, { repository: 'https://example.com/course' }), page);
  });
});
