"""The alert rules: their links and metrics, their logic by promtool, and under a real Prometheus.

The class Rules needs nothing but the daemon.
"""
import json
import os
import re
import subprocess
import unittest
import urllib.parse
import urllib.request

import yaml

from real_cluster import Cluster, ClusterTest, ReplyError, ask, free_ports, wait_until

ROOT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../..")
ALERTS = f"{ROOT}/server/packaging/prometheus/alerts.yaml"
FIRING = 'group by (alertname) (ALERTS{alertstate="firing"})'


def read_rules():
    with open(ALERTS) as file:
        (group,) = yaml.safe_load(file)["groups"]
    return group["rules"]


def fetch(port, path):
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with direct.open(f"http://127.0.0.1:{port}{path}", timeout=60) as answer:
        return answer.read().decode()


class WatchedTest(ClusterTest):
    def watched_cluster(self, count, settings=""):
        self.nodes = Cluster(f"{self.directory}/cluster", count, settings)
        self.addCleanup(self.nodes.kill)
        self.metrics = dict(zip(self.nodes.founders, free_ports(count)))
        for name in self.nodes.founders:
            self.launch(name)
        self.nodes.wait()

    def launch(self, name):
        self.nodes.launch(name, "--listen-metrics", f"127.0.0.1:{self.metrics[name]}")

    def write(self, name, content):
        with open(f"{self.directory}/{name}", "w") as file:
            yaml.safe_dump(content, file)
        return file.name


class Rules(WatchedTest):
    def test_each_alert_links_to_its_own_entry_in_the_runbook(self):
        with open(f"{ROOT}/docs/runbook.md") as page:
            entries = re.findall(r"^### (Dunlin\w+)\n\n\S", page.read(), re.M)
        self.assertEqual(entries, [rule["alert"] for rule in read_rules()])
        for rule in read_rules():
            self.assertRegex(rule["annotations"]["runbook_url"],
                             f"/docs/runbook.md#{rule['alert'].lower()}$")

    def test_a_node_exports_every_metric_of_the_rules(self):
        self.watched_cluster(2)
        self.dunlin("put", "a", "b", "--address", self.nodes.address)
        text = fetch(self.metrics["n1"], "/metrics")
        exported = set(re.findall(r"^(?:# TYPE )?(dunlin_\w+)", text, re.M))
        for rule in read_rules():
            used = set(re.findall(r"dunlin_\w+", rule["expr"]))
            self.assertTrue(used)
            self.assertEqual(used - exported, set(), rule["alert"])

    def test_refused_requests_count_as_failures_and_in_the_total(self):
        self.watched_cluster(2)
        self.nodes.kill("n2")
        wait_until(lambda: self.nodes.info("n1")["members_down"] == "1", "n2 is missed")
        for words in [("INCR", "a"), ("INCR", "b")]:
            self.assertRaises(ReplyError, ask, self.nodes.port, *words)
        lines = fetch(self.metrics["n1"], "/metrics").splitlines()
        for line in [f"{errors('UNAVAILABLE', 'incr')} 2", f"{calls('incr')} 2"]:
            self.assertIn(line, lines)


def may_fail(operation):
    return f'dunlin_may_fail{{keyspace="default",operation="{operation}",unit="node"}}'


def latency(bound, command="get"):
    return f'dunlin_command_duration_seconds_bucket{{command="{command}",le="{bound}"}}'


def slow(command):
    """All calls of a command, which are a thousandth of the reads."""
    return {latency("0.25", command): "0", latency("0.5", command): "0+1",
            latency("+Inf", command): "0+1"}


def calls(command):
    return f'dunlin_command_duration_seconds_count{{command="{command}"}}'


def errors(error, command="get"):
    return f'dunlin_command_errors_total{{command="{command}",error="{error}"}}'


# The series of one node, near their thresholds. "5" stays at 5, and "0+5" rises by 5 each minute.
HEALTHY = {
    "up": "1", "dunlin_ready": "1", "dunlin_members_down": "0",
    'dunlin_node_info{node="n1"}': "1", 'dunlin_member_up{member="n2"}': "1",
    may_fail("read"): "1", may_fail("write"): "0",
    calls("get"): "0+1000", calls("ping"): "0+9000", **slow("keys"),
    errors("UNAVAILABLE"): "0+9", errors("NOPERM"): "0+100",
    latency("0.25"): "0+995", latency("0.5"): "0+1000", latency("+Inf"): "0+1000",
    "dunlin_consensus_rounds_total": "0+100", "dunlin_consensus_ballots_lost_total": "0+8",
    "dunlin_consensus_updates_in_doubt_total": "0+1", "dunlin_scripts_stopped_total": "3",
    "dunlin_blocked_clients": "0",
    "dunlin_connected_clients": "89", "dunlin_connected_clients_limit": "100",
    "dunlin_disk_free_bytes": "121", "dunlin_table_bytes": "400", "dunlin_disk_reserve_bytes": "10",
    'dunlin_store_state{state="ok"}': "1", 'dunlin_store_state{state="full"}': "0",
    "dunlin_damages": "0", "dunlin_damages_beyond_healing": "0",
    "dunlin_partitions_with_losses": "0", "dunlin_blocks_bad": "0",
    "dunlin_tree_mismatches_total": "2", "dunlin_checkpoints": "3",
    "dunlin_hint_bytes": "79", "dunlin_hint_limit_bytes": "100",
    "dunlin_partitions_not_in_sync": "1000-1", "dunlin_partitions_to_stream": "5",
    "dunlin_tombstones": "0", "dunlin_tombstone_gc_age_seconds": "90000",
    "dunlin_expiry_lag_seconds": "1800", "dunlin_disk_lasts_seconds": "86400",
    "dunlin_clock_wrong": "0", "dunlin_settings_differ": "0", "dunlin_reload_failed": "0",
    "dunlin_certificate_expiry_seconds": str(15 * 86400), "dunlin_failed_logins_total": "0+5",
}
N2_IS_MISSED = {'dunlin_member_up{member="n2"}': "0"}
# What differs from HEALTHY, and the one alert that fires then.
CASES = [
    ("DunlinNodeDown", {"up": "0"}),
    ("DunlinNodeDown", N2_IS_MISSED),
    ("DunlinNodeCutOff", {**N2_IS_MISSED, 'dunlin_node_info{node="n2"}': "1"}),
    ("DunlinNodeNotReady", {"dunlin_ready": "0"}),
    ("DunlinNoFailureMargin", {"dunlin_members_down": "1"}),
    ("DunlinQuorumLost", {"dunlin_members_down": "2", may_fail("read"): "-1"}),
    ("DunlinClusterDown", {'dunlin_node_info{node="n1"}': "_"}),
    ("DunlinRequestsFail", {errors("INDOUBT"): "0+2"}),
    ("DunlinRequestsFail", {errors("BUSY"): "0+2"}),
    ("DunlinRequestsSlow", slow("incr")),
    ("DunlinRequestsSlow", {latency("0.25"): "0+980"}),
    ("DunlinConsensusContended", {"dunlin_consensus_ballots_lost_total": "0+10"}),
    ("DunlinConsensusContended", {"dunlin_consensus_updates_in_doubt_total": "0+3"}),
    ("DunlinScriptsStopped", {"dunlin_scripts_stopped_total": "0+1"}),
    ("DunlinClientsWaitForMemory", {"dunlin_blocked_clients": "1"}),
    ("DunlinConnectionsRunOut", {"dunlin_connected_clients": "91"}),
    ("DunlinDiskSpaceLow", {"dunlin_disk_free_bytes": "119"}),
    ("DunlinDiskFullOrFailing", {'dunlin_store_state{state="full"}': "1"}),
    ("DunlinCorruptionNotRepaired", {"dunlin_damages": "1"}),
    ("DunlinCheckpointsPileUp", {"dunlin_checkpoints": "4"}),
    ("DunlinMerkleTreeWrong", {"dunlin_tree_mismatches_total": "0+1"}),
    ("DunlinDataLost", {"dunlin_damages": "1", "dunlin_damages_beyond_healing": "1"}),
    ("DunlinDataLost", {"dunlin_partitions_with_losses": "1"}),
    ("DunlinDataLost", {"dunlin_blocks_bad": "1"}),
    ("DunlinHintsNearLimit", {"dunlin_hint_bytes": "81"}),
    ("DunlinSyncStalled", {"dunlin_partitions_not_in_sync": "7"}),
    ("DunlinTombstonesPileUp", {"dunlin_tombstones": "1"}),
    ("DunlinExpiredKeysPileUp", {"dunlin_expiry_lag_seconds": "1801"}),
    ("DunlinExpiredKeysFillDisk", {"dunlin_disk_lasts_seconds": "86399"}),
    ("DunlinClockWrong", {"dunlin_clock_wrong": "1"}),
    ("DunlinSettingsDiffer", {"dunlin_settings_differ": "1"}),
    ("DunlinSettingsDrift", {'dunlin_member_setting_differs{member="n2",setting="scan"}': "1"}),
    ("DunlinReloadFailed", {"dunlin_reload_failed": "1"}),
    ("DunlinCertificateExpires", {"dunlin_certificate_expiry_seconds": str(13 * 86400)}),
    ("DunlinLoginsFail", {"dunlin_failed_logins_total": "0+7"}),
]


def promtool_case(alert, differences):
    """Nothing fires at once, and after 70 minutes this alert alone does."""
    series = []
    for name, values in {**HEALTHY, **differences}.items():
        metric, _, labels = name.rstrip("}").partition("{")
        series.append({"series": f'{metric}{{job="dunlin",instance="a",{labels}}}',
                       "values": values + ("x70" if re.search(r"\d[+-]|_", values) else "+0x70")})
    firing = [{"labels": f'{{alertname="{alert}"}}', "value": 1}] if alert else []
    return {"name": alert or "healthy", "interval": "1m", "input_series": series,
            "promql_expr_test": [{"expr": FIRING, "eval_time": "0m", "exp_samples": []},
                                 {"expr": FIRING, "eval_time": "70m", "exp_samples": firing}]}


class Prometheus(WatchedTest):
    def promtool(self, *words):
        done = subprocess.run(["promtool", *words], capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_each_alert_fires_alone_and_none_on_a_healthy_node(self):
        self.promtool("check", "rules", "--lint-fatal", ALERTS)
        self.assertEqual({alert for alert, _ in CASES}, {rule["alert"] for rule in read_rules()})
        refill = {"dunlin_partitions_not_in_sync": "1024", "dunlin_partitions_to_stream": "1000-1"}
        tests = [promtool_case(*case) for case in [(None, {}), (None, refill), *CASES]]
        self.promtool("test", "rules",
                      self.write("tests.yaml", {"rule_files": [ALERTS], "tests": tests}))

    def test_the_loss_of_all_nodes_or_of_all_targets_stays_critical(self):
        critical = 'group by (alertname) (ALERTS{alertstate="firing",severity="critical"})'
        down = [{"labels": '{alertname="DunlinClusterDown"}', "value": 1}]
        other = {"dunlin_other": ("1x70", "1x70")}
        tests = [{"interval": "1m",
                  "input_series": [{"series": f'{metric}{{job="{job}"}}', "values": values}
                                   for job, both in jobs.items()
                                   for metric, values in zip(("up", "dunlin_node_info"), both)],
                  "promql_expr_test": [{"expr": critical, "eval_time": "60m", "exp_samples": down}]}
                 for jobs in ({"dunlin": ("1x5 0x65", "1x5 stale"), **other},
                              {"dunlin": ("1x5 stale", "1x5 stale"), **other}, {})]
        self.promtool("test", "rules",
                      self.write("tests.yaml", {"rule_files": [ALERTS], "tests": tests}))

    def test_a_lost_quorum_fires_until_the_loss_of_the_last_node_does(self):
        series = {'up{job="dunlin"}': "1x9 0x20", 'dunlin_node_info{job="dunlin"}': "1x9 stale",
                  'dunlin_may_fail{job="dunlin",unit="node"}': "-1x9 stale"}
        checks = [{"expr": 'group by (alertname) (ALERTS{alertstate="firing",severity="critical"})',
                   "eval_time": time,
                   "exp_samples": [{"labels": f'{{alertname="{alert}"}}', "value": 1}]}
                  for time, alert in [("10m", "DunlinQuorumLost"), ("12m", "DunlinClusterDown")]]
        test = {"interval": "1m", "promql_expr_test": checks,
                "input_series": [{"series": name, "values": one} for name, one in series.items()]}
        self.promtool("test", "rules",
                      self.write("tests.yaml", {"rule_files": [ALERTS], "tests": [test]}))

    def start_prometheus(self):
        # A starting Prometheus has no targets for five seconds.
        rules = [rule if "absent" in rule["expr"] else {**rule, "for": "5s"}
                 for rule in read_rules()]
        targets = [f"127.0.0.1:{port}" for port in self.metrics.values()]
        config = self.write("prometheus.yaml", {
            "global": {"scrape_interval": "1s", "evaluation_interval": "1s"},
            "rule_files": [self.write("rules.yaml", {"groups": [{"name": "a", "rules": rules}]})],
            "scrape_configs": [{"job_name": "dunlin", "static_configs": [{"targets": targets}]}]})
        (self.port,) = free_ports(1)
        self.servers.spawn("prometheus", "prometheus", f"--config.file={config}",
                           f"--storage.tsdb.path={self.directory}/tsdb",
                           f"--web.listen-address=127.0.0.1:{self.port}", "--log.level=error")

    def query(self, expression):
        answer = fetch(self.port, "/api/v1/query?" + urllib.parse.urlencode({"query": expression}))
        return [sample["metric"] for sample in json.loads(answer)["data"]["result"]]

    def wait_for_alerts(self, *names):
        wait_until(lambda: {one["alertname"] for one in self.query(FIRING)} == set(names),
                   f"exactly these alerts fire: {names}")

    def test_a_killed_node_raises_the_right_alerts_until_it_is_back(self):
        self.watched_cluster(3, "limits: {disk_reserve: 1MiB}\n")
        self.start_prometheus()
        wait_until(lambda: len(self.query("count_over_time(dunlin_ready[1m]) > 7")) == 3,
                   "all nodes are scraped")
        self.wait_for_alerts()
        self.nodes.kill("n2")
        self.dunlin("put", "a", "b", "--address", self.nodes.address)
        self.wait_for_alerts("DunlinNodeDown", "DunlinNoFailureMargin")
        self.assertEqual([one["instance"] for one in self.query(
            'ALERTS{alertname="DunlinNodeDown",alertstate="firing"}')],
            [f"127.0.0.1:{self.metrics['n2']}"])
        ever = self.query('count_over_time(ALERTS{alertstate="firing"}[1h])')
        self.assertEqual({one["alertname"] for one in ever},
                         {"DunlinNodeDown", "DunlinNoFailureMargin"})
        self.launch("n2")
        self.wait_for_alerts()


if __name__ == "__main__":
    unittest.main()
