# ScyllaDB: two of three replicas had a new value, and one of them lost it to a damaged table. A
# read asked this one and the third, found only the old value, and repaired both to it: now most
# replicas held what had been overwritten. https://github.com/scylladb/scylladb/issues/23754
# Dunlin: a damaged replica counts towards no read until it has compared itself with the others.
# The writer asks n2 alone, so what n3 misses waits on a link that stays cut.
name: old_value_entrenched
proves: a read takes no old value for the newest because a replica is damaged
duration: 10s
cluster:
  nodes: 3
  keyspace: {sloppy: false}
  request_timeout: 400ms
  handoff_interval: 0
  anti_entropy_interval: 20s
  store: {sync: always, memtable: 8KiB, block: 1KiB, table: 16KiB, log_segment: 8KiB, cache: 1KiB}
clients:
  - {name: writer, nodes: n2, rate: 150, start: 1s, stop: 4800ms, keys: 60, mix: {put: 1}}
  - {name: reader, count: 2, node: any, rate: 100, start: 5500ms, keys: 60, mix: {read: 1}}
faults:
  - {at: 2s, for: 3s, kind: partition, groups: [n3, "n1 n2 writer"]}
  - {at: 5s, for: 4s, kind: partition, groups: [n2, rest]}
  - {repeat: 0..1, of: {at: 5100ms, for: 300ms, kind: crash, nodes: n1}}
  - {at: 5200ms, kind: bit_rot, nodes: n1, files: table, bits: 40}
expect:
  stale_reads: checked
