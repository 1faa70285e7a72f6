# On three nodes every partition waits for the one that is down, so no expired key is removed. The
# others must shed the values, in their stores and in their hints, also after a restart of their
# own. Before it dies, n3 extends keys that the others then shed, and it has older values of keys
# that are written again and expire while it is away.
name: long_outage_of_sessions
proves: while a member is down, expired values give their space back, and no key is lost or revived
duration: 40s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  request_timeout: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 500ms
  store: {memtable: 32KiB, table: 16KiB, log_segment: 32KiB, compression: none}
clients:
  - {name: lasting, count: 1, rate: 40, start: 1s, stop: 2s, key_prefix: "s:", keys: 40, distribution: sequential, value_size: 2KiB, mix: {set: 1}}
  - {name: carts, count: 1, rate: 40, start: 1s, stop: 2s, key_prefix: "c:", keys: 20, distribution: sequential, value_size: 2KiB, ttl: 4s, mix: {set: 1}}
  - {name: refresher, count: 4, nodes: n3, failover: false, rate: 40, start: 3s, stop: 4s, key_prefix: "c:", keys: 20, request: {r: 1, w: 1}, mix: {persist: 1}}
  - {name: web, count: 2, nodes: n1 n2, node: any, rate: 40, start: 5s, stop: 36s, key_prefix: "s:", keys: 1300, distribution: sequential, value_size: 2KiB, ttl: 1s, mix: {set: 1}}
  - {name: reader, count: 1, node: any, rate: 10, start: 38s, key_prefix: "c:", keys: 20, mix: {get: 1}}
faults:
  - {at: 2900ms, for: 1200ms, kind: partition, groups: [n3, n1 n2]}
  - {at: 4s, for: 33s, kind: crash, nodes: n3}
  - {at: 12s, for: 50ms, kind: crash, nodes: n1}
expect:
  durability: checked
  figures:
    # The values that are written take 2.5 MiB, and as much again in hints.
    - {figure: disk_bytes_max, at_most: 1200KiB}
  marks: [expired_value_shed, hinted_value_shed, expired_removed]
