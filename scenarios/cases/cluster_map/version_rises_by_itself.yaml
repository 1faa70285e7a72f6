# The version rises as soon as all members speak it, without the operator.
# proof: engine/node/shape/cluster_version.c
# - if (node_cluster_version(node) != 0 || !node->identity.is_marked)
# + if (!node->identity.is_marked)
# scenario: topology/rolling_upgrade by versions
name: version_rises_by_itself
duration: 4ms
cluster: {nodes: 1, node_settings: [{nodes: all, old_program: true}]}
faults:
  - {at: 1ms, kind: upgrade, nodes: n1}
expect: {activity: off, marks: [restarted, flush_installed, flush_installing]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
