# The step `drawn` accepts these. The other sweeps of scenarios/anything.yaml accept nothing.
known_failures:
  # scenarios/open/one_step_sends_all_waiting_writes.yaml
  - scenario: anything
    failure: "step_time: a step of … works for … ms, on … entries and … bytes, and none may take more than … ms"
