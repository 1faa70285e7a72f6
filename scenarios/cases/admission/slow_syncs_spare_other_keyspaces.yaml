# Writes that wait for slow syncs are all late. If they shared their credit with writes that need no
# sync, those would wait or be refused.
# proof: engine/node/coordinator/admission/admission.c
# - (uint32_t)(keyspace - node->keyspaces);
# + 0 * (uint32_t)(keyspace - node->keyspaces);
name: slow_syncs_spare_other_keyspaces
seed_offset: 1
duration: 20s
cluster: {nodes: 3, partitions: 64, keyspaces: [{name: slow, prefix: "s:", n: 3, r: 2, w: 2, dw: 2}], keyspace: {dw: 0}}
disk: {sync_latency: 600ms}
clients:
  - {name: slow, count: 4, nodes: n1 n2, node: any, start: 8s, rate: 300, key_prefix: "s:", keys: 100000, mix: {set: 1}}
  - {name: healthy, count: 4, nodes: n1 n2, node: any, start: 8s, rate: 50, keys: 100000, mix: {set: 1}}
expect:
  figures:
    - {figure: writes_refused, at_most: 0}
    - {figure: writes, at_least: 4000}
    - {figure: write_microseconds_p99, clients: healthy, at_most: 10000}
