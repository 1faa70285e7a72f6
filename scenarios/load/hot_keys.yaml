# Proves that many clients on few keys, through all nodes at once, break neither the order of plain
# writes nor what contexts cover, while clocks are seconds apart and nodes stand still for longer
# than every timeout, are killed, and lose their links.
name: hot_keys
proves: writes that meet on a hot key keep order and causality, whatever clocks and processes do
duration: 12s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  request_timeout: 500ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  node_settings:
    - {nodes: n1, clock: {offset: -3s}}
    - {nodes: n2, clock: {offset: 2s}}
clients:
  - {name: plain, count: 6, node: any, think_time: {low: 1ms, high: 5ms}, start: 1s, keys: 6, retries: 2, mix: {set: 3, remove: 1, read: 1, get: 2}}
  - {name: causal, count: 4, node: any, think_time: {low: 1ms, high: 5ms}, start: 1s, keys: 6, key_prefix: "c:", context: last, mix: {put: 3, delete: 1, read: 1, set: 1}}
faults:
  - {at: 2s, for: 9s, kind: random, kinds: [pause, crash, clock_step, cut], every: 300ms..900ms, lasting: 100ms..3s}
