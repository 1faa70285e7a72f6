# A member is told of the map that removes it only when the teller has that on disk. Until then its
# requests are refused. Here a sync takes 5 ms, requests go back and forth in a fraction of a
# millisecond, and the clients speak to the members that leave.
name: map_waits_for_the_disk
proves: no request through a leaver fails while the others have a map that it cannot be told yet
duration: 5s
cluster:
  nodes: 6
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 50ms
  suspect_after: 300ms
  request_timeout: 500ms
network: {link: {latency: {low: 10us, high: 60us}}}
disk: {sync_latency: {low: 4ms, high: 5ms}}
clients:
  - {count: 6, nodes: n1 n2 n3 n4, start: 1500ms, rate: 900, keys: 200, mix: {set: 1, get: 1}}
faults:
  - {at: 2s, kind: leave, nodes: n1}
  - {at: 3s, kind: leave, nodes: n2}
  - {at: 4s, kind: leave, nodes: n3}
expect:
  figures:
    - {figure: writes, at_least: 500}
