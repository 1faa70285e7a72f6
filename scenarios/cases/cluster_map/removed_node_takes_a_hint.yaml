# A write from before n1's removal chooses it as a fallback just afterwards. n1 must refuse, because
# it is about to exit with the hint.
#
# The bug: A node accepts hints between its removal and its exit.
# proof: engine/node/reshape.c
# - node->is_absent = true; /* requests from before may still choose it as a fallback */
# scenario: itself by lost_writes
name: removed_node_takes_a_hint
duration: 7s
converge_within: 120s
cluster:
  clock_bound: 0
  nodes: 5
  founders: 3
  keyspace: {n: 2, r: 2, w: 2, dw: 0}
  partitions: 2
  request_timeout: 37500us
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
  - {name: client, count: 3, timeout: 300ms, keys: 200}
operations:
  - {at: 4604464828ns, client: client3, node: n5, set: k43, size: 8192}
  - {at: 4652520565ns, client: client2, node: n5, set: k54, size: 8192}
  - {at: 4712541832ns, client: client2, node: n5, set: k28, size: 8192}
  - {at: 4758350858ns, client: client3, node: n5, set: k102, size: 8192}
  - {at: 4785379012ns, client: client2, node: n5, set: k86, size: 8192}
  - {at: 4926845029ns, client: client1, node: n5, set: k64, size: 8192}
  - {at: 4960735us, client: client3, node: n5, set: k56, size: 8192}
faults:
  - {at: 0, kind: disk, nodes: n3, disk: {capacity: 96KiB, reports_free_space: true}}
  - {at: 3s, kind: replace, from: n1, to: n5}
  - {at: 3014ms, kind: crash, nodes: n5, for: 192ms, how: power}
  - {at: 5794ms, kind: disk_wipe, nodes: n2, for: 50ms}
expect: {activity: off, marks: [restarted, gc_promise_recalled, write_acknowledged_by_hints]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 7}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 2}
seed_offset: 63
