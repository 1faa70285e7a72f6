# Made from scenarios/disks/single_copy.yaml.
# proof: engine/store/read/store_read.c
# - for (uint32_t i = view->frozen_count; found == LOOKUP_UNKNOWN && i-- > 0;)
# + for (uint32_t i = view->frozen_count; found == LOOKUP_UNKNOWN && i-- > 1;)
name: memtable_frozen_forgotten
duration: 1800ms
converge_within: 60s
cluster: {nodes: 1, store: {sync: always, memtable: 1024, cache: 4096}}
disk: {write_latency: {low: 6ms}, sync_latency: {low: 100ms}, read_latency: {low: 100us}}
clients:
  - {name: plain, count: 1, key_prefix: "p:"}
operations:
  - {at: 1400ms, client: plain1, set: "p:3", size: 800}
  - {at: 1600ms, client: plain1, remove: "p:13"}
  - {at: 1600ms, client: plain1, get: "p:3"}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
expect: {marks: [delete_minted]}
