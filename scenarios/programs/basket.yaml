# Two sides of a partition fill one cart. A reader that takes only one sibling drops items.
#
#     dunlin-sim run basket.yaml --programs --seeds 1..20            # fails
#     FIXED=1 dunlin-sim run basket.yaml --programs --seeds 1..20    # passes
name: basket
proves: no item is missing from the cart
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
clients:
  - {name: app, count: 2, program: [python3, basket.py], time: virtual}
faults:
  - {at: 200ms..500ms, for: 2s, kind: partition, groups: [n1, rest]}
expect:
  program: [python3, basket.py, audit]
