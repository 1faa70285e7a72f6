# Nothing goes wrong. Two clients send every command to keys of their own, through any node, and
# each reply must be that of a single Redis server. Others race for a few counters and locks.
name: like_redis
proves: a healthy cluster answers like Redis, increments take turns, and one client wins SET NX
duration: 5s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2}
  request_timeout: 300ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
clients:
  - name: alone
    node: any
    rate: 200
    in_flight: 1
    start: 500ms
    keys: 6
    ttl: 20ms..500ms
    mix: {get: 4, pttl: 2, set: 1, reset: 2, remove: 1, incr: 3, decr: 1, expire: 2, persist: 2,
          setnx: 1, setxx: 1, getset: 1, getdel: 1, multi: 1, batch: 1}
  - name: speller
    node: any
    rate: 300
    in_flight: 1
    start: 500ms
    key_prefix: s
    keys: 4
    ttl: 30ms..500ms
    ttl_form: any
    expire_if: any
    mix: {get: 2, pttl: 6, set: 1, reset: 2, remove: 1, incr: 1, expire: 4, persist: 1, setnx: 1,
          getset: 1, keepttl: 2, getex: 2, getpersist: 1, multi: 3, batch: 1}
  - {name: counter, count: 4, rate: 200, start: 1s, key_prefix: c, keys: 1, mix: {incr: 9, get: 1}}
  - {name: locker, count: 4, think_time: {low: 40ms}, start: 1100ms, key_prefix: l, keys: 100, distribution: sequential, mix: {setnx: 1}}
expect:
  figures:
    - {figure: replies_modelled, at_least: 1700}
    - {figure: availability_permille, at_least: 1000}
    - {figure: writes_declined, clients: locker, at_least: 200}
