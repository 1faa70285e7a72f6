# Can the cluster carry our peak while one node is down?
#
# `step_cost` is the processor time for one event, such as a message. This one is a slow machine's,
# which keeps the run short. `dunlin cluster probe --work` measures yours.
#
# To see it fail, change `rate: 1000` to `rate: 2000`.
name: capacity_with_a_node_down
proves: three of four nodes answer 1,000 requests a second, 99 % of them within 10 ms
duration: 6s
cluster:
  nodes: 4
  step_cost: 250us
clients:
  - {name: web, count: 12, rate: 1000, retries: 1, stored: true, keys: 10000,
     mix: {get: 4, set: 1}}
faults:
  - {at: 3s, for: 3s, kind: stop, nodes: n4}
expect:
  objectives: [{within: 10ms, at_least: 99%}]
  figures: [{figure: processor_busy_permille_max, at_most: 70%}]
