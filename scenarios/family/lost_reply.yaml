# Riak: a node handed a write to another one, heard nothing for three seconds and handed it to the
# next, and so on. Each of them wrote it, and one write became several siblings.
# https://github.com/basho/riak_kv/issues/1188, https://github.com/basho/riak_kv/issues/1754
# Dunlin: a write with a context goes to another owner only when the first said that it did nothing.
# Otherwise the client is told that it is in doubt. For SET and DEL see write_handed_twice.yaml.
name: lost_reply
proves: a write whose answer is lost is not written twice
duration: 6s
cluster:
  nodes: 4
network:
  link: {latency: {low: 2ms, high: 10ms}}
clients:
  - {name: writer, count: 4, nodes: n4, rate: 200, keys: 40, context: last, mix: {put: 1}}
faults:
  - {repeat: 100, of: {at: 1s..5s, kind: cut, from: n4, to: n1}}
