# Bit rot in a table uncovers an older cluster map. The founder must take no write by that map
# before it has met a member, because a read at the new replica would miss the write.
# proof: engine/node/peers/gate.c
# - && !has_unchecked_map(node)
name: read_misses_a_write_of_a_rotten_founder
seed_offset: 3
duration: 2708ms
converge_within: 200760ms
cluster:
  nodes: 2
  founders: 1
  keyspace: {n: 1, r: 1, w: 1, sloppy: false, dw: 0}
  node_settings:
    # At version 8 the files have the bytes that the rot was drawn for.
    - {nodes: all, old_program: true}
    - {nodes: n2, clock: {offset: "-400 days"}}
  partitions: 2
  request_timeout: 115ms
  gossip_interval: 59ms
  suspect_after: 235ms
  dead_after: 561ms
  reconnect_after: 55ms
  handoff_interval: 141ms
  anti_entropy_interval: 346ms
  read_repair: true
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
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {link: {latency: {low: 40ms}}, host_bandwidth: 0}
disk:
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
  write_latency: {low: 50us}
clients:
  - {name: client, count: 1}
operations:
  - {at: 2370ms, client: client1, read: k20}
  - {at: 2390ms, client: client1, put: k20}
  - {at: 2400ms, client: client1, node: n2, read: k20}
faults:
  - {at: 16ms, kind: stop, nodes: "n1 n2", for: 10ms}
  - {at: 28ms, kind: bit_rot, nodes: n1}
  - {at: 30ms, kind: join, nodes: n2}
  - {at: 1959ms, kind: stop, nodes: "n1 n2", for: 100ms}
  - {at: 2061ms, kind: crash, nodes: "n1 n2", for: 1ms, how: power}
  - {at: 2370ms, kind: crash, nodes: n1, for: 10ms, how: power, when: {mark: paxos_proposal_lost}}
expect: {activity: off, figures: [{figure: writes, at_most: 0}]}
reaches:
  - {figure: reads_failed, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
