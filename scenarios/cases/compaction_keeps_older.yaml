# A merge of runs takes the oldest entry of a key.
#
# Made by dunlin-sim shrink from scenarios/bit_rot.yaml, seed 1. It failed by replica_monotone: n1
# held #11 of k3, and holds neither it nor what superseded it any more, but #8
name: compaction_keeps_older
duration: 781194443ns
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
  - {name: client, count: 4, keys: 150, context: last}
operations:
  - {at: 238350777ns, client: client3, node: n2, put: k71, size: 102400}
  - {at: 243548408ns, client: client2, node: n1, put: k0, size: 102400}
  - {at: 261777381ns, client: client1, node: n4, put: k46, size: 102400}
  - {at: 268817842ns, client: client4, node: n3, put: k127, size: 102400}
  - {at: 294848910ns, client: client1, node: n2, delete: k32}
  - {at: 309573400ns, client: client4, node: n1, put: k104, size: 102400}
  - {at: 337294030ns, client: client1, node: n1, put: k18, size: 102400}
  - {at: 342487361ns, client: client3, node: n3, put: k3, size: 102400}
  - {at: 347198503ns, client: client1, node: n1, delete: k37}
  - {at: 388960533ns, client: client1, node: n4, put: k3, size: 102400}
  - {at: 417836270ns, client: client4, node: n3, put: k99, size: 102400}
  - {at: 453296813ns, client: client3, node: n3, delete: k18}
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
