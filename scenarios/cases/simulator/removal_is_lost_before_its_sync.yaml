# n1 chooses the map that removes n2, and loses power before it has synced it or told anybody. So
# no operator can give that map to n2 when it starts on an empty disk. The removal must end later.
# proof: harness/clients/roll.c
# - roll->removal = roll->version_heard;
# + keep(roll, map);
name: removal_is_lost_before_its_sync
duration: 63299930us
converge_within: 33m
seed_offset: 47
cluster:
  nodes: 2
  keyspace: {n: 1, dw: 0}
  gossip_interval: 50ms
  partitions: 8
  store:
    memtable: 8KiB
    cache: 0
    block: 1KiB
    table: 32KiB
    log_segment: 64KiB
    compression: none
network: {link: {latency: {low: 1ms}}}
disk:
  sync_latency: {low: 50ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: a, count: 3, keys: 20}
operations:
  - {at: 40593600us, client: a2, node: n1, set: k8, size: 200}
faults:
  - {at: 1500ms, kind: leave, nodes: n2}
  - {at: 3300ms, kind: crash, nodes: n1, how: power}
  - {at: 60797300us, kind: disk_wipe, nodes: n2, for: 2500ms}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
