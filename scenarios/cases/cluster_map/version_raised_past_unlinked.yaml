# All members have the new program, but one is down when the operator asks to raise the version.
# The others cannot know which program it will start with.
#
# The bug: The cluster version is raised although a member is not linked, so one that runs the older
# program is shut out when it returns.
# proof: engine/node/shape/cluster_version.c
# - if (spoken >= map->protocol || (spoken == 0 && is_away))
# + if (spoken >= map->protocol || spoken == 0 || is_away)
# scenario: itself by map_changes
name: version_raised_past_unlinked
duration: 6s
cluster:
  nodes: 3
  node_settings: [{nodes: all, old_program: true}]
  keyspace: {dw: 0}
  partitions: 64
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {host_bandwidth: 0}
clients: [{rate: 5, keys: 2, nodes: n1}]
faults:
  - {at: 500ms, for: 100ms, kind: upgrade, nodes: all}
  - {at: 1500ms, for: 4s, kind: crash, nodes: n3, how: kill}
  - {at: 2s, kind: raise_version}
