# Replies to other nodes' reads are empty, so a read looks at one replica only.
# proof: engine/node/replica/replica.c
# - .payload = answer->object};
# + };
# scenario: fresh_reads
name: replica_answers_nothing
duration: 939205198ns
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  gossip_interval: 200ms
  anti_entropy_interval: 15s
  request_timeout: 800ms
  store: {sync: always, log_segment: 256KiB, compression: none}
  partitions: 1
clients:
  - {name: client, count: 4, in_flight: 4, keys: 6}
operations:
  - {at: 401600001ns, client: client2, node: n3, put: k3, size: 102400}
  - {at: 405894739ns, client: client1, node: n4, put: k5, size: 102400}
  - {at: 416632872ns, client: client1, node: n3, put: k3, size: 102400}
  - {at: 417040035ns, client: client1, node: n3, put: k3, size: 102400}
  - {at: 440680266ns, client: client4, node: n1, put: k5}
  - {at: 938205198ns, client: client1, node: n4, read: k3}
expect:
  regular_reads: checked
  read_your_writes: checked
  monotonic_reads: checked
  activity: off
  marks: [read_needs_more_room, siblings_merged]
disk: {sync_latency: {low: 2ms}, read_latency: {low: 100us}, write_latency: {low: 50us}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 5}
  - {figure: reads, at_least: 5}
