# Made by dunlin-sim shrink from scenarios/clients_that_left.yaml, seed 1. It failed by
# write_order: #6 is there under k837, although write #7 came after it: begun at 1.211030 s, when
# #6 had ended, and acknowledged at 1.279994 s
name: order_client_has_left
duration: 1230ms
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 2s
  store: {memtable: 8KiB, table: 8KiB, log_segment: 16KiB, sync: always}
clients:
  - {name: client, count: 1, timeout: 150ms, keys: 3000}
operations:
  - {at: 120ms, client: client1, node: n3, set: k364, size: 469504}
  - {at: 1s, client: client1, node: n2, set: k2732, size: 280576}
  - {at: 1s, client: client1, set: k2303, size: 180224}
  - {at: 1s, client: client1, set: k171, size: 334848}
  - {at: 1s, client: client1, set: k2927, size: 344576}
  - {at: 1s, client: client1, set: k837}
  - {at: 1200ms, client: client1, set: k837}
faults:
  - at: 100ms
    kind: disk
    nodes: n1
    for: 950ms
    disk: {write_latency: {low: 1ms, high: 400ms}, sync_latency: {low: 1ms, high: 900ms}}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 24
