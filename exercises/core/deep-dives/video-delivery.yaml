title: Smooth playback
topic: files-and-edge
defaults:
  hitPercent: 95
  segmentSeconds: 4
vary:
  hitPercent: [90, 98]
  segmentSeconds: [2, 6]
opening: Viewers all over the world pull more than a terabit a second, on TVs and on phones whose bandwidth keeps changing. How does the video reach them without stalling?
hint: Think about where the bytes come from, and who can tell that the connection has become slower.

approaches:
  - id: adaptive
    name: Adaptive bitrate over a CDN
    says: I store short segments at several qualities behind a CDN. The player reads a manifest, and picks a bitrate for each segment.
    when: The default, as HLS or DASH. Everything is a static file. You store every rendition.
    probes: [origin, switching, shield, startup, replace]

  - id: one-file
    name: One file over a CDN
    says: I store one MP4 file of good quality behind a CDN. The player fetches it with range requests, and buffers ahead.
    unfit: When the bandwidth stays below that file's bitrate, any buffer runs dry.

  - id: push
    name: Streaming servers
    says: Each player keeps a connection to my streaming servers, which measure its bandwidth and push frames of the right quality.
    unfit: Every byte then leaves your own servers, far from the viewers, and no cache can share it.

probes:
  - id: origin
    ask: At the peak, a million viewers each pull 4 Mbit/s. The CDN serves {hitPercent}% of the bytes. How many Gbit/s reach your origin?
    number: 40 * (100 - hitPercent)
    hint: The origin sees the misses.
    because: It gets {answer} Gbit/s, mostly for the long tail of rarely watched videos.

  - id: switching
    ask: What lets a player change its bitrate in the middle of a video, without a glitch?
    right: All renditions start their segments at the same keyframes.
    wrong:
      - text: All renditions have segments of the same size in bytes.
        note: Those would cover different stretches of time.
      - text: The edge server keeps a session with the player's position.
        note: The edge just serves files.
      - text: The player downloads two renditions side by side.
        note: It's already short of bandwidth.
    hint: The next segment comes from a different encoding.
    because: Aligned segments that decode independently are interchangeable.

  - id: shield
    ask: A new video goes viral, and hundreds of edge locations miss on the same segments at once. What protects the origin?
    right: A shared cache tier behind the edges that merges their misses.
    wrong:
      - text: A much longer TTL on the segments at the edges.
        note: They don't have them yet.
      - text: More edge locations, closer to the viewers.
        note: Each of those misses too.
      - text: Random jitter on the expiry of each segment.
        note: Nothing has expired.
    hint: Each edge is asking for the first time.
    because: That's an origin shield. The origin serves each segment about once.

  - id: startup
    ask: A player buffers three segments of {segmentSeconds} seconds before it starts. They're encoded at 5 Mbit/s, and the link has 8. How many seconds does the viewer wait?
    number: segmentSeconds * 15 / 8
    unit: s
    hint: Work out the bits in those segments.
    because: It's {answer} seconds, which is why players start at a low bitrate.

  - id: replace
    ask: You encode a popular video again, with better settings. How do you publish it?
    right: Under new URLs with a new manifest.
    wrong:
      - text: Over the old files, followed by a purge of the CDN.
        note: A player in mid-video gets new segments with its old manifest.
      - text: Over the old files, with new ETags on them.
        note: Caches don't ask until their copies expire.
      - text: Over the old files, from last to first.
        note: Each edge still has its own mix.
    hint: Caches and players still hold the old version.
    because: Immutable segments can be cached forever. Only the manifest needs a short lifetime.
