import { lessonLink } from './links.ts';
import type { Rendered } from './markdown.ts';

/** The targets of a lesson's links to simulations, in the order of the first link to each. */
export function linkedSimulations(
  { links }: Pick<Rendered, 'links'>,
  { packId, topicId }: { readonly packId: string; readonly topicId: string },
): readonly string[] {
  const linked = links.filter(({ link }) => link.kind === 'simulation');
  return [...new Set(linked.map(({ link }) => lessonLink(link, packId, topicId).target))];
}
