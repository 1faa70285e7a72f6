# Proves that a replica which has lost keys does not say that they are absent: one replica misses
# writes, then tables of another that has them rot, and the third is cut off. The two that are left
# know nothing together of some keys, and must say so instead of answering. No other repair helps,
# and the damaged one cannot heal before the third is back.
name: damaged_replica_reads
proves: a damaged replica counts towards no read of what it may have lost
duration: 14s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 400ms
  handoff_interval: 0
  anti_entropy_interval: 20s
  read_repair: false
  store: {sync: always, memtable: 8KiB, block: 1KiB, table: 16KiB, log_segment: 8KiB, cache: 1KiB}
clients:
  - {name: writer, count: 2, nodes: "pick:1 pick:2", node: any, rate: 120, start: 1s, stop: 4800ms, keys: 60, mix: {put: 1}}
  - {name: reader, count: 4, node: any, rate: 80, start: 1s, keys: 60, mix: {read: 1}}
faults:
  - {at: 2s, for: 3s, kind: partition, groups: ["pick:3", "pick:1 pick:2 writer"]}
  - {at: 5s, for: 4s, kind: partition, groups: ["pick:2", "rest"]}
  - {repeat: 0..1, of: {at: 5100ms, for: 300ms, kind: crash, how: kill, nodes: "pick:1"}}
  - {at: 5200ms, kind: bit_rot, nodes: "pick:1", files: table, bits: 40}
expect:
  regular_reads: checked
  stale_reads: checked
