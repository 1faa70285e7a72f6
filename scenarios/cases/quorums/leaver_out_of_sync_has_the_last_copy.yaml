# A write is on n1, which is out of sync, and as a hint on a disk that is lost. n1 is removed while
# it is cut off. When it returns, the move must wait until it has compared with the next replicas.
# proof: case map_deaf_leaver_ignored
name: leaver_out_of_sync_has_the_last_copy
duration: 3920ms
converge_within: 120s
cluster:
  nodes: 4
  keyspace: {n: 2, dw: 0}
  partitions: 4
  request_timeout: 100ms
  gossip_interval: 60ms
  suspect_after: 200ms
  dead_after: 200ms
  store: {sync: always, log_segment: 16KiB}
clients:
  - {name: client, count: 1}
operations:
  - {at: 300ms, client: client1, set: k0}
faults:
  - {at: 200ms, kind: partition, for: 730ms, groups: ["n1 n2 n4", n3]}
  - {at: 740ms, kind: crash, nodes: n1, for: 10ms}
  - {at: 800ms, kind: disk_wipe, nodes: n4}
  - {at: 900ms, kind: partition, groups: [n1, "n2 n3 n4"]}
  - {at: 1400ms, kind: leave, nodes: n1}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 2}
seed_offset: 4
