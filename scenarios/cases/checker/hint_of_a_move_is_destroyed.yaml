# The one copy that the next replicas had acknowledged was a hint, and its disk is lost. The
# handover oracle demanded the write of them all the same.
# proof: harness/judge/claims/claims_quorum.c
# - version->was_acknowledged_in_move = true;
name: hint_of_a_move_is_destroyed
duration: 767ms
converge_within: 33m
cluster:
  nodes: 3
  founders: 3
  keyspace: {n: 2, r: 1, w: 1, dw: 0, sloppy: true, strict: false}
  keyspaces: []
  partitions: 1
  request_timeout: 201ms
  gossip_interval: 81ms
  suspect_after: 319ms
  dead_after: 325ms
  handoff_interval: 356ms
  anti_entropy_interval: 30s
  read_repair: false
  store: {sync: interval, sync_interval: 200ms, log_segment: 16KiB}
  node_settings:
    - {nodes: n1, clock: {offset: 2063ms}}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: loyal, count: 1, key_prefix: "other:"}
operations:
  - {at: 760ms, client: loyal1, put: "other:27"}
faults:
  - {at: 100ms, kind: keyspaces, cluster: {keyspace: {n: 1, r: 1, w: 1}}}
  - {at: 330ms, kind: partition, for: 440ms, groups: ["n1 n2 loyal1", n3]}
  - {at: 765ms, kind: lose, nodes: n1}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
