# The only member that keeps its disk loses power just after the cluster's birth, and with it what
# it had learnt of the others. The time that it then spends down gives it no such knowledge.
# proof: harness/judge/truth/truth_disks.c
# - truth_note_unsettled(history, node, now);
# +
name: witness_loses_power_in_its_first_moments
duration: 703ms
converge_within: 4m
seed_offset: 843617
cluster:
  checks_strict: false
  forms_first: false
  nodes: 3
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n2", datacentre: east}
    - {nodes: n3, clock: {offset: -300ms}}
    - {nodes: n1, clock: {offset: 12s}}
  keyspace: {n: {east: 2, west: 1}, r: local, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: true}
  partitions: 8
  vnodes: 4
  request_timeout: 110ms
  gossip_interval: 65ms
  suspect_after: 340ms
  dead_after: 990ms
  reconnect_after: 340ms
  hedge_after: 0
  handoff_interval: 1s
  anti_entropy_interval: 290ms
  read_repair: false
  restart_after_halt: 1s
  store: {sync: always, sync_interval: 150ms, log_segment: 64KiB, memtable: 8KiB, block: 1KiB}
  limits: {row_cache: 5, hints: 256}
network: {connection_timeout: 2600ms, link: {latency: {low: 19ms}}}
disk:
  sync_latency: {low: 2400us}
  unsynced: drawn
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: b, count: 1, key_prefix: "dy:"}
operations:
  - {at: 700ms, client: b1, expire: "dy:2"}
faults:
  - {at: 123ms, kind: pause, nodes: "n1 n2 n3", for: 13ms}
  - {at: 140ms, kind: disk_wipe, nodes: n3, for: 560ms}
  - {at: 136ms, kind: crash, nodes: "n1 n2", for: 559ms, how: power}
  - {at: 700ms, kind: disk_wipe, nodes: n2, for: 100ms}
expect: {activity: off}
