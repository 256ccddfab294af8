import type { Grading } from 'dsim/grading';
import { failure, OPTIONS, success } from './circuit.ts';
import { example, PATIENT } from './example.ts';

const { openTime, probes } = OPTIONS;
const IGNORE = 'Do you ignore a result if the state has changed since its call began?';
const SAME_NAME = 'Do you compare only the name of the state? Every transition has to start a new generation.';

/** A call from a closed or a half-open state ends in each of the later states, in either way. */
export function checkLateResults(t: Grading): void {
  for (const [action, ended] of [
    [success, 'succeeded'],
    [failure, 'failed'],
  ] as const) {
    const call = `A call from before the breaker opened ${ended}`;
    const whileOpen = `${call} while it was open. That must neither end nor restart openTime. ${IGNORE}`;
    example(t, PATIENT, (circuit) =>
      circuit
        .start(action(400), 4)
        .open()
        .wait(400)
        .verify(whileOpen)
        .wait(openTime - 395)
        .verify(whileOpen),
    );
    example(t, PATIENT, (circuit) =>
      circuit
        .start(action(400))
        .halfOpen()
        .calls('SSSFFFSS', `${call} while it was open, and was probably recorded. ${IGNORE}`),
    );
    example(t, PATIENT, (circuit) =>
      circuit
        .start(action(openTime + 100))
        .halfOpen()
        .calls('SS')
        .wait(100)
        .start(success(), 2, `${call} while it was half-open, but that call isn’t a probe. ${IGNORE}`),
    );
    example(t, PATIENT, (circuit) =>
      circuit
        .start(action(openTime + 300))
        .halfOpen()
        .calls('SSSFFF')
        .wait(300)
        .calls('SS', `${call} after it had closed again. ${SAME_NAME}`),
    );

    const probe = `One probe failed, and another one ${ended}`;
    const reopened = `${probe} afterward. That must neither end nor restart openTime. Does reopening make the running probes late, too?`;
    example(t, PATIENT, (circuit) =>
      circuit
        .halfOpen()
        .start(action(400), 2)
        .calls('F')
        .wait(openTime - 5)
        .verify(reopened)
        .wait(10)
        .calls('S', reopened)
        .start(success(), probes, reopened),
    );
    example(t, PATIENT, (circuit) =>
      circuit
        .halfOpen()
        .start(action(openTime + 100))
        .calls('F')
        .wait(openTime + 5)
        .calls('SS')
        .wait(100)
        .start(
          success(),
          2,
          `${probe} only in the next half-open state, where it doesn’t count. Does reopening start a new generation, so that you can tell two half-open states apart?`,
        ),
    );
    example(t, PATIENT, (circuit) =>
      circuit
        .halfOpen()
        .start(action(openTime + 300))
        .calls('F')
        .wait(openTime + 5)
        .calls('SSSFFF')
        .wait(300)
        .calls('SS', `${probe} only after the breaker had closed. ${IGNORE}`),
    );
  }
  example(t, {}, (circuit) =>
    circuit
      .start(success(openTime + 100))
      .halfOpen()
      .calls('S')
      .wait(100)
      .verify(`A slow call from before the breaker opened ended while it was half-open. ${IGNORE}`),
  );
}
