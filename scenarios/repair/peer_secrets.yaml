# Proves that the peers' secret keeps others out, and can change under load. Every write needs all
# three replicas, so a link that closed during a change would fail a request. After two changes, a
# copy of a member with a wrong secret takes that member's address.
name: peer_secrets
proves: a change of the secret fails no request, and a node with a wrong one never links
duration: 9s

cluster:
  nodes: 3
  partitions: 16
  keyspace: {n: 3, r: 2, w: 3, sloppy: false}
  gossip_interval: 200ms
  anti_entropy_interval: 2s

clients:
  - {name: client, count: 3, start: 1500ms, stop: 6s, rate: 100, keys: 50, mix: {get: 1, set: 2}}

faults:
  - {at: 2s..2400ms, kind: change_secret, nodes: n1}
  - {at: 2s..2400ms, kind: change_secret, nodes: n2}
  - {at: 2s..2400ms, kind: change_secret, nodes: n3}
  - {at: 2500ms..3s, kind: change_secret, nodes: n1}
  - {at: 2500ms..3s, kind: change_secret, nodes: n2}
  - {at: 2500ms..3s, kind: change_secret, nodes: n3}
  - {at: 4s, kind: change_secret, nodes: all}
  - {at: 5s, kind: change_secret, nodes: all}
  - {at: 6500ms, for: 2s, kind: wrong_secret, nodes: random}

expect:
  figures:
    - {figure: availability_permille, at_least: 1000}

reaches:
  - {figure: secret_changes, at_least: 12}
  - {figure: impostor_greetings, at_least: 2}
