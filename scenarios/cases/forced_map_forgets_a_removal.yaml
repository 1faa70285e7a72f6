# Only n2 and n3 have the map by which n1 leaves, and both lose their disks. The forced map stems
# from an older one, in which n1 stays. Such a removal is gone (docs/internals/map.md), and n1 must
# serve.
name: forced_map_forgets_a_removal
duration: 1401ms
converge_within: 33m
cluster:
  nodes: 3
  founders: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  keyspaces: []
  partitions: 1
  request_timeout: 201ms
  gossip_interval: 81ms
  suspect_after: 319ms
  dead_after: 325ms
  handoff_interval: 356ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: always, log_segment: 8KiB}
  node_settings:
    - {nodes: n1, clock: {offset: 2063ms}}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
faults:
  - {at: 10ms, kind: keyspaces, cluster: {}}
  - at: 100ms
    kind: disk_wipe
    nodes: "n2 n3"
    for: 1300ms
    when: {mark: comparison_owed_for_hints}
  - {at: 100ms, kind: leave, nodes: n1}
  - {at: 100ms, kind: crash, nodes: n1, for: 1300ms, how: kill}
expect: {activity: off, marks: [paxos_forced_map_sent]}
reaches:
  - {figure: restarts, at_least: 1}
