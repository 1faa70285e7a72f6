# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 700038068. It failed by
# lost_writes: write #1 to k0 was acknowledged at 0.091865 s and is gone, and nothing superseded
# it
# proof: harness/faults/injector_actions.c
# - injector_note_killed(injector, node, kind == CRASH_KILL);
name: killed_before_its_sync
duration: 1808560us
converge_within: 180s
cluster:
  checks_strict: false
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, sloppy: false, strict: true, siblings: winner, dw: 0}
  keyspaces: []
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: random, datacentre: east}
  partitions: 256
  vnodes: 46
  request_timeout: 261ms
  gossip_interval: 203ms
  suspect_after: 1203ms
  dead_after: 1430ms
  reconnect_after: 205ms
  handoff_interval: 1675ms
  anti_entropy_interval: 1297ms
  read_repair: false
  ask_all: true
  store:
    sync: interval
    sync_interval: 239ms
    memtable: 16KiB
    cache: 128KiB
    log_segment: 16KiB
    log_spares: 3
    filter_bits_per_key: 3
    compression: zstd
  limits: {hints: 4KiB}
network:
  connection_timeout: 2916ms
  link:
    stall_chance: 1/1000
    stall: {low: 1ms, high: 1741ms}
    loss: 1/2000
    flip: 1/1000
    latency: {low: 300us}
disk:
  after_sync_error: shows
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: client, count: 1}
operations:
  - {at: 90ms, client: client1, put: k0}
faults:
  - {at: 1808300us, kind: crash, nodes: n1, for: 1ms, how: power}
  - {at: 100ms, kind: crash, nodes: n1, for: 1700ms, how: kill}
expect: {activity: measured}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
