# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 720002613. It failed by
# replica_monotone: n3 held #15 of k0, and holds neither it nor what superseded it any more, but
# nothing
# proof: harness/clients/inspector.c
# - !inspector->setup.has_given_away(inspector->setup.context, node, question.key)
# + true
name: former_owner_clears_away_late
seed_offset: 720002624
duration: 6411269503ns
converge_within: 180s
cluster:
  checks_strict: false
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, dw: 0, sloppy: true, strict: true, siblings: error}
  keyspaces:
    - {name: other, prefix: "other:", n: 1, r: 1, w: 1, sloppy: true, strict: false, dw: 0}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: random, datacentre: east}
  partitions: 8
  request_timeout: 932ms
  gossip_interval: 468ms
  suspect_after: 774ms
  dead_after: 2207ms
  reconnect_after: 205ms
  handoff_interval: 309ms
  anti_entropy_interval: 842ms
  read_repair: true
  ask_all: true
  store:
    sync: never
    sync_interval: 132ms
    memtable: 16KiB
    cache: 128KiB
    block: 512
    table: 8KiB
    log_segment: 64KiB
    log_allocate: false
    log_spares: 2
    filter_bits_per_key: 4
    compression: none
  limits: {}
network:
  connection_timeout: 1291ms
  link: {stall: {low: 1ms, high: 1614ms}, latency: {low: 300us}}
disk: {sector: 64, after_sync_error: forgets}
clients:
  - {name: client, count: 1, keys: 1, context: none}
operations:
  - {at: 1500ms, client: client1, put: k0, size: 26107}
  - {at: 1600ms, client: client1, node: n5, read: k0}
  - {at: 1800ms, client: client1, put: k0}
  - {at: 1960ms, client: client1, put: k0}
  - {at: 2001636151ns, client: client1, node: n5, merge: k0, size: 58401}
  - {at: 2050ms, client: client1, put: k0}
  - {at: 2200ms, client: client1, merge: k0, size: 21424}
  - {at: 2300ms, client: client1, put: k0}
  - {at: 2300ms, client: client1, put: k0}
  - {at: 2400ms, client: client1, merge: k0, size: 18138}
  - {at: 2600ms, client: client1, put: k0}
  - {at: 2600ms, client: client1, put: k0}
  - {at: 2600ms, client: client1, put: k0}
  - {at: 3200ms, client: client1, put: k0}
  - {at: 3200ms, client: client1, put: k0}
  - {at: 3250ms, client: client1, merge: k0, size: 24235}
  - {at: 3300ms, client: client1, put: k0, size: 15057}
  - {at: 3520ms, client: client1, put: k0, size: 56616}
faults:
  - at: 1490ms
    kind: keyspaces
    cluster: {keyspace: {n: 1, r: 1, w: 1, sloppy: true, strict: false}}
  - {at: 3520ms, kind: disk, nodes: "n1 n2 n3 n4 n5", for: 1790ms, disk: {capacity: 256KiB}}
expect: {activity: measured}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: disk_errors, at_least: 1}
