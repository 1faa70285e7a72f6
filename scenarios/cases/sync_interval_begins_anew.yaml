# Each write begins the interval anew: while writes go on nothing is synced.
#
# Made by dunlin-sim shrink from scenarios/interval_sync.yaml, seed 1. It failed by
# lost_concurrency: write #2 to k0 (acknowledged at 0.101260 s) is gone, and #1, whose writer had
# not seen it, is there alone
name: sync_interval_begins_anew
duration: 1210ms
converge_within: 60s
cluster:
  nodes: 2
  keyspace: {n: 1, r: 1, w: 1}
  store: {log_allocate: false, sync: interval, sync_interval: 100ms}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 2, context: last}
operations:
  - {at: 10ms, client: client1, put: k0}
  - {at: 100ms, client: client2, put: k0}
  - {at: 200ms, client: client1, put: k1}
  - {at: 300ms, client: client2, put: k2}
  - {at: 300ms, client: client2, put: k4}
  - {at: 400ms, client: client2, put: k5}
  - {at: 480ms, client: client2, put: k6}
  - {at: 550ms, client: client1, delete: k1}
  - {at: 600ms, client: client1, put: k0}
  - {at: 660ms, client: client1, delete: k10}
  - {at: 750ms, client: client1, node: n2, delete: k4}
  - {at: 840ms, client: client1, put: k5}
  - {at: 940ms, client: client1, node: n2, put: k6}
  - {at: 1s, client: client1, put: k2}
  - {at: 1100ms, client: client1, node: n2, put: k5}
faults:
  - {at: 1207ms, kind: crash, nodes: "n1 n2", for: 2ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
