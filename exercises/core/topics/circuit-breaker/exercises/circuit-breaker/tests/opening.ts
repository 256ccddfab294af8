/** Tests when a closed breaker opens. */
import type { Grading } from 'dsim/grading';
import { AT_ONCE, failure, OPTIONS, success } from './circuit.ts';
import { example, PATIENT } from './example.ts';

const { window, slowCall } = OPTIONS;

export function checkMinimumCalls(t: Grading): void {
  example(t, { minimumCalls: 5 }, (circuit) => circuit.calls('FFFF').verify());
  example(t, { minimumCalls: 5 }, (circuit) =>
    circuit
      .calls('FFFFF')
      .verifyOpen(
        'Exactly minimumCalls calls are enough. Does your comparison include equality, and is the call that just finished already in the window?',
        'The breaker never behaves as open. Follow one failed call through your code: where it is recorded, whether it stays in the window, what the check then sets, and what the next call compares that with.',
      ),
  );
  example(t, {}, (circuit) =>
    circuit
      .start(success(400), 3)
      .calls('FFF')
      .verify('Three more calls are still running. A call counts only once it has finished.'),
  );
}

export function checkFailureRate(t: Grading): void {
  example(t, {}, (circuit) => circuit.calls('SSSFFSSSFFSS'));
  example(t, {}, (circuit) =>
    circuit
      .calls('SFFF')
      .verifyOpen(
        'Successes count toward minimumCalls, too. Do you compare it with all calls in the window, or only with the failures, or with those in a row?',
        'It opens if all calls fail, but never after one success. Is the failure rate a fraction from 0 to 1, computed without integer division?',
      ),
  );
  example(t, {}, (circuit) =>
    circuit
      .calls('FFSF')
      .verify(
        'There was a success between the failures. Do you count only failures in a row? Earlier ones stay in the window.',
      ),
  );
  example(t, {}, (circuit) =>
    circuit
      .calls('SSFF')
      .verify('The failure rate is exactly failureRate, which is enough. Does your comparison include equality?'),
  );
  example(t, {}, (circuit) =>
    circuit
      .calls('FFFS')
      .verify(
        'The call that reached minimumCalls was a success, and a success can open the breaker, too. Do you check the window only after failures?',
      ),
  );
  const unrounded =
    'Do you round the rate or the threshold, to whole percentages or whole calls? Compare the exact fraction with the failureRate option.';
  example(t, { failureRate: 1 / 128 }, (circuit) => circuit.calls('SSSSSFS', unrounded));
  example(t, { failureRate: 0.67 }, (circuit) => circuit.calls('SSFFFFS', unrounded));
  example(t, { failureRate: 3 / 8 }, (circuit) => circuit.calls('SSSSSFFFS', unrounded));
  // In double precision, 7 of 10 reaches 0.7 whether a breaker divides, multiplies or uses percentages.
  example(t, { failureRate: 0.7 }, (circuit) =>
    circuit
      .calls('SSSFFFFFFF')
      .verify(
        '7 of 10 is exactly failureRate. Do you compute the rate as a 32-bit float? That falls just below 0.7, so use double precision.',
      ),
  );
  example(t, {}, (circuit) =>
    circuit
      .start(failure(AT_ONCE), 4)
      .verify(
        'These actions failed immediately, before they waited for anything. Does your error handling cover the call of the action itself?',
      ),
  );
  example(t, {}, (circuit) =>
    circuit
      .start({ ...failure(AT_ONCE), errorName: 'CircuitOpenError' }, 4)
      .verify(
        'These actions failed with the CircuitOpenError of another breaker. Do you exempt that error class? Every error of an action is a failure.',
      ),
  );
  example(t, {}, (circuit) =>
    circuit
      .start({ ...success(), result: null }, 4)
      .wait(10)
      .verify('These actions returned an empty result. That is a success, too.'),
  );
}

export function checkSlidingWindow(t: Grading): void {
  const [most, all] = [0.6 * window, 1.2 * window];
  example(t, {}, (circuit) =>
    circuit
      .calls('FFF')
      .wait(0.8 * window)
      .calls('F')
      .verify(`Three failures are ${0.8 * window} ms old, and window is ${window} ms. Do you drop calls too early?`),
  );
  example(t, {}, (circuit) =>
    circuit
      .calls('F')
      .wait(most)
      .calls('F')
      .wait(most)
      .calls('SF')
      .verify(
        'The first call is older than window, so it no longer counts, not even toward minimumCalls. Does each call expire by its own age?',
      ),
  );
  for (const last of 'FS')
    example(t, {}, (circuit) =>
      circuit
        .calls('F')
        .wait(most)
        .calls('FF')
        .wait(most)
        .calls(last)
        .verify(
          'The first call had expired when the last one finished. Do you drop expired calls before you check the window, after successes and failures alike?',
        ),
    );
  example(t, {}, (circuit) =>
    circuit
      .calls('F')
      .wait(all)
      .calls('SSSF')
      .verify('An earlier failure has left the window. Does your count of failures go down when it expires?'),
  );
  example(t, {}, (circuit) =>
    circuit
      .calls('S')
      .wait(all)
      .calls(
        'SFFSS',
        'An earlier success has left the window. Do successes expire too, and lower only the count of calls?',
      ),
  );
  for (const earlier of ['FFF', 'S'.repeat(20)])
    example(t, {}, (circuit) =>
      circuit
        .calls(earlier)
        .wait(all)
        .calls(
          'FFFFS',
          `${earlier.length} earlier calls have expired together. Do you drop all of them, or only one for each new call?`,
        ),
    );
  example(t, {}, (circuit) =>
    circuit
      .calls('S')
      .wait(0.9 * window)
      .calls('FF')
      .wait(0.2 * window)
      .calls('FF')
      .verify(
        'The window slides: it always reaches back from now. Do you clear all of it at fixed intervals, or when its oldest call expires?',
      ),
  );
  example(t, PATIENT, (circuit) =>
    circuit
      .start(failure(window + 100), 4)
      .wait(window + 100)
      .verify(
        'These calls began more than window ago, but have just finished. Do you record a call with its start time instead of its end time?',
      ),
  );
  example(t, PATIENT, (circuit) =>
    circuit
      .calls('FFF')
      .wait(window - 100)
      .run(failure(200))
      .verify(
        'Three failures expired while the last call was running. Do you record calls and trim the window by the time at which a call starts, instead of when it finishes?',
      ),
  );
  for (const age of [window - 5, window + 5])
    example(t, {}, (circuit) =>
      circuit
        .wait(700)
        .start(failure(), 3)
        .wait(age)
        .calls('F')
        .verify(
          `Three failures were ${age} ms old, and window is ${window} ms. Do you round times, or group calls into time slices?`,
        ),
    );
  example(t, {}, (circuit) =>
    circuit
      .start(success(), 520)
      .wait(20)
      .start(failure(), 519)
      .wait(20)
      .verify(
        'Every call in the window counts, however many there are. Do you limit the window’s size, or keep only one call per timestamp?',
      ),
  );
}

export function checkSlowCalls(t: Grading): void {
  const slow = slowCall + 100;
  example(t, {}, (circuit) =>
    circuit
      .start(success(slow), 4)
      .wait(slow)
      .verify(
        `These calls succeeded after ${slow} ms, and slowCall is ${slowCall} ms. Do you measure from before the action until it has finished, and record a slow success as a failure?`,
      ),
  );
  example(t, {}, (circuit) =>
    circuit
      .start(success(slowCall), 4)
      .wait(slowCall)
      .verify(
        'These calls took exactly slowCall. Only a call that takes longer has failed. Does your comparison include equality?',
      ),
  );
  for (const action of [success(slow), failure(slow)])
    example(t, {}, (circuit) =>
      circuit
        .start(action, 3)
        .wait(slow)
        .verify(
          `These calls were slow and then ${action.fails ? 'failed' : 'succeeded'}. Do you record such a call twice?`,
        ),
    );
  example(t, {}, (circuit) =>
    circuit
      .calls('SSS')
      .run(failure(slow))
      .verify('One call was both slow and failed. Do you count it as two failures?'),
  );
  example(t, {}, (circuit) =>
    circuit
      .calls('SSF')
      .run(success(slow))
      .verify('One call failed and one was slow. Do both count toward the same failure rate?'),
  );
  example(t, {}, (circuit) =>
    circuit
      .start(success(2 * slow), 4)
      .wait(slow)
      .verify(
        'Four calls have exceeded slowCall, but are still running. A slow call counts only once it has finished.',
      ),
  );
  example(t, {}, (circuit) =>
    circuit
      .start(success(slow), 3)
      .wait(slow - 100)
      .calls('S')
      .wait(90)
      .verify(
        'A quick call began while three slow ones were running. Does each call keep its own start time, or do they share a field?',
      ),
  );
}
