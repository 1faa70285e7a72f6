# Made by dunlin-sim shrink from scenarios/leaver_and_its_hints.yaml, seed 7. It failed by
# lost_writes: write #1 to k314 was acknowledged at 1.302535 s and is gone, and nothing superseded
# it
name: leaver_hints_not_made_up
duration: 3365ms
cluster:
  nodes: 5
  founders: 4
  keyspace: {sloppy: true, n: 2, r: 1, w: 2}
  partitions: 1
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  anti_entropy_interval: 30s
  read_repair: false
  store:
    sync: never
    sync_interval: 1s
    memtable: 4KiB
    block: 1KiB
    cache: 16KiB
    log_segment: 16KiB
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: loyal, count: 2, keys: 1000}
operations:
  - {at: 1300ms, client: loyal1, set: k314, size: 1600}
faults:
  - {at: 100ms, kind: disk_snapshot, nodes: n2, for: 10ms}
  - {at: 500ms, kind: partition, for: 810ms, groups: ["n1 n2 loyal1", "n3 n4 n5"]}
  - {at: 1304ms, kind: stop, nodes: n1, for: 2061ms}
  - {at: 2s, kind: leave, nodes: n1}
  - {at: 2800ms, kind: bad_sector, nodes: n2}
expect: {activity: measured, availability: measured}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 9
