# Proves that a deleted key stays deleted while only one replica has collected its tombstone. That
# replica is cut off in the same step, is asked for the key at once, and then loses its power before
# the removal is synced.
name: cut_off_while_collecting
proves: a key stays deleted when the first replica to collect its tombstone is cut off and restarts
duration: 8s
converge_within: 60s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, r: 1, w: 3, sloppy: false, dw: 0}
  request_timeout: 200ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
  store: {sync: never, log_segment: 64KiB}
clients:
  - {name: user, count: 1, keys: 1, retries: 1, failover: false}
operations:
  - {at: 500ms, client: user1, set: k0}
  - {at: 600ms, client: user1, remove: k0}
  - {when: {mark: tombstone_collected}, client: user1, node: marked, get: k0}
  - {when: {mark: restarted, delay: 2s}, client: user1, node: marked, get: k0}
faults:
  - {when: {mark: tombstone_collected}, for: 3s, kind: partition, groups: [marked, rest]}
  - {when: {mark: tombstone_collected, delay: 50ms}, for: 100ms, kind: crash, how: power, nodes: marked}
expect:
  figures:
    - {figure: faults_without_effect, at_most: 0}
    - {figure: reads, at_least: 2}
