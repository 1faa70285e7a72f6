# A member leaves a sloppy keyspace, so all owners compare. The next owners of its partitions fetch
# its 1,406 keys meanwhile. The links are slow, and no owner is to push these keys beside that.
# A few more are synced if anti-entropy meets writes of the preload.
name: heirs_filled_once
proves: the keys of a leaver travel once, although all owners compare before it goes
duration: 9s
converge_within: 60s
cluster:
  nodes: 4
  partitions: 16
  keyspace: {n: 3, r: 1, w: 3, sloppy: true}
  gossip_interval: 100ms
  anti_entropy_interval: 2s
clients:
  - {count: 16, nodes: "n1..n3", preload: true, keys: 1830, value_size: 400}
faults:
  - {at: 1s, for: 8s, kind: link, from: all, to: all, link: {bandwidth: 100KiB}}
  - {at: 2s..3s, kind: leave, nodes: n4}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 1300, at_most: 1440}
