# Mailgun: a change sent the traffic of all database servers to one, which was overloaded.
# From the summary in https://github.com/danluu/post-mortems
#
# Predicted: a read costs its coordinator two steps and a replica one. Spread out, each node is 60 %
# busy and p99 is below 10 ms. One coordinator would be 120 % busy, so it saturates and the median
# exceeds 50 ms.
#
# Found: the 1,200 reads a second of the prediction saturate the nodes even when spread out. Read
# repair asks all replicas, so a read costs its coordinator three steps and two replicas one each.
# The file now has 800, which makes 67 % and 120 %, and bounds the median.
name: mailgun_one_server
proves: a load that three coordinators carry saturates one
duration: 4s
cluster: {step_cost: 500us}
clients:
  - &app {name: spread, count: 6, rate: 800, stop: 2s, keys: 1000, stored: true, mix: {get: 1}}
  - {<<: *app, name: focused, nodes: n1, start: 2s, stop: 4s}
expect:
  figures:
    - {figure: read_microseconds_p50, clients: spread, at_most: 10000}
    - {figure: read_microseconds_p50, clients: focused, at_least: 50000}
    - {figure: processor_saturated_milliseconds_max, at_least: 1000}
