# n2 loses its disk once more after `accept-loss` has shown the first loss. The command must not
# accept the second one too (margins).
# proof: server/procedures/accept_loss.c
# - my->until = tool->now + PATIENCE_MILLISECONDS;
# + AWAIT((void)loss_acceptance_describe(tool, work)); my->until = tool->now + 60000;
name: accept_loss_shows_what_it_accepts
seed_offset: 1
duration: 6s
cluster: {nodes: 3, partitions: 2, gossip_interval: 100ms, anti_entropy_interval: 200ms}
clients: [{name: c, count: 1, rate: 20, keys: 10, stop: 900ms}]
faults:
  - {at: 987900us, kind: disk_wipe, nodes: n2 n3, for: 50ms}
  - {at: 3400ms, kind: disk_wipe, nodes: n2, for: 50ms}
expect: {activity: off, marks: [acceptance_outdated]}
