# A node that delivers no hints must keep none that it can do without: they would hold back
# tombstone GC for good, although anti-entropy has brought n3 all that it missed.
# proof: engine/node/coordinator/write_round.c
# - (node->config.handoff_interval.nanoseconds > 0 &&
# + (node != NULL &&
name: no_spare_hints_without_handoff
proves: "tombstones are collected without sloppy quorums and without handoff"
edition: 2
duration: 60s
cluster: {handoff_interval: 0, anti_entropy_interval: 1s, keyspace: {sloppy: false}}
clients: [{nodes: n1, rate: 50, start: 2s, stop: 4s, keys: 20, mix: {set: 1, del: 1}}]
faults: [{at: 1s, for: 4s, kind: partition, groups: [n3, rest]}]
expect:
  figures: [{figure: tombstones_removed, at_least: 1}]
