# A web application keeps its sessions here: a login sets one, each request reads it and extends it,
# and a logout deletes it. One clock runs ahead, one jumps back, and a node is killed.
name: sessions
proves: sessions end when they are due or deleted, never earlier, and their space comes back
duration: 10s
cluster:
  partitions: 64
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 300ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
  node_settings:
    - {nodes: n1, clock: {offset: 400ms}}
clients:
  - name: web
    count: 4
    node: any
    rate: 160
    start: 500ms
    key_prefix: "session:"
    keys: 40
    ttl: 300ms..2s
    mix: {setnx: 2, set: 1, get: 6, expire: 4, pttl: 1, remove: 1}
  # These never come back, so their sessions expire on every seed.
  - name: visitor
    rate: 20
    gaps: even
    start: 500ms
    stop: 2500ms
    key_prefix: "visit:"
    keys: 200
    ttl: 300ms..2s
    mix: {set: 1}
faults:
  - {at: 3s..4s, for: 1s, kind: crash, how: kill, nodes: random}
  - {at: 6s, kind: clock_step, nodes: n2, by: -3s}
expect:
  figures:
    - {figure: replies_modelled, at_least: 200}
    - {figure: expired_removed, at_least: 10}
