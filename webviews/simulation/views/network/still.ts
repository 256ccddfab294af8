/** Reduces a network view to what a still picture is about: an experiment's proof, or a page of a scene. */
import type { Flight, NetworkView } from '../../../../src/shared/contract/views/network.ts';

export function withoutStory({ story: _, ...view }: NetworkView): NetworkView {
  return view;
}

/** Leaves out the traffic that isn't part of the story, and whatever repeats the story. */
export function focusOnStory(view: NetworkView): NetworkView {
  const { story, reasoning, ...rest } = view;
  if (!story) return view;
  const told = new Set(story.steps.flatMap(({ arrows }) => arrows.map(({ id }) => id)));
  // A lasting card and a close-up say what the arrows can't.
  const addsToStory = reasoning && (reasoning.isLasting || reasoning.lines.some(({ strips }) => strips));
  return countOnce({
    ...rest,
    story,
    ...(addsToStory && { reasoning }),
    flights: view.flights.flatMap((flight): Flight | [] =>
      flight.fate === 'in flight' && told.has(flight.id) ? { ...flight, weight: 'routine' } : [],
    ),
  });
}

/** A majority is told by a quorum's frame, or else by the key, and not again by a node or by a partition's sides. */
function countOnce(view: NetworkView & Required<Pick<NetworkView, 'story'>>): NetworkView {
  const { majority, ...story } = view.story;
  if (!majority) return view;
  const nodes = view.nodes.map(({ tally: _, ...node }) => node);
  if (view.quorums) return { ...view, nodes, ...(view.quorums.some(Boolean) && { story }) };
  const { voters: _, ...withoutSides } = view;
  return { ...withoutSides, nodes };
}
