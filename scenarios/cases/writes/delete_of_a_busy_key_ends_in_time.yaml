# Another SET passes each new timestamp of a DEL, so the owner sends it back again and again. Eight
# such round trips take longer than the timeout. Hedges would mostly hide that.
# proof: engine/node/coordinator/client_delete.c
# - return request->put.tries == 0 ||
# + return true ||
name: delete_of_a_busy_key_ends_in_time
duration: 3s
cluster: {nodes: 3, request_timeout: 250ms, hedge_after: 0}
network: {link: {latency: {low: 16ms}}}
clients:
  - {name: writer, count: 6, node: any, rate: 300, start: 1s, keys: 1, mix: {set: 1}}
  - {name: deleter, count: 3, node: any, rate: 10, start: 1s, keys: 1, mix: {remove: 1}}
expect:
  marks: [delete_sent_back]
  figures: [{figure: attempts_succeeded_permille, clients: deleter, at_least: 1000}]
