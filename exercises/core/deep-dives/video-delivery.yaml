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
    because: Your origin gets {answer} Gbit/s, mostly for videos that are watched too rarely to stay cached.

  - id: switching
    ask: What lets a player change its bitrate in the middle of a video, without a glitch?
    right: All renditions start their segments at the same keyframes.
    wrong:
      - text: All renditions have segments of the same size in bytes.
        note: Segments of equal size would cover different stretches of time at each bitrate.
      - text: The edge server keeps a session with the player's position.
        note: The edge only serves files. It's the player that chooses the next one.
      - text: The player downloads two renditions side by side.
        note: The player is switching because it's short of bandwidth.
    hint: The next segment comes from a different encoding.
    because: Each segment then covers the same seconds in every rendition, and decodes by itself. So the player can take the next one from any rendition.

  - id: shield
    ask: A new video goes viral, and hundreds of edge locations miss on the same segments at once. What protects the origin?
    right: A shared cache tier behind the edges that merges their misses.
    wrong:
      - text: A much longer TTL on the segments at the edges.
        note: The edges don't have those segments yet, so a TTL doesn't matter.
      - text: More edge locations, closer to the viewers.
        note: Each new edge location would miss too, and ask the origin.
      - text: Random jitter on the expiry of each segment.
        note: Nothing has expired. These are the first requests for the video.
    hint: Each edge is asking for the first time.
    because: The edges ask the shared tier, which fetches each segment from the origin about once. That tier is called an origin shield.

  - id: startup
    ask: A player buffers three segments of {segmentSeconds} seconds before it starts. They're encoded at 5 Mbit/s, and the link has 8. How many seconds does the viewer wait?
    number: segmentSeconds * 15 / 8
    unit: s
    hint: Work out the bits in those segments.
    because: The viewer waits {answer} seconds, which is why players start at a low bitrate.

  - id: replace
    ask: You encode a popular video again, with better settings. How do you publish it?
    right: Under new URLs with a new manifest.
    wrong:
      - text: Over the old files, followed by a purge of the CDN.
        note: A player in mid-video gets new segments with its old manifest.
      - text: Over the old files, with new ETags on them.
        note: Caches don't check the ETag until their copies expire.
      - text: Over the old files, from last to first.
        note: Each edge would still have its own mix of old and new segments.
    hint: Caches and players still hold the old version.
    because: Old and new segments never share a URL, so no player gets a mix of them. Segments can be cached forever, and only the manifest needs a short lifetime.

references:
  - title: "Video.js HTTP Streaming: how the player chooses a bitrate for each segment"
    url: https://github.com/videojs/http-streaming/blob/main/docs/bitrate-switching.md
