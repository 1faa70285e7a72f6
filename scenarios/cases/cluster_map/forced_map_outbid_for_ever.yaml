# Two emptied voters outbid each other faster than a third could sync a promise, so no map could be
# forced.
# proof: engine/cluster/agreement/agreement_propose.c
# - REST_DOUBLINGS_MAX = 7
# + REST_DOUBLINGS_MAX = 4
# proof: engine/cluster/agreement/agreement_propose.c
# - attempts > REST_DOUBLINGS_MAX / 2 ? attempts : 0
# + 0
name: forced_map_outbid_for_ever
duration: 13410240548ns
converge_within: 33m
seed_offset: 30
cluster:
  nodes: 4
  keyspace: {n: 1, dw: 1}
  partitions: 2
  request_timeout: 5s
  gossip_interval: 100ms
  node_settings:
    - {nodes: n4, disk: {sync_latency: {low: 900ms, high: 1100ms}, unsynced: lost}}
  store: {sync: never, log_segment: 64KiB, compression: none, memtable: 128, cache: 128, block: 128}
  handoff_interval: 1s
network:
  link:
    latency: {low: 300us}
    messages:
      - {kinds: put_reply, latency: {kind: pareto, low: 1ms, high: 5s, shape_hundredths: 100}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
  sync_latency: {low: 19ms}
faults:
  - {at: 3463ms, kind: keyspaces, cluster: {keyspace: {strict: true}}}
  - {at: 5005500001ns, kind: crash, nodes: "n1 n2 n3 n4", for: 175001ns, how: power}
  - {at: 5357925003ns, kind: lose, nodes: "n1 n3"}
expect: {activity: off}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
