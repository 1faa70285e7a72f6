# All nodes run without their volumes. A report has its cause when one of those returns.
# The nodes run release 0.9, which founds a cluster on empty disks.
# proof: harness/run/watch/run_loss_causes.c
# - if (node_set_meets(lacked, run->losses->returned) &&
# + if (false &&
name: volume_tells_an_emptied_cluster
duration: 1200ms
converge_within: 6m
seed_offset: 147465
cluster:
  forms_first: false
  nodes: 2
  keyspace: {linearizable: true, n: 2, atomicity: best_effort}
  partitions: 4
  vnodes: 16
  placement: ring
  request_timeout: 1s
  gossip_interval: 460ms
  suspect_after: 850ms
  dead_after: 2300ms
  reconnect_after: 340ms
  handoff_interval: 1900ms
  anti_entropy_interval: 3s
  read_repair: true
  restart_after_halt: 1300ms
  store:
    sync: interval
    sync_interval: 2400ms
    log_segment: 64KiB
    table: 512
    memtable: 2KiB
    block: 256
    cache: 0
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: n2, rack: r1}
    - {nodes: n1, clock: {offset: 110s}}
  hedge_after: 95ms
  fixed_limits: {compaction_piece: 1KiB, manifest: 1KiB}
network: {connection_timeout: 4750ms, link: {latency: {low: 9500us}}}
disk:
  unsynced: lost
  after_sync_error: shows
  sync_latency: {low: 5ms, high: 70ms}
  write_latency: {low: 500us, high: 28500us}
faults:
  - {at: 500ms, kind: disk_absent, nodes: "n2 n1", for: 700ms}
expect:
  within_fault_model: true
  progress_suffices: true
  activity: off
  marks: [loss_reported, earlier_disk_heard_of, restarted]
reaches:
  - {figure: restarts, at_least: 1}
