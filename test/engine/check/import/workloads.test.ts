import { pair } from '../../../../src/engine/check/import/events.ts';
import { readEvents } from '../../../../src/engine/check/import/formats.ts';
import { transactionsOf } from '../../../../src/engine/check/import/transactions.ts';
import { interpret, workloadOf, type WorkloadName } from '../../../../src/engine/check/import/workloads.ts';
import { checkLinearizability } from '../../../../src/engine/check/linearizability/check.ts';
import { examples } from '../../examples.ts';
import { logOf } from './logs.ts';

const wordsOf = (data: unknown): string =>
  typeof data === 'object' && data !== null ? Object.values(data).map(wordsOf).join(' ') : String(data);

/** The verdict, the object, each operation with its output (? if unknown), and what is left out. */
function meaningOf(input: string): string {
  const [, name, text] = /^(?:as ([\w-]+): )?(.*)$/.exec(input)!;
  const operations = pair(readEvents(logOf(text!)).events);
  const { model, history, leftOut } = interpret((name as WorkloadName) ?? workloadOf(operations), operations);
  const meant = history.map(({ input, output }) => `${wordsOf(input)} = ${JSON.stringify(output) ?? '?'}`);
  const left = [...leftOut].map(([why, count]) => `, without ${count} ${why.split(',')[0]}`).join('');
  return `${checkLinearizability(model, history).kind} ${model.name}: ${meant.join('; ')}${left}`;
}

describe('the operations of a history file', () => {
  examples(
    `
    of a register, where a compare-and-set that fails without an error has compared
      write 1; cas [1 2] = fail → violated compare-and-set register: write 1 = null; cas 1 2 = false
      write 1; cas [1 2] = fail :unavailable; cas [1 2] = info :timed-out; read nil = ok 1
        → linearizable compare-and-set register: write 1 = null; cas 1 2 = ?; read = 1, without 1 operations that failed
      put 1; compare-and-set [1 2]; delete 2; get nil = ok nil
        → linearizable compare-and-set register: write 1 = null; cas 1 2 = true; write null = null; read = null
      write 1 = fail :nope; write 2 = info; read nil = info; read nil = fail
        → linearizable compare-and-set register: write 2 = ?, without 2 operations that failed, without 1 reads that
        never came back
      write true; read nil = ok "true" → violated compare-and-set register: write true = null; read = "true"
    of objects by key, if their values are pairs
      write ["x" 1]; cas ["x" [1 2]]; cas ["y" nil 3]; read ["x" nil] = ok ["x" 2]
        → linearizable compare-and-set register by key: x write 1 = null; x cas 1 2 = true; y cas null 3 = true; x read
        = 2
      enqueue [1 7]; enqueue ["1" 8]; dequeue [1 nil] = ok [1 8]
        → violated first-in-first-out queue by key: 1 enqueue 7 = null; "1" enqueue 8 = null; 1 dequeue = 8
      add [:x 5]; read [:x nil] = ok [:x 5] → linearizable counter by key: x add 5 = null; x read = 5
      add [:x 5]; read [:x nil] = ok [:x [5]]
        → linearizable set that is read as a whole by key: x add 5 = null; x read = [5]
      add 1; add 2; read nil = ok [1 2]
        → linearizable set that is read as a whole: add 1 = null; add 2 = null; read = [1,2]
      add [:x 5]; read [:x nil] = ok [:x 4] → violated counter by key: x add 5 = null; x read = 4
      write [:x 1]; read nil
        → TextError: Line 3, column 1: other operations name a key, as in [key value]; the value of this read is null.
    of a key-value store, with the key in the value or beside it
      put [:k "a"]; append [:k "b"] = info; get [:k nil] = ok [:k "ab"]; get [:j nil]
        → linearizable key-value store: put k a = ""; append k b = ?; get k = "ab"; get j = ""
      put [:k "a"] = fail; get [:k nil] = info
        → linearizable key-value store: , without 1 operations that failed, without 1 reads that never came back
      {:process 0 :f :append :key "k" :value 1 :call 0 :return 1} {:process 0 :f :get :key "k" :output "2" :call 2
        :return 3} → violated key-value store: append k 1 = ""; get k = "2"
    of a queue, including drains
      enqueue 1; enqueue 2; drain nil = ok [2 1]; dequeue nil = fail :empty
        → linearizable first-in-first-out queue: enqueue 1 = null; enqueue 2 = null; dequeue = 2; dequeue = 1; dequeue =
        null; dequeue = null
      enqueue 1 = fail; enqueue 2 = info; dequeue nil = info; drain nil = fail :timeout; dequeue nil
        → linearizable first-in-first-out queue: enqueue 2 = ?; dequeue = ?; dequeue = null, without 2 operations that
        failed
      enqueue 1; dequeue nil = fail :exhausted → violated first-in-first-out queue: enqueue 1 = null; dequeue = null
      as unordered-queue: enqueue 1 = info; dequeue nil = info; dequeue nil; dequeue nil = ok 1
        → linearizable queue without order: enqueue 1 = null; dequeue 1 = null, without 1 dequeues that never came back,
        without 1 dequeues that found nothing
    of a set, which may say whether they changed anything
      add 1; add 2 = info; add 3 = fail; read nil = info; read nil = ok #{2}
        → violated set that is read as a whole: add 1 = null; add 2 = ?; read = [2], without 1 operations that failed,
        without 1 reads that never came back
      add 1 = ok true; contains 1 = info; remove 1 = ok false; contains 1 = ok false
        → violated set that is read as a whole: add 1 = true; remove 1 = false; contains 1 = false, without 1 reads that
        never came back
      add "a" → linearizable set that is read as a whole: add a = null
    of a counter
      add 5; add 2 = info; add 1 = fail; read nil = info; read nil = ok 7
        → linearizable counter: add 5 = null; add 2 = ?; read = 7, without 1 operations that failed, without 1 reads
        that never came back
    of a lock, which only its holder may release, and of a mutex
      acquire nil; acquire nil = fail; release nil
        → violated lock: acquire 0 = true; release 2 = true, without 1 operations that failed
      as mutex: acquire nil; release nil; acquire nil = info
        → linearizable mutex: acquire 0 = true; release 1 = true; acquire 2 = ?
    of lists, appended to one by one or in transactions of one operation
      append [:x 1]; append [:x 2] = info; append [:x 3] = fail; read [:x nil] = info; read [:x nil] = ok [:x [2 1]]
        → violated list-append: append x 1 = []; append x 2 = ?; read x = [2,1], without 1 operations that failed,
        without 1 reads that never came back
      txn [[:append 5 1]]; txn [[:r 5 nil]] → violated list-append: append 5 1 = []; read 5 = []
      {:process 0 :f :append :key 1 :value 2 :call 0 :return 1} {:process 0 :f :read :key 1 :output [2] :call 2
        :return 3} → linearizable list-append: append 1 2 = []; read 1 = [2]
    are refused if the object doesn't have them
      [] → HistoryFormatError: The history has no operations.
      teleport nil; add 1
        → HistoryFormatError: Operations add, teleport are of no object that is known here. There are register,
        key-value, queue, unordered-queue, set, counter, lock, mutex, list-append, and transactions of the form txn.
      as register: add 1
        → TextError: Line 1, column 1: add is no operation of this object, which has read, write or cas.
      as key-value: add 1
        → TextError: Line 1, column 1: add is no operation of this object, which has get, put or append.
      as queue: add 1
        → TextError: Line 1, column 1: add is no operation of this object, which has enqueue, dequeue or drain.
      as set: cas 1
        → TextError: Line 1, column 1: cas is no operation of this object, which has add, remove, contains or read.
      as counter: cas 1 → TextError: Line 1, column 1: cas is no operation of this object, which has add or read.
      as lock: add 1 → TextError: Line 1, column 1: add is no operation of this object, which has acquire or release.
      as list-append: add [1 2]
        → TextError: Line 1, column 1: add is no operation of this object, which has append and read.
    are refused if their values don't fit
      as register: read nil = ok [1]
        → TextError: Line 2, column 1: a value is a number, a text, true, false or nil, not [1].
      cas 3 → TextError: Line 1, column 1: the value of cas is a pair such as [1 2], not 3.
      as set: read nil = ok 1 → TextError: Line 2, column 1: a read of a set gives its elements, not 1.
      as counter: add "a" → TextError: Line 1, column 1: a counter counts in numbers, not in "a".
      append [:x 1]; read [:x nil] = ok [:x 1]
        → TextError: Line 4, column 1: a read of a list gives its elements, not 1.
      as list-append: txn [[:r 5 nil] [:r 6 nil]]
        → TextError: Line 1, column 1: only a transaction of one operation, such as [[:append 1 2]], is one of a list;
        this is [["r",5,null],["r",6,null]].
      drain nil = info [1]
        → TextError: Line 2, column 1: a drain gives the elements that it took; what one of unknown outcome took is not
        known.
    `,
    meaningOf,
  );
});

describe('the transactions of a history file', () => {
  examples(
    `
    have read only what a commit says
      txn [[:append 3 1] [:r 4 nil]] = ok [[:append 3 1] [:r 4 [2]]]; txn [[:w :x 1] [:r "y" nil]] = info
        → 0 0 append 3 1 read 4 2 0 1 committed; 1 1 write x 1 read y undefined 2 Infinity unknown
      txn [[:write 1 "a"] [:read 1 nil]] = fail; txn [[:r 1 nil]]; txn [[:r 1 nil]] = ok nil
        → 0 0 write 1 a read 1 undefined 0 1 aborted; 1 1 read 1 null 2 3 committed; 2 2 read 1 undefined 4 5 committed
    are refused if they have another form
      txn 3 → Error: Line 1, column 1: a transaction is a list of …; this is 3.
      txn [[:r 1]] → Error: Line 1, column 1: a transaction is a list of …; this is ["r",1].
      txn [[:swap 3 1]] → Error: Line 1, column 1: a transaction is a list of …; this is ["swap",3,1].
      txn [[:r nil 1]] → Error: Line 1, column 1: a transaction is a list of …; this is ["r",null,1].
      txn [[:append 1 nil]] → Error: Line 1, column 1: a transaction is a list of …; this is ["append",1,null].
      txn [[:w 1 [2]]] → Error: Line 1, column 1: a transaction is a list of …; this is ["w",1,[2]].
      txn [[:r 1 [2 nil]]] → Error: Line 1, column 1: a transaction is a list of …; this is ["r",1,[2,null]].
    `,
    (text) => {
      try {
        return transactionsOf(pair(readEvents(logOf(text)).events))
          .map(wordsOf)
          .join('; ');
      } catch (error) {
        return String(error).replace(/(a transaction is a list of) .*;/, '$1 …;');
      }
    },
  );
});
