/** A hint for each way of failing. Several cases can end in each of them. */
export const HINTS = {
  tick: 'Each event adds exactly 1 to the counter of the event before it.',
  receive: "receive() starts from the larger of two counters, the message's and its own, and then adds 1.",
  overlap:
    'The second call began while the first one was still waiting. Advance the counter before you wait, and keep the new value in a local variable: by the end of the wait, another call may have changed the field.',
  restart:
    'A timestamp that is returned may leave the process in a message. Was its counter on the disk by then, and does the restarted clock begin there?',
  waiting: 'What is this call waiting for? It only has to wait for a sync.',
} as const;
