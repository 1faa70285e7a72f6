#!/usr/bin/env python3
"""The help of both programs leads the way, and each of its examples runs.

    tests/server/tools/help_test.py build/quick/bin/dunlin [Guidance | Examples | SimulatorExamples]

An example runs as it is printed, except that it gets this test's addresses and directories, and
fewer seeds and seconds. It must exit with 0.
"""
import json
import os
import pathlib
import re
import shutil
import subprocess
import unittest

from real_cluster import (DUNLIN, PATIENCE_SECONDS, ClusterTest, adjacent_free_ports, ask,
                          free_ports, wait_until)

BIN = os.path.dirname(DUNLIN)
ROOT = pathlib.Path(__file__).resolve().parents[3]
os.environ["PATH"] = BIN + os.pathsep + os.environ["PATH"]


def helps_of(command):
    """The rows of this command and of all below it, by their names."""
    printed = subprocess.check_output([*command.split(), "--help=rows"], text=True)
    helps = {command: [line.split("\t") for line in printed.splitlines()]}
    for row in helps[command]:
        if row[0] == "command":
            helps |= helps_of(f"{command} {row[1]}")
    return helps


def options_in(rows):
    return [re.search(r"--.*", row[1])[0] for row in rows if row[0] == "option"]


def examples_in(rows):
    text = "".join(row[1] + "\n" for row in rows if row[0] == "text").replace("\\\n", "")
    block = re.search(r"(?mi)^examples?:\n((?:  .*\n)+)", text)
    return [line.split("  #")[0].strip() for line in block[1].splitlines()] if block else []


def with_options(line, options):
    """These replace the line's own of the same names, because an option takes only one value."""
    for name in options.split()[::2]:
        line = re.sub(rf" {name} \S+", "", line)
    return f"{line} {options}"


class HelpTest(ClusterTest):
    def shell(self, line, code=0):
        done = subprocess.run(["bash", "-o", "pipefail", "-c", line], cwd=self.directory,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              errors="replace", timeout=3 * PATIENCE_SECONDS)
        self.assertEqual(done.returncode, code, f"{line}\n{done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def serve(self, line, port):
        self.servers.spawn("example", "bash", "-c", f"exec {line}", cwd=self.directory)
        wait_until(lambda: ask(port, "SET", "ready", 1), f"`{line}` serves")


class Guidance(HelpTest):
    def test_a_mistake_gets_the_nearest_name_or_its_cause(self):
        for line, advice in {
            "dunlin sevre": "did you mean `dunlin serve`?",
            "dunlin status": "did you mean `dunlin cluster status`?",
            "dunlin restore": "`dunlin store restore` or `dunlin backup restore`?",
            "dunlin help cluster comit": "did you mean `dunlin cluster commit`?",
            "dunlin nothing-like-it": "`dunlin --help` lists them",
            "dunlin store": "usage: dunlin store COMMAND",
            "dunlin store look .": "`dunlin store --help` lists them",
            "dunlin local-cluster 3 --linearisable": "did you mean --linearizable?",
            "dunlin cluster status --wait": "--wait is only for `health`",
            "dunlin cluster --pasword=secret status": "'--pasword' is not a command; write options",
            "dunlin-sim rnu": "did you mean `dunlin-sim run`?",
            "dunlin-sim run a.yaml --seds 1..2": "did you mean --seeds?",
            "dunlin-sim init --github --url ''": "needs --url",
        }.items():
            self.assertIn(advice, self.shell(line, code=2))

    def test_each_command_has_its_own_help_whose_usage_names_only_its_options(self):
        for command, rows in (helps_of("dunlin") | helps_of("dunlin-sim")).items():
            program, _, words = command.partition(" ")
            text = self.shell(f"{program} help {words}")
            self.assertEqual(text, self.shell(f"{command} --help"))
            self.assertFalse([line for line in text.splitlines() if line.count("`") % 2],
                             "a command in backticks must stay on one line")
            self.assertRegex(text, rf"^[Uu]sage: {command}\s")
            self.assertLessEqual(set(re.findall(r"--[a-z-]+", text.split("\n\n")[0])),
                                 {form.split()[0] for form in options_in(rows)}, command)

    def test_the_settings_in_the_help_of_keyspace_exist(self):
        settings = self.shell("dunlin settings")
        for name in re.findall(r"([a-z_]+)=", self.shell("dunlin help cluster keyspace")):
            self.assertRegex(settings, rf"\| `(\S+\.)?{name}` \|")

    def test_options_may_come_before_a_subcommand_even_if_their_value_is_the_name_of_one(self):
        self.shell("dunlin certificate --out client authority")
        self.shell("dunlin certificate --authority client node n1 localhost && "
                   "test -s client/n1.pem")
        self.shell(f"dunlin cluster --address {self.cluster(1).address} --wait 2m health")

    def test_an_option_of_another_command_and_an_abbreviation_are_refused(self):
        self.assertIn("--yes is only for `repair`", self.shell("dunlin store check . --yes", 2))
        self.assertIn("did you mean --yes?", self.shell("dunlin store repair . --ye", 2))
        self.assertIn("'--program' is not", self.shell("dunlin-sim run x.yaml --program x", 2))

    def test_set_takes_the_other_names_of_keys(self):
        pathlib.Path(self.directory, "a.yaml").write_text(
            "name: a\nduration: 1s\ncluster: {nodes: 3}\nclients: [{nodes: n1 n2}]\n")
        printed = self.shell("dunlin-sim replay a.yaml --seed 1 --print --set cluster.node=4 "
                             "--set clients.0.node=any")
        for part in ("nodes: 4", "n1 n2", "node: any"):
            self.assertIn(part, printed)

    def test_a_local_cluster_keeps_the_keyspaces_that_it_was_founded_with(self):
        port = adjacent_free_ports(5)
        local = f"dunlin local-cluster 1 --port {port} --dir"
        for flags in ("locks --recommended", "locks"):
            self.serve(f"{local} {flags}", port)
            wait_until(lambda: ask(port, "HSET", "cas:h", flags, 1), "cas: is linearizable")
            self.servers.stop()


class Examples(HelpTest):
    def adapt(self, line):
        line = re.sub(r" /(?=var|etc|tmp|backups)", f" {self.directory}/", line)
        line = re.sub(r"\b6379\b", str(self.redis), line)
        line = re.sub(r"\b10\.0\.\d\.(\d):([78])000",
                      lambda at: f"127.0.0.1:{self.nodes.ports['n' + at[1]][at[2] == '8']}", line)
        command = max((name for name in self.helps if name in line), key=len, default="dunlin")
        takes_address = "--address HOST:PORT" in options_in(self.helps[command])
        if takes_address and not re.search("--address|--node", line):
            line = line.replace(command, f"{command} --address {self.address}")
        if not command.startswith(("dunlin init", "dunlin certificate")):  # These contact no host.
            self.assertLessEqual(set(re.findall(r"([\w.]+):\d{4}", line)), {"127.0.0.1"}, line)
        return line

    def take(self, command):
        return [self.adapt(line) for line in self.left.pop(f"dunlin {command}".strip())]

    def run_all(self, *commands):
        for command in commands:
            for line in self.take(command):
                if "--watch" in line:
                    self.servers.spawn("watch", *line.split())
                    self.servers.await_log("watch", "nodes serve")
                    self.servers.kill("watch")
                else:
                    printed = self.shell(line)
                    if command == "cluster keyspace":
                        self.assertNotIn("is strict, but", printed)
                if command.startswith("cluster"):
                    self.shell(self.adapt("dunlin cluster cancel"))

    def left_below(self, start):
        return [name.removeprefix("dunlin ") for name in self.left
                if name.startswith(f"dunlin {start}")]

    def start_servers(self):
        port = adjacent_free_ports(5)
        self.address = f"127.0.0.1:{port}"
        first, *rest = self.take("")
        self.serve(with_options(first.removesuffix("&"), f"--port {port}"), port)
        for line in rest:
            printed = self.shell(line.replace("-p 7001", f"-p {port + 1}"))
        self.assertIn("apples", printed)
        self.servers.stop()
        for line in self.take("local-cluster"):
            self.shell("rm -rf dunlin-cluster")
            self.serve(with_options(line, f"--port {port}"), port)
            self.servers.stop()
        self.shell(f"printf 'listen: {self.address}\\n' >etc/dunlin/n1.yaml")
        self.shell("dunlin serve --config etc/dunlin/n1.yaml --found")
        for line in self.take("serve"):
            line = line.replace(":7000", f":{port}") + f" --listen-peers 127.0.0.1:{port + 1}"
            self.shell(line) if "--check" in line else self.serve(line, port)
            self.servers.stop()
        for line in self.take("init"):
            self.shell(f"rm -f ./*.yaml ./*.password ./*.secret ./*.pem ./*.key; {line}")

    def move_data(self):
        ask(self.nodes.port, "SET", "cart:17", "figs")
        got = self.shell(self.adapt("dunlin get cart:17 --json"))
        os.environ["CONTEXT"] = json.loads(got)["context"]
        self.run_all("put", "get")
        self.shell(self.adapt("dunlin put cart:17 figs --w 3"))
        self.servers.spawn("redis", "redis-server", "--bind", "127.0.0.1", "--port",
                           str(self.redis), "--dir", self.directory)
        wait_until(lambda: ask(self.redis, "PING"), "Redis answers")
        self.run_all("copies", "export", "checkpoint create", "backup create")
        self.shell(f"gzip keys.resp && cp -r {self.nodes.data('n1')}/checkpoint-* backups/n1")
        self.run_all("import", "del")

    def change_nodes(self):
        self.shell(self.adapt("dunlin cluster weight n1 2"))
        self.run_all("cluster commit")
        self.nodes.kill("n4")
        health = self.adapt("dunlin cluster health")
        wait_until(lambda: "4 of 5" in subprocess.getoutput(health), "n4 is missed")
        self.run_all("cluster give-up", "cluster remove")

    def test_every_example_of_dunlin_runs(self):
        self.helps = helps_of("dunlin")
        self.left = {command: examples_in(rows) for command, rows in self.helps.items()}
        self.shell("mkdir -p etc/dunlin tmp var/lib/dunlin backups/n1")
        self.redis, = free_ports(1)
        self.nodes = self.cluster(5, "timing: {suspect_after: 5s}\n")
        self.nodes.ports["n6"] = tuple(free_ports(2))
        self.start_servers()
        self.address = self.nodes.address
        self.run_all("cluster health", "cluster status")
        self.move_data()
        later = ("store", "backup restore", "cluster commit", "cluster give-up", "cluster remove")
        self.run_all(*[name for name in self.left_below("") if not name.startswith(later)])
        self.change_nodes()
        self.nodes.kill()
        self.nodes = self.cluster(3)
        self.address = self.nodes.address
        self.run_all("backup restore")
        self.shell(self.adapt("dunlin checkpoint create"))
        self.nodes.stop()
        store = shutil.copytree(self.nodes.data("n1"), f"{self.directory}/var/lib/dunlin/n1")
        table = next(pathlib.Path(store).glob("*.table")).name
        self.left["dunlin store dump"] = [line.replace("000012.table", table)
                                          for line in self.left["dunlin store dump"]]
        self.run_all(*self.left_below("store"))
        self.assertEqual(self.left, {})


SHOP = """\
name: {}
duration: 1s
cluster: {{nodes: 3}}
clients: [{{name: web, count: 1, rate: 100}}]
"""
BUDGETS = {"explore": "--runs 3 --storms 0", "tradeoff": "--n 3 --r 2 --w 2 --seeds 1..1",
           "likelihood": "--runs 10", "shrink": "--seconds 2", "compare": "--seeds 1..2"}


class SimulatorExamples(HelpTest):
    def prepare(self):
        place = pathlib.Path(self.directory)
        shutil.copytree(ROOT / "scenarios", place / "scenarios")
        for name in ("shop", "today", "planned"):
            (place / f"{name}.yaml").write_text(SHOP.format(name))
        self.shell("dunlin init localhost localhost localhost && mkdir -p bin released/bin && "
                   "dunlin-sim compare shop.yaml --seeds 1..2 -o accepted")
        # These stand for the user's test suite and server, and for a build that lacks the bug.
        for name, script in (("bin/npm", 'redis-cli -u "$REDIS_URL" SET k v; true'),
                             ("bin/pytest", "npm; npm; npm; npm"),
                             ("bin/valkey-server", 'exec redis-server "$@"'),
                             ("released/bin/dunlin-sim", "true")):
            (place / name).write_text(f"#!/bin/sh\n{script}\n")
            (place / name).chmod(0o755)
        verified = self.shell("dunlin-sim verify scenarios/crash_restart.yaml --seed 42")
        os.environ.update(PATH=f"{place}/bin:{os.environ['PATH']}", DUNLIN_URL=str(ROOT),
                          HASH=re.search(r"\b[0-9a-f]{16}\b", verified)[0])

    def test_every_example_of_the_simulator_runs(self):
        self.prepare()
        for command, rows in helps_of("dunlin-sim").items():
            self.shell("rm -rf out sweep")
            for line in examples_in(rows):
                line = re.sub(r"--seeds 1\.\.\d+", "--seeds 1..1", line)
                line = line.replace("scenarios/*.yaml", "scenarios/h*.yaml")
                line = line.replace("/etc/dunlin/", "")
                if command == "dunlin-sim play":  # It serves until it is ended.
                    line = f"read -r _ < <(exec {line}) && kill $! && wait $!"
                with self.subTest(line):
                    printed = self.shell(with_options(line, BUDGETS.get(command.split()[-1], "")))
                    if "likelihood" in line:
                        self.assertIn("The greatest jump", printed)


if __name__ == "__main__":
    unittest.main()
