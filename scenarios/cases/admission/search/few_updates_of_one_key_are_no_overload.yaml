# Five updates of one key waited for each other across regions. Their owner took that for overload,
# and refused one that had come with little of its time left.
# proof: engine/node/coordinator/admission/admission.c
# - request_halfway(request)) && own[LANE_UPDATE].held >= LANE_FIRST / 2
# + request->began) && own[LANE_UPDATE].held > LANE_FIRST / 4
name: few_updates_of_one_key_are_no_overload
duration: 850300us
converge_within: 456s
seed_offset: 595495
spelling: sets
cluster:
  forms_first: false
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n5, datacentre: north}
    - {nodes: n1, old_program: true}
  keyspace:
    n: {east: 2, west: 1}
    r: 2
    w: each
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  keyspaces:
    - name: second
      prefix: "do:1"
      n: {east: 2, west: 2}
      r: all
      w: local
      dw: 1
      pr: 0
      pw: 0
      sloppy: true
      strict: false
      atomicity: best_effort
  partitions: 1
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 56ms
  suspect_after: 180ms
  dead_after: 200ms
  handoff_interval: 4600ms
  anti_entropy_interval: 180ms
  read_repair: false
  restart_after_halt: 87ms
  store: {sync: never, sync_interval: 640ms, log_segment: 16KiB}
  reconnect_after: 20ms
  hedge_after: 2ms
  auto_commit_after: 150ms
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 11ms}}}
  connection_timeout: 2s
  link: {latency: {low: 1ms}}
disk: {sync_latency: {low: 2ms}, read_latency: {low: 66us}, write_latency: {low: 50us}}
clients:
  - {name: a, count: 2, timeout: 15ms, key_prefix: "do:"}
  - {name: b, count: 2, key_prefix: "do:"}
operations:
  - {at: 600ms, client: a1, expire: "do:0"}
  - {at: 760ms, client: a1, cas: "do:0"}
  - {at: 800ms, client: a1, cas: "do:0"}
  - {at: 800ms, client: b2, remove: "do:0"}
  - {at: 800ms, client: a2, remove: "do:0"}
  - {at: 800ms, client: a2, remove: "do:0"}
  - {at: 850ms, client: b1, cas: "do:0"}
faults:
  - {at: 290ms, kind: upgrade, nodes: "n3 n2 n1 n4 n5", for: 10ms}
  - {at: 600ms, kind: raise_version}
expect: {activity: off, marks: [proposal_shared, update_meets_other_map, update_replanned]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
