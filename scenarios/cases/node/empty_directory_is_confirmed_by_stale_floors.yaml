# All volumes are absent, and return one by one. An empty directory that gets the mark at second
# hand must not count the members that it met while they were empty, or it goes by an old map.
# proof: engine/node/founding_mark.c
# - write_floor_forget_all(node);
# +
name: empty_directory_is_confirmed_by_stale_floors
duration: 4830ms
converge_within: 120s
cluster:
  keyspace: {n: 3, r: 2, w: 2, sloppy: true}
  keyspaces:
    - {name: locks, prefix: "lock:", linearizable: true}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1561ms
  restart_after_halt: 200ms
  nodes: 5
  founders: 4
  node_settings:
    - {nodes: "n1 n3", host: a}
    - {nodes: "n2 n4", host: b}
clients: [{name: a, rate: 5, start: 1s, stop: 2s, key_prefix: "lock:", mix: {set: 1}}]
faults:
  - {at: 100ms, kind: join, nodes: n5}
  - {at: 2500ms, kind: disk_absent, nodes: "n1 n2 n3 n4 n5", period: 29914876ns, for: 270ms}
expect: {margins: checked, activity: off}
network: {link: {latency: {low: 300us}}}
disk: {unsynced: lost, sync_latency: {low: 1ms}}
