# Proves that a write is newer than the one that it comes after, also when the node with the fastest
# clock is away and the others have started anew. n1 is 9 s ahead, and all timestamps follow it.
# The key c0 lies on n1 and n2. While n2 is down, n1 takes writes of it. Then n1 is cut off, and n3
# is killed before n2 is back. Both nodes that are left have clocks behind what was given before.
# What clients write now must still stand when n1 comes back.
name: fast_clock_goes_away
proves: timestamps never go back, also when the fastest clock is away and all others start anew
duration: 8800ms
cluster:
  partitions: 64
  nodes: 3
  clock_bound: 0 # so that only the saved offset keeps the timestamps of n3 from going back
  keyspace: {n: 2, r: 1, w: 1, sloppy: false}
  node_settings: [{nodes: n1, clock: {offset: 9s}}]
clients:
  - {name: writer, count: 4, nodes: n3, retries: 2, start: 1s, rate: 10, keys: 1, key_prefix: c, mix: {set: 3, get: 1}}
  - {name: fast, count: 1, nodes: n1, start: 1s, rate: 40, keys: 5, key_prefix: x, mix: {set: 1}}
faults:
  - {at: 2s, for: 2500ms, kind: crash, how: kill, nodes: n2}
  - {at: 3900ms, for: 5s, kind: partition, groups: [n1, n2 n3]}
  - {at: 4s, for: 600ms, kind: crash, how: kill, nodes: n3}
