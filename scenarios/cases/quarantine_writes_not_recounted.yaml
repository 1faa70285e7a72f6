# A write that comes before the place where a recount stands is not added to what was counted.
#
# Made by dunlin-sim shrink from scenarios/repair/recount_under_load.yaml, seed 1. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: n3 and n2 have
# different trees over partition 0; the tree of n3 does not sum up what it has of k721
name: quarantine_writes_not_recounted
duration: 70ms
converge_within: 60s
cluster:
  nodes: 3
  partitions: 1
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 100ms
  request_timeout: 200ms
  read_repair: false
  handoff_interval: 0
  anti_entropy_interval: 500ms
  store: {memtable: 1, cache: 1, block: 32, table: 32KiB, log_segment: 16KiB, compression: none}
disk: {sync_latency: {low: 1460us}, read_latency: {low: 4ms}, write_latency: {low: 1540us}}
clients:
  - {name: client, count: 1, keys: 2000, context: last}
operations:
  - {at: 10ms, client: client1, remove: k721}
  - {at: 20ms, client: client1, put: k96}
  - {at: 50ms, client: client1, delete: k513}
  - {at: 50ms, client: client1, put: k721}
faults:
  - {at: 50ms, kind: bit_rot, nodes: n3, files: table, bits: 40}
expect: {activity: off}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 53
