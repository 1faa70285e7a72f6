# Made by dunlin-sim shrink from scenarios/drawn/unlucky_node.yaml, seed 2046. It failed by
# lost_writes: write #1 to other:3 was acknowledged at 0.121930 s and is gone, and nothing
# superseded it
# proof: case map_deaf_leaver_ignored
name: dead_leaver_beside_a_lost_disk
duration: 1700ms
converge_within: 120s
cluster:
  checks_strict: false
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, strict: true, dw: 0}
  keyspaces: []
  partitions: 16
  request_timeout: 194ms
  gossip_interval: 59ms
  suspect_after: 236ms
  dead_after: 274ms
  handoff_interval: 465ms
  anti_entropy_interval: 30s
  read_repair: true
  store: {sync: always, sync_interval: 200ms, log_segment: 16KiB}
  limits: {hints: 4KiB}
  node_settings:
    - {nodes: n1, clock: {offset: 1572ms}}
network: {link: {latency: {low: 300us}}}
clients:
  - {name: loyal, count: 1, key_prefix: "other:"}
operations:
  - {at: 200ms, client: loyal1, set: "other:3"}
faults:
  - {at: 240ms, kind: crash, nodes: n1, for: 1460ms, how: power}
  - {at: 240ms, kind: disk_wipe, nodes: n2, for: 10ms}
  - {at: 200ms, kind: leave, nodes: n1}
expect: {activity: measured}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
