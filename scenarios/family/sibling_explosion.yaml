# Riak: two clients took turns in writing a key, each with the context of its own last write. A
# version vector could not say which siblings such a context had seen, so all of them stayed, and
# the key grew with every write. https://github.com/basho/riak_kv/pull/746
# Dunlin: each sibling has a dot of its own. A client's write takes the place of its last one.
name: sibling_explosion
proves: clients that write in turn leave one sibling each
duration: 4s
cluster:
  nodes: 3
clients:
  - {name: writer, count: 2, in_flight: 1, rate: 100, keys: 1, context: last, mix: {put: 1}}
expect:
  figures:
    - {figure: writes, at_least: 50}
    - {figure: siblings_at_end_max, at_most: 2}
