# Does an acknowledged write survive when all nodes lose power at once?
#
# By default two replicas sync a write before it is acknowledged. With `dw: 0` they sync a moment
# later, which is quicker, and enough unless they fail together.
#
# To see it fail, change `r: 2, w: 2` to `r: 2, w: 2, dw: 0`.
name: power_cut
proves: a power cut of the whole cluster loses no acknowledged write, and syncs cost less than 10 ms
duration: 8s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2}
disk: {sync_latency: 1ms..3ms, unsynced: lost}
clients:
  - {name: orders, count: 4, rate: 200, start: 1s, stop: 5s, key_prefix: "order:", keys: 10000,
     timeout: 400ms, mix: {set: 1}}
faults:
  - {at: 4500ms..5s, for: 1s, kind: crash, nodes: all, how: power}
expect:
  figures:
    - {figure: writes_lost, at_most: 0}
    - {figure: write_attempt_microseconds_p99, at_most: 10ms}
