# scripts/checks/check-metrics works out every metric of these clients again. It takes the last read
# of a key for its final value, and needs exact clocks and no deletes among the keys that are read.
name: any_application
proves: Carts, counters, rate limits, locks and sessions keep the guarantees, and are measured right.
duration: 7s
cluster:
  nodes: {between: 3..5}
  keyspace: {n: 3, r: {between: 1..2}, w: {between: 1..2}, sloppy: {one_of: [true, false]}}
  request_timeout: 300ms
  gossip_interval: 100ms
  suspect_after: 300ms
  handoff_interval: 200ms
clients:
  - {name: plain, count: 3, keys: 3, stop: 3s, mix: {get: 2, set: 1}, rate: 60,
     node: {one_of: [sticky, any]}, retries: {between: 0..2}, in_flight: {one_of: [~, 1, 4]},
     gaps: {one_of: [even, random]}}
  - {name: cart, application: cart, key_prefix: "k:cart", count: 3, keys: 2, rate: 40, stop: 3s,
     retries: {between: 0..1}, mix: {one_of: [{read: 1, put: 1}, {get: 1, set: 1}]}}
  - {name: counter, key_prefix: count, count: 3, keys: 2, rate: 60, stop: 3s,
     node: {one_of: [sticky, any]}, mix: {incr: 1, get: 1}}
  - {name: limited, application: rate_limit, limit: {between: 3..12}, window: 1s, key_prefix: rate,
     count: 3, keys: 2, rate: 60, stop: 3s}
  - {name: lock, application: lock, ttl: 600ms, hold: {between: 50ms..200ms}, key_prefix: lock,
     count: 3, keys: 1, think_time: 40ms, stop: 3s}
  - {name: session, application: session, ttl: {between: 300ms..2s}, key_prefix: session, count: 3,
     keys: 4, rate: 60, node: any, stop: 3s}
  - {name: last_plain, keys: 3, start: 6s, rate: 8, gaps: even, distribution: sequential,
     mix: {read: 1}, request: {r: 3}}
  - {name: last_cart, key_prefix: "k:cart", keys: 2, start: 6s, rate: 8, gaps: even,
     distribution: sequential, mix: {read: 1}, request: {r: 3}}
faults:
  - repeat: 0..3
    of:
      at: {between: 500ms..1500ms}
      for: {between: 200ms..1500ms}
      <<:
        one_of:
          - {kind: partition, groups: [random, rest]}
          - {kind: crash, how: kill, nodes: random}
          - {kind: pause, nodes: {one_of: [random, all]}}
        weights: [3, 1, 1]
expect:
  objectives:
    - {requests: reads, within: 2ms, at_least: 0%}
    - {clients: cart, requests: writes, within: 50ms, at_least: 0%}
    - {at_least: 1%}
