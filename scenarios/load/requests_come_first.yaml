# Proves that a node which gets back what its disk has lost answers quickly meanwhile. Each link
# carries 20 MiB a second. The node lacks 45 MiB, and every read through it waits for another node's
# answer, on the link by which the repairs come. Without a limit they would fill it, and reads take
# 50 ms and more.
name: requests_come_first
proves: while a node is brought up to date, requests do not wait behind what it gets
duration: 14s
cluster:
  nodes: 3
  partitions: 64
  limits: {repair_rate: 4MiB}
network: {link: {latency: {low: 200us}, bandwidth: 20MiB}}
clients:
  - {name: writer, count: 16, rate: 1000, stop: 5s, keys: 3000, key_prefix: "w:", value_size: 16384, mix: {set: 1}}
  # With pools, bursts of reads would queue behind each other on the link, even without repairs.
  - {name: reader, count: 4, in_flight: 1, rate: 500, start: 6s, stop: 9s, keys: 3000, key_prefix: "w:", nodes: n3, mix: {read: 1}}
faults:
  - {at: 5500ms, for: 400ms, kind: disk_wipe, nodes: n3}
expect:
  figures:
    - {figure: read_attempt_microseconds_p99, at_most: 6000, clients: reader}
    - {figure: tree_keys_synced, at_least: 2000}
