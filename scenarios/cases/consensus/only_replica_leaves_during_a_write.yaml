# The next owner of a key with one replica must let the one that leaves finish its write.
# proof: engine/node/replica/voting.c
# - note_moving_turn(node, key, &read->bid);
# +
# proof: engine/node/coordinator/proposal_batch.c
# - && !is_restated(state, loaded->object)
# +
name: only_replica_leaves_during_a_write
seed_offset: 349397
duration: 4400ms
converge_within: 189s
spelling: sets
cluster:
  nodes: 4
  keyspace: {linearizable: true, n: 1}
  partitions: 4
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 80ms
  suspect_after: 230ms
  dead_after: 200ms
  reconnect_after: 63ms
  hedge_after: 0
  handoff_interval: 150ms
  anti_entropy_interval: 140ms
  read_repair: true
  restart_after_halt: 210ms
  store: {sync: always, sync_interval: 97ms, log_segment: 64KiB, memtable: 16KiB, block: 512}
  limits: {hints: 256}
network: {connection_timeout: 1700ms, link: {latency: {low: 200us, high: 7800us}}}
disk: {write_latency: {low: 1700us}, unsynced: drawn}
clients:
  - {name: a, count: 4, in_flight: 1024, timeout: 6400ms, key_prefix: "ln:", keys: 1, context: last}
  - {name: b, count: 4, in_flight: 1024, key_prefix: "ln:", keys: 1, context: fresh}
  - {name: eraser, count: 2, key_prefix: eraser, keys: 20}
  - {name: side, count: 2, key_prefix: side, keys: 100}
  - {name: loader, count: 10, key_prefix: loader, keys: 200}
operations:
  - {at: 1871562423ns, client: eraser1, node: n4, set: eraser19, size: 200, ttl: 91ms}
  - {at: 1901268170ns, client: b1, node: n1, keepttl: "ln:0", size: 100}
  - {at: 1915596212ns, client: b1, node: n1, setxx: "ln:0", size: 100}
faults:
  - {at: 891ms, kind: leave, nodes: n1}
  - {at: 1034ms, kind: leave, nodes: n3}
  - {at: 1065ms, kind: bad_sector, nodes: n2, files: log, when: {mark: listing_ends_within_leaf}}
  - {at: 1360ms, kind: cut, from: "n1 n2 n3 n4", to: n4}
  - {at: 1385ms, kind: leave, nodes: n2}
expect:
  sample_every: 150ms
  activity: off
  marks: []
reaches:
  - {figure: writes, at_least: 1}
