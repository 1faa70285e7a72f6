# The steps `drawn` and `search` and the workflows in docs/ci/ accept these. The other sweeps accept
# nothing.
known_failures: []
