# How far can a user exceed a rate limit during a network partition?
#
# With majority quorums only one side can count a user's requests, and the other side gets errors.
# With R = W = 1 both sides count, and each admits up to the limit.
#
# To see it fail, change `r: 2, w: 2` to `r: 1, w: 1`.
name: rate_limiter_in_a_partition
proves: a limit of 50 requests in 10 s is exceeded by 5 at most
duration: 20s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2}
clients:
  - &gateway {name: west, nodes: n1 n2, application: rate_limit, limit: 50, window: 10s, count: 2,
              rate: 30, start: 1s, key_prefix: "rate:", keys: 2}
  - {<<: *gateway, name: east, nodes: n3}
faults:
  - {at: 6s, for: 14s, kind: partition, groups: [n1 n2 west, n3 east]}
expect:
  figures: [{figure: rate_limit_overshoot_max, at_most: 5}]
