# Replay begins one write too late.
#
# Made by dunlin-sim shrink from scenarios/disks/single_copy.yaml, seed 1. It failed by
# lost_concurrency: write #6 to c:0 (acknowledged at 0.143587 s) is gone, and #4, whose writer had
# not seen it, is there alone
name: replay_begins_late
duration: 201200us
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
  - {name: client, count: 3, key_prefix: "c:", context: last}
  - {name: plain, count: 1, key_prefix: "p:"}
operations:
  - {at: 500us, client: client1, put: "c:31", size: 648}
  - {at: 500us, client: plain1, set: "p:7", size: 400}
  - {at: 500us, client: client1, put: "c:14"}
  - {at: 500us, client: client3, put: "c:8", size: 720}
  - {at: 1ms, client: client1, put: "c:0"}
  - {at: 10ms, client: client2, put: "c:0", size: 624}
faults:
  - {at: 200ms, kind: crash, nodes: "n1 n2 n3", for: 100ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
