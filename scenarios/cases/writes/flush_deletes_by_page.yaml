# Flushes delete pages of keys, also through nodes that are no replicas, while replicas pause and
# crash. A page must not be acknowledged before all its replicas have it.
# proof: engine/node/coordinator/delete_page.c
# - } else if (request->page.awaited == 0) {
# + } else {
name: flush_deletes_by_page
duration: 6s
cluster:
  nodes: 5
  partitions: 16
  request_timeout: 400ms
clients:
  - {name: writer, count: 3, node: any, rate: 400, keys: 200, mix: {set: 4, get: 1}}
  - {name: flusher, node: any, rate: 5, keys: 1, mix: {flush: 1}}
faults:
  - {at: 1s, for: 2s, kind: random, every: 500ms, lasting: 150ms, kinds: [pause, crash, cut]}
  - {at: 3500ms, for: 2s, kind: disk, nodes: n2, disk: {sync_latency: {low: 150ms}}}
expect: {marks: [page_deleted, page_forwarded, page_failed]}
