# Nothing fails here. Each node notes its own expiry cutoffs, but replicas remove up to the same one
# before they compare. In trees as small as these, a session may still move a write in flight.
name: healthy_replicas_agree
proves: anti-entropy does not take the removal of expired keys for missed writes
duration: 5m
cluster: {nodes: {one_of: [3, 5]}, partitions: 64, scrub_interval: 0, anti_entropy_interval: 15s}
clients:
  # A key that is written again while only some replicas have removed it does differ afterwards.
  - {name: app, count: 1, node: any, rate: 10, keys: 100000, distribution: sequential,
     value_size: 16, mix: {set: 1}, ttl: 10s}
expect:
  sample_every: 0
  marks: [expiry_cutoff_adopted, session_awaits_changes]
  figures:
    - {figure: expired_removed, at_least: 2000}
    - {figure: tree_keys_synced, at_most: 3}
