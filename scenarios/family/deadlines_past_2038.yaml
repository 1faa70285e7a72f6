# Cassandra: the time of expiry was a signed 32-bit count of seconds. From 2018 on, a TTL of 20
# years overflowed it, so the value expired at once and the next compaction removed it.
# https://issues.apache.org/jira/browse/CASSANDRA-14092
# Dunlin: a deadline has 64 bits of milliseconds. Here the clocks begin two seconds before 32 bits
# of seconds overflow, and one deadline lies past 2106, when unsigned ones do.
name: deadlines_past_2038
proves: deadlines beyond 2038 and 2106 are kept exactly, through flushes and a restart
duration: 10s
cluster:
  nodes: 3
  request_timeout: 200ms
  anti_entropy_interval: 300ms
  clock: {offset: 380258045s}
  store: {memtable: 4KiB}
clients:
  - {name: user, keys: 4}
operations:
  - {at: 500ms, client: user1, set: k0, ttl: 7300 days, size: 3KiB, reply: ok}
  - {at: 600ms, client: user1, set: k1, ttl: 3s, size: 3KiB, reply: ok}
  - {at: 700ms, client: user1, incr: k2, reply: 1}
  - {at: 800ms, client: user1, expire: k2, ttl: 36500 days, reply: ok}
  - {at: 900ms, client: user1, set: k3, size: 4KiB, reply: ok}
  - {at: 1s, client: user1, get: k1, reply: value}
  - {at: 3s, client: user1, get: k1, reply: value}
  - {at: 4s, client: user1, get: k1, reply: nil}
  - {at: 9s, client: user1, get: k0, reply: value}
  - {at: 9s, client: user1, pttl: k0, reply: 630719991000..630719992000}
  - {at: 9s, client: user1, incr: k2, reply: 2}
  - {at: 9s, client: user1, pttl: k2, reply: 3153599991000..3153599992000}
faults:
  - {at: 5s, for: 500ms, kind: stop, nodes: all}
expect:
  figures:
    - {figure: flushes, at_least: 3}
    - {figure: expired_removed, at_least: 1}
