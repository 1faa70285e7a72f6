# With `siblings: error`, an increment of a key with siblings is answered with that error. As in
# Redis, the other commands of its transaction are done all the same: here the key gets a deadline.
# proof: harness/clients/simulated_client_updates.c
# - bytes_start_with(reply->text, bytes_of_text("SIBLINGS"))
# + false
name: transaction_meets_siblings
duration: 4s
cluster:
  keyspace: {n: 3, r: 2, w: 2, siblings: error, dw: 0}
clients:
  - {name: user, keys: 1, context: none}
operations:
  - {at: 2500ms, client: user1, put: k0}
  - {at: 2600ms, client: user1, put: k0}
  - {at: 2700ms, client: user1, incr: k0, reply: value}
  - {at: 2800ms, client: user1, getset: k0, reply: value}
  - {at: 2900ms, client: user1, multi: k0, ttl: 1h, reply: value}
  - {at: 3s, client: user1, pttl: k0, reply: 3599000..3600000}
