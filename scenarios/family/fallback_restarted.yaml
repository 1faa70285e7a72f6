# Riak: a stand-in that was restarted did not look for what it kept on behalf of others. When their
# owner was back already, nothing reminded it, and the data was never handed off.
# https://github.com/basho/riak_core/issues/154
# Dunlin: a node counts its hints when it starts, and delivers them to whoever it meets.
name: fallback_restarted
proves: a stand-in that was restarted hands off what it kept
duration: 6s
converge_within: 30s
cluster:
  nodes: 4
  anti_entropy_interval: 0
  read_repair: false
clients:
  - {name: writer, nodes: "n2 n3 n4", rate: 50, start: 2s, stop: 3s, mix: {put: 1}}
faults:
  - {at: 1s, for: 3s, kind: crash, nodes: n1}
  - {at: 3500ms, for: 1s, kind: crash, nodes: "n2 n3 n4"}
expect:
  figures:
    - {figure: hints_delivered, at_least: 1}
