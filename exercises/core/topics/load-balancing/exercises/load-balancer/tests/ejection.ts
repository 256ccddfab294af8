/** Examples of when a server is ejected, and when its ejection ends. */
import type { Grading } from 'dsim/grading';
import { playExample } from './example.ts';
import { failure, success } from './fleet.ts';

const A_DAY = 86_400_000;
/** The times just before and just after the end of an ejection. */
const [ALMOST, OVER] = [9_990, 10_010];

export function failsFast(t: Grading): void {
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('b').verify({
      used: 'Count each server’s consecutive errors, and skip ejected servers when you choose. Does the third error already eject it, or only the fourth?',
    }),
  );
  for (const name of 'ad')
    playExample(t, 'abcd', (fleet) =>
      fleet.eject(name).verify({
        used: 'This server is at one end of the list. Does your search start with it, without checking whether it is ejected?',
      }),
    );
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('b').wait(ALMOST).verify({
      used: 'The ejection ends too early. Does an ejection last 10,000 ms from the third error, in the unit of your clock?',
    }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .run('b', 'FF')
      .start('b', failure(3_000))
      .wait(3_000 + ALMOST)
      .verify({
        used: 'The third request took 3,000 ms to fail. Do you count the ten seconds from when it was sent, instead of when its error arrived?',
      }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet.start('b', failure(), failure(20), failure(30)).wait(30).verify({
      used: 'The three requests overlapped. Do you update the current count of errors, or a copy from before the wait?',
    }),
  );
  playExample(t, 'abcdef', (fleet) => {
    fleet.treat = (server) => (server === 'd' ? failure(2) : success(200));
    for (let request = 1; request <= 450; request++) {
      fleet.send();
      fleet.wait(20);
    }
  });
}

export function checkConsecutiveErrors(t: Grading): void {
  playExample(t, 'abcd', (fleet) =>
    fleet
      .run('b', 'FF')
      .verify({ avoided: 'It takes three consecutive errors. Check your threshold, and that each error counts once.' }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .run('b', 'FFS')
      .suspect({ avoided: 'It had two errors before its last success. Does a success reset the count to 0?' })
      .run('b', 'FFSFF')
      .verify(),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .suspect({ avoided: 'Other servers have failed, too. Does each server have its own count of errors?' })
      .run('a', 'FF')
      .run('b', 'FF')
      .run('c', 'FF')
      .verify(),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .run('b', 'FF')
      .run('a', 'S')
      .run('b', 'F')
      .verify({ used: 'Another server succeeded in between. Does that reset this server’s count?' }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .run('b', 'F')
      .wait(A_DAY)
      .run('b', 'F')
      .wait(A_DAY)
      .run('b', 'F')
      .verify({ used: 'The errors were a day apart. Only a success resets the count, not time.' }),
  );
}

export function checkEndOfEjection(t: Grading): void {
  playExample(t, 'abcd', (fleet) =>
    fleet
      .eject('b')
      .wait(OVER)
      .suspect({
        avoided:
          'Does an ejection end after 10,000 ms? Decide by the time, in the unit of your clock, and not by the count of errors.',
        miscounted:
          'The ejection of "b" has just ended. Is its count of open requests still right, also for the request that ejected it?',
      })
      .start('b', success(500))
      .verify({
        avoided:
          'It got one request, which is still open. Do you allow only a single trial request? It competes like any other server.',
      }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .eject('b')
      .wait(OVER)
      .run('b', 'F')
      .verify({
        used: 'After an ejection, a single error starts another ten seconds. Do you need three new errors, or eject only when the count is exactly 3?',
      })
      .wait(ALMOST)
      .verify({ used: 'The second ejection lasts a whole ten seconds, from the error that caused it.' })
      .wait(20)
      .suspect({ avoided: 'Does the second ejection end after ten seconds, like the first?' })
      .run('b', 'F')
      .verify({
        used: 'Its second ejection had ended. Does a single error eject a server again after every ejection?',
      }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .eject('b')
      .wait(OVER)
      .run('b', 'S')
      .suspect({
        avoided:
          'It succeeded after its ejection, so it takes three errors again. Does that success complete its recovery and reset the count?',
        used: 'It had recovered from an earlier ejection. Can it be ejected again?',
      })
      .run('b', 'FFF')
      .verify(),
  );
  const first =
    'Two requests overlapped after its ejection. The first response that arrives decides, and only that one. Do you mark a request as the deciding one when you send it?';
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('b').wait(OVER).start('b', success(2_000), failure()).wait(20).verify({ used: first }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('b').wait(OVER).start('b', failure(50), success()).wait(60).verify({ avoided: first }),
  );
}

export function checkLateResults(t: Grading): void {
  const miscounted =
    'A request was open when "b" was ejected, and ended while it was ejected. Does it still lower the count of open requests, exactly once?';
  const ignore = 'When a response arrives, do you first check whether its server is ejected at that moment?';
  playExample(t, 'abcd', (fleet) =>
    fleet.start('b', success(A_DAY), success(A_DAY)).eject('b').wait(OVER).verify({
      miscounted:
        'Requests from before the ejection of "b" are still open. Do you reset that count when an ejection begins or ends?',
    }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .start('b', failure(4_000), failure(4_000), failure(4_000))
      .eject('b')
      .wait(OVER)
      .verify({
        miscounted,
        avoided: `Errors arrived while it was ejected, and probably restarted its ten seconds. ${ignore}`,
      })
      .run('b', 'F')
      .wait(6_000)
      .verify({ used: `Errors arrived during its previous ejection, and may have set a timer. ${ignore}` }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .start('b', success(4_000))
      .eject('b')
      .wait(5_000)
      .verify({ used: `A success arrived while it was ejected, and probably ended the ejection. ${ignore}` })
      .wait(5_010)
      .verify({ miscounted })
      .run('b', 'F')
      .verify({
        used: `A success arrived while it was ejected, and probably cleared its errors. ${ignore}`,
      }),
  );
  const old =
    'The response to an old request arrived just after the ejection, before any new request was sent, so it decides whether the server has recovered. Do you check the clock when a response arrives, and count it whenever it was sent?';
  playExample(t, 'abcd', (fleet) => fleet.start('b', failure(10_500)).eject('b').wait(11_000).verify({ used: old }));
  playExample(t, 'abcd', (fleet) =>
    fleet.start('b', success(10_500)).eject('b').wait(11_000).run('b', 'F').verify({ avoided: old }),
  );
}

export function mostAreOut(t: Grading): void {
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('a', 'b').verify({
      used: 'Exactly half isn’t more than half. Check the comparison that makes you fail open.',
    }),
  );
  playExample(t, 'abc', (fleet) =>
    fleet.eject('b').verify({
      used: 'One of three isn’t more than half. How do you round in the comparison that makes you fail open?',
    }),
  );
  playExample(t, 'abcd', (fleet) => fleet.eject('a', 'b', 'c').verify());
  playExample(t, 'abcde', (fleet) =>
    fleet.eject('a', 'b', 'c').verify({
      avoided:
        'Three of five is more than half. Does rounding or integer division shift the threshold for failing open?',
    }),
  );
  playExample(t, 'ab', (fleet) => fleet.eject('a', 'b').verify());
  playExample(t, 'a', (fleet) => fleet.eject('a').verify());
  playExample(t, 'abc', (fleet) =>
    fleet.eject('a').wait(OVER).eject('b').verify({
      used: 'The ejection of "a" has ended. Do you still count it as ejected when you decide whether to fail open?',
    }),
  );
  playExample(t, 'abc', (fleet) =>
    fleet.eject('a').wait(5_000).eject('b').verify().wait(5_000).verify({
      used: 'Most servers were ejected for a while, but no longer are. Does failing open clear the ejections, or does it never end?',
    }),
  );
  const stillOut =
    'It got requests while most servers were ejected. Do you count their responses? What arrives from an ejected server changes nothing, even then.';
  for (const script of ['S', 'FFF'])
    playExample(t, 'abc', (fleet) =>
      fleet
        .eject('a')
        .wait(5_000)
        .eject('b')
        .wait(1_000)
        .suspect({ used: stillOut, avoided: stillOut })
        .run('b', script)
        .wait(4_000)
        .verify()
        .wait(5_010)
        .verify()
        .run('b', 'F')
        .verify(),
    );
  playExample(t, 'abc', (fleet) =>
    fleet.eject('a', 'b').wait(5_000).eject('c').wait(5_010).verify({
      used: 'It failed while most servers were ejected. Do you still count the errors of the other servers then?',
    }),
  );
}
