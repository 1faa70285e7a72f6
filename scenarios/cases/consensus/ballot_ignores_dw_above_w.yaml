# A conditional write was acknowledged once a majority and `w` replicas had voted, although its
# keyspace asks for more synced copies.
# proof: engine/node/consensus/ballot_round.c
# - return quorum_can_reach_dw(quorum, voters) && quorum_meets_pw(quorum, voters);
# + return quorum_meets_pw(quorum, voters);
name: ballot_ignores_dw_above_w
duration: 2s
cluster: {nodes: 3, keyspace: {w: 2, dw: 3}}
network: {link: {latency: 1ms..20ms}}
clients: [{count: 2, rate: 20, keys: 100, mix: {setnx: 1}}]
