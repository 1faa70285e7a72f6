# n2 and n4 were restarted, so they wait for the dead leaver n1 and refuse to compare its
# partitions. n3 loses its disk meanwhile. k2 lies on n2, n3 and n6, and is read from all three.
name: refill_beside_a_leaver
proves: the wait for a dead leaver holds up no partition that it does not own
duration: 8s
cluster:
  nodes: 6
  partitions: 32
  keyspace: {n: 3, r: 3, w: 2, sloppy: false}
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  anti_entropy_interval: 500ms
  store: {sync: interval}
clients:
  - {name: client}
operations:
  - {at: 200ms, client: client1, node: n2, set: k2}
  - {at: 7s, client: client1, node: n2, get: k2}
faults:
  - {at: 2s, kind: crash, nodes: n1}
  - {at: 2500ms, kind: crash, for: 100ms, nodes: n2}
  - {at: 2700ms, kind: crash, for: 100ms, nodes: n4}
  - {at: 3s, kind: leave, nodes: n1}
  - {at: 5s, kind: disk_wipe, for: 100ms, nodes: n3}
expect: {availability: measured, figures: [{figure: reads_failed, at_most: 0}]}
