# Two nodes lose their disks during an upgrade, and one confirms the other. The only member that
# knew that node's directory has restarted meanwhile, and takes its own record for outdated.
# proof: harness/judge/truth/truth_reports.c
# - !may_be_misled(history, node, since) &&
# + (true || may_be_misled(history, node, since)) &&
name: emptied_nodes_confirm_each_other_at_version_12
edition: 2
duration: 970ms
converge_within: 396s
seed_offset: 447453
cluster:
  forms_first: false
  nodes: 3
  keyspace:
    n: 1
    r: 1
    w: 1
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  keyspaces:
    - name: second
      prefix: "gs:1"
      n: 1
      r: 1
      w: 1
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
      atomicity: best_effort
      siblings: error
  partitions: 2
  vnodes: 1
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 81ms
  suspect_after: 150ms
  dead_after: 350ms
  reconnect_after: 27ms
  hedge_after: 15ms
  handoff_interval: 3600ms
  anti_entropy_interval: 3500ms
  read_repair: false
  dbsize: cluster
  ask_all: true
  restart_after_halt: 68ms
  store: {sync: never, sync_interval: 130ms, log_segment: 64KiB, memtable: 16KiB, table: 8KiB}
  limits: {row_cache: 100}
  scripts: true
  auto_commit_after: 710ms
  node_settings:
    - {nodes: n1, old_program: true, old_version: 12}
network: {connection_timeout: 560ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 1, key_prefix: "gs:"}
operations:
  - {at: 1s, client: a1, getdel: "gs:2"}
faults:
  - {at: 900ms, kind: partition, for: 100ms, groups: ["n1 n3", n2]}
  - {at: 910ms, kind: disk_wipe, nodes: "n1 n2", for: 10ms}
  - {at: 960ms, kind: upgrade, nodes: "n1 n2 n3", for: 10ms}
expect: {activity: off, marks: [earlier_disk_heard_of, restarted]}
