/** The whole extension with a language model that notes what it's sent, and a learner who asks the coach. */
import { commandId, type CommandName } from '#hosts/vscode/commands.ts';
import { until } from '#harness/until.ts';
import type { Files } from '../../../transcripts/kit/disk.ts';
import { Editor } from '../../../transcripts/kit/editor.ts';
import { fakeModel } from '../fake.ts';

const { signal } = new AbortController();
const editors: Editor[] = [];

/** A reply with which the coach runs a what-if, whose title is "A crash". */
export const LEADER_CRASHES = JSON.stringify({
  do: 'run',
  title: 'A crash',
  from: 'raft { nodes 3, start with-a-leader }',
  steps: ['crash n1', 'wait until some server is leader and is up within 2s as L', 'say "{L} leads."'],
});

export function closeEditors(): void {
  for (const { parts, disk } of editors.splice(0)) {
    parts.dispose();
    disk.remove();
  }
}

export async function openEditor(pack: Files | string, { hasModel = true } = {}) {
  const editor = new Editor();
  editors.push(editor);
  await editor.install(pack);
  const { fake, usualAnswers } = editor.window;
  usualAnswers.add('Send');
  const sent = [];
  const requests = [];
  const replies = [];
  const reply = (messages) => (
    requests.push(messages),
    sent.push(messages.map(({ content }) => content).join('\n\n')),
    [replies.shift() ?? 'Yes.']
  );
  if (hasModel) fake.models.push(fakeModel(reply));
  const contentOf = (kind: string) => editor.parts.panels[kind].opened[0].content;
  const call = (kind: string, method: string, params: unknown = null) =>
    contentOf(kind).methods[method](params, signal);
  const run = async (command: CommandName, argument?: unknown) => fake.commands.get(commandId(command))(argument);
  const state = () => contentOf('coach').state();
  const coach = async (method: string, params = {}) =>
    call('coach', method, { key: (await state()).page.key, ...params });
  const settled = () => until(async () => !(await state()).thread.isBusy, 'the coach has answered');
  return {
    editor,
    fake,
    sent,
    requests,
    replies,
    contentOf,
    call,
    run,
    state,
    coach,
    settled,
    /** Sends a message as a page does. */
    tell: (kind: string, message: object) => editor.parts.panels[kind].panels[0].webview.receive(message),
    /** Opens the coach, asks, and returns the request. */
    async ask(text = 'Why?'): Promise<string> {
      await run('ask');
      await coach('say', { text });
      await settled();
      return sent.at(-1);
    },
  };
}
