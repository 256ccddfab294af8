/** Checks the words of a story's steps against the messages that their arrows stand for, and against the run's notes. */

/**
 * Yields each step that is false, or that no rule knows.
 * @param listRules gets the run, and returns pairs of a pattern and a function. That gets the step and the pattern's groups
 */
export function* checkSteps({ view, trace, step }, listRules) {
  const { story } = view.main;
  if (!story) return;
  const notes = trace.notesUntil(step).map(({ event, node, note }) => ({ ...note, id: event, node }));
  const idOf = (name) => view.nodes.findIndex((node) => node.name === name);
  const rules = listRules({
    subject: story.title.split(' ').at(-1),
    story,
    notes,
    idOf,
    inputs: trace.inputsUntil(step),
  });
  const names = (text, ids) => {
    const distinct = [...new Set(ids)];
    if (/^\d+ nodes$/.test(text)) return Number.parseInt(text) === distinct.length;
    return (
      String(
        text
          .split(/, | and /)
          .map(idOf)
          .toSorted(),
      ) === String(distinct.toSorted())
    );
  };
  for (const { text, arrows, node } of story.steps) {
    const sent = arrows.flatMap(({ id, fate }) => {
      if (id === undefined) return [];
      const { from, to, message } = trace.at(id).payload;
      return { ...message, id, from, to, fate };
    });
    const told = {
      node,
      sent,
      all: (wanted) =>
        sent.length > 0 && sent.every((each) => Object.entries(wanted).every(([key, value]) => each[key] === value)),
      isFrom: (list) =>
        names(
          list,
          arrows.map(({ from }) => from),
        ),
      isTo: (list) =>
        names(
          list,
          arrows.map(({ to }) => to),
        ),
    };
    const [pattern, holds] = rules.find(([each]) => each.test(text)) ?? [];
    if (!pattern) yield `No rule knows the step “${text}”.`;
    else if (!holds(told, ...pattern.exec(text).slice(1))) yield `The step “${text}” is false.`;
  }
}
