# Replay leaves out the first segment of the log.
#
# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by
# lost_concurrency: write #7 to c:9 (acknowledged at 0.202125 s) is gone, and #3, whose writer had
# not seen it, is there alone
name: replay_skips_segment
duration: 260ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1}
  store: {sync: always, memtable: 4KiB, block: 1KiB, table: 8KiB, log_segment: 4KiB}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 2, key_prefix: "c:", context: last}
  - {name: plain, count: 1, key_prefix: "p:"}
operations:
  - {at: 100ms, client: client1, put: "c:4", size: 436}
  - {at: 110ms, client: plain1, set: "p:11", size: 400}
  - {at: 120ms, client: plain1, set: "p:0", size: 400}
  - {at: 130ms, client: client2, put: "c:4"}
  - {at: 130ms, client: client1, put: "c:9"}
  - {at: 130ms, client: client1, put: "c:15", size: 780}
  - {at: 160ms, client: client2, put: "c:9"}
faults:
  - {at: 240ms, kind: crash, nodes: "n1 n2 n3", for: 10ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
