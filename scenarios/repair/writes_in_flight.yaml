# Writes take longer between the nodes than anti-entropy's messages, so leaves differ at every look.
# Keys are deleted too, and each node collects their tombstones at its own time.
# The keys are loaded before the first periodic session.
name: writes_in_flight
proves: large leaves are not repaired for writes in flight, or for collected tombstones
duration: 120s
cluster: {nodes: 3, partitions: 1, scrub_interval: 0, anti_entropy_interval: 8s}
network:
  link: {messages: [{kinds: write, latency: {low: 30ms}}]}
clients:
  - {name: loader, count: 64, preload: true, keys: 2000, value_size: 16}
  - {name: app, count: 8, start: 3s, rate: 30, key_prefix: a, keys: 2000,
     value_size: 16, mix: {set: 1}}
  # A key that is written again while only some replicas have its tombstone does differ afterwards.
  - {name: remover, count: 1, start: 3s, rate: 8, keys: 2000, distribution: sequential,
     mix: {remove: 1}}
expect:
  sample_every: 0
  marks: [session_spares_leaf]
  figures:
    - {figure: tombstones_removed, at_least: 100}
    - {figure: tree_keys_synced, at_most: 4}
