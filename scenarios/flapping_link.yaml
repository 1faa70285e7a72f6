# Proves that a link which comes and goes several times a second, with lost connections, stalls and
# segments cut anywhere, makes no request lie and leaves the replicas in agreement.
name: flapping_link
proves: a flapping link loses nothing
duration: 12s
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
network:
  connection_timeout: 1s
  link: {latency: {kind: uniform, low: 100us, high: 2ms}, segment: 200, stall_chance: 1/2000, stall: {kind: uniform, low: 1ms, high: 100ms}}
clients:
  - {name: client, count: 3, node: any, rate: 40, in_flight: 2, start: 1s, keys: 20, mix: {read: 2, put: 3, delete: 1}}
faults:
  - {at: 2s..3s, for: 7s, kind: flap, from: "pick:1", to: "pick:2", period: 100ms..2s}
  - {at: 3s..4s, for: 5s, kind: flap, from: "pick:3", to: "pick:1 pick:4", period: 500ms..4s, one_way: true}
  - {at: 4s..9s, kind: cut, from: "pick:2", to: all}
  - {at: 8s..9s, for: 300ms, kind: link, from: "pick:4", to: all, link: {loss: 9/10}}
  - {at: 5s, for: 3s, kind: link, from: "pick:4", to: all, link: {loss: 1/500, latency: {kind: pareto, low: 200us, high: 300ms, shape_hundredths: 110}}}
