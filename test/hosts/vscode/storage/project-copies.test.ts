import assert from 'node:assert/strict';
import { Documents } from '#hosts/vscode/storage/documents.ts';
import { keepVersion } from '#hosts/vscode/storage/earlier-versions.ts';
import { findProjectCopies } from '#hosts/vscode/storage/project-copies.ts';
import { createFake } from '../fake.ts';
import { createTimedStores } from './in-memory.ts';

const POSED = { prompt: 'Webhooks\n\n We retried. \nIt worked.', design: 'flowchart LR ' };
const projectWith = (at: number, texts: object): string => JSON.stringify({ at, texts });

describe('the copies of a project', () => {
  let storage;
  beforeEach(() => {
    const stores = createTimedStores();
    const documents = new Documents(stores);
    storage = { ...stores, ...documents.stores, documents };
  });
  const find = (panels = { opened: [] }) =>
    findProjectCopies({ vscode: createFake().vscode, storage, progress: { update: async () => undefined } }, panels, 7);

  for (const [own, other, isCopy] of [
    [{ name: 'Webhooks' }, {}, true],
    [{ story: 'New.\nWe retried. ' }, {}, true],
    [{ drawing: ' flowchart LR' }, {}, true],
    [{ name: 'Web', story: '\n' }, {}, false],
    [{ name: 'Webhooks' }, { drawing: POSED.design }, true],
    [{ name: 'Webhooks' }, { story: 'We retried.\nIt worked.' }, false],
  ])
    it(`${isCopy ? 'include' : "don't include"} a question that shares ${JSON.stringify(own)} with it, and ${JSON.stringify(other)} with another`, async () => {
      await storage.answers.update('experience/project/6', projectWith(6, other));
      await storage.answers.update('experience/project/7', projectWith(7, own));
      await storage.drafts.update('interview a', { subject: { posed: POSED } });
      assert.match(find().warning, isCopy ? /^The interview in which you defended this system has a copy/u : /^$/u);
    });

  it('include a question that only an earlier version of it matches', async () => {
    const key = 'experience/project/7';
    await storage.answers.update(key, projectWith(7, { name: 'Renamed' }));
    for (const value of [projectWith(7, { name: 'Webhooks' }), '{'])
      await keepVersion(storage, { kind: 'answers', key, value, changedAt: 1 });
    await storage.drafts.update('interview a', { subject: { posed: POSED } });
    assert.notEqual(find().warning, '');
  });

  it('include each round about it, of which a final state is not counted, and leave those about another', async () => {
    for (const project of [7, 8]) {
      const draft = { saved: { conversation: { project } } };
      await storage.drafts.update(`open ${project}`, draft);
      await storage.drafts.update(`finished ${project}`, { finished: draft });
      await keepVersion(storage, { kind: 'drafts', key: `open ${project}`, value: { text: 'Half' }, changedAt: 1 });
      const round = { at: project, kind: 'project', title: '', share: 0, panel: draft.saved };
      await storage.answers.update(`interview/${project}`, JSON.stringify(round));
    }
    await storage.closedPanels.update('closedPanels', [{ project: 7 }, { project: 8 }]);
    const closed = [];
    const opened = [7, 8].map((project) => ({ subject: { project }, content: { restoreData() {} } }));
    const copies = find({ opened, panelFor: ({ project }) => ({ dispose: () => closed.push(project) }) });
    assert.match(copies.warning, /^The 2 interviews /u);
    await copies.remove();
    assert.deepEqual(
      [
        closed,
        storage.closedPanels.get('closedPanels'),
        ...['answers', 'drafts', 'earlierVersions'].map((kind) => storage[kind].keys()),
      ],
      [[7], [{ project: 8 }], ['interview/8'], ['open 8', 'finished 8'], ['drafts/open 8']],
    );
  });
});
