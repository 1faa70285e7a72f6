# Do we lose updates when clients read a value, change it and write it back?
#
# Not with DGET and DSET (read, put): a write replaces only what its client has seen. With GET and
# SET the last write wins, and a network partition discards all that one side did. Larger quorums
# make that rarer, but two clients can still read the same value. `application: cart` makes every
# write follow a read.
#
# To see it fail, change `mix: {read: 1, put: 1}` to `mix: {get: 1, set: 1}`.
name: lost_updates
proves: no acknowledged update is discarded, though both sides of a partition write one key
duration: 12s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
clients:
  - {name: editor, application: cart, count: 3, rate: 15, start: 1s, keys: 1, mix: {read: 1, put: 1}}
faults:
  - {at: 3s, for: 6s, kind: partition, groups: [n1, rest]}
expect:
  lost_concurrency: checked
