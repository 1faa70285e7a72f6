# For six seconds, 28 clients of n1 take none of their replies, and ask for more than it keeps for
# all clients. The others read and write values of 30 to 100 KB, which need room of the same kind.
name: stalled_readers
proves: clients that stop reading pay for the memory that they hold, and the others do not wait
duration: 9s
cluster:
  nodes: 3
  flow_control: true
  limits: {memory: 64MiB, client_output: 16MiB, peer_output: 16MiB}
clients:
  - {name: others, count: 4, nodes: n1, rate: 30, start: 1s, keys: 8, value_size: 30000..100000,
     mix: {get: 4, set: 1}}
faults:
  - {at: 2s, for: 6s, kind: stalled_readers, nodes: n1}
expect:
  marks: [stalled_reader_closed, long_pipeline_ended]
  figures:
    - {figure: availability_permille, clients: others, at_least: 100%}
    - {figure: read_microseconds_p99, clients: others, at_most: 20000}
    - {figure: write_microseconds_p99, clients: others, at_most: 20000}
