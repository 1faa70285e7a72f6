# The logs of most members vanish while n3 leaves, and with them the cluster map. The members choose
# other maps with the same versions, in which n3 stays.
# proof: harness/judge/oracles/oracle_members.c
# - record->has_rival && truth_last_loss(history) != 0
# + false
name: members_forget_that_a_node_leaves
seed_offset: 226367
duration: 3209400us
converge_within: 206400ms
cluster:
  checks_strict: false
  forms_first: false
  nodes: 3
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: n2, datacentre: east}
  keyspace:
    n: {east: 1, west: 1}
    r: local
    w: all
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: true
  partitions: 1
  vnodes: 4
  request_timeout: 400ms
  gossip_interval: 142ms
  suspect_after: 400ms
  dead_after: 1120ms
  hedge_after: 0
  handoff_interval: 420ms
  anti_entropy_interval: 440ms
  read_repair: false
  ask_all: true
  restart_after_halt: 540ms
  store:
    sync: never
    sync_interval: 44ms
    log_segment: 64KiB
    memtable: 2KiB
    table: 512
    cache: 16KiB
    block: 512
  reconnect_after: 132ms
  auto_commit_after: 700ms
network: {connection_timeout: 3800ms, link: {latency: {low: 19600us}}}
disk:
  sync_latency: {low: 19800us}
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 3, key_prefix: "km:"}
  - {name: b, count: 3}
operations:
  - {at: 1100ms, client: a1, set: "km:61"}
  - {at: 1100ms, client: a1, node: n3, set: "km:61"}
faults:
  - {at: 1200ms, kind: leave, nodes: n3}
  - {at: 1300ms, kind: leave, nodes: n1}
  - {at: 1652ms, kind: crash, nodes: n2, for: 100ms, how: power}
  - {at: 1652ms, kind: log_missing, nodes: "n1 n2 n3", for: 100ms, when: {mark: flush_installing}}
  - {at: 2452ms, kind: log_missing, nodes: n1, for: 800ms}
  - {at: 3209ms, kind: audit}
expect: {progress_suffices: true, activity: off}
