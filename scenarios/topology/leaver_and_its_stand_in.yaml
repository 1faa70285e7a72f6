# Two nodes are cut off with their clients, and make a sloppy quorum together. Both are removed
# meanwhile.
name: leaver_and_its_stand_in
proves: an owner and its stand-in that are removed while they are cut off lose no write
duration: 7s
cluster:
  nodes: {between: 5..7}
  keyspace: {n: {between: 2..3}, r: 2, w: 2}
  partitions: {one_of: [1, 2, 8]}
  request_timeout: 200ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  store: {sync: always}
clients:
  - {name: loyal, count: 2, nodes: "pick:1", failover: false, rate: 30, start: 300ms, keys: 1000, mix: {set: 1}}
faults:
  - {at: 500ms, for: 6s, kind: partition, groups: ["pick:1 pick:2 loyal", rest]}
  - {at: 1500ms, kind: leave, nodes: "pick:1"}
  - {at: 1600ms..2s, kind: leave, nodes: "pick:2"}
