# n3 starts from an old copy of its disk. n1 tells it so in its WELCOME, but n1's read comes on
# another link and is faster. n3 must not answer it.
name: read_overtakes_the_news_of_an_old_disk
duration: 1333900us
cluster:
  nodes: 3
  partitions: 1
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  reconnect_after: 20ms
  store:
    sync: always
    log_segment: 256KiB
    compression: none
    memtable: 128
    cache: 128
    block: 128
network: {link: {latency: {low: 1ms, high: 20ms}}}
clients:
  - {name: w, count: 1, keys: 1}
  - {name: r, count: 2, keys: 1}
operations:
  - {at: 1s, client: w1, node: n1, set: k0, size: 7164}
  - {at: 1325600us, client: r2, node: n1, get: k0}
faults:
  - {at: 500ms, kind: disk_snapshot, nodes: n3, for: 100ms}
  - {at: 1250ms, kind: disk_rollback, nodes: n3, for: 10ms}
expect: {activity: off}
disk: {unsynced: lost}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 22
