# All disks are wiped, and n3 loses its log before the founders have agreed on a cluster version
# again. Until then a log has no receipt, so n3 cannot notice the loss.
# proof: harness/judge/truth/truth_reports.c
# - returned, node); reporter_of(history, node)->disk_able_since = 0;
# + returned, node);
# proof: harness/judge/truth/truth_reports.c
# - if (!knows_version) reporter->
# + if (false) reporter->
name: new_disk_has_no_receipt_yet
duration: 910ms
converge_within: 9m
seed_offset: 871405
cluster:
  nodes: 3
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: n1, datacentre: east}
  keyspace: {n: 1, r: 1, w: 1, dw: 1, pr: 0, pw: 1, sloppy: false, strict: false}
  partitions: 8
  vnodes: 1
  request_timeout: 400ms
  gossip_interval: 172ms
  suspect_after: 440ms
  dead_after: 880ms
  reconnect_after: 156ms
  hedge_after: 18ms
  handoff_interval: 540ms
  anti_entropy_interval: 6s
  read_repair: false
  restart_after_halt: 164ms
  store: {sync: always, sync_interval: 260ms, log_segment: 16KiB, table: 8KiB}
  limits: {hints: 256, requests: 32}
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 54ms}}}
  connection_timeout: 1120ms
  link: {latency: {low: 15600us}}
disk:
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 1, key_prefix: "rq:"}
operations:
  - {at: 600ms, client: a1, node: n3, set: "rq:1"}
faults:
  - {at: 400ms, kind: log_missing, nodes: n3, for: 100ms}
  - {at: 400ms, kind: disk_wipe, nodes: "n1 n2 n3", for: 10ms, when: {mark: loss_reported}}
  - {at: 400ms, kind: log_missing, nodes: n3, for: 100ms, when: {mark: write_acknowledged}}
expect: {activity: off, marks: [earlier_disk_heard_of, loss_reported, peer_restart_voids_sessions]}
reaches:
  - {figure: restarts, at_least: 1}
