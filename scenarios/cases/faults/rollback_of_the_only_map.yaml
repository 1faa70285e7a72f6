# The only member would be put back to an older map, and no disk would have the present one. No
# cluster can recover that map, so the rollback must be left out.
# proof: harness/faults/injector_effects.c
# - destroys_the_map(injector, action)
# + false
# proof: harness/run/cluster/run_map.c
# - EXCUSE_MAP_LOST, have_all_lost_the_map(run)
# + EXCUSE_MAP_LOST, false
name: rollback_of_the_only_map
duration: 11067959333ns
converge_within: 222s
seed_offset: 493439
cluster:
  nodes: 2
  founders: 1
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  partitions: 4
  gossip_interval: 150ms
  suspect_after: 300ms
  dead_after: 600ms
  request_timeout: 300ms
  anti_entropy_interval: 700ms
  handoff_interval: 400ms
  restart_after_halt: 1s
  store:
    sync: interval
    sync_interval: 550ms
    log_segment: 64KiB
    table: 1KiB
    memtable: 1024
    block: 64
    cache: 256
    compression: none
network: {link: {latency: {low: 6ms}}}
disk:
  sync_latency: {low: 20ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
faults:
  - {at: 685433504ns, kind: reweigh, nodes: "n1 n2"}
  - {at: 885433504ns, kind: disk_snapshot, nodes: n1, for: 125001ns}
  - {at: 7437986831ns, kind: disk_rollback, nodes: n1, for: 14250001ns}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: faults_without_effect, at_least: 1}
