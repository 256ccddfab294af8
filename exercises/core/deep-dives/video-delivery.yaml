title: Smooth playback
topic: files-and-edge
defaults:
  hitPercent: 95
  segmentSeconds: 4
vary:
  hitPercent: [90, 98]
  segmentSeconds: [2, 6]
opening: Viewers all over the world pull more than a terabit a second, on TVs and on phones whose bandwidth keeps changing. How does the video reach them without stalling?
hint: Where do the bytes come from, and who notices that the connection has slowed?

approaches:
  - id: adaptive
    name: Adaptive bitrate over a CDN
    says: I store short segments at several qualities behind a CDN. A manifest lists them, and the player picks a quality for each segment.
    when: This is the default, and how the HLS and DASH protocols work. Everything is a static file, but you store each video at every quality.
    probes: [origin, switching, shield, startup, replace]

  - id: one-file
    name: One file over a CDN
    says: I store one MP4 file of good quality behind a CDN. The player fetches it with range requests, and buffers ahead.
    exposedBy: A phone's bandwidth drops below the file's bitrate. What does the viewer see?
    unfit: On a connection that's slower than that file's bitrate, the player empties its buffer faster than it refills, and stalls.

  - id: push
    name: Streaming servers
    says: Each player keeps a connection to my streaming servers, which measure its bandwidth and push frames of the right quality.
    unfit: Your own servers then send the whole terabit, far from the viewers. Each stream is made for one player, so a CDN can't help.

probes:
  - id: origin
    ask: At the peak, a million viewers each pull 4 Mbit/s. The CDN serves {hitPercent}% of the bytes. How many Gbit/s reach your origin?
    number: 40 * (100 - hitPercent)
    hint: The origin sees the misses.
    because: Viewers pull 4,000 Gbit/s, and the CDN misses {100 - hitPercent}% of that, so your origin gets {answer}.

  - id: switching
    ask: A video comes in several renditions, each with its own bitrate. What lets a player switch between them without a glitch?
    right: All renditions start their segments at the same keyframes.
    wrong:
      - text: All renditions have segments of the same size in bytes.
        note: Equal sizes cover different stretches of time at each bitrate, so a switch would skip or repeat video.
      - text: The edge server keeps a session with the player's position.
        note: A CDN's edge server only serves files. The player knows its own position, and chooses the next one.
      - text: The player downloads two renditions side by side.
        note: The player often switches because it's short of bandwidth, and two downloads would make that worse.
    hint: The next segment comes from a different encoding.
    because: Each segment then covers the same seconds in every rendition, and decodes by itself. So the player can take the next one from any rendition.

  - id: shield
    ask: A new video goes viral, and hundreds of CDN edge locations miss on the same segments at once. What protects the origin?
    right: A shared cache tier between the edges and the origin, which coalesces their misses.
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
    because: Those segments are {segmentSeconds * 15} Mbit, which take {answer} seconds to download. That's why players start at a low bitrate.

  - id: replace
    ask: You encode a popular video again, with better settings. How do you publish it?
    right: Publish the new segments under new, versioned URLs, with a new manifest.
    wrong:
      - text: Over the old files, followed by a purge of the CDN.
        note: A player in mid-video would get new segments that don't match the manifest that it has loaded.
      - text: Over the old files, with new ETags on them.
        note: Caches don't check the ETag until their copies expire, so viewers get a mix of old and new.
    hint: Caches and players still hold the old version.
    because: Old and new segments never share a URL, so no player gets a mix of them, and caches can keep them forever.

references:
  - title: "Video.js HTTP Streaming: how the player chooses a bitrate for each segment"
    url: https://github.com/videojs/http-streaming/blob/main/docs/bitrate-switching.md
