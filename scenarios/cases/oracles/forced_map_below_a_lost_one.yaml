# The survivors lose maps 1000001 and 1000002, and force another map 1000001, which gives up one
# more node. The lost map 1000002 has that node, but is the earlier one.
#
# proof: harness/judge/oracles/oracle_members.c
# - if (record->stayed > known) record->stayed = known;
# + if (false) record->stayed = known;
name: forced_map_below_a_lost_one
duration: 3s
converge_within: 20s
cluster:
  nodes: 4
  partitions: 2
  request_timeout: 200ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 400ms
faults:
  - {at: 300ms, kind: force_out, nodes: n1}
  - {at: 300ms, when: {mark: phase_over, delay: 20ms}, kind: force_out, nodes: n2}
  - {at: 300ms, when: {mark: phase_over, delay: 20ms}, kind: disk_wipe, nodes: n3, for: 50ms}
  - at: 300ms
    when: {mark: phase_over, delay: 20ms}
    kind: bit_rot
    nodes: n4
    files: manifest
    bits: 20
  - {at: 300ms, when: {mark: phase_over, delay: 21ms}, kind: crash, nodes: n4, for: 50ms}
expect: {activity: off}
