# n3 lacks 150 MB, and every read through it waits for an answer on a link by which the refill
# comes. At the least rate the refill would take 9 s. Without a limit it fills the links, and reads
# take 100 ms and more.
name: refill_follows_the_link
proves: by default, a refill goes as fast as the clients' latency allows
duration: 10s
cluster:
  nodes: 3
  partitions: 64
network: {link: {latency: {low: 200us}, bandwidth: 48MiB}}
clients:
  - {name: reader, count: 4, in_flight: 1, rate: 100, start: 3s, keys: 20000, value_size: 7500, values: random, stored: true, nodes: n3, mix: {get: 1}}
faults:
  - {at: 2500ms, for: 400ms, kind: disk_wipe, nodes: n3}
expect:
  figures:
    - {figure: read_attempt_microseconds_p99, at_most: 6000}
    - {figure: converged_after_milliseconds, at_most: 6500}
