/** The page that a link to a mock's run opens. It shows no strong answer, because the interview is still going on. */
import * as v from 'valibot';
import type { MockRunContract } from '../../../../shared/contract/interview/mock-run.ts';
import type { PanelKind } from '../content.ts';
import type { LinkServices } from '../interview/services.ts';

/** The link's query. */
const MockRunSubject = v.object({ query: v.string() });
export type MockRunSubject = v.InferOutput<typeof MockRunSubject>;

export function mockRunPanel(services: LinkServices): PanelKind<MockRunContract, MockRunSubject> {
  return {
    name: 'mock-run',
    contract: async () => (await import('../../../../shared/contract/interview/mock-run.ts')).mockRunContract,
    drawsDiagrams: false,
    subject: MockRunSubject,
    choose: () => services.choose(),
    open: async ({ query }) => (await import('./content.ts')).mockRunContent(services, query),
  };
}
