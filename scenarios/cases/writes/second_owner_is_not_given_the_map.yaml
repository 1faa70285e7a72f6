# The first owner refuses an update, and sends its newer map. That names another owner, which still
# has the older map. It must be given the new one, or it refuses until the update times out.
# proof: engine/node/coordinator/request_reply.c
# - if (node->map > 1) shape_tell
# + if (*refusals == 0 && node->map > 1) shape_tell
# unit test: shape_test
name: second_owner_is_not_given_the_map
duration: 11454677569ns
converge_within: 33m
seed_offset: 699569
cluster:
  nodes: 12
  keyspace: {n: {a: 3, b: 3}, r: 4, w: 4, sloppy: false, dw: 0}
  partitions: 16
  node_settings:
    - {nodes: n1..n3, datacentre: a}
    - {nodes: n4..n6, datacentre: b}
    - {nodes: n7..n9, datacentre: c}
    - {nodes: n10..n12, datacentre: d}
  store: {log_segment: 64KiB}
network: {link: {latency: {low: 100us..500us}}}
clients:
  - {name: flow, count: 9, key_prefix: kf, keys: 60}
operations:
  - {at: 4688224909ns, client: flow4, node: n11, get: kf39}
  - {at: 5175459483ns, client: flow1, node: n4, expire: kf39, ttl: 630ms}
  - {at: 7387660341ns, client: flow1, node: n4, set: kf39, size: 16, ttl: 630ms}
  - {at: 8426263042ns, client: flow1, node: n4, expire: kf39, ttl: 630ms}
faults:
  - {at: 1124826114ns, kind: keyspaces, cluster: {keyspace: {n: {c: 3, d: 3}, r: 4, w: 4}}}
  - {at: 3856185357ns, kind: disk_wipe, nodes: "n2 n6 n9", for: 60140us}
  - {at: 3856185357ns, kind: crash, nodes: "n1 n3 n4 n5 n7 n8 n10 n11 n12", for: 60140us}
  - {at: 3924625357ns, kind: stop, nodes: n8, for: 15ms}
  - {at: 3939795357ns, kind: audit, operation: remove}
  - {at: 6386355357ns, kind: audit}
expect:
  activity: off
  marks: [update_meets_other_map, sender_has_older_map, write_acknowledged_in_move]
disk:
  read_latency: {low: 26us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
