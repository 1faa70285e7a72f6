# Large values on a slow disk leave the store without room. The increments that wait for it must be
# applied in the order in which they came, however many disk operations end before there is room.
# proof: engine/node/node_switch.c
# - if (waits_again) replica_keep_place(node, room, waiter);
name: writes_wait_for_room_in_order
duration: 3s
cluster:
  nodes: 1
  keyspace: {n: 1, r: 1, w: 1, dw: 0}
  request_timeout: 3s
  store: {memtable: 2KiB, table: 1KiB, block: 256}
disk: {sync_latency: {low: 30ms}, write_latency: {low: 20ms}}
clients:
  - {name: filler, count: 5, key_prefix: "f:"}
  - {name: counter, count: 7, key_prefix: "c:"}
operations:
  - {at: 1s, client: filler1, set: "f:1", size: 4096}
  - {at: 1s, client: filler2, set: "f:2", size: 4096}
  - {at: 1s, client: filler3, set: "f:3", size: 4096}
  - {at: 1s, client: filler4, set: "f:4", size: 4096}
  - {at: 1s, client: filler5, set: "f:5", size: 4096}
  - {at: 1005ms, client: counter1, incr: "c:0", reply: 1}
  - {at: 1010ms, client: counter2, incr: "c:0", reply: 2}
  - {at: 1015ms, client: counter3, incr: "c:0", reply: 3}
  - {at: 1020ms, client: counter4, incr: "c:0", reply: 4}
  - {at: 1025ms, client: counter5, incr: "c:0", reply: 5}
  - {at: 1030ms, client: counter6, incr: "c:0", reply: 6}
  - {at: 1035ms, client: counter7, incr: "c:0", reply: 7}
expect: {activity: off, marks: [update_waits_for_store]}
reaches:
  - {figure: writes, at_least: 12}
  - {figure: flushes, at_least: 1}
