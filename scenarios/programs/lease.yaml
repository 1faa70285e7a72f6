# The holder of a lock pauses until its lease is over, and then overwrites the work of the next.
#
#     dunlin-sim run lease.yaml --programs --seeds 1..20            # fails
#     FIXED=1 dunlin-sim run lease.yaml --programs --seeds 1..20    # passes
name: lease
proves: no ticket is sold twice
cluster:
  nodes: 3
  scripts: true
  keyspaces: [{name: cas, prefix: "cas:", linearizable: true}]
clients:
  - {name: app, count: 2, program: [python3, lease.py], time: virtual}
faults:
  - {kind: pause, nodes: sender, for: 2s, when: {command: GET, occurrence: {between: 1..4}}}
