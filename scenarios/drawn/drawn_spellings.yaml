# Every command as a script, on a hash or on a set, while nodes fail, a disk is lost, keys move and
# backups are made. The oracles are those of the commands on strings.
name: drawn_spellings
proves: scripts, hashes, sets and sorted sets keep the promises of the commands that they stand for
duration: 5s
spelling: {one_of: [scripts, hashes, sets, sorted_sets]}
cluster:
  scripts: true
  nodes: {between: 3..4}
  keyspace: {linearizable: true, atomicity: best_effort}
  keyspaces: [{name: plain, prefix: "plain:"}]
  partitions: 8
  request_timeout: 500ms
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 500ms
  anti_entropy_interval: 500ms
  node_settings:
    - {one_of: [~, {nodes: random, clock: {offset: {one_of: [-2s, -200ms, 200ms, 2s]}}}]}
clients:
  - &all
    count: 4
    node: any
    think_time: 1ms..60ms
    keys: 3
    value_size: {one_of: [16, 16..200, 16..20KiB]}
    ttl: {one_of: [~, 5ms..400ms]}
    ttl_form: any
    expire_if: any
    mix: {get: 5, read: 1, pttl: 1, set: 2, reset: 2, remove: 2, incr: 4, decr: 1, setnx: 2,
          setxx: 1, getset: 1, getdel: 1, cas: 3, delifeq: 1, watch: 2, keepttl: 1, persist: 1,
          expire: 1, multi: 1, batch: 1, getex: 1, getpersist: 1}
  - <<: *all
    count: 2
    key_prefix: "plain:"
    mix: {get: 4, pttl: 1, set: 1, reset: 1, remove: 1, incr: 4, setnx: 2, cas: 1, delifeq: 1,
          multi: 1, batch: 1}
faults:
  - {at: 500ms, for: 4s, kind: random, every: 600ms, lasting: 400ms, kinds: [partition, crash, pause, cut]}
  - one_of:
      - ~
      - {at: {between: 1s..4s}, for: 10ms, kind: disk_wipe, nodes: random}
      - {at: {between: 500ms..3s}, kind: {one_of: [join, leave]}, nodes: random}
      - {at: {between: 1s..4s}, kind: backup, nodes: all}
expect:
  activity: measured
  marks: [update_runs_calls]
