# A right answer to each built-in race, in DynamoDB's calls.
parcel-lockers: |
  table reservation (id primary key)
  reserve:
    TransactWriteItems:
      PutItem reservation {id: :request_id} if attribute_not_exists(id)
      UpdateItem capacity {id: 1} set taken = taken + 1 if taken < allotment
    if not failed return 201
    own = GetItem reservation {id: :request_id} consistent
    if own is null return 409
    return 201
product-catalog: |
  reprice:
    UpdateItem product {id: 1} set price = :new_price, version = version + 1
    return 200
  consumer of product:
    update search_entry set price = message.price, version = message.version where id = 1 and version < message.version
shopping-cart: |
  table change (id primary key)
  add:
    TransactWriteItems:
      PutItem change {id: :request_id} if attribute_not_exists(id)
      UpdateItem item {id: 1} add quantity 1, version 1
    if failed return 200
    return 200
warehouse-orders: |
  reserve:
    TransactWriteItems:
      PutItem reservation {order_id: :order_id, state: 'held'} if attribute_not_exists(order_id)
      UpdateItem stock {id: 1} set available = available - 1 if available > 0
    if not failed return 200
    own = GetItem reservation {order_id: :order_id} consistent
    if own.state = 'held' return 200
    return 409
  cancel:
    PutItem reservation {order_id: :order_id, state: 'canceled'} if attribute_not_exists(order_id)
    if not failed return 200
    TransactWriteItems:
      UpdateItem reservation {order_id: :order_id} set state = 'canceled' if state = 'held'
      UpdateItem stock {id: 1} set available = available + 1
    if failed return 200
    return 200
food-delivery: |
  accept:
    UpdateItem orders {id: 'o1'} set state = 'accepted' if state in ('authorized', 'accepted')
    if failed return 409
    return 200
  place:
    PutItem orders {id: :request_id, state: 'placed'}
    call provider authorization, idempotency key :request_id
    return 201
hotel-booking: |
  book:
    TransactWriteItems:
      PutItem booking {id: :request_id, status: 'held'} if attribute_not_exists(id)
      UpdateItem inventory {night: :arrival} set taken = taken + 1 if taken < allotment
      UpdateItem inventory {night: :arrival + 1} set taken = taken + 1 if taken < allotment
    if not failed return 201
    own = GetItem booking {id: :request_id} consistent
    if own is null return 409
    return 201
  pay:
    UpdateItem booking {id: 'b1'} set status = 'confirmed' if status <> 'expired'
    if failed return 409
    call provider charge, idempotency key 'b1'
    return 200
leaderboard: |
  table result (id primary key)
  report:
    TransactWriteItems:
      PutItem result {id: :request_id} if attribute_not_exists(id)
      UpdateItem score {id: 1} add total 1
    if failed return 200
    return 200
online-auction: |
  bid:
    TransactWriteItems:
      PutItem bids {id: :request_id, amount: :amount} if attribute_not_exists(id)
      UpdateItem auction {id: 1} set price = :amount if price < :amount and ended = false
    if not failed return 200
    own = GetItem bids {id: :request_id} consistent
    if own is null return 409
    return 200
ad-clicks: |
  table seen (id primary key)
  click:
    TransactWriteItems:
      PutItem seen {id: :request_id} if attribute_not_exists(id)
      UpdateItem ad {id: 1} add total 1
    if failed return 200
    return 200
file-sync: |
  alter table file add saved_by
  save:
    UpdateItem file {id: 1} set content = :edit, version = :base + 1, saved_by = :request_id if version = :base or saved_by = :request_id
    if failed return 409
    return 200
flash-sale: |
  reserve:
    TransactWriteItems:
      PutItem reservation {id: :request_id, state: 'held'} if attribute_not_exists(id)
      UpdateItem stock {id: 1} set available = available - 1 if available > 0
    if not failed return 201
    own = GetItem reservation {id: :request_id} consistent
    if own is null return 409
    return 201
  pay:
    UpdateItem reservation {id: 'r1'} set state = 'sold' if state <> 'expired'
    if failed return 409
    call provider charge, idempotency key 'r1'
    return 200
login-across-borders: |
  login:
    UpdateItem code {id: 1} set holder = :user if attribute_not_exists(holder) or holder = :user
    if failed return 409
    return 200
ride-matching: |
  reserve:
    UpdateItem driver {id: 1} set holder = :user if attribute_not_exists(holder) or holder = :user
    if failed return 409
    return 200
slow-payments: |
  pay:
    PutItem orders {id: :request_id}
    call provider charge, idempotency key :request_id
    return 201
chat: |
  post:
    own = GetItem message {id: :request_id} consistent
    if own is not null return 200
    head = GetItem conversation {id: 1} consistent
    TransactWriteItems:
      UpdateItem conversation {id: 1} set last_seq = head.last_seq + 1 if last_seq = head.last_seq
      PutItem message {id: :request_id, seq: head.last_seq + 1} if attribute_not_exists(id)
    if failed retry
    return 200
job-scheduler: |
  work:
    UpdateItem run {id: 1} set state = 'running', owner = :user if state = 'due'
    if failed return 409
    call provider endpoint, idempotency key 'run-1'
    UpdateItem run {id: 1} set state = 'done' if owner = :user
    if failed return 409
    return 200
ledger: |
  table transfers (id primary key)
  transfer:
    TransactWriteItems:
      PutItem transfers {id: :request_id} if attribute_not_exists(id)
      UpdateItem account {id: 1} set balance = balance - 80 if balance >= 80
      UpdateItem account {id: 2} set balance = balance + 80
    if not failed return 200
    own = GetItem transfers {id: :request_id} consistent
    if own is null return 409
    return 200
notifications: |
  notify:
    own = GetItem notification {id: :id} consistent
    if own is not null return 200
    call provider email
    PutItem notification {id: :id, state: 'sent'}
    return 200
object-store: |
  upload:
    PutItem part {version: :request_id, position: 1, bytes: 'new'}
    PutItem part {version: :request_id, position: 2, bytes: 'new'}
    UpdateItem file {id: 1} set version = :request_id
    return 200
rate-limiter: |
  admit:
    UpdateItem bucket {id: 1} set taken = taken + 1 if taken < allotment
    if failed return 429
    return 200
ticket-booking: |
  hold:
    UpdateItem seat {id: 1} set state = 'held', holder = :user if state = 'free' or holder = :user
    if failed return 409
    return 201
  pay:
    UpdateItem seat {id: 2} set state = 'sold' if holder = 'Kim'
    if failed return 409
    call provider charge, idempotency key 'order-1'
    return 200
url-shortener: |
  shorten:
    PutItem link {code: :code, url: :url} if attribute_not_exists(code)
    if failed: PutItem link {code: :spare, url: :url} if attribute_not_exists(code)
    return 201
