# The lane for walks took their own queue for a long way, and let it grow. Updates of a quiet
# keyspace, which meet that queue several times, ended in doubt.
# proof: engine/node/coordinator/admission/credit.c
# - && lane->kind != LANE_WALK;
# + ;
name: walks_crowd_out_other_keyspaces
duration: 20s
cluster: {nodes: 3, work_cost: {entry: 50us}, keyspaces: [{name: q, prefix: "q:"}]}
clients:
  - {name: flood, count: 8, node: any, keys: 2000, stored: true, mix: {scan: 1}, rate: 25,
     start: 3s}
  - {name: quiet, count: 2, node: any, key_prefix: "q:", mix: {incr: 1}, rate: 10, start: 13s}
expect:
  availability: measured
  objectives: [{clients: quiet, at_least: 100%}]
