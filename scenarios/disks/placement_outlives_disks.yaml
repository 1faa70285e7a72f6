# The cluster is born on the token ring, as all were before release 0.3, and then gets settings that
# would balance a new one. All nodes but n1 lose their disks, meet each other, and are written to
# while n1 is down. With n = 1 every write has one copy, so none may be made on a wrong owner.
name: placement_outlives_disks
proves: nodes with empty disks take over the placement of their cluster, and misplace no write
duration: 10s
converge_within: 60s
cluster:
  nodes: 5
  placement: ring
  keyspace: {n: {one_of: [1, 2, 3]}, r: 1, w: 1, sloppy: false}
  store: {sync: always}
  anti_entropy_interval: 1s
clients:
  - {name: early, count: 2, node: any, rate: 200, start: 300ms, stop: 900ms, keys: 100, mix: {set: 1}}
  - {name: late, count: 4, nodes: "n2..n5", node: any, rate: 200, start: 4500ms, key_prefix: l, keys: 1000, distribution: sequential, mix: {set: 1}}
faults:
  - {at: 1s, for: 200ms, kind: settings, nodes: all, cluster: {placement: balanced}}
  - {at: 2500ms, for: 4s, kind: crash, nodes: n1}
  - {at: 3s, for: 500ms, kind: disk_wipe, nodes: "n2..n5"}
expect:
  figures:
    - {figure: writes, clients: late, at_least: 600}
