# Two nodes on old disks acknowledged a write by their old map, and only one of them was still a
# replica.
# proof: harness/judge/claims/claims_copies.c
# - note_astray(claims, stored, changes);
# + ;
name: two_old_disks_take_a_write
duration: 1809200us
converge_within: 8m
cluster:
  nodes: 3
  founders: 2
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  partitions: 4
  gossip_interval: 150ms
  anti_entropy_interval: 700ms
  store: {log_segment: 64KiB}
  keyspaces:
    - name: second
      prefix: k1
      n: 3
      r: 3
      w: 1
      dw: 1
      pr: 0
      pw: 0
      sloppy: false
      strict: false
      siblings: winner
network: {link: {latency: {low: 300us}}}
disk:
  write_latency: {low: 50us}
  unsynced: lost
  sync_latency: {low: 3400ns}
  read_latency: {low: 100us}
clients:
  - {name: flow, count: 1, key_prefix: kf}
operations:
  - {at: 1800ms, client: flow1, setnx: kf60}
faults:
  - {at: 90ms, kind: join, nodes: n3}
  - {at: 110ms, kind: disk_snapshot, nodes: "n1 n2", for: 10ms}
  - at: 1800ms
    kind: crash
    nodes: n2
    for: 100ms
    how: power
    when: {mark: ownership_interrupted}
  - {at: 1790ms, kind: disk_rollback, nodes: "n1 n2", for: 10ms}
  - {at: 1800ms, kind: crash, nodes: n3, for: 2ms, how: power}
  - {at: 1809ms, kind: audit}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 3
