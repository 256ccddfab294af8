/** An interview about the box office that a language model leads, without an editor. */
import { requestsFor } from '../../../../src/course/interview/talk/requests.ts';
import { boxOffice, DESIGN, open } from '../box-office.ts';

export async function startTalkedInterview(format: object = { mode: 'mock', minutes: 45 }, context = boxOffice()) {
  const mock = open({ ...(await context), hasModel: true });
  mock.send({ kind: 'begin', format });
  mock.send({ kind: 'converse', model: 'stand-in', level: 'senior' });
  const end = (text = '', design = DESIGN) =>
    mock.send({ kind: 'endStage', work: { stage: mock.steps()[0], text, numbers: [], design } });
  const move = (made: object) => {
    const { id, design } = mock.view().challenge;
    mock.send({ kind: 'move', step: id, move: made, design });
  };
  return {
    ...mock,
    end,
    move,
    say: (text: string) => mock.send({ kind: 'say', text, design: '', model: 'stand-in' }),
    reply: (reply: string | object) =>
      mock.send({ kind: 'replied', text: typeof reply === 'string' ? reply : JSON.stringify(reply) }),
    lines: () => mock.interview().said.map(({ from, text }) => `${from}: ${text}`),
    /** The messages of the request that is due. */
    request: () => {
      const [messages] = requestsFor(mock.interview(), mock.interview().state.conversation.awaited);
      return messages.map(({ text }) => text);
    },
    /** Explains the design with these words, and skips all challenges before the race. */
    toRace(words: string, design = DESIGN) {
      while (!mock.view().challenge) end(mock.steps()[0] === 'design' ? words : '', design);
      while (mock.view().challenge.task.kind !== 'race') move({ kind: 'next' });
    },
  };
}
