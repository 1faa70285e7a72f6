# Increments, deadlines, transactions and reads of ordinary keys wait behind other commands on their
# connection, and share a round with them. A read must get the value from that round.
# proof: engine/node/client/session/write_chain.c
# - step = operation_read_step(operation);
# + step = {.verb = STEP_READ};
name: pipelined_reads_share_a_round
duration: 5s
cluster:
  nodes: 4
  request_timeout: 500ms
clients:
  - {name: counting, count: 3, node: any, think_time: 1ms..30ms, key_prefix: "n:", keys: 3,
     pipelined: true, ttl: 1h, mix: {incr: 4, multi: 2, get: 3, pttl: 1}}
  - {name: sessions, count: 3, node: any, think_time: 1ms..30ms, key_prefix: "s:", keys: 3,
     pipelined: true, value_size: 64, ttl: 50ms..2s, mix: {set: 2, expire: 2, remove: 1, get: 4}}
faults:
  - {at: 1s, for: 3s, kind: random, every: 600ms, lasting: 300ms, kinds: [crash, pause, cut]}
expect: {marks: [pipelined_writes_merged, pipelined_read_shares]}
