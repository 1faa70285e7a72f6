# A client gives up a flush of many keys, and others write while it goes on. The flush must not
# delete what they write.
# proof: engine/node/listing/key_flush.c
# - if (!cluster_allows(node, PROTOCOL_DEFAULTS))
# + if (true)
name: flush_deletes_later_writes
duration: 4s
cluster:
  nodes: 3
  partitions: 16
  request_timeout: 300ms
network: {link: {latency: {low: 10ms}}}
clients:
  - {name: old, count: 1, key_prefix: "old:", keys: 16000, stored: true, timeout: 200ms}
  - {name: new, count: 4, key_prefix: "new:", keys: 4}
operations:
  - {at: 1s, client: old1, flush: "old:0"}
  - {at: 1500ms, client: new1, set: "new:0"}
  - {at: 1500ms, client: new2, set: "new:1"}
  - {at: 1500ms, client: new3, set: "new:2"}
  - {at: 1500ms, client: new4, set: "new:3"}
  - {at: 3500ms, client: new1, get: "new:0"}
  - {at: 3500ms, client: new2, get: "new:1"}
  - {at: 3500ms, client: new3, get: "new:2"}
  - {at: 3500ms, client: new4, get: "new:3"}
expect: {activity: off, marks: [listed_key_spared]}
