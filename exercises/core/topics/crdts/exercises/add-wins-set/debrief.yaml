decisions:
  - title: Give every addition a unique tag
    explanation: >-
      Each addition is tagged with its device and that device's next counter value, a pair that is known as a dot. A
      removal deletes only the dots that its device has seen, so a concurrent addition survives. That's why adding an
      item that is already in the cart still creates a new dot: otherwise, a concurrent removal would cancel that
      addition too.
  - title: Tell a removed addition from one that hasn't arrived yet
    explanation: >-
      When only one of two states holds an addition, the merge has to find out why the other lacks it. If the other
      state's version vector covers the dot, the addition was removed, and otherwise it's new. A plain union can't tell
      these cases apart, so it brings removed items back.
  - title: Never let the version vector go backward
    explanation: >-
      A merge takes the entry-wise maximum, so a state that is hours old can't make the cart forget a removal. The
      vector is also part of the saved state, and supplies the device's next counter value. A device that counted from 1
      again after a restart would reuse dots, and other devices would discard its new additions as already removed.
questions:
  - question: >-
      The phone removes the milk at 10:05. The laptop, which is offline, added milk at 10:00. What is in the cart after
      they merge?
    answer: >-
      The milk. A removal cancels only the additions that its device has seen, and the phone had never seen the
      laptop's. The times don't matter, because the two operations are concurrent. For a cart, that is the better
      mistake, since an extra item is easy to notice and remove. For a list of permissions, I'd want the removal to win.
  - question: >-
      Every browser session becomes a new device. What happens to your state?
    answer: >-
      The version vector keeps an entry for every device that has ever added something, so it grows even if the cart
      stays empty. I can't simply prune it, because an old state could then bring removed items back. I'd let a few
      servers be the replicas and treat the sessions as their clients, although a session then can't merge while it's
      offline.
