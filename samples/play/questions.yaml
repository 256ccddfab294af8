questions:
  - id: two-likes
    kind: flow
    difficulty: beginner
    title: Two likes at once
    prompt: Two readers like the same post at the same moment. Make sure that both likes count.
    drawing: |
      flowchart LR
        users[Users] --> api[API x2] --> db[(Postgres)]
    effect:
      records: [{ name: post, rule: last write wins }]
      faults: [race]
      given: |
        table post (id primary key, likes)
        insert into post values (1, 0)
        like:
        finally: post.likes = 2 else "A like is lost."
    broken: |
      like:
        select likes from post where id = 1
        update post set likes = :likes + 1 where id = 1
        return 200
    steps: |
      like:
        update post set likes = likes + 1 where id = 1
        return 200
    solution: Both requests read 0 and write 1. An atomic increment reads and writes the row under one lock.
