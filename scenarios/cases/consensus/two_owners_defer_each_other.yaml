# Two owners pause for less than a round trip, so the later one must yield.
# proof: engine/node/coordinator/proposal.c
# - yielded + prng_between
# + prng_between
name: two_owners_defer_each_other
seed_offset: 372543
duration: 5s
cluster:
  nodes: 5
  founders: 3
  keyspace: {n: 2, linearizable: true}
  partitions: 1
  request_timeout: 200ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 516ms
  reconnect_after: 50ms
  anti_entropy_interval: 2s
  read_repair: false
  limits: {}
  clock: {offset: -204ms}
  node_settings:
    - {nodes: random, clock: {offset: 5s}}
  store: {log_segment: 256KiB}
network: {connection_timeout: 500ms, link: {latency: {low: 200us, high: 8ms}}}
disk:
  sync_latency: {low: 3ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: client, count: 6, keys: 2}
operations:
  - {at: 1556530105ns, client: client5, node: n1, watch: k0, size: 16, ttl: 393ms}
  - {at: 2677424174ns, client: client2, node: n1, remove: k0}
  - {at: 2724636047ns, client: client2, node: n1, setnx: k0, size: 16, ttl: 338ms}
  - {at: 2804134721ns, client: client1, node: n1, watch: k0}
  - {at: 2831820988ns, client: client5, node: n1, setnx: k0, size: 16, ttl: 213ms}
faults:
  - {at: 2722ms, kind: disk_wipe, nodes: marked, for: 10ms, when: {mark: ballot_promised}}
expect: {availability: checked,
         activity: off}
