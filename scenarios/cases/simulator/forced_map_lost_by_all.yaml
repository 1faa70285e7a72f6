# All survivors lose the forced map, and wait for the destroyed node again. The operator repeats the
# command.
#
# proof: harness/run/cluster/run_map.c
# - if (roll_has_any_forced_out(run->roll)) tell_newest_map(run);
# + if (false) tell_newest_map(run);
name: forced_map_lost_by_all
seed_offset: 1
duration: 3s
converge_within: 20s
cluster:
  nodes: 3
  partitions: 2
  request_timeout: 200ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 400ms
faults:
  - {at: 300ms, kind: force_out, nodes: n1}
  - at: 300ms
    when: {mark: map_learnt, delay: 20ms}
    kind: bit_rot
    nodes: n2 n3
    files: manifest
    bits: 20
  - {at: 300ms, when: {mark: map_learnt, delay: 21ms}, kind: crash, nodes: n2 n3, for: 50ms}
expect: {activity: off}
