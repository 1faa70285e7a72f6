# One replica is down, and only hints can bring it the conditional writes that it has missed.
# proof: engine/node/coordinator/proposal.c
# - holders == quorum_owners(&request->round.quorum)
# + true
name: hints_carry_conditional_writes
duration: 3s
cluster: {nodes: 3, partitions: 4, anti_entropy_interval: 0s, read_repair: false}
clients:
  - {count: 2, nodes: n1 n2, keys: 100, rate: 100, stop: 1500ms, mix: {setnx: 2, getdel: 1}}
faults:
  - {at: 500ms, for: 1500ms, kind: stop, nodes: n3}
expect: {convergence: checked}
