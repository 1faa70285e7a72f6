# The clock of n2 is ahead, but no other owner may take the write, so n2 serves.
# proof: engine/node/coordinator/update_route.c
# - later &= goes_elsewhere(quorum) ? ~0U : quorum_to_forward(quorum);
# +
name: wrong_clock_while_consensus_begins
duration: 903ms
converge_within: 336s
seed_offset: 291032
spelling: sets
cluster:
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, clock: {offset: 10s}}
  keyspace: {linearizable: true, n: {east: 2, west: 1}}
  keyspaces:
    - name: second
      prefix: "lk:1"
      linearizable: false
      n: {east: 2, west: 2}
      r: local
      w: local
      dw: 0
      pr: 0
      pw: 0
      sloppy: true
      strict: false
      atomicity: best_effort
  partitions: 4
  vnodes: 1
  request_timeout: 200ms
  gossip_interval: 58ms
  suspect_after: 270ms
  dead_after: 630ms
  reconnect_after: 95ms
  hedge_after: 6ms
  handoff_interval: 2600ms
  anti_entropy_interval: 180ms
  read_repair: true
  ask_all: true
  restart_after_halt: 1400ms
  store: {sync: never, sync_interval: 910ms, log_segment: 16KiB}
network: {connection_timeout: 4700ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 1, key_prefix: "lk:1f"}
operations:
  - {at: 900ms, client: flow1, node: n2, set: "lk:1f12"}
faults:
  - at: 100ms
    kind: keyspaces
    cluster: {keyspaces: [{name: second, prefix: "lk:1", linearizable: true, n: 3}]}
expect: {activity: off, marks: [owner_doubts_clock, next_phase_proposed]}
