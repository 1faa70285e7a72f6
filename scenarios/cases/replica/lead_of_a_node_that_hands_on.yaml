# n3 owns no copy of c0, and forwards both writes. The first gets its timestamp from the fast clock
# of n1. n3 is killed and cut off from n1, and must remember its clock's offset, or the second write
# gets an older timestamp and loses against the first.
# proof: engine/node/replica/clock_lead.c
# - lead->has_stamped = true;
name: lead_of_a_node_that_hands_on
duration: 5835700us
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: n1, clock: {offset: 20s}}
  store: {log_segment: 256KiB}
clients:
  - {name: writer, count: 1, key_prefix: c}
operations:
  - {at: 4600ms, client: writer1, node: n3, set: c0}
  - {at: 5835500us, client: writer1, node: n3, set: c0}
faults:
  - {at: 3s, kind: crash, nodes: n2, for: 2800ms, how: kill}
  - {at: 4610ms, kind: crash, nodes: n3, for: 10ms, how: kill}
  - {at: 4610ms, kind: partition, for: 1230ms, groups: [n1, "n3 n2"]}
expect: {activity: off, sample_every: 25ms}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
