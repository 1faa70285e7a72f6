# The steps `drawn` and `search` and the workflows in docs/ci/ accept these. The other sweeps accept
# nothing.
known_failures:
  # Seed 10 shows it. A full node waits for the next survey of its dead bytes, and so for space.
  - scenario: disks_full_of_tombstones
    failure: "figures: availability_permille is too low for later (limit 1000)"
