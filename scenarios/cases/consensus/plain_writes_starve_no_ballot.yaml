# Nothing goes wrong. A stream of plain writes passes every ballot that goes by the clock.
# proof: mark ballot_leads_clock
name: plain_writes_starve_no_ballot
duration: 1s
cluster: {nodes: 3, partitions: 4}
network: {link: {latency: {low: 200us, high: 1ms}}}
clients:
  - {name: plain, count: 12, node: any, keys: 1, think_time: 1ms, mix: {set: 1}}
  - {name: conditional, count: 3, node: any, keys: 1, think_time: 1ms, mix: {setxx: 1, getset: 1}}
expect:
  marks: [ballot_leads_clock]
  figures: [{figure: availability_permille, at_least: 1000}]
