title: The transcoding pipeline
topic: files-and-edge
defaults:
  minutes: 10
vary:
  minutes: [30, 60]
opening: Transcoding a {minutes}-minute video takes {minutes * 2} CPU-minutes, and it has to be playable five minutes after the upload. What happens in between?
hint: One core is too slow. How can you split the work over many?

approaches:
  - id: chunks
    name: Chunks in parallel
    says: I split the video into short chunks, and queue a task for each. Workers transcode them in parallel, and I then write the manifest that lists them.
    when: This is the default. The time hardly depends on the video's length, and a crash repeats only the chunks in progress. You need an orchestrator to track the tasks.
    probes: [workers, cut, complete, fleet, straggler, first]

  - id: renditions
    name: Renditions in parallel
    says: I queue a task for each rendition, or quality level, on machines with many cores, and publish when the lowest is done. I split only long videos.
    when: Right when most videos are short. There's less to orchestrate, but a crash repeats a whole rendition, and high quality comes later.
    probes: [workers, cut, complete, fleet, straggler]

  - id: one-worker
    name: One job for each video
    says: The upload puts a job on a queue. A worker takes it, and produces every quality level on one core. The fleet scales with the queue.
    exposedBy: How long does that job take for this video?
    unfit: On one core, that job takes {minutes * 2} minutes, however many other workers you have. You have only five minutes.

  - id: on-demand
    name: Transcoding for each viewer
    says: I store only the original. When a viewer presses play, a server transcodes it on the fly, at the bitrate that suits their connection.
    unfit: You'd repeat the transcoding for every view of a video. And since each viewer's stream is made just for them, a CDN can't reuse it for others.

probes:
  - id: workers
    ask: A video needs {minutes * 2} CPU-minutes, and the other steps leave you 40 seconds to transcode it. How many cores have to work on it at once?
    number: minutes * 3
    hint: Convert the work to CPU-seconds.
    because: You have {minutes * 120} CPU-seconds of work and 40 seconds to do it, so you need {answer} cores.

  - id: cut
    ask: You transcode pieces of a video in parallel. Where do you cut it?
    right: At keyframes, so each piece decodes by itself.
    wrong:
      - text: At equal byte offsets, so the tasks are balanced.
        note: A byte offset can land in the middle of a frame.
      - text: At the boundaries of the upload's parts.
        note: Those parts are cut by size, so one can end in the middle of a frame.
      - text: At every 300th frame, whatever its type.
        note: That frame may store only what changed since the one before, which is in another piece.
    hint: Most frames are stored as differences from others.
    because: Most frames can be decoded only with the ones before them. A keyframe needs no others, so a piece that starts with one stands alone.

  - id: complete
    ask: Each chunk of a video is a task, delivered at least once. How do you know that all chunks are transcoded?
    right: Track each chunk in its own row, and check that all of the video's rows are marked as done.
    wrong:
      - text: An atomic counter has reached the number of chunks.
        note: A repeated chunk counts twice, so the counter gets there while another is still running.
      - text: The queue has no more visible tasks for it.
        note: The queue hides tasks while they run, and those may still fail.
      - text: The task for the last chunk has finished.
        note: Tasks finish in any order, so earlier chunks may still be running.
    hint: A task can finish twice.
    because: Marking the same row twice changes nothing, so a task that runs twice can't make you think that a missing chunk is done.

  - id: fleet
    ask: Say 200,000 videos a day each take {minutes * 2} CPU-minutes. How many cores does a peak of twice the average keep busy?
    number: 200000 * minutes * 4 / 1440
    hint: A core has 1,440 minutes a day.
    because: The peak keeps about {answer} cores busy. The tasks are short and can be retried, so cheap spot instances will do.

  - id: straggler
    ask: All chunks are done but one, whose worker is slow and still sends heartbeats. What do you do?
    right: Run a second copy of that task on another worker, and take whichever result comes first.
    wrong:
      - text: Wait for its lease to expire, and then retry.
        note: Each heartbeat renews the worker's lease on the task, so it never expires.
      - text: Add workers to the pool that serves the queue.
        note: The slow task has already left the queue, so new workers won't get it.
      - text: Raise the priority of that task's message.
        note: That message has already been delivered, so its priority no longer matters.
    hint: Tasks are safe to repeat.
    because: The video is ready only when its slowest chunk is, and a second copy will probably finish sooner. That's called speculative execution.

  - id: first
    ask: Uploads spike, and the fleet can produce only half of the renditions, or quality levels. How do videos still become playable in time?
    right: Transcode one low-quality rendition of every video first.
    wrong:
      - text: Cut the videos into much smaller chunks.
        note: Smaller chunks don't reduce the total work.
      - text: Finish each video fully, in order of arrival.
        note: The queue would keep growing, and later videos would miss their deadline.
      - text: Do the costliest rendition of each first.
        note: The costliest rendition takes the longest, so every video becomes playable later.
    hint: What's the least that a player needs?
    because: One low rendition is cheap, and is enough to play the video. You add the others when the spike is over.

references:
  - title: "Av1an, which encodes chunks of a video in parallel and resumes after an interruption"
    url: https://github.com/rust-av/Av1an
