# Without a cache, a page of a scan needed more reads of a slow disk than fit into request_timeout.
name: scan_on_a_slow_disk
duration: 9204ms
converge_within: 4m
seed_offset: 94
cluster:
  nodes: 3
  partitions: 1
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 100ms
  request_timeout: 200ms
  read_repair: false
  handoff_interval: 1s
  anti_entropy_interval: 500ms
  store: {memtable: 1, cache: 1, block: 32, table: 32KiB, log_segment: 16KiB, compression: none}
  keyspaces:
    - name: second
      prefix: k1
      n: 1
      r: 1
      w: 1
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
      siblings: error
network: {link: {latency: {low: 300us}}}
disk: {sync_latency: {low: 11680us}, read_latency: {low: 16ms}, write_latency: {low: 6160us}}
clients:
  - {name: client, count: 1, keys: 2000}
  - {name: flow, count: 1, key_prefix: kf}
operations:
  - {at: 9s, client: flow1, set: kf27}
  - {at: 9130ms, client: client1, node: n2, delete: k721}
  - {at: 9200ms, client: client1, scan: k721}
faults:
  - {at: 9200ms, kind: audit, operation: remove}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
