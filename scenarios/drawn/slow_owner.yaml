# One node is slow for long enough to be passed over, and returns while all nodes count on a few
# keys. Another fault may come in between, at the next owner or at the slow node itself.
name: slow_owner
proves: updates stay serial and available while a slow owner steps back and returns
duration: 8s
cluster:
  nodes: {between: 3..5}
  keyspace: {n: 3, r: 2, w: 2, sloppy: {one_of: [true, false]}}
  request_timeout: {between: 400ms..1s}
  hedge_after: {one_of: [~, 0, 10ms]}
  gossip_interval: 100ms
  suspect_after: {between: 300ms..600ms}
  read_repair: {one_of: [true, false]}
network:
  link: {latency: {one_of: [~, {low: {between: 1ms..30ms}}, {low: 100us, high: {between: 1ms..30ms}}]}}
clients:
  - {name: sessions, count: 4, node: any, rate: 60, start: 500ms, stop: 4s, key_prefix: s, value_size: 1000, mix: {set: 3, get: 1}}
  - {name: count, count: 8, node: any, rate: 200, start: 500ms, key_prefix: c, keys: 5, mix: {incr: 1}}
faults:
  - at: 700ms
    for: {between: 1s..3s}
    <<:
      one_of:
        - {kind: link, from: "pick:1", to: all, link: {bandwidth: {between: 4KiB..20KiB}}}
        - {kind: link, from: all, to: "pick:1", one_way: true, link: {latency: {low: 150ms}}}
        - {kind: link, from: "pick:1", to: "pick:2", link: {latency: {low: 100ms}}}
        - {kind: slow, nodes: "pick:1", step_cost: {low: 5ms, high: 20ms}}
  - one_of:
      - ~
      - {at: {between: 3s..6s}, for: {between: 50ms..1s}, kind: {one_of: [pause, crash, stop]}, nodes: random}
