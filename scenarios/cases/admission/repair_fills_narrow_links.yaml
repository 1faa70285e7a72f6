# After a long absence, anti-entropy took the narrow links to a node, and a steady load of half the
# capacity was refused. Streams slowed down only for a queue at their own node's disk.
# proof: engine/node/coordinator/admission/admission.c
# - bulk_rate_note_queue(&node->scheduler.bulk);
# + (void)0;
name: repair_fills_narrow_links
seed_offset: 2
duration: 80s
converge_within: 900s
cluster: {nodes: 3}
clients:
  - {count: 6, nodes: n1 n2, start: 2s, rate: 74, keys: 1000000, value_size: 1000, values: random,
     mix: {set: 1}}
faults:
  - {at: 500ms, kind: link, from: all, to: all, link: {bandwidth: 64KiB}}
  - {at: 4s, for: 30s, kind: stop, nodes: n3}
expect:
  availability: measured
  figures: [{figure: writes_refused, at_most: 0}]
