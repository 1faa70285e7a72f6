# Keys of one partition have three copies or four. When partitions move, the owner of the fourth
# copy gets the other keys, too: of these it knows nothing yet, and must not take what it lacks for
# deleted.
name: copies_of_two_kinds_move
proves: an owner of some keys of a partition that gets the others takes none of them for deleted
duration: 8s
cluster:
  nodes: 5
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2}
  keyspaces:
    - {name: four, prefix: "four:", n: 4, r: 2, w: 3}
  request_timeout: 300ms
  anti_entropy_interval: 400ms
clients:
  - {name: three, count: 3, rate: 100, stop: 2s, keys: 300, mix: {set: 3, remove: 1}}
  - {name: four, count: 1, rate: 50, key_prefix: "four:", keys: 100, mix: {set: 3, remove: 1}}
faults:
  - {at: 4s, kind: reweigh, nodes: "random:2"}
