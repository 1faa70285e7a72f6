# A replica that has lost its disk votes as if it had never promised.
# proof: engine/node/replica/voting_records.c
# - promises_hear(promises_at(node), ceiling);
# + (void)ceiling;
# scenario: drawn/drawn_consensus by linearizability ballots
name: consensus_lost_disk_votes
seed_offset: 414
duration: 5s
cluster:
  nodes: {between: 3..5}
  founders: {one_of: [~, {between: 3..nodes}]}
  keyspace: {n: {one_of: [3, 3, 3, 2, 4, 5]}, linearizable: true}
  partitions: {one_of: [1, 2, 8]}
  request_timeout: {between: 150ms..400ms}
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: {between: 200ms..600ms}
  reconnect_after: {between: 10ms..50ms}
  anti_entropy_interval: {one_of: [200ms, 2s]}
  read_repair: {one_of: [true, false]}
  limits: {requests: {one_of: [~, ~, 16]}}
  clock: {one_of: [~, {offset: {between: -300ms..300ms}}]}
  node_settings:
    - {one_of: [~, {nodes: random, clock: {offset: {one_of: [-2s, 80ms, 2s, 2m]}}}]}
network:
  connection_timeout: 500ms
  link:
    latency: {low: 200us, high: {between: 1ms..10ms}}
    messages:
      one_of:
        - ~
        - [{kinds: {one_of: [write, write read_reply]},
            latency: {kind: pareto, low: {between: 1ms..10ms}, high: 1s, shape_hundredths: 100}}]
disk: {sync_latency: {low: 500us, high: {between: 1ms..20ms}}}
clients:
  - count: 6
    failover: false
    think_time: {low: 1ms, high: {between: 20ms..100ms}}
    keys: {one_of: [1, 2, 6]}
    value_size: 16
    ttl: {one_of: [~, ~, 20ms..400ms]}
    mix:
      one_of:
        - {get: 6, cas: 4, setnx: 1}
        - {get: 3, incr: 4}
        - {get: 4, setnx: 3, delifeq: 2, remove: 1, watch: 2}
faults:
  - at: 300ms
    for: 4s
    kind: random
    every: {between: 100ms..400ms}
    lasting: {between: 100ms..900ms}
    kinds: {one_of: [[flap], [cut, partition, pause], [flap, crash]]}
  # Those that do not reach the first replica make the second one an owner.
  - one_of:
      - ~
      - {at: {between: 300ms..2s}, for: 2s, kind: partition, groups: ["pick:1", "pick:2"]}
    weights: [1, 2]
  - repeat: 0..8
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
      - {at: {between: 1s..4s}, for: 10ms, kind: disk_wipe, nodes: marked, when: {mark: ballot_promised}}
  - repeat: 0..3
    of: {at: {between: 500ms..3s}, kind: {one_of: [join, leave, reweigh]}, nodes: random}
expect:
  activity: measured
