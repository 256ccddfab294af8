deepDives:
  - dive: replication
    defining: true
    about: [survive-fire, repair]
    opening: You confirm an upload. That same day, a data center burns down and another disk fails. Where is the file, and what did you wait for before you confirmed?
    with:
      item: file
      writes: 2000
      nodeTb: 20

  - dive: large-uploads
    about: [keep-contents]
    with:
      file: file
      sizeMb: 5000
      uploads: 2000
      averageMb: 1
