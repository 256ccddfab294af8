/**
 * The language of flows, for a model that writes down what a candidate said. The examples are from a library, which no
 * scenario is about, and show careless forms as well as careful ones.
 */
export const STATEMENTS = `Each operation is a heading, such as "lend:", with one statement on each indented line. It succeeds if it returns a status below 400, or reaches its end.

Above the first heading, only if the candidate adds them:
- table loan (id primary key, title, copies default 0)
- alter table book add borrower
- alter table book add check (copies >= 0)
- create unique index one_loan on loan (title)
- tables in BOX, if the given tables are in another store than the drawing's database
- a Redis command for the initial state, such as: set copies 1

In an operation:
- SQL on one table, without joins: select, insert, update, delete, with subqueries, "for update", "on conflict (id) do nothing", "returning" and "on replica". A select makes a variable of each column, and "n = select count(*) from loan" names its result. In SQL, copies is the column and :copies the variable. rows is how many rows the last statement matched.
- begin (optionally "begin repeatable read" or "begin serializable"), commit, rollback. A return rolls back what is open.
- Redis: "n = redis decr copies", "got = redis set lock:1 :user nx ex 30", "redis zincrby ranks 1 1", and the other commands of redis-cli, except WAIT. A Lua script is an indented block under "atomic:".
- DynamoDB: "old = GetItem book {id: 1}" (optionally "consistent"; then old.copies), "PutItem loan {id: 1, title: 2} if attribute_not_exists(id)", "UpdateItem book {id: 1} set copies = copies - 1 if copies > 0", DeleteItem, and an indented block under "TransactWriteItems:". Conditions are optional.
- A lock with a lease: "lock shelf in BOX", "unlock shelf in BOX".
- An outside service: "call BOX NAME", optionally with ", idempotency key VALUE". "call BOX refund" undoes a charge.
- Messages: "publish to BOX", "publish to BOX {title: 2}". The heading "consumer of BOX on SERVICE:" handles each one, reads message.title, and acknowledges at its end or at "ack". With a table's name in place of the box, it handles each committed change (an outbox relay, CDC). Add ", single writer" if one partition keeps the order.
- A table as a queue: the heading "worker of TABLE:" starts two workers ("x1" for one), which run its statements again and again. They find a row themselves, as in "select id from loan where state = 'new' limit 1", then "if rows = 0 return". Add "for update skip locked" or a claiming update only if the candidate does. A worker has no :request_id or parameters, only what it selects.
- Reconciliation: "paid = call BOX status, key VALUE" asks the provider about the call with that idempotency key, and changes nothing. Test it with "if paid". A job that does this goes under "reconcile:", which runs again and again, or under "reconcile, afterward:" if the candidate says that it waits until every request must have finished.
- Control: "x = copies - 1", "if rows = 0 return 409", "if x > 0: STATEMENT", "if …:" and "else:" with indented blocks, "return 201", "reply 202" (which goes on), "retry" (from the top).
- An error ends the request with 500, unless the next line tests for it: "if duplicate …", "if failed …" (any error, or a failed condition in DynamoDB), "if serialization failure …", "if deadlock …", "if declined …", "if timeout …", "if connection lost …" (a failover of the database; without that test, the request is retried).

:user, :request_id and the parameters of the heading stay the same when a client retries. uuid() is new each time. Leave out timestamps and the expiry of holds. Only a worker's lease takes the clock: "set lease_until = now() + interval '30 seconds'" and "lease_until < now()".`;
