# Made by dunlin-sim shrink from scenarios/topology/leaver_during_a_move.yaml, seed 1. It failed by
# lost_writes: write #1 to k178 was acknowledged at 0.551925 s and is gone, and nothing superseded
# it
name: leaver_during_a_move
duration: 1840ms
cluster:
  nodes: 5
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  partitions: 16
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: never}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: client, count: 2, keys: 1000}
operations:
  - {at: 550ms, client: client1, set: k178}
faults:
  - {at: 600ms, kind: stop, nodes: n1, for: 1240ms}
  - {at: 600ms, kind: crash, nodes: n2, for: 100ms, how: power}
  - {at: 600ms, kind: reweigh, nodes: "n1 n3 n4"}
  - {at: 600ms, kind: leave, nodes: n1}
expect: {activity: measured, availability: measured}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
