/** Examples of what the balancer keeps and forgets when it gets a new list of servers. */
import type { Grading } from 'dsim/grading';
import { playExample } from './example.ts';
import { failure, success } from './fleet.ts';

const ALL = ['a', 'b', 'c', 'd'];
const WITHOUT_B = ['a', 'c', 'd'];
const MORE = [...ALL, 'e'];

export function comeAndGo(t: Grading): void {
  playExample(t, 'abcd', (fleet) =>
    fleet.update(['a', 'c', 'e']).verify({ avoided: 'Does update() add the servers that are new?' }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet.verify().update(MORE).verify({
      miscounted:
        'The list has just changed. Does update() keep the open requests of the servers that stay, and start a new one at 0?',
    }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('b').update(MORE).verify({
      used: 'The list changed while it was ejected. Does update() keep the ejection of a server that stays?',
    }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet.run('b', 'FF').update(MORE).run('b', 'F').verify({
      used: 'The list changed between its errors. Does update() keep the count of errors of a server that stays?',
    }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('b').update(MORE).wait(10_010).run('b', 'F').verify({
      used: 'The list changed while it was ejected. Does update() keep the fact that a single error ejects it again?',
    }),
  );
  const stale =
    'The list changed while requests to "b" were open, and "b" stayed. Do their responses still reach its record, or does update() replace that with a copy or a new generation?';
  for (const treatment of [success(), failure()])
    playExample(t, 'abcd', (fleet) =>
      fleet
        .start('b', treatment, treatment, treatment)
        .update(MORE)
        .wait(20)
        .verify({ used: stale, miscounted: stale }),
    );
  const position = 'The list was reordered. Do you keep what you know by name, or by position?';
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('b').update(ALL.toReversed()).verify({ used: position, avoided: position, miscounted: position }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet.start('b', success(), failure()).update(WITHOUT_B).verify().wait(20).verify(),
  );
  playExample(t, 'ab', (fleet) => {
    fleet.update([]).send();
    fleet.update(['e']).verify();
  });
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('a', 'b').update(['b', 'c', 'd']).verify({
      used: '"a" was ejected when it left the list. Do you still count it when you decide whether more than half are ejected?',
    }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .eject('a', 'b')
      .update(['a', 'b', 'c'])
      .verify({ avoided: 'The list has become shorter. Do you compare with half of the current list?' }),
  );
}

export function comesBack(t: Grading): void {
  const kept =
    '"b" left the list and returned, so it is a new server. Does update() drop everything about a server that leaves';
  playExample(t, 'abcd', (fleet) =>
    fleet
      .eject('b')
      .update(WITHOUT_B)
      .update(ALL)
      .verify({ avoided: `${kept}, including its ejection?` }),
  );
  for (const script of ['FF', 'FFF'])
    playExample(t, 'abcd', (fleet) =>
      fleet
        .run('b', script)
        .update(WITHOUT_B)
        .update(ALL)
        .run('b', 'F')
        .verify({ avoided: `${kept}, including its errors?` }),
    );
  const byName =
    'Requests from before "b" left and returned have ended. Do you look the server up by name when a request ends? Update the record that it was sent with.';
  for (const treatment of [success(), failure()])
    playExample(t, 'abcd', (fleet) =>
      fleet
        .start('b', treatment, treatment, treatment)
        .update(WITHOUT_B)
        .update(ALL)
        .verify({ miscounted: `${kept}, even if it has open requests?` })
        .wait(20)
        .verify({ miscounted: byName, avoided: byName }),
    );
  playExample(t, 'abcd', (fleet) =>
    fleet
      .start('b', success(100))
      .update(WITHOUT_B)
      .update(ALL)
      .run('b', 'FF')
      .wait(100)
      .run('b', 'F')
      .verify({ used: byName }),
  );
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('b').wait(5_000).update(WITHOUT_B).update(ALL).eject('b').wait(6_000).verify({
      used: 'The earlier server of this name was ejected, too. Does its timer end the ejection of the new one?',
    }),
  );
  const empty = 'The list was empty in between, so all servers are new. Does an empty list make update() forget them?';
  playExample(t, 'abcd', (fleet) =>
    fleet.eject('b').update([]).update(ALL).verify({ avoided: empty, miscounted: empty }),
  );
}
