# The memtable that is being flushed is not looked into.
#
# Made by dunlin-sim shrink from scenarios/single_copy.yaml, seed 1. It failed by
# replica_monotone: n1 held #6 of c:3, and holds neither it nor what superseded it any more, but
# nothing
name: memtable_frozen_forgotten
duration: 1200ms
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
  - {at: 400ms, client: client1, put: "c:19", size: 532}
  - {at: 500ms, client: client2, put: "c:11", size: 752}
  - {at: 500ms, client: plain1, set: "p:5", size: 400}
  - {at: 500ms, client: client1, put: "c:0", size: 748}
  - {at: 600ms, client: client1, delete: "c:1"}
  - {at: 660ms, client: client1, put: "c:3", size: 548}
  - {at: 680ms, client: client1, put: "c:21"}
  - {at: 680ms, client: client1, put: "c:28", size: 572}
  - {at: 700ms, client: client1, delete: "c:9"}
  - {at: 700ms, client: client1, put: "c:0"}
  - {at: 700ms, client: client2, put: "c:12", size: 288}
  - {at: 700ms, client: client1, put: "c:32"}
  - {at: 700ms, client: client2, put: "c:19"}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
