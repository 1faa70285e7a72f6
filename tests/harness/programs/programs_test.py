#!/usr/bin/env python3
"""Programs as clients, as people run them (docs/simulation/programs.md).

    tests/harness/programs/programs_test.py build/quick/bin/dunlin-sim Verdicts Safety
"""
import contextlib
import itertools
import os
import pty
import signal
import subprocess
import time
import unittest
from pathlib import Path
from xml.etree import ElementTree

import yaml
from program_runs import EXAMPLES, PATIENCE_SECONDS, SIM, ProgramTest, python, shell

LOST = "faults: [{kind: lose_reply, when: {command: writes}}]"
TWICE = shell("db FLUSHDB | grep OK; db INCR paid || test $(db INCR paid) = 1")


class Verdicts(ProgramTest):
    def test_the_story_marks_a_write_that_is_sent_again(self):
        result = self.expect("failed", TWICE, LOST, "app1 exits with code 1")
        self.assertRegex(result["story"], r"(?s)INCR paid at n1: its reply is lost, which was 1 .*"
                                          r"INCR paid at n1: 2 [^\n]*<== sent again")
        self.assertTrue(result["replay"].endswith(" replay out/s-seed1"))
        self.assertIn("holds paid: 2", self.sim("replay", "out/s-seed1", "--key", "paid").stdout)

    def test_a_program_that_never_connects_does_not_pass(self):
        self.expect("not_judged", ["true"], because="app1 never sent a command")

    def test_a_program_that_meets_no_fault_does_not_pass(self):
        for fault in ("at: 4m, kind: crash, nodes: n2", "at: 0, kind: restart, nodes: n2",
                      "at: 0, for: 1ms, kind: pause, nodes: n2",
                      "kind: lose_reply, when: {command: SET, key: 'b*'}"):
            self.expect("not_judged", shell("db SET a 1"),
                        f"{{faults: [{{{fault}}}], clients: [{{name: app, start: 50ms}}]}}",
                        "no program met a fault")

    def test_no_demand_on_values_passes_on_the_keys_of_a_program(self):
        program = shell("db SET a 1; db GET a")
        self.assertIn("keys of programs", self.expect("passed", program)["not_judged"])
        for oracle in ("durability", "stale_reads", "linearizability", "availability"):
            self.expect("not_judged", program, f"expect: {{{oracle}: checked}}", "no samples")
        for figure in ("writes_lost", "failures_when_calm"):
            self.expect("failed", program,
                        f"expect: {{figures: [{{figure: {figure}, at_most: 0}}]}}", "no samples")

    def test_objectives_count_its_commands(self):
        # A failure that lasts longer than the program's pauses counts as several.
        program = shell("sleep 0.2; db SET a 1 || true; db -r 3 GET a")
        text = f"{{{LOST}, clients: [{{name: app, start: 50ms}}], "
        self.expect("passed", program, text + "expect: {objectives: [{at_least: 75%}]}}")
        result = self.expect("failed", program, text + "expect: {objectives: [{at_least: 76%}]}}")
        self.assertRegex(result["story"], "SET a 1 .*<== it misses the objective")

    def test_built_in_clients_keep_their_oracles_and_their_keys(self):
        text = "{duration: 300ms, clients: [{keys: 2}], expect: {stale_reads: checked}}"
        self.expect("passed", shell("db SET mine 1"), text)
        for command in ("MSET mine 1 k1 1", "FLUSHDB"):
            self.expect("refused", shell(f"db {command}"), text, "keys of the built-in clients")

    def test_a_program_can_have_a_database_of_its_own(self):
        text = """{cluster: {databases: 16},
                   clients: [{name: app, start: 200ms}, {keys: 2, database: 2, stop: 600ms}],
                   faults: [{kind: lose_reply, when: {command: INCR, key: k1}}]}"""
        self.expect("passed", shell("""
            if db -n 1 INCR k1; then exit 1; fi
            test $(db -n 1 GET k1) = 1
            test $(db EXISTS k1) = 0
            db -n 1 FLUSHDB | grep OK"""), text)
        for command in ("-n 2 SET k1 1", "-n 1 FLUSHALL"):
            self.expect("refused", shell(f"db {command}"), text, "keys of the built-in clients")

    def test_a_placed_fault_has_begun_with_its_reply_and_a_wrong_one_is_explained(self):
        self.expect("passed", shell("""
            db DSIM FAULT '{kind: crash, nodes: n1}'
            if db PING; then exit 1; fi
            db DSIM FAULT '{kind: restart, nodes: n1}'
            test $(db PING) = PONG
            db DSIM FAULT '{kind: crash, nodes: n9}' | grep "nodes: 'n9' names no node"
            db DSIM FAULT '{kind: leave, nodes: n1}' | grep 'must be in the scenario file'
            db DSIM FAULT '&a [*a' | grep ERR
            db DSIM | grep usage"""))

    def test_an_hour_of_sleep_lets_a_key_expire_and_the_seed_repeats_the_run(self):
        program = python("""
            import random, uuid
            db.set("a", f"{random.random()} {uuid.uuid1()} {uuid.uuid4()} {hash('a')}", ex=3600)
            time.sleep(3599)
            assert db.get("a") and abs(db.time()[0] - time.time()) < 2
            time.sleep(2)
            assert db.get("a") is None""")
        self.assertNotIn("rate", self.expect_same_by_seed(program, "duration: 1h")["caveats"])

    def test_mistakes_in_a_file_are_named(self):
        for text, message in {
            "clients: [{name: app, rate: 5}]": r"clients\[0\].rate: is for built-in clients",
            "clients: [{time: virtual}]": "needs a program",
            "clients: [{mix: {scan: 1}}]": "would meet the keys of a program",
            "faults: [{kind: audit, at: 0, operation: keys}]": "would meet the keys of a program",
            "faults: [{kind: lose_reply, at: 1s}]": "needs when.command",
            "faults: [{kind: lose_reply, when: {command: INKR}}]": "'INKR' is not a command",
            "faults: [{kind: pause, nodes: sender, at: 1s}]": "goes with `when.command`",
        }.items():
            self.assertRegex(self.sim("run", self.scenario(text), "--", "true", code=2).stderr,
                             message)


class Safety(ProgramTest):
    def test_no_command_starts_the_program_of_a_file_without_consent(self):
        group = {"program": ["touch", "started"]}
        for part in ({"clients": [group]}, {"expect": group}):
            file = self.scenario(**part)
            for command in ("run", "run --real", "run -- true", "replay", "verify", "marks",
                            "shrink -o c.yaml", "likelihood", "explore --runs 1",
                            "tradeoff -o t", "freshness"):
                name, *options = command.split()
                self.assertIn("--programs", self.sim(name, file, *options, code=2).stderr)
        self.assertFalse((self.directory / "started").exists())
        self.results(file, "--programs")
        (self.directory / "started").unlink()
        self.assertIn("the recorded run", self.sim("replay", "out/s-seed1").stdout)
        self.assertFalse((self.directory / "started").exists())

    def test_nor_if_only_some_seeds_draw_it(self):
        file = self.scenario("""{duration: 100ms, clients: [
            {one_of: [{name: a}, {program: [touch, started]}], weights: [9, 1]}]}""")
        self.assertIn("--programs", self.sim("run", file, "--seeds", "1..50", code=2).stderr)
        self.assertFalse((self.directory / "started").exists())

    def test_arguments_arrive_as_they_are(self):
        words = ["$(touch x)", "a  b ", "", "~", "null", "1e3", "0x10", "*", "{one_of: [a]}", "--",
                 "'\"\\", "a\nb", "é\u00a0\u2013", "-", "#", "\x1b"]
        self.expect("passed", [*shell('db PING; printf "%s|" "$@" >words'), "bash", *words])
        self.assertEqual((self.directory / "words").read_text(), "|".join([*words, ""]))

    def test_a_missing_program_is_named(self):
        self.assertIn("cannot run 'pytset'",
                      self.sim("run", self.scenario(), "--", "pytset", code=2).stderr)
        result, = self.results(self.scenario("clients: [{program: [pytset]}]"), "--programs")
        self.assertRegex(result["because"], "cannot run 'pytset'.*No such file")

    def test_a_program_that_hangs_or_floods_ends_the_run(self):
        short = "{duration: 100ms, converge_within: 100ms, clients: [{name: app, timeout: 200ms}]}"
        for virtual in (False, True):
            self.expect("failed", ["sleep", "1000"], short.replace("200ms", "5m"), "has not ended",
                        virtual)
        self.expect("refused", ["yes"], short, "kept virtual time standing", virtual=True)
        result = self.expect("failed", shell("seq -f %0100g 50000; echo the end; exit 1"),
                             because="the end")
        self.assertLess((self.directory / "out/s-seed1/programs.rec").stat().st_size, 1 << 20)
        self.assertLess(len(result["story"]), 10000)

    def test_garbage_gets_the_error_of_the_node_and_stays_text(self):
        program = shell(r"""
            exec 3<>/dev/tcp/127.0.0.1/$REDIS_PORT
            printf '*1\r\n$x\r\n' >&3
            grep 'ERR Protocol error' <&3
            text=$(printf '</script><b>\033[2J\377]]>&')
            db SET "$text" "$text"; db AUTH hunter2; echo "$text"; exit 7""")
        result = self.expect("failed", program, because="code 7", options=["--junit", "j.xml"])
        self.assertIn("</script><b>", ElementTree.parse(self.directory / "j.xml")
                      .find(".//failure").text)
        self.assertNotIn("\x1b", result["replayed"])
        for name in ("page.html", "story.txt", "output.txt", "report.txt"):
            text = (self.directory / "out/s-seed1" / name).read_text()
            self.assertNotRegex(text, "\x1b|hunter2" + "|<b>" * (name == "page.html"))

    def test_a_recording_is_private_and_a_damaged_one_is_refused(self):
        self.expect("failed", TWICE, LOST)
        file = self.directory / "out/s-seed1/programs.rec"
        self.assertEqual([path.stat().st_mode & 0o77 for path in (file, file.parent)], [0, 0])
        whole = file.read_bytes()
        for place in (0, 17, len(whole) // 2, len(whole) - 20, len(whole) - 1):
            flipped = whole[:place] + bytes([whole[place] ^ 1]) + whole[place + 1:]
            for damaged in (whole[:place], flipped):
                file.write_bytes(damaged)
                self.assertIn("damaged", self.sim("replay", "out/s-seed1", code=2).stderr)

    def wait_until(self, condition):
        deadline = time.monotonic() + PATIENCE_SECONDS / 10
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.01)

    def processes(self):
        """They are known by their directory, since a private namespace has other ids."""
        found = []
        for path in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                found += [path] * ((path / "cwd").readlink() == self.directory.resolve())
        return found

    def test_no_process_stays_behind(self):
        for end, virtual in itertools.product((None, signal.SIGINT, signal.SIGKILL), (0, 1)):
            ready = self.directory / f"ready{end}{virtual}"
            program = shell(f"""trap '' INT TERM HUP; (setsid sleep 300 &)
                                sleep 300 & kill -STOP $!; sleep 0.05; touch {ready}
                                while {"true" if end else "false"}; do :; done""")
            with subprocess.Popen([SIM, "run", self.scenario(), *["--virtual-time"] * virtual,
                                   "--", *program], cwd=self.directory, env=self.environment,
                                  stdout=subprocess.DEVNULL, start_new_session=True) as sim:
                self.wait_until(ready.exists)
                if end:
                    self.assertGreater(len(self.processes()), 4)
                    os.killpg(sim.pid, end)
            self.wait_until(lambda: not self.processes())
            if end != signal.SIGKILL:
                self.assertEqual(list(self.directory.glob("dunlin-sim-*")), [])


class Examples(ProgramTest):
    def test_each_fails_with_its_bug_and_passes_with_its_fix(self):
        for name, message in {"payment": "payments, counted", "lease": "is sold twice",
                              "basket": "items are missing", "logout": "after its logout"}.items():
            for fixed in ("", "1"):
                self.environment["FIXED"] = fixed
                for result in self.results(EXAMPLES / f"{name}.yaml", "--programs",
                                           "--seeds", "1..2"):
                    self.assertEqual(result["result"], "passed" if fixed else "failed", result)
                    self.assertTrue(fixed or message in result["because"], result)

    def test_the_ready_faults_catch_a_double_count(self):
        results = self.results(EXAMPLES / "faults.yaml", "--seeds", "1..20", "--virtual-time", "--",
                               "python3", EXAMPLES / "payment.py")
        self.assertGreaterEqual(sum("counted" in one.get("because", "") for one in results), 15)

    def test_shrink_leaves_the_one_fault_that_matters(self):
        cluster = {"nodes": 5, "scripts": True, "keyspace": {"linearizable": True}}
        file = self.scenario("""{duration: 2s, clients: [{mix: {get: 1}}], faults: [
            {at: 0, for: 1s, kind: random, kinds: [pause], every: 10ms, lasting: 5ms},
            {kind: lose_reply, when: {command: writes, occurrence: 7, chance: 50%}}]}""",
                             cluster=cluster)
        done = self.sim("shrink", file, "--seed", "3", "-o", "case.yaml", "--virtual-time", "--",
                        "python3", EXAMPLES / "payment.py", code=0)
        self.assertRegex(done.stdout, r"(?s)3 of 5 nodes, 1 of 2 clients.*3 of 3 tries")
        self.assertEqual(yaml.safe_load((self.directory / "case.yaml").read_text())["faults"],
                         [{"kind": "lose_reply", "when": {"command": "writes", "occurrence": 1}}])
        self.sim("run", "case.yaml", "--programs", code=1)


class Clients(ProgramTest):
    PROTOCOL = """
        import socket
        pipe = db.pipeline(transaction=False)
        for _ in range(300):
            pipe.incr("n")
        assert pipe.execute() == list(range(1, 301))
        assert db.pipeline().incr("t").incr("t").execute() == [1, 2]
        assert db.register_script("return redis.call('INCR', KEYS[1])")(["cas:s"]) == 1
        assert db.set("large", b"x" * 1000000) and len(db.get("large")) == 1000000
        assert redis.Redis.from_url(URL, password="secret").ping()
        assert redis.Redis.from_url(URL, username="shop", password="secret").ping()
        cluster = redis.RedisCluster.from_url(URL)
        assert all(cluster.set(f"c{i}", i) for i in range(20))
        nodes = set(os.environ["DUNLIN_NODES"].split(","))
        assert {node.name for node in cluster.get_nodes()} == set(cluster.cluster_nodes()) == nodes
        raw = socket.create_connection(("127.0.0.1", os.environ["REDIS_PORT"]))
        raw.sendall(b"HELLO 3 AUTH shop secret\\nCLIENT REPLY SKIP\\nINCR n\\nHSET cas:h a 1\\n"
                    b"HGETALL cas:h\\nGET absent\\nCLUSTER SHARDS\\nCLUSTER NODES\\nQUIT\\n")
        said = raw.makefile().read()
        assert ":1\\n%1\\n$1\\na\\n$1\\n1\\n_\\n" in said, said
        assert all(f"port\\n:{node[10:]}\\n" in said and f" {node}@" in said for node in nodes)
    """

    def test_the_protocol_in_both_times(self):
        for virtual in (False, True):
            result = self.expect("passed", python(self.PROTOCOL), virtual=virtual)
            self.assertIn('HGETALL cas:h at n1: ["a", "1"]', result["replayed"])

    def test_a_cluster_client_follows_moved(self):
        program = python("""
            import time
            cluster = redis.RedisCluster.from_url(URL)
            time.sleep(15)
            assert all(cluster.set(f"c{i}", i) for i in range(20))
        """)
        text = """{cluster: {nodes: 3, redirects: all},
                   faults: [{at: 5s, kind: partition, groups: [n3, rest]}]}"""
        self.assertIn("-MOVED", self.expect("passed", program, text, virtual=True)["replayed"])

    def test_real_nodes(self):
        self.expect("passed", python(self.PROTOCOL), options=["--real"])
        result = self.expect("failed", TWICE, LOST, options=["--real"])
        self.assertIn("<== sent again", result["story"])

    def test_a_pool_of_threads_in_wall_time_with_the_date_of_today(self):
        self.expect("passed", python("""
            from concurrent.futures import ThreadPoolExecutor
            assert sorted(ThreadPoolExecutor(8).map(db.incr, ["cas:n"] * 80)) == list(range(1, 81))
            assert abs(db.time()[0] - time.time()) < 600"""))

    def test_every_way_to_wait_takes_virtual_time(self):
        self.expect_same_by_seed(python("""
            import asyncio, select, subprocess, threading, redis.asyncio
            async def count():
                pool = redis.asyncio.from_url(URL)
                await asyncio.gather(asyncio.sleep(10), *(pool.incr("n") for _ in range(20)))
            began = time.time()
            asyncio.run(count())
            threading.Event().wait(10)
            select.select([], [], [], 10)
            assert subprocess.run(["sleep", "0.1"], capture_output=True, timeout=1).returncode == 0
            assert 30.1 <= time.time() - began < 30.11
            while time.time() - began < 30.15:
                pass
            db.set("large", os.urandom(900000))"""))

    def test_aimed_faults(self):
        result = self.expect("passed", python("""
            def fails(call, after):
                began = time.time()
                try:
                    call()
                except (redis.ConnectionError, redis.TimeoutError):
                    return round(time.time() - began) == after
            fault("{kind: crash, nodes: marked, for: 1s, when: {command: writes}}")
            assert fails(lambda: db.incr("a"), 0)
            time.sleep(5)
            assert db.get("a") == b"1"
            fault("{kind: crash, nodes: marked, for: 1s, when: {command: SET, moment: request}}")
            assert fails(lambda: db.set("b", 1), 0)
            time.sleep(5)
            assert db.get("b") is None
            fault("{kind: lose_reply, for: 4s, when: {command: INCRBY, key: 'c*', occurrence: 2}}")
            assert db.incr("c") and db.incr("d") and db.get("c")
            assert fails(db.pipeline().incr("c").execute, 4)
            assert db.pipeline().incr("c").execute() == [3]
            fault("{kind: lose_reply, when: {command: any, node: n2}}")
            fault("{kind: partition, groups: [sender, all], when: {command: reads}}")
            db.get("a")
            assert fails(redis.Redis.from_url(URL, socket_timeout=2).ping, 2)"""), virtual=True)
        self.assertEqual(result["figures"]["writes_resent"], 1)

    def test_a_fault_pauses_a_program_or_starts_it_again(self):
        program = python("""
            assert db.incr("lives") == 2
            began = time.time()
            db.get("a")
            assert time.time() - began >= 0.25""")
        for virtual in (False, True):
            self.expect("passed", program, """faults: [
                {kind: crash, nodes: app1, for: 10ms, when: {command: writes}},
                {kind: pause, nodes: app, for: 300ms, when: {command: GET, clients: app1}}]""",
                        virtual=virtual)

    def test_a_load_balancer_avoids_a_dead_node(self):
        self.expect("passed", shell("""db DSIM FAULT '{kind: crash, nodes: n1}'
            test $(for i in {1..20}; do db CLUSTER MYID; done | sort -u | wc -l) = 2"""),
                    "clients: [{name: app, node: any}]")

    def test_a_program_and_its_load_balancer_stay_in_their_data_centre(self):
        for choice in ("sticky", "any"):
            result = self.expect(
                "passed", shell("for i in {1..8}; do db SET a 1; done"),
                "{cluster: {node_settings: [{nodes: n1 n2, datacentre: us}, "
                "{nodes: n3, datacentre: eu}]}, "
                f"clients: [{{name: app, datacentre: eu, node: {choice}}}]}}")
            self.assertEqual(result["replayed"].count("SET a 1 at n3"), 8)

    def test_a_flood_of_bytes_is_refused(self):
        self.expect("refused", python("""
            import socket
            raw = socket.create_connection(("127.0.0.1", os.environ["REDIS_PORT"]))
            while True:
                raw.sendall(bytes(1 << 20))"""), because="more than the 128 MiB", virtual=True)

    def test_a_shell_gets_the_terminal_and_no_deadline(self):
        file = self.scenario("{duration: 10ms, converge_within: 1s}")
        child, terminal = pty.fork()
        if child == 0:
            os.chdir(self.directory)
            os.execve(SIM, [SIM, "run", file, "--", "bash"],
                      self.environment | {"HOME": str(self.directory)})
        os.write(terminal, b"sleep 1.5; test -t 2 && redis-cli -u $REDIS_URL PING; exit\n")
        self.assertEqual(os.waitpid(child, 0)[1], 0)
        self.assertIn(b"PONG", os.read(terminal, 4096))
        os.close(terminal)


unittest.main()
