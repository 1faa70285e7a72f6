# ScyllaDB: a node that had not heard of new owners went on writing to the old ones. They took it,
# and reads asked the new ones. Since then replicas refuse what an older version of the topology
# has planned. https://github.com/scylladb/scylladb/pull/13884
# Dunlin: each request names its map, and a replica refuses one from before its partition's owners
# changed. n4 is away while it is given up, and meets n2 again while the partitions change hands.
# Its requests are quick then, and the new map takes long to come.
name: stale_coordinator
proves: no write counts that a coordinator has planned by old owners
duration: 9s
cluster:
  nodes: 4
  keyspace: {sloppy: false}
  partitions: 16
  gossip_interval: 400ms
  suspect_after: 900ms
  dead_after: 300ms
  anti_entropy_interval: 500ms
  handoff_interval: 0
  request_timeout: 300ms
  read_repair: false
clients:
  - {name: writer, count: 20, nodes: n4, failover: false, rate: 20, start: 6s, keys: 40, timeout: 5s, mix: {put: 1}}
  - {name: early, nodes: n1, rate: 50, start: 200ms, stop: 450ms, keys: 40, mix: {put: 1}}
  - {name: reader, count: 10, nodes: "n1 n3", rate: 100, start: 6s, keys: 40, mix: {read: 1}}
faults:
  - at: 500ms
    kind: link
    from: n4
    to: "n1 n2 n3"
    link:
      latency: {low: 100ms, high: 200ms}
      messages: [{kinds: write write_reply read read_reply put put_reply, latency: {low: 1ms, high: 5ms}}]
  - {at: 1s, for: 5100ms..6500ms, kind: partition, groups: ["n4 writer", rest]}
  - {at: 1s, for: 8s, kind: partition, groups: [n4, "n1 n3"]}
  - {at: 5800ms, kind: leave, nodes: n4}
expect: {stale_reads: checked}
