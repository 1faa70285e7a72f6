# A write that its client has given up still gets a later timestamp.
#
# Made by dunlin-sim shrink from scenarios/load/clients_that_left.yaml, seed 1. It failed by
# write_order: #1 is there under k938, although write #2 came after it: begun at 0.300600 s, when
# #1 had ended, and acknowledged at 0.302930 s
name: order_client_has_left
duration: 327500us
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 2s
  store: {memtable: 8KiB, table: 8KiB, log_segment: 16KiB, sync: always}
clients:
  - {name: client, count: 1, timeout: 150ms, keys: 3000}
operations:
  - {at: 100ms, client: client1, set: k938}
  - {at: 300ms, client: client1, node: n2, set: k938}
faults:
  - at: 10ms
    kind: disk
    nodes: n1
    for: 320ms
    disk: {write_latency: {low: 1ms, high: 400ms}, sync_latency: {low: 1ms, high: 900ms}}
expect: {activity: off}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
seed_offset: 49
