#!/usr/bin/env python3
"""Whatever a file can demand can fail, and does not pass without a sample.

    tests/harness/judge/every_demand_test.py build/quick/bin/dunlin-sim

The oracles and metrics come from `dunlin-sim schema`, so a new one fails here until it has a row.
"""
import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import yaml

SIM = sys.argv.pop(1)
TESTS = Path(__file__).resolve().parents[2]

BASE = """
duration: 1s
cluster: {partitions: 4, request_timeout: 200ms, gossip_interval: 50ms, suspect_after: 150ms,
          handoff_interval: 100ms, anti_entropy_interval: 200ms}
"""

SCENARIOS = yaml.safe_load("""
# Nobody asks anything.
idle:
  duration: 100ms
  cluster: {work_cost: {entry: 0, kibibyte: 0, socket: 0}}
  expect: {activity: "off"}
split:
  cluster: {keyspace: {n: 3, r: 1, w: 1}}
  clients: [&each {count: 3, rate: 90, keys: 1, node: any, mix: {get: 2, set: 1}}]
  faults: &split [{at: 200ms, for: 700ms, kind: partition, groups: [n1, rest]}]
counter:
  cluster: {keyspace: {n: 3, r: 1, w: 1, dw: 0}}
  clients: [{<<: *each, in_flight: 1, mix: {get: 1, incr: 1}}]
  faults: *split
siblings:
  clients: [{<<: *each, rate: 30, context: none, mix: {read: 1, put: 1}}]
applications:
  duration: 2s
  cluster: {keyspace: {n: 3, r: 1, w: 1}}
  clients:
    - {count: 3, rate: 30, keys: 1, key_prefix: c, application: cart, mix: {set: 1}}
    - {count: 3, rate: 60, keys: 1, key_prefix: r, application: rate_limit, limit: 40,
       failover: false}
  faults: [{at: 200ms, kind: partition, groups: [n1, rest]}]
sessions:
  clients:
    - {rate: 40, keys: 1, application: session, ttl: 5s}
    - {count: 2, keys: 1, key_prefix: l, application: lock, ttl: 5s, hold: 2s, think_time: 50ms}
  faults: [{at: 500ms, kind: clock_step, nodes: all, by: 10s}]
skew:
  cluster: {keyspace: {n: 3, r: 1, w: 1}}
  clients: [{name: c}]
  operations: [{at: 600ms, client: c1, node: n1, set: k1},
               {at: 700ms, client: c1, node: n2, set: k1},
               {at: 1900ms, client: c1, node: n2, get: k1}]
  faults: [{at: 200ms, for: 700ms, kind: partition, groups: [n1, rest]},
           {at: 300ms, kind: clock_step, nodes: n1, by: 5s}]
  duration: 2s
behind:
  cluster: {anti_entropy_interval: 0, limits: {hints: 0}}
  clients: [{name: c, retries: 2, request: {r: 3}}]
  operations: [{at: 300ms, client: c1, node: n1, set: k1},
               {at: 900ms, client: c1, node: n1, read: k1}]
  faults: [{at: 200ms, for: 300ms, kind: partition, groups: [n3, rest]},
           {at: 450ms, kind: cut, from: all, to: n3}]
race:
  clients: [{name: c, count: 2}]
  operations: [{at: 200ms, client: c1, node: n1, remove: k1},
               {at: 200500us, client: c2, node: n2, set: k1},
               {at: 400ms, client: c1, node: n1, set: k2}]
  faults: [{at: 300ms, kind: pause, nodes: n1}]
wiped:
  duration: 6s
  clients: [{name: c, retries: 2}]
  operations: [{at: 100ms, client: c1, set: k1}, {at: 110ms, client: c1, incr: k2},
               {at: 5s, client: c1, get: k1, reply: value}]
  faults: [{at: 300ms, for: 10ms, kind: disk_wipe, nodes: all}]
  expect: {replies: measured}
rolled_back:
  cluster: {store: {sync: always}, reconnect_after: 10ms}
  clients: [{name: c}]
  operations: [{at: 100ms, client: c1, put: k1}, {at: 300ms, client: c1, remove: k1}]
  faults: [{at: 200ms, for: 10ms, kind: disk_snapshot, nodes: all},
           {at: 400ms, for: 10ms, kind: disk_rollback, nodes: all}]
power_cut:
  cluster: {store: {sync: never}, keyspace: {dw: 0, sloppy: false}}
  disk: {unsynced: lost}
  clients: [{rate: 60, keys: 20, distribution: sequential, mix: {set: 2, get: 1}}]
  faults: [{at: 400ms, for: 1ms, kind: crash, how: power, nodes: all}]
outage:
  cluster: {keyspace: {sloppy: false}}
  clients: [{<<: *each, keys: 5, node: sticky, failover: false}]
  faults: *split
one_connection:
  clients: [{rate: 90, in_flight: 1, timeout: 50ms}]
  faults: [{at: 200ms, for: 300ms, kind: pause, nodes: all}]
strict:
  cluster: {keyspace: {strict: true, sloppy: false}}
  clients: [{<<: *each, rate: 30, mix: {get: 3, set: 3, scan: 1}}]
repairs:
  duration: 2s
  cluster: {work_cost: {entry: 1us}, store: {memtable: 4KiB, table: 4KiB, log_segment: 16KiB}}
  clients: [{rate: 60, keys: 20, value_size: 1KiB, mix: {set: 4, get: 2, remove: 1}}]
  faults: [{at: 200ms, for: 300ms, kind: stop, nodes: n3}, {at: 900ms, kind: disk_wipe, nodes: n2},
           {at: 1500ms, kind: heal}]
  expect: {backlogs: measured}
expiring:
  duration: 8s
  clients: [{rate: 20, stop: 200ms, ttl: 100ms, mix: {set: 1, remove: 1}}]
bad_disks:
  cluster: {store: {sync: always, memtable: 4KiB, log_segment: 16KiB}}
  clients: [{rate: 90, value_size: 2KiB, mix: {set: 1}}]
  faults: [{at: 200ms, for: 100ms, kind: disk, nodes: n1, disk: {sync_error: 1/1}},
           {at: 500ms, for: 400ms, kind: disk, nodes: n2, disk: {capacity: 1KiB}}]
moves:
  cluster: {nodes: 4, founders: 3}
  clients: [&few {rate: 10, mix: {set: 1}}]
  faults: [{at: 200ms, kind: join, nodes: n4}]
backups:
  duration: 3s
  clients: [*few]
  faults: [{at: 200ms, kind: checkpoint, nodes: all},
           {at: 600ms, for: 100ms, kind: restore, nodes: n1},
           {at: 1s, for: 1500ms, kind: crash, nodes: n2 n3}, {at: 1500ms, kind: backup, nodes: n1}]
identities:
  clients: [*few]
  faults: [{at: 100ms, kind: change_secret, nodes: n1}, {at: 300ms, kind: relink, nodes: n1},
           {at: 400ms, for: 100ms, kind: copy, nodes: n1}, {at: 600ms, kind: move, nodes: n2}]
program:
  clients: [{program: [sh, -c, "for try in 1 2; do redis-cli -u $REDIS_URL INCR k; done; exit 1"]}]
  duration: 1m
  faults: [{kind: lose_reply, when: {command: INCR}}]
  expect: {programs: "off"}
overloaded:
  cluster:
    node_settings: [{nodes: n1, datacentre: a, rack: r1, step_cost: 3ms},
                    {nodes: n2, datacentre: a, rack: r2},
                    {nodes: n3, datacentre: b}]
  clients: [&readers {rate: 500, keys: 900, stored: true, value_size: 1KiB, mix: {get: 1}},
            {rate: 30, key_prefix: c, timeout: 50ms, retries: 1, mix: {incr: 1}}]
narrow: {network: {link: {bandwidth: 300kB}}, clients: [*readers]}
few_iops: {cluster: {store: {cache: 16KiB}}, disk: {iops: 300}, clients: [*readers]}
unused:
  disk: {read_latency: 8ms}
  clients: [{rate: 30, mix: {get: 1}}]
unrepaired:
  converge_within: 1ms
  clients: [*few]
  faults: [{at: 999ms, kind: disk_wipe, nodes: n1}]
""")
SCENARIOS["health"] = yaml.safe_load(
    (TESTS.parent / "scenarios/failing/health_for_every_quorum.yaml").read_text())
ALWAYS_FAIL = ("unrepaired", "health")

# The scenarios in which an oracle fails once the file demands it.
FAILS_IN = {
    "convergence": "unrepaired", "activity": "idle", "replies": "wiped", "margins": "health",
    "programs": "program",
    "lost_writes": "wiped", "durability": "wiped", "updates": "wiped",
    "resurrected_deletes": "rolled_back", "lost_concurrency": "split", "write_order": "skew",
    "regular_reads": "split counter power_cut", "stale_reads": "split counter skew",
    "read_your_writes": "split counter wiped skew", "monotonic_reads": "split counter",
    "monotonic_writes": "siblings", "writes_follow_reads": "siblings",
    "linearizability": "split counter", "serial_updates": "counter", "redis_model": "split counter",
}
# No file makes a sound engine fail these. Each names a test that feeds it a wrong history, or a
# planted bug that it must notice.
PLANTED = "../scenarios/cases/*/*.yaml"
FAILS_BY = {
    "repair": PLANTED, "backup_risk": "oracle_backup_risk_test.c",
    "phantom_values": "oracle_reads_test.c", "false_concurrency": "oracle_reads_test.c",
    "replica_monotone": "oracle_replicas_test.c", "false_absence": "oracle_replicas_test.c",
    "placement": "oracle_placement_test.c", "removed_members": "oracle_members_test.c",
    "availability": "oracle_availability_test.c", "graceful_stop": "oracle_availability_test.c",
    "step_time": "run_load_test.c", "backlogs": "run_load_test.c",
    "deadlines": "oracle_updates_test.c", "expiry": "oracle_updates_test.c",
    "in_sync": "claims_test.c", "compared": "claims_test.c", "watermark": "claims_test.c",
    "acknowledgements": "claims_test.c", "handover": "claims_test.c",
    "durable_map": "claims_test.c", "isolation": "run_truth_test.c",
    "repeated_work": "repeated_work_test.c",
    "collection": PLANTED, "versions": PLANTED, "agreement": PLANTED,
    "repeated_work": "repeated_work_test.c",
    "quorums": PLANTED, "write_floor": PLANTED, "map_changes": PLANTED,
    "auto_commit": PLANTED, "founding": PLANTED,
    "ballots": PLANTED,
}
# What an oracle needs besides, to be named at all.
NEEDS = {"step_time": {"cluster": {"work_cost": {"entry": "1ns"}},
                       "expect": {"longest_step": "1s"}}}

# The scenario in which a metric is above 0. With a +, it counts what happened in the run, so
# that it needs no other sample than a run that `activity` lets pass.
ABOVE_ZERO = {
    "split": """+operations reads writes +requests_due +keys stale_reads read_your_writes_broken
        monotonic_reads_broken staleness_milliseconds_max staleness_versions_max updates_discarded
        read_microseconds_p50 read_microseconds_p99 read_microseconds_p999 read_microseconds_max
        write_microseconds_p50 write_microseconds_p99 write_microseconds_p999 write_microseconds_max
        read_attempt_microseconds_p99 write_attempt_microseconds_p99 requests_with_quorum
        requests_judged +reads_after_writes operations_in_faults +faults +suspicions
        +replica_samples values_at_end +processor_busy_permille_max +disk_busy_permille_max
        +disk_bytes_max""",
    "counter": """+serial_replies +serial_replies_judged +replies_for_model +updates_applied
        shares_max shares_at_end_max""",
    "siblings": """siblings_max siblings_at_end_max monotonic_writes_broken
        writes_follow_reads_broken""",
    "applications": """cart_items_added cart_items_missing rate_limit_admitted
        rate_limit_overshoot_max""",
    "sessions": """session_checks sessions_ended_early locks_granted locks_held_twice
        writes_declined +replies_modelled""",
    "program": "program_commands writes_resent",
    "behind": "+read_repairs",
    "one_connection": "requests_unsent",
    "wiped": "writes_lost writes_lost_excused stale_reads_excused",
    "rolled_back": "deletes_lost_excused",
    "race": "values_unguarded writes_in_doubt",
    "power_cut": "writes_lost_unsynced requests_on_dead_connections",
    "outage": """reads_failed writes_refused failures_at_running_nodes
        availability_permille availability_in_faults_permille attempts_succeeded_permille
        answered_permille rate_reached_permille requests_unanswered
        outage_milliseconds_max""",
    "strict": """keys_linearizable +strict_keys +strict_keys_judged
        +strict_operations +strict_operations_judged +reads_judged +keys_scanned
        +keys_scanned_judged""",
    "repairs": """+hints_stored +hints_delivered +tree_exchanges +tree_keys_synced
        +tree_bytes +tree_data_bytes tree_bytes_per_key dead_keys_max +flushes
        +compactions step_microseconds_max stop_milliseconds_max +restarts faults_without_effect
        +converged_after_milliseconds""",
    "expiring": "+expired_removed +tombstones_removed",
    "bad_disks": "+disk_errors +log_restarts writes_refused_for_space",
    "overloaded": """+keys_stored +increments_resent +bytes_between_datacentres
        +bytes_between_racks +processor_saturated_milliseconds_max""",
    "narrow": "+network_busy_permille_max +network_saturated_milliseconds_max",
    "few_iops": "+disk_saturated_milliseconds_max",
    "unused": "+settings_without_effect +reads_empty",
    "moves": "move_milliseconds_max",
    "backups": "+backups backups_without_members backups_at_risk +restores",
    "identities": "+address_changes +impostor_greetings +secret_changes +relinks",
}
# These stay 0 unless the engine is wrong or the run is long, so a bound from below fails.
ZERO = {"strict": "failures_when_calm keys_not_linearizable +searches_given_up +halts "
                  "+outdated_programs +unjudged_other_mode +unjudged_silent_loss "
                  "+unjudged_quorum_lost +unjudged_overruled +unjudged_other_command "
                  "+unjudged_overlap +tools_killed",
        "backups": "backups_failed"}


def merged(*mappings):
    result = {}
    for mapping in mappings:
        for key, value in mapping.items():
            both = isinstance(value, dict) and isinstance(result.get(key), dict)
            result[key] = merged(result[key], value) if both else value
    return result


def run(cases):
    """The result of each case: a scenario's name, and what the file says besides."""
    with tempfile.TemporaryDirectory() as folder:
        for number, (name, *more) in enumerate(cases):
            scenario = merged(yaml.safe_load(BASE), SCENARIOS[name], {"name": f"s{number}"}, *more)
            Path(folder, f"s{number}.yaml").write_text(json.dumps(scenario))
        done = subprocess.run([SIM, "run", folder, "--jsonl", "--jobs", "1", "--programs", "--out",
                               f"{folder}/out"], capture_output=True, text=True, check=False)
    results = {line["scenario"]: line for line in map(json.loads, done.stdout.splitlines())}
    assert len(results) == len(cases), done.stderr
    return [results[f"s{number}"] for number in range(len(cases))]


def rows(table):
    return [(word.lstrip("+"), scenario, word[0] == "+")
            for scenario, words in table.items() for word in words.split()]


def bound(metric, **limits):
    return {"expect": {"figures": [{"figure": metric, **limits}]}}


def demand(oracle):
    return merged(NEEDS.get(oracle, {}), {"expect": {oracle: "checked"}})


class EveryDemand(unittest.TestCase):
    def check(self, cases, verdict):
        for case, result in zip(cases, run(cases)):
            with self.subTest(case=case):
                verdict(case[-1]["expect"], result)

    def test_each_oracle_and_metric_has_a_row(self):
        schema = json.loads(subprocess.check_output([SIM, "schema"]))["definitions"]
        oracles = [key for key in schema["expect"]["properties"]
                   if "measured" in json.dumps(schema.get(f"expect.{key}"))]
        self.assertCountEqual(oracles, [*FAILS_IN, *FAILS_BY])
        self.assertCountEqual(schema["reaches.entry.figure"]["else"]["enum"],
                              [metric for metric, _, _ in rows(ABOVE_ZERO) + rows(ZERO)])

    def test_the_scenarios_pass_while_they_demand_nothing(self):
        self.check([(name, {"expect": {}}) for name in SCENARIOS if name not in ALWAYS_FAIL],
                   lambda _, result: self.assertEqual(result["result"], "passed",
                                                      result.get("because")))

    def test_each_oracle_fails(self):
        self.check([(name, demand(oracle)) for oracle, names in FAILS_IN.items()
                    for name in names.split()],
                   lambda expect, result: self.assertEqual([result.get("property")], list(expect)))

    def test_the_others_fail_on_a_wrong_engine(self):
        for oracle, pattern in FAILS_BY.items():
            sign = rf"\bORACLE_{oracle.upper()}\b|^# scenario: .* by .*\b{oracle}\b"
            with self.subTest(oracle=oracle):
                self.assertTrue(any(re.search(sign, path.read_text(), re.M)
                                    for path in TESTS.glob(pattern if pattern == PLANTED
                                                           else f"**/{pattern}")))

    def test_no_oracle_passes_without_a_sample(self):
        self.check([("idle", demand(oracle)) for oracle in [*FAILS_IN, *FAILS_BY]
                    if oracle != "activity"],
                   lambda _, result: self.assertRegex(f"{result['result']} {result.get('because')}",
                                                      "^not_judged .*(no samples|backlogs)"))

    def test_each_metric_fails(self):
        def verdict(expect, result):
            limit = expect["figures"][0]
            side = "high" if "at_most" in limit else "low"
            self.assertEqual(result.get("rule"), f"{limit['figure']} is too {side}")

        self.check([(name, bound(metric, at_most=0)) for metric, name, _ in rows(ABOVE_ZERO)]
                   + [(name, bound(metric, at_least=1)) for metric, name, _ in rows(ZERO)], verdict)

    def test_no_metric_passes_without_a_sample(self):
        every = rows(ABOVE_ZERO) + rows(ZERO)
        self.check([("idle", bound(metric, at_least=0))
                    for metric, _, counts in every if not counts],
                   lambda _, result: self.assertIn("has no samples", result.get("rule", "")))
        self.check([("idle", {"expect": {"activity": None}}, bound(metric, at_least=0))
                    for metric, _, counts in every if counts],
                   lambda _, result: self.assertEqual(result.get("property"), "activity"))

    def test_an_objective_fails_also_without_a_sample(self):
        self.check([(name, {"expect": {"objectives": [{"at_least": share}]}})
                    for name, share in (("outage", "99%"), ("idle", "0%"))],
                   lambda _, result: self.assertEqual(result.get("property"), "objectives"))

    def test_linearizability_does_not_pass_for_a_part_of_a_history(self):
        self.check([("siblings", demand("linearizability"))],
                   lambda _, result: self.assertEqual(result["result"], "not_judged"))

    def test_linearizability_judges_keys_with_deadlines_to_the_end(self):
        def is_whole(_, result):
            keys = result["judged"]["linearizability"]
            self.assertEqual((result["result"], keys["judged"]), ("passed", keys["of"]))
        self.check([("expiring", demand("linearizability"))], is_whole)


unittest.main()
