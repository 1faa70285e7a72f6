# Bit rot leaves n1 with an older map. A peer tells it of a newer one, and n1 must acknowledge no
# write until it has that map.
# proof: engine/node/peers/write_floor.c
# - peer->floor_map <= 1 || peer->floor_map <= node->map
# + true
# scenario: cases/peers/read_misses_a_write_of_a_rotten_founder
name: wiped_node_waits_for_the_map
duration: 1593ms
converge_within: 200760ms
seed_offset: 3
cluster:
  nodes: 2
  founders: 1
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: n2, clock: {offset: "-400 days"}}
  partitions: 2
  request_timeout: 115ms
  gossip_interval: 59ms
  store: {sync: always, memtable: 2048, log_segment: 16KiB, cache: 2048}
  keyspaces:
    - name: second
      prefix: k1
      n: 2
      r: 1
      w: 2
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
      siblings: winner
  step_cost: {low: 5us}
network: {link: {latency: {low: 40ms}}}
disk:
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
  write_latency: {low: 50us}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1400ms, client: client1, node: n1, read: k20}
  - {at: 1590ms, client: client1, node: n1, put: k20, size: 100}
faults:
  - {at: 16ms, kind: stop, nodes: "n1 n2", for: 10ms}
  - {at: 28ms, kind: bit_rot, nodes: n1}
  - {at: 30ms, kind: join, nodes: n2}
  - {at: 995ms, kind: stop, nodes: "n1 n2", for: 100ms}
  - {at: 1097ms, kind: crash, nodes: "n1 n2", for: 1ms, how: power}
  - {at: 1410ms, kind: crash, nodes: n1, for: 10ms, how: power, when: {mark: paxos_proposal_lost}}
expect:
  activity: off
  figures:
    - {figure: writes, at_most: 0}
  marks: [paxos_value_adopted, paxos_promise_carries_vote, peer_restart_voids_sessions]
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 6}
