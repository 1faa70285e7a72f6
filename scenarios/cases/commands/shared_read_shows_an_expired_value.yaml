# A pipelined GET that shared an update's round went by the clock of the key's owner. So n1, whose
# clock is ahead, showed values that it took for expired in any other read.
# proof: engine/node/client/session/write_chain.c
# - if (is_expired_for(held, &division->before, division->now))
# + if (is_expired_for(held, &division->before, (struct wall_time){0}))
name: shared_read_shows_an_expired_value
duration: 2s
cluster:
  nodes: 3
  node_settings: [{nodes: n1, clock: {offset: 2s}}]
clients:
  - {name: writer, count: 1, nodes: n2, rate: 20, keys: 8, ttl: 1s, mix: {set: 1}}
  - {name: reader, count: 1, nodes: n1, rate: 20, keys: 8, pipelined: true, mix: {get: 9, set: 1}}
expect: {marks: [pipelined_read_shares]}
