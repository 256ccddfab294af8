deepDives:
  - dive: replication
    defining: true
    opening: You confirm an upload. That same day, a data center burns down and another disk fails. Where is the file, and what did you wait for before you confirmed?
    with:
      item: file
      writes: 2000
      nodeTb: 20
    unfit:
      leader: A majority is two of three copies. If the fire takes one of those and the failed disk the other, the confirmed file is lost.
      quorum: A quorum is two of three copies. If the fire takes one of those and the failed disk the other, the confirmed file is lost.

  - dive: large-uploads
    opening: A user uploads a file of {sizeMb} MB over a connection that drops every few minutes. How do the bytes get into storage, without starting over each time?
    with:
      file: file
      sizeMb: 5000
      uploads: 2000
      averageMb: 1
