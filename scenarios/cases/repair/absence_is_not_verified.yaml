# A replica takes a value that it lacks for deleted, without checking its Merkle leaf.
# proof: engine/node/replica/scrub/scrub.c
# - if (id_map_get(&scrub->verified, hash_mix(waiter, position)) != NULL ||
# + if (id_map_get(&scrub->verified, hash_mix(waiter, position)) == NULL ||
# scenario: disks/wrong_trees by false_absence handover watermark
name: absence_is_not_verified
duration: 13646076380ns
cluster:
  nodes: 4
  founders: 3
  partitions: 4
  keyspace: {n: 3, r: 2, w: 2}
  request_timeout: 150ms
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
  store: {compression: none, memtable: 1024, cache: 1024, block: 1024, log_segment: 256KiB}
clients:
  - {name: writer, count: 1, in_flight: 2048, keys: 20}
  - {name: deleter, count: 1, in_flight: 4096, key_prefix: other, keys: 4}
  - {name: reader, count: 2, in_flight: 2048, keys: 20}
operations:
  - {at: 1888236864ns, client: writer1, node: n3, set: k10, size: 620}
  - {at: 1894884245ns, client: writer1, node: n3, set: k1, size: 1600}
  - {at: 1958012310ns, client: writer1, node: n3, set: k9, size: 1600}
  - {at: 2796288324ns, client: deleter1, node: n3, remove: other2}
  - {at: 8315288328ns, client: reader1, node: n1, get: k11}
  - {at: 8425732254ns, client: reader2, node: n3, get: k10}
faults:
  - {at: 7s, kind: wrong_tree, nodes: n2, for: 4646076380ns}
expect: {activity: off, marks: [value_table_dropped]}
network: {link: {latency: {low: 28ms}}}
disk:
  read_latency: {low: 7400us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 3}
  - {figure: reads, at_least: 2}
  - {figure: hints_stored, at_least: 2}
  - {figure: flushes, at_least: 1}
