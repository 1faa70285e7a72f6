# The only member goes back to a map in which n1 still leaves, and would wait for it for ever. The
# injector leaves such a rollback out, but took a leaving node for one that the disk knows to be
# gone.
# proof: harness/faults/injector_aftermath.c
# - members[i].gone > injector
# + members[i].left > injector
# proof: harness/faults/injector_effects.c
# - destroys_the_map(injector, action)
# + false
name: rollback_to_the_joint_phase_of_a_removal
seed_offset: 924585
duration: 1970ms
converge_within: 192600ms
cluster:
  checks_strict: false
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 1, pr: 0, pw: 2, sloppy: true, strict: true}
  keyspaces:
    - {name: second, prefix: k1, n: 2, r: 1, w: 1, dw: 0, pr: 0, pw: 1, sloppy: true, strict: true}
  partitions: 8
  vnodes: 16
  placement: ring
  request_timeout: 220ms
  gossip_interval: 150ms
  suspect_after: 210ms
  dead_after: 2400ms
  handoff_interval: 110ms
  anti_entropy_interval: 210ms
  read_repair: false
  restart_after_halt: 100ms
  store: {sync: interval, sync_interval: 1s, log_segment: 16KiB, memtable: 8KiB}
network: {connection_timeout: 460ms, link: {latency: {low: 300us}}}
disk:
  write_latency: {low: 10us, high: 13ms}
  unsynced: lost
  sector: 64
  read_latency: {low: 100us}
clients:
  - {name: a, count: 1}
operations:
  - {at: 700ms, client: a1, read: k6}
  - {at: 1150ms, client: a1, put: k6}
faults:
  - {at: 10ms, kind: leave, nodes: n1}
  - {at: 1160ms, kind: disk_snapshot, nodes: n2, for: 10ms}
  - {at: 1960ms, kind: disk_rollback, nodes: n2, for: 10ms}
expect: {activity: off}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
