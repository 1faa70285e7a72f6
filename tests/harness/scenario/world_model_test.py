"""How simulated clients, links and preloads behave.

usage: world_model_test.py DUNLIN_SIM
"""
import json
import subprocess
import sys
import tempfile
import unittest
from typing import Any

SIM = sys.argv.pop(1)
REGIONS = """
cluster:
  keyspace: {r: 1, w: 1}
  node_settings: [{nodes: n1 n2, datacentre: us}, {nodes: n3, datacentre: eu}]
network: {datacentres: [{from: us, to: eu, link: {latency: 40ms}}]}
"""
FAR = "network: {link: {latency: 10ms}}\n"


def simulate(text: str, *words: str) -> subprocess.CompletedProcess[str]:
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write("name: test\n" + text)
        file.flush()
        return subprocess.run([SIM, *words, file.name], capture_output=True, text=True)


def run(text: str, *words: str) -> Any:
    done = simulate(text, "run", "--jsonl", *words)
    assert done.returncode == 0, done.stdout[:2000] + done.stderr
    return json.loads(done.stdout)


def figures(text: str, *words: str) -> dict[str, int]:
    return dict(run(text, *words)["figures"])


class World(unittest.TestCase):
    def test_a_pool_opens_the_connections_that_its_rate_needs(self) -> None:
        # The first 100 ms also wait in the nodes, until their credit has doubled to this rate.
        found = figures(FAR + "duration: 1400ms\nclients: [{rate: 8000, start: 1s, mix: {get: 1}}]")
        self.assertAlmostEqual(found["requests_due"], 3200, delta=160)
        self.assertLess(found["read_microseconds_p50"], 42_000)

    def test_requests_arrive_whatever_the_replies_do(self) -> None:
        load = "duration: 8s\nclients: [{rate: 50, start: 1s, in_flight: 2, timeout: 1s}]\n"
        calm = figures(load)
        for fault in "pause, nodes: client", "partition, groups: [all, client]":
            found = figures(load + f"faults: [{{at: 2s, for: 3s, kind: {fault}}}]")
            self.assertEqual(found["requests_due"], calm["requests_due"])
            self.assertAlmostEqual(found["requests_unanswered"], 100, delta=30)

    def test_a_story_tells_only_what_went_over_its_own_connection(self) -> None:
        story = simulate("duration: 4s\n"
                         "clients: [{rate: 50, node: any, start: 1s, keys: 9999, mix: {get: 1}}]\n"
                         "faults: [{at: 1100ms, kind: pause, nodes: n1}]\n"
                         "expect: {objectives: [{within: 50ms, at_least: 100%}]}",
                         "replay", "--seed", "1").stdout
        self.assertIn("the story follows this request", story)
        self.assertEqual(story.count('"GET"'), 1, story)

    def test_a_retry_goes_to_a_node_that_was_not_tried(self) -> None:
        found = figures("duration: 4s\ncluster: {keyspace: {r: 1}}\n"
                        "clients: [{rate: 100, node: any, retries: 2, start: 2s, mix: {get: 1}}]\n"
                        "faults: [{at: 1s, kind: crash, nodes: n1 n2}]")
        self.assertGreater(found["reads_failed"], 100)
        self.assertEqual(found["requests_unanswered"], 0)

    def test_a_lost_packet_is_late_by_a_timeout(self) -> None:
        found = figures("duration: 12s\nnetwork: {link: {loss: 1%}}\n"
                        "clients: [{rate: 200, start: 3s, mix: {get: 1}}]")
        self.assertEqual(found["requests_unanswered"], 0)
        self.assertLess(found["read_microseconds_p50"], 2000)
        self.assertAlmostEqual(found["read_microseconds_p99"], 203_000, delta=4000)

    def test_a_busy_link_resends_without_waiting_for_the_timeout(self) -> None:
        found = figures("duration: 2s\ncluster: {keyspace: {r: 3}}\n"
                        "clients: [{rate: 2000, start: 1s, mix: {get: 1}}]\n"
                        "faults: [{at: 1s, kind: link, from: all, to: all, link: {loss: 1%}}]")
        self.assertEqual(found["faults_without_effect"], 0)
        self.assertLess(found["read_microseconds_p99"], 10_000)

    def test_bytes_cost_bandwidth_and_cpu_time(self) -> None:
        load = ("duration: 3s\ncluster: {nodes: 1, keyspace: {n: 1}}\n"
                "network: {host_bandwidth: 10MB/s}\n"
                "clients: [{count: 4, think_time: 0, start: 2500ms, value_size: 100KB, "
                "mix: {set: 1}}]")
        found = figures(load)
        self.assertAlmostEqual(found["writes"], 52, delta=3)
        self.assertGreaterEqual(found["processor_busy_permille_max"], 10)

    def test_clients_stand_in_the_data_centres_and_are_cut_off_with_them(self) -> None:
        load = REGIONS + "clients: [{rate: 100, start: 2s, stop: 6s, retries: 2, mix: {get: 1}}]\n"
        self.assertLess(figures(load)["read_microseconds_max"], 2000)
        for fault in ("partition, groups: [n3, rest]",
                      "datacentre_outage, datacentre: eu, how: network"):
            found = figures(load + f"faults: [{{at: 2s, kind: {fault}}}]",
                            "--set=cluster.keyspace.r=2")
            self.assertAlmostEqual(found["answered_permille"], 500, delta=80)

    def test_listed_operations_stay_in_their_clients_data_centre(self) -> None:
        found = figures(REGIONS + "duration: 3s\nclients: [{datacentre: eu, count: 1}]\n"
                        "operations: [{at: 2s, client: client1, get: k0}]")
        self.assertEqual(found["reads"], 1)
        self.assertLess(found["read_microseconds_max"], 2000)

    def test_totals_of_traffic_include_what_crosses_after_the_load(self) -> None:
        found = figures(REGIONS + "duration: 4s\n"
                        "clients: [{datacentre: us, rate: 50, gaps: even, start: 1s, stop: 3s, "
                        "keys: 100000, value_size: 10KB, values: random, mix: {set: 1}}]\n"
                        "faults: [{at: 1s, kind: partition, groups: [n3, rest]}]")
        self.assertIn(found["bytes_between_datacentres"], range(1_000_000, 1_500_000))

    def test_nodes_on_one_host_share_its_bandwidth(self) -> None:
        load = ("duration: 3s\nnetwork: {host_bandwidth: 1MB}\n"
                "clients: [{count: 8, nodes: n1 n2, think_time: 0, start: 2s, keys: 50, "
                "stored: true, value_size: 10KB, mix: {get: 1}}]\n"
                "cluster: {nodes: 2, keyspace: {n: 1}, node_settings: [{nodes: all, host: big}]}")
        result = run(load)
        self.assertAlmostEqual(result["figures"]["reads"], 100, delta=10)
        self.assertEqual(result["busiest"]["name"], "network of host big")

    def test_figures_cover_the_time_of_the_load(self) -> None:
        found = figures("duration: 10s\n"
                        "cluster: {nodes: 1, keyspace: {n: 1}, work_cost: {socket: 1ms}}\n"
                        "clients: [{rate: 100, gaps: even, start: 4s, stop: 6s, mix: {get: 1}}]")
        self.assertAlmostEqual(found["processor_busy_permille_max"], 200, delta=5)

    def test_the_load_begins_when_the_cluster_has_formed(self) -> None:
        for load in "rate: 500", "think_time: 2ms":
            found = figures(REGIONS + f"duration: 1s\nclients: [{{{load}, mix: {{get: 1}}}}]")
            self.assertGreater(found["reads"], 200)
            self.assertEqual(found["operations"], found["reads"])
            self.assertLess(found["outage_milliseconds_max"], 5)

    def test_clients_know_only_the_nodes_that_have_joined(self) -> None:
        result = run("duration: 4s\ncluster: {nodes: 4, founders: 3}\n"
                     "clients: [{count: 4, rate: 200, node: any, mix: {get: 1}}]\n"
                     "faults: [{at: 2s, kind: join, nodes: n4}]")
        self.assertEqual(result["figures"]["requests_unanswered"], 0)

    def test_a_ramp_changes_the_rate_in_a_straight_line(self) -> None:
        for first, last, late in (1, 1000, 750), (1000, 1, 250):
            found = figures("duration: 4s\nfaults: [{at: 2s, kind: crash, nodes: all}]\n"
                            f"clients: [{{rate: {first}, ramp_to: {last}, mix: {{get: 1}}}}]")
            self.assertAlmostEqual(found["requests_due"], 2000, delta=140)
            self.assertAlmostEqual(1000 - found["answered_permille"], late, delta=30)

    def test_a_fault_repeats_until_the_end(self) -> None:
        found = figures("duration: 8s\nclients: [{rate: 10}]\n"
                        "faults: [{at: 1s, for: 500ms, every: 2s, kind: crash, nodes: random}]")
        self.assertEqual((found["faults"], found["restarts"]), (4, 4))

    def test_a_latency_has_the_percentiles_that_it_is_given(self) -> None:
        found = figures("duration: 20s\ncluster: {nodes: 1, keyspace: {n: 1}}\n"
                        "network: {link: {latency: 1us}}\n"
                        "clients: [{rate: 1000, start: 1s, mix: {get: 1}}]\n"
                        "faults: [{at: 1s, kind: link, from: n1, to: client, one_way: true,\n"
                        "          link: {latency: {p50: 2ms, p99: 20ms}}}]")
        self.assertAlmostEqual(found["read_microseconds_p50"], 2000, delta=100)
        self.assertAlmostEqual(found["read_microseconds_p99"], 20_000, delta=2000)

    def test_a_preload_is_complete_before_the_load(self) -> None:
        found = figures(REGIONS + "duration: 100ms\nclients: [{preload: true, keys: 2001},\n"
                        "  {rate: 1000, gaps: even, keys: 2001, mix: {get: 1}}]")
        self.assertEqual((found["keys"], found["requests_due"], found["reads_after_writes"]),
                         (2001, 99, 99))

    def test_a_preload_that_cannot_fit_is_refused(self) -> None:
        done = simulate("clients: [{preload: true, keys: 1000000, value_size: 1MB}]", "run")
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, r"the preload needs about \d+.\d GB")

    def test_a_preload_takes_no_listed_operation(self) -> None:
        done = simulate("clients: [{preload: true}]\n"
                        "operations: [{at: 1s, client: client1, get: k0}]", "run")
        self.assertEqual(done.returncode, 2)
        self.assertIn("because it preloads", done.stderr)

    def test_near_replicas_answer_quickly_in_a_cluster_that_spans_an_ocean(self) -> None:
        found = figures("duration: 4s\n"
                        "cluster:\n  nodes: 6\n  keyspace: {n: {us: 3, eu: 3}, r: 2, w: 2}\n"
                        "  node_settings: [{nodes: n1..n3, datacentre: us},\n"
                        "                  {nodes: n4..n6, datacentre: eu}]\n"
                        "network: {datacentres: [{from: us, to: eu, link: {latency: 40ms}}]}\n"
                        "clients: [{count: 4, datacentre: us, rate: 200, mix: {get: 1, set: 1},\n"
                        "           read_after: 1ms..100ms}]")
        self.assertLess(found["read_microseconds_p99"], 10_000)


class Edition(unittest.TestCase):
    LOAD = "duration: 1s\nclients: [{rate: 100}]\n"

    def test_edition_2_changes_nothing(self) -> None:
        self.assertEqual(run(self.LOAD + "edition: 2")["hash"], run(self.LOAD)["hash"])

    def test_any_other_edition_is_refused(self) -> None:
        for edition in 1, 3:
            done = simulate(f"{self.LOAD}edition: {edition}", "run")
            self.assertEqual(done.returncode, 2)
            self.assertRegex(done.stderr, "edition: .*release notes")


class Faults(unittest.TestCase):
    def test_a_fault_that_strikes_nothing_has_no_effect(self) -> None:
        for fault, why in [
                ("at: 1s, kind: partition, groups: [client1, client2]", "it parts nobody"),
                ("at: 1s, kind: disk, nodes: n1, disk: {read_error: 100%}",
                 "it struck no operation"),
                ("at: 1s, kind: disk, nodes: n1, disk: {write_error: 100%}", ""),
                ("at: 1s, kind: link, from: n1, to: n2, link: {loss: 1}", "it struck no operation"),
                ("at: 3s, kind: pause, nodes: n1", "no client was active meanwhile"),
                ("at: 1s, kind: pause, nodes: n1", "")]:
            result = run("duration: 4s\nclients: [{count: 2, rate: 20, stop: 2s}]\n"
                         f"faults: [{{for: 500ms, {fault}}}]")
            self.assertEqual(result.get("fault_without_effect", "").split(": ")[-1], why, fault)


if __name__ == "__main__":
    unittest.main()
