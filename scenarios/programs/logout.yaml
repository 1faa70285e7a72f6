# A node that is cut off still knows a session that has ended. The program places the fault itself.
#
#     dunlin-sim run logout.yaml --programs --seeds 1..20            # fails
#     FIXED=1 dunlin-sim run logout.yaml --programs --seeds 1..20    # passes
name: logout
proves: a session is never accepted after its logout
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2}
  keyspaces: [{name: cas, prefix: "cas:", linearizable: true, r: 2}]
clients:
  - {name: app, program: [python3, logout.py], time: virtual}
