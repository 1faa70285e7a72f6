# Proves that a process which is killed takes nothing back that other nodes have seen: it keeps its
# actor, and writes the very same few keys on at once. Its disk is slow, so that at any moment some
# of what it has minted is not in its log yet.
name: killed_dots
proves: a killed process has lost nothing that others have seen, and gives no dot twice
duration: 12s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: interval, memtable: 64KiB}
disk: {write_latency: {low: 1ms, high: 10ms}}
clients:
  - {name: writer, count: 6, node: any, rate: 300, start: 1s, keys: 3, context: last, mix: {put: 4, read: 2, set: 1}}
faults:
  - {at: 2s, for: 9s, kind: random, kinds: [crash], every: 100ms..400ms, lasting: 10ms..50ms}
