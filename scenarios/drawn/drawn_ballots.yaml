# Clients compete for a few ordinary keys with locks, comparisons and deletes, while owners change,
# nodes restart, a disk is lost, the keys move, or the cluster is upgraded.
name: drawn_ballots
proves: the conditional writes of any key form one sequence, and no rewrite undoes a delete
duration: 5s
spelling: {one_of: [~, scripts, hashes, sets, sorted_sets], weights: [8, 1, 1, 1, 1]}
cluster:
  nodes: {between: 3..5}
  founders: {one_of: [~, {between: 3..nodes}]}
  keyspace:
    one_of:
      - ~
      - {n: {between: 2..5}, r: {between: 1..n}, w: {between: 1..n},
         sloppy: {one_of: [true, false]}}
      - {n: {east: 1, west: 2}, r: local, w: local}
    weights: [4, 3, 1]
  partitions: {one_of: [1, 2, 8]}
  request_timeout: {between: 150ms..400ms}
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: {between: 200ms..600ms}
  reconnect_after: {between: 10ms..50ms}
  handoff_interval: {one_of: [100ms, 1s]}
  anti_entropy_interval: {one_of: [200ms, 2s]}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: n1, datacentre: east}
    - {one_of: [~, {nodes: random, clock: {offset: {one_of: [-2s, 20ms, 2s]}}}], weights: [2, 1]}
    - {one_of: [~, {nodes: all, old_program: true}], weights: [4, 1]}
network:
  connection_timeout: 500ms
  datacentres: [{from: east, to: west, link: {latency: {low: 200us, high: {between: 1ms..10ms}}}}]
  link: {latency: {low: 200us, high: {between: 1ms..10ms}}}
disk: {sync_latency: {low: 500us, high: {between: 1ms..10ms}}}
clients:
  - name: racers
    count: 6
    failover: false
    think_time: {low: 1ms, high: {between: 20ms..100ms}}
    keys: {one_of: [1, 2, 6]}
    value_size: 16
    ttl: {one_of: [~, ~, 20ms..400ms]}
    mix:
      one_of:
        - {get: 1, cas: 4, setnx: 1}
        - {setnx: 3, getdel: 2, getset: 1}
        - {set: 1, remove: 2, setxx: 4, get: 1}
        - {setnx: 2, remove: 3, keepttl: 1}
        - {incr: 4, decr: 1, get: 1}
        - {incr: 4, reset: 1, cas: 1, delifeq: 1, expire: 1, get: 1}
  - one_of:
      - ~
      - {name: locks, application: lock, count: 5, failover: false, key_prefix: "lock:", keys: 2,
         ttl: {between: 300ms..2s}, hold: 10ms, think_time: 5ms..60ms,
         release: {one_of: [~, delifeq]}}
faults:
  - one_of:
      - ~
      - at: 300ms
        for: 4s
        kind: random
        every: {between: 100ms..600ms}
        lasting: {between: 100ms..900ms}
        kinds: {one_of: [[flap], [cut, partition, pause], [flap, crash, stop]]}
    weights: [1, 5]
  - repeat: 0..4
    of:
      at: {between: 300ms..4s}
      for: {between: 5ms..100ms}
      when: {mark: {one_of: [ballot_promised, proposal_prepared, proposal_stored]}}
      <<:
        one_of:
          - {kind: crash, how: {one_of: [kill, power]}, nodes: marked}
          - {kind: pause, nodes: marked}
          - {kind: partition, groups: [marked, rest]}
  - one_of:
      - ~
      - {at: {between: 1s..4s}, for: 10ms, kind: disk_wipe, nodes: marked,
         when: {mark: ballot_promised}}
    weights: [2, 1]
  - repeat: 0..2
    of: {at: {between: 500ms..3s}, kind: {one_of: [join, leave, reweigh]}, nodes: random}
  - {at: {between: 300ms..1s}, for: 50ms, kind: upgrade, nodes: all}
  - {at: {between: 1200ms..2s}, kind: raise_version}
  - {at: 3s, kind: raise_version}
expect:
  activity: measured
