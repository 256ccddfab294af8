decisions:
  - title: Drive windows by event time and a watermark that never goes back
    explanation: >-
      A click's window and the watermark both come from the clicks' own timestamps, so a replay produces the same counts
      however fast it runs. With processing time, a backlog after a crash would be billed to the wrong minutes. The
      watermark follows the maximum event time, because following the last click would let a late one reopen a closed
      window.
  - title: Keep a closed window until its allowed lateness has passed
    explanation: >-
      The sink replaces counts, so a correction has to contain the window's whole total. If the job discarded a window
      after billing it, one late click would overwrite a count of 500 with 1. The allowed lateness is what bounds the
      state, since a window can be deleted once no click can change it.
  - title: Checkpoint the watermark along with the counts and the offset
    explanation: >-
      An offset that is ahead of the counts loses clicks, and one that is behind counts them twice. The latest event
      time, which determines the watermark, belongs in the same atomic write. Without it, a restarted job would take
      closed windows for open ones, and accept clicks that it should drop.
  - title: Finish billing before a checkpoint can cover the click
    explanation: >-
      `count()` waits for its calls to the billing system before it returns. Otherwise, a checkpoint could move past a
      click whose output is still in flight. A crash would then lose that output, and the replay would never produce it
      again.
followUps:
  - late-events
  - messaging/delivery-guarantees
  - batch-or-stream
