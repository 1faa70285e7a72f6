# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 67692. It failed by convergence:
# the cluster did not converge within 180.000 s after the last fault: n3 keeps keys of partition 4
# that are not its own any more
name: repair_after_the_key_has_moved
duration: 3979300us
converge_within: 180s
cluster:
  nodes: 5
  keyspace: {n: 5, r: 2, w: 1, pw: 1, sloppy: true, strict: false, siblings: winner}
  keyspaces: []
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "random:3", datacentre: east}
    - {nodes: random, rack: r2}
    - {nodes: random, clock: {offset: -1495ms, drift_per_million: 1196}}
  partitions: 8
  request_timeout: 1832ms
  hedge_after: 96ms
  gossip_interval: 452ms
  suspect_after: 319ms
  dead_after: 2757ms
  reconnect_after: 410ms
  handoff_interval: 472ms
  anti_entropy_interval: 1798ms
  read_repair: true
  store:
    sync: interval
    sync_interval: 670ms
    block: 1KiB
    table: 8KiB
    log_segment: 1MiB
    log_spares: 0
    compression: zstd
  limits: {hints: 64KiB}
network:
  connection_timeout: 1743ms
  link: {bandwidth: 256KiB, stall: {low: 1ms, high: 1251ms}, loss: 1/2000, latency: {low: 452500ns}}
disk: {write_latency: {low: 10us, high: 11ms}, after_sync_error: forgets, unsynced: lost}
clients:
  - {name: client, count: 2}
operations:
  - {at: 2200ms, client: client1, node: n3, set: k0}
  - {at: 3970ms, client: client2, set: k0}
  - {at: 3979ms, client: client1, node: n3, read: k0}
faults:
  - at: 1300ms
    kind: keyspaces
    cluster: {keyspace: {n: 4, r: 1, w: 2, sloppy: true, strict: true}}
  - {at: 2640ms, kind: disk_wipe, nodes: n2, for: 1140ms}
expect: {activity: measured}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 4
