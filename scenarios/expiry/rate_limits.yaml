# A rate limiter increments a counter and gives it a deadline in one transaction. Owners are killed,
# paused and cut off, often just after they have applied one.
name: rate_limits
proves: a transaction on one key takes effect as a whole and at most once, whichever node dies
duration: 8s
cluster:
  partitions: 64
  nodes: 4
  request_timeout: 300ms
  hedge_after: 10ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
  store: {sync: always}
clients:
  - {name: limiter, count: 4, node: any, rate: 160, start: 500ms, keys: 5, ttl: 100ms..3s, mix: {multi: 6, get: 2, batch: 1}}
  - {name: total, count: 2, node: any, rate: 60, start: 500ms, key_prefix: t, keys: 3, mix: {incr: 1}}
faults:
  - {at: 1s, for: 500ms, kind: crash, how: kill, nodes: marked, when: {mark: update_applied, delay: 1ms}}
  - {at: 2s, for: 500ms, kind: pause, nodes: marked, when: {mark: update_applied, delay: 1ms}}
  - {at: 3s, for: 4s, kind: random, kinds: [crash, pause, partition, cut], every: 500ms, lasting: 400ms}
expect:
  figures:
    - {figure: updates_applied, at_least: 300}
    - {figure: writes_in_doubt, at_least: 1}
