# The answers of n1 come late, so n2 takes it for silent and forwards the next write to n3. That one
# refuses, here for lack of space. The write must then go to n1 after all, and succeed.
name: forwarded_write_needs_a_silent_replica
duration: 2s
cluster:
  nodes: 3
  partitions: 4
  keyspace: {n: 2, r: 1, w: 1, sloppy: false}
  request_timeout: 1s
  hedge_after: 10ms
clients:
  - {name: client, count: 2}
operations:
  - {at: 500ms, client: client1, node: n2, set: k0, reply: ok}
  - {at: 1100ms, client: client1, node: n2, set: k0, reply: ok}
  - {at: 1200ms, client: client2, node: n2, set: k0, reply: ok}
faults:
  - {at: 600ms, for: 1s, kind: disk, nodes: n3, disk: {capacity: 4KiB, reports_free_space: true}}
  - at: 1s
    for: 600ms
    kind: link
    from: n1
    to: n2
    one_way: true
    link: {latency: {low: 300ms}}
expect:
  activity: off
  marks: [forward_hedged, hedged_copy_failed]
reaches:
  - {figure: writes, at_least: 3}
