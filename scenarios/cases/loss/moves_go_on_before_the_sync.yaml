# Made by dunlin-sim shrink from a draft of gainer_loses_power. It failed by lost_writes: write #1
# to a0 was acknowledged at 0.105710 s and is gone, and nothing superseded it
# proof: engine/node/replica/loss/trust_events.c
# - node->moving.phase != MOVING_FILLING && !closing_has_begun(node)
# + !closing_has_begun(node)
name: moves_go_on_before_the_sync
duration: 5290ms
cluster:
  nodes: 4
  partitions: 1
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  keyspaces:
    - {name: a, prefix: a, n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  anti_entropy_interval: 300ms
  store: {sync: never}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: wr, count: 1, key_prefix: a, keys: 1000, request: {dw: 2}}
  - {name: del, count: 1, key_prefix: k, keys: 5}
operations:
  - {at: 100ms, client: wr1, node: n1, put: a0, size: 6400}
  - {at: 100ms, client: del1, node: n2, delete: k0}
  - {at: 3600ms, client: del1, node: n2, delete: k0}
faults:
  - at: 3660ms
    kind: keyspaces
    cluster: {keyspaces: [{name: a, prefix: a, n: 3, r: 2, w: 2, sloppy: false, dw: 0}]}
  - {at: 4200ms, kind: crash, nodes: n4, for: 1s, how: power}
expect: {availability: measured}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
