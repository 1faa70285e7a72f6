# n1 leaves with a hint for the full n3. If it gives that only to n2, which has the write's other
# copy, the loss of n2's disk takes both.
#
# The bug: One holder of a transferred hint is enough, even the replica that has the other copy.
# proof: engine/node/repair/hints/hint_copies.c
# - return hosts + !has_replica >= min_u32(place.keyspace->before.w, place.after);
# + return hosts + 1 + has_replica >= min_u32(place.keyspace->before.w, place.after);
# scenario: itself by lost_writes
name: transfer_to_the_other_copy
seed_offset: 63
duration: 5920653807ns
converge_within: 120s
cluster:
  nodes: 5
  founders: 3
  keyspace: {n: 2, r: 2, w: 2, dw: 0}
  partitions: 1
  request_timeout: 9375us
  gossip_interval: 64ms
  suspect_after: 400ms
  dead_after: 500ms
  reconnect_after: 50ms
  handoff_interval: 264ms
  anti_entropy_interval: 955ms
  store:
    sync: always
    memtable: 1024
    table: 8KiB
    log_segment: 8KiB
    compression: none
    cache: 2048
    block: 2048
network: {link: {latency: {low: 1499us}}}
clients:
  - {name: client, count: 12, timeout: 300ms, keys: 200}
operations:
  - {at: 220227651ns, client: client4, node: n3, set: k62, size: 4096}
  - {at: 364139034ns, client: client5, node: n1, set: k33, size: 4096}
  - {at: 1210316085ns, client: client6, node: n1, set: k195, size: 4096}
  - {at: 1295412186ns, client: client11, node: n1, set: k48, size: 4096}
  - {at: 1401242479ns, client: client12, node: n2, set: k11, size: 4096}
  - {at: 1499019239ns, client: client3, node: n1, set: k61, size: 13313}
  - {at: 1633448314ns, client: client5, node: n3, set: k48, size: 4096}
  - {at: 1725927097ns, client: client12, node: n2, set: k68, size: 4096}
  - {at: 1829106889ns, client: client5, node: n2, set: k120, size: 4096}
  - {at: 1912253807ns, client: client10, node: n3, set: k53, size: 4096}
faults:
  - {at: 0, kind: disk, nodes: n3, disk: {capacity: 96KiB, reports_free_space: true}}
  - {at: 1920653807ns, kind: replace, from: n1, to: n5}
  - {at: 3151653807ns, kind: leave, nodes: n4}
  - {at: 4714653807ns, kind: disk_wipe, nodes: n2, for: 50ms}
expect: {activity: off, marks: [hints_transferred]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
