# Made by dunlin-sim shrink from scenarios/disks/bit_rot.yaml, seed 1. It failed by
# replica_monotone: n1 held #5 of k18, and holds neither it nor what superseded it any more, but
# nothing
name: compaction_keeps_older
duration: 190ms
converge_within: 90s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  restart_after_halt: 500ms
  store:
    sync: always
    memtable: 16KiB
    block: 1KiB
    table: 16KiB
    log_segment: 16KiB
    cache: 16KiB
clients:
  - {name: client, count: 3, keys: 150, context: last}
operations:
  - {at: 70ms, client: client2, put: k56, size: 25600}
  - {at: 147ms, client: client1, put: k30, size: 25600}
  - {at: 150ms, client: client2, node: n3, delete: k18}
  - {at: 167ms, client: client3, put: k123, size: 25600}
  - {at: 180ms, client: client1, put: k18, size: 25600}
  - {at: 187ms, client: client2, node: n3, put: k28}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
