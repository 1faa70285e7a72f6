# EXEC names no key itself, so a flood of transactions passed the gate, and ended in doubt.
# proof: engine/node/client/session_requests.c
# - wish.count = 1;
# + wish.count = 0;
name: transactions_wait_for_credit
duration: 5s
cluster: {nodes: 3, partitions: 16, request_timeout: 500ms, store: {log_allocate: false}}
disk: {bandwidth: 20KiB}
clients: [{count: 6, rate: 600, start: 1s, keys: 10000, mix: {multi: 1}}]
expect:
  availability: measured
  figures: [{figure: writes, at_least: 400}, {figure: writes_in_doubt, at_most: 24}]
