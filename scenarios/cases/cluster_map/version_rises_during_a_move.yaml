# A write that is under way in a move must be synced once the raised version has brought `dw: w`.
# proof: engine/cluster/map/cluster_map_change.c
# - draft->partitions[i].since = draft->version; map_draft_settle(draft, false);
# + continue; map_draft_settle(draft, false);
# unit test: cluster_map_keyspaces_test
name: version_rises_during_a_move
duration: 1476ms
cluster:
  nodes: 3
  founders: 3
  partitions: 1
  request_timeout: 256ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 312ms
  reconnect_after: 35ms
  handoff_interval: 1s
  anti_entropy_interval: 2s
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: n1, datacentre: east}
    - {nodes: random, clock: {offset: 20ms}}
    - {nodes: all, old_program: true}
  store: {compression: none, log_segment: 256KiB, memtable: 8192, cache: 8192, block: 8192}
network:
  connection_timeout: 500ms
  datacentres:
    - {from: east, to: west, link: {latency: {low: 200us, high: 7ms}}}
  link: {latency: {low: 200us, high: 3ms}}
disk: {sync_latency: {low: 1180ns}, unsynced: lost}
clients:
  - {name: racers, count: 6, keys: 6}
operations:
  - {at: 1440ms, client: racers4, node: n2, setnx: k5, size: 990}
faults:
  - {at: 600ms, kind: crash, nodes: n3, for: 700ms, how: power}
  - {at: 654ms, kind: leave, nodes: n3}
  - {at: 814ms, kind: upgrade, nodes: "n1 n2 n3", for: 50ms}
  - {at: 1366ms, kind: partition, for: 73ms, groups: [n2, n3]}
  - {at: 1386ms, kind: stop, nodes: n3, for: 62ms}
  - {at: 1392ms, kind: reweigh, nodes: n1}
  - {at: 1394ms, kind: raise_version}
expect: {activity: off, marks: [hint_sent, hint_passed_to_heirs, hint_stored_for_leaver]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 60
