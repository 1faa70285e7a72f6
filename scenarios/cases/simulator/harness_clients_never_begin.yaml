# The harness's clients begin a million times too late: a run in which nobody asks for anything
# keeps every promise.
#
# Written directly, not by shrink. The bug is in the clients that draw their operations, so none is
# written out.
# proof: harness/clients/simulated_client.c
# - instant_after(now, client->group->start)
# + instant_after(now, (struct duration){client->group->start.nanoseconds * 1000000})
name: harness_clients_never_begin
duration: 1s
cluster: {nodes: 1, keyspace: {n: 1, dw: 0}}
clients: [{name: a, start: 100ms, think_time: {low: 300ms}, mix: {set: 1}}]
