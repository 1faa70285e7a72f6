# Proves that a write goes to every owner and not only to the W that it waits for: nothing repairs
# here, no read, no tree and no hint, so an owner that was left out never gets the write. The run
# does not ask for agreement, because nothing would bring it about. The plain writes meet, so some
# owners hold a newer one first, and must be given the older one all the same.
name: writes_reach_all
proves: in a healthy cluster every owner gets every write directly
duration: 10s
converge_within: 2s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 4, r: 1, w: 2}
  read_repair: false
  handoff_interval: 0
  anti_entropy_interval: 0
clients:
  - {name: causal, count: 2, node: any, rate: 60, start: 2s, keys: 60, mix: {read: 1, put: 3, delete: 1}}
  - {name: plain, count: 4, node: any, rate: 200, start: 2s, keys: 3, key_prefix: "plain:", mix: {get: 1, set: 3, remove: 1}}
expect:
  convergence: off
  figures:
    - {figure: availability_permille, at_least: 1000}
    - {figure: hints_stored, at_most: 0}
