# Cloudflare, January 2017: a leap second made time run backwards, and a program panicked.
# From the summary in https://github.com/danluu/post-mortems
#
# Predicted: nothing happens: every request is answered at once, and no read is stale.
name: cloudflare_leap_second
proves: clocks that step back by a second cost nothing
duration: 5s
clients: [{count: 3, rate: 300, node: any, keys: 20, stored: true, mix: {get: 1, set: 1}}]
faults: [{at: 2s, kind: clock_step, nodes: all, by: -1s}]
expect:
  figures: [{figure: availability_permille, at_least: 100%}, {figure: stale_reads, at_most: 0}]
