# A cluster without faults, for a shell or for tests that place their own:
#
#     dunlin-sim run playground.yaml -- bash
#     redis-cli -u $REDIS_URL DSIM FAULT '{kind: partition, groups: [n1, rest], for: 30s}'
name: playground
proves: the program survives the faults that it places
duration: 1h
cluster:
  nodes: 3
  scripts: true
  keyspaces: [{name: cas, prefix: "cas:", linearizable: true, atomicity: best_effort}]
