# Made by dunlin-sim shrink from scenarios/topology/rolling_restart.yaml, seed 1. It failed by
# graceful_stop: n2 was asked to stop at 0.010000 s and still runs 7.001 s later
#
# The bug: A node that is asked to stop waits for a minute, whether it has anything to do or not.
# --- a/engine/node/stopping.c +++ b/engine/node/stopping.c @@ -88,7 +88,7 @@ static void
# begin_drain(struct node *node) { stop_clients(node); say_farewell_in_time(node);
# deadlines_set(&node->deadlines, &node->lifecycle->stop_timer, - instant_after(node->now,
# node->config.request_timeout)); + instant_after(node->now, duration_of_seconds(60))); } static
# void hand_over_for(struct node *node, uint64_t quarters) { @@ -141,7 +141,7 @@ void
# stopping_go_on(struct node *node) { say_farewell_in_time(node); bool idle =
# node->coordinator->requests.under_way == 0 && replica_is_idle(node) && farewell_is_over(node) &&
# !node->identity.is_unsaved; - if (!node->close_began && (idle ||
# node->lifecycle->stop_timer.position == 0)) + if (!node->close_began && idle &&
# node->lifecycle->stop_timer.position == 0) begin_close(node); if (node->close_began &&
# store_is_closed(node->store)) halt(node, bytes_of_text("stopped"));
# proof: engine/node/stopping.c
# - instant_after(node->now, node->config.request_timeout));
# + instant_after(node->now, duration_of_seconds(60)));
# proof: engine/node/stopping.c
# - if (!node->close_began && (idle || node->lifecycle->stop_timer.position == 0))
# + if (!node->close_began && idle && node->lifecycle->stop_timer.position == 0)
# scenario: topology/rolling_restart by graceful_stop
name: stop_takes_a_minute
duration: 11ms
cluster: {nodes: 3, keyspace: {dw: 0}}
clients:
  - {name: loyal, count: 1, key_prefix: "loyal:"}
operations:
  - {at: 10ms, client: loyal1, get: "loyal:9"}
faults:
  - {at: 10ms, kind: stop, nodes: n2}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 1}
