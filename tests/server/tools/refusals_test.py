#!/usr/bin/env python3
"""DBSIZE and missing commands on real nodes. Phpredis needs `scripts/install deep`.

    tests/server/tools/refusals_test.py build/release/bin/dunlin Nodes Phpredis
"""
import json
import re
import socket
import subprocess
import unittest
import urllib.request

from real_cluster import ClusterTest, ReplyError, ask, ask_all, free_ports, wait_until
from redis_server import start_redis

NO_SCRIPTS = "scripts: false\n"
USERS = """peer_secret: among the nodes
users: [{name: default, password: all, keys: ['*'], allow: [read, write, admin]},
        {name: shop, password: some, keys: ['k1*'], allow: [read]}]
"""


def error_of(port, *commands):
    try:
        return f"no error: {ask_all(port, commands)}"
    except ReplyError as error:
        return str(error)


class Nodes(ClusterTest):
    def test_dbsize_counts_what_keys_would_list(self):
        cluster = self.cluster(3)
        ports = [clients for clients, _ in cluster.ports.values()]
        for port in ports:
            wait_until(lambda: ask(port, "DBSIZE") == 0, "the cluster has its version")
        ask_all(ports[0], [("SET", f"k{i}", i) for i in range(2500)])
        ask_all(ports[0], [("DEL", "k0"), ("PEXPIREAT", "k2", 1)])
        self.assertEqual([ask(port, "DBSIZE") for port in ports], [2498] * 3)
        self.assertIn("not allowed inside", error_of(ports[0], ["MULTI"], ["DBSIZE"]))
        self.assertEqual(ask_all(ports[0], [["SET", "a", 1], ["DBSIZE"], ["DEL", "a"]])[1], 2499)

        cluster.kill("n3")
        wait_until(lambda: [ask(port, "DBSIZE") for port in ports[:2]] == [2498] * 2, "two count")
        cluster.kill("n2")
        self.assertRegex(error_of(ports[0], ["DBSIZE"]), "^UNAVAILABLE")
        self.assertGreater(ask_all(ports[0], [["MULTI"], ["DBSIZE", "HELD"], ["EXEC"]])[2][0], 0)

        cluster.kill()
        cluster.settings += USERS
        for name in cluster.founders:
            cluster.launch(name)
        wait_until(lambda: ask_all(ports[0], [["AUTH", "shop", "some"], ["DBSIZE"]])[1] == 1111,
                   "a user's own keys are counted")

    def test_a_missing_command_is_unsupported_and_handshakes_succeed(self):
        port = self.cluster(1).port
        self.assertRegex(error_of(port, ["xlen", "a"]), "^UNSUPPORTED XLEN is not offered: ")
        self.assertEqual(error_of(port, ["json.get", "a"]),
                         "UNSUPPORTED unknown command 'json.get', with args beginning with: 'a' ")
        self.assertRegex(error_of(port, ["HELLO", 2], ["CLIENT", "SETINFO", "LIB-NAME", "a"],
                                  ["CLIENT", "SETNAME", "b"], ["SELECT", 15]), "^no error")
        # Libraries probe for newer protocols and options, and go on after these two errors.
        self.assertRegex(error_of(port, ["HELLO", 4]), "^NOPROTO")
        self.assertRegex(error_of(port, ["CLIENT", "MAINT_NOTIFICATIONS", "ON"]),
                         "^ERR unknown subcommand")

    def test_log_and_metric_name_each_command_once_and_no_made_up_one(self):
        metrics = f"127.0.0.1:{free_ports(1)[0]}"
        cluster = self.cluster(1, f"listen_metrics: {metrics}\nscripts: false\n")
        for i in range(50):
            for words in (["eval", "x", 0], ["GEORADIUSBYMEMBER_RO"], ["SELECT", i + 16],
                          ["CLIENT", "TRACKING", "ON"], [f"hunter{i}"]):
                self.assertRegex(error_of(cluster.port, words), "^UNSUPPORTED ")
        with urllib.request.urlopen(f"http://{metrics}/metrics") as page:
            lines = page.read().decode().splitlines()
        names = ["client", "eval", "select", "georadiusbymember_ro", "other"]
        self.assertEqual([line for line in lines if line.startswith("dunlin_commands_unsupported")],
                         [f'dunlin_commands_unsupported_total{{command="{n}"}} 50' for n in names])
        wait_until(lambda: "refuses a command" in cluster.log("n1"), "the last one is logged")
        log = cluster.log("n1")
        self.assertEqual(log.count("refuses "), len(names), log)
        self.assertRegex(log, "warning: refuses EVAL for user default from 127.0.0.1:.*no scripts")
        self.assertNotIn("hunter", log)

    def test_retired_settings_load_and_one_that_asks_for_what_is_gone_is_logged(self):
        cluster = self.cluster(1, "scan: cluster\ndbsize: node\nrefusal_code: err\n")
        self.assertRegex(error_of(cluster.port, ["RPUSH", "a", 1]), "^UNSUPPORTED ")
        self.assertEqual(re.findall(r"(\w+): this setting is gone", cluster.log("n1")),
                         ["dbsize", "refusal_code"])


class Phpredis(ClusterTest):
    def outcomes(self, port, calls):
        """Of these expressions on one connection `$r`: the value, or the exception's first word."""
        program = f"$r = new Redis(); $r->connect('127.0.0.1', {port});" + "".join(
            f"try {{ $all[] = {call}; }} catch (RedisException $error) "
            "{ $all[] = strtok($error->getMessage(), ' '); }" for call in calls)
        program += "echo json_encode($all);"
        return json.loads(subprocess.check_output(
            ["php", "-d", "default_socket_timeout=-1", "-r", program], timeout=300))

    def test_each_data_command_of_redis_is_offered_or_raised(self):
        def names_of(port, *which):
            return {name.decode().split("|")[0].upper()
                    for name in ask(port, "COMMAND", "LIST", *which)}

        redis, port = start_redis(self), self.cluster(1, NO_SCRIPTS).port
        lacking = sorted(set().union(*(
            names_of(redis, "FILTERBY", "ACLCAT", category)
            for category in ("read", "write", "scripting", "pubsub", "transaction")))
            - names_of(port) - {"LOLWUT", "RESTORE-ASKING"})
        self.assertGreater(len(lacking), 85)
        for name in lacking:
            self.assertRegex(error_of(port, [name, "a"]), f"^UNSUPPORTED {name} is not offered: ")
        calls = [f"$r->rawCommand('{name}', 'a')" for name in [*lacking, "JSON.GET"]]
        calls += ["$r->eval('return 1')", "$r->lLen('a')", "$r->watch('a')", "$r->select(16)"]
        self.assertEqual(dict(zip(calls, self.outcomes(port, calls))),
                         dict.fromkeys(calls, "UNSUPPORTED"))
        # The manual tells of this limit: methods that return arrays hide errors of every code.
        self.assertEqual(self.outcomes(port, ["$r->lRange('a', 0, -1)"]), [False])

    def test_a_refused_transaction_and_what_a_script_lacks_are_raised(self):
        port = self.cluster(1, "scripts: true\nkeyspaces: "
                            "[{name: all, prefix: '', n: 1, atomicity: refuse}]\n").port
        for call, outcome in [("$r->multi()->set('a', 1)->set('b', 1)->exec()", "REFUSED"),
                              ("$r->multi()->setNx('a', 1)->exec()", "REFUSED"),
                              ("$r->eval('redis.call(\"XADD\")')", "UNSUPPORTED")]:
            self.assertEqual(self.outcomes(port, [call]), [outcome])

    def test_an_error_that_arises_only_at_exec_does_not_hang_it(self):
        port = self.cluster(1, "scripts: true\nkeyspaces: [{n: 1, linearizable: true}]\n").port
        wait_until(lambda: ask(port, "DEL", "a") == 0, "the cluster has its version")
        other = self.enterContext(socket.create_connection(("127.0.0.1", port)))
        replies = self.enterContext(other.makefile("rb"))

        def answer(line):
            other.sendall(line + b"\r\n")
            return replies.readline()[:5]
        lines = [b"WATCH a", b"MULTI", b"SETRANGE a 9999999 x", b"EXEC", b"PING"]
        self.assertEqual([answer(line) for line in lines][3:], [b"-REFU", b"+PONG"])
        digest = ask(port, "SCRIPT", "LOAD", "--" + "x" * 60000).decode()
        for call in ("$r->watch('a') ? $r->multi()->setRange('a', 9999999, 'x')->exec() : 0",
                     f"array_reduce(range(1, 3000), fn ($m) => $m->evalSha('{digest}', ['a'], 1), "
                     "$r->multi())->exec()"):
            # "read error" or "Connection lost". phpredis 6 does not wait, and may return false.
            self.assertIn(self.outcomes(port, [call])[0], ("read", "Connection", False))
        self.assertEqual(answer(b"PING"), b"+PONG")

    def test_what_follows_a_refusal_is_raised(self):
        steps = [("$r->set('a', '1')", True), ("$r->eval('return 1')", "UNSUPPORTED"),
                 ("$r->select(16)", "UNSUPPORTED"), ("$r->get('a')", "REFUSED"),
                 ("$r->flushDB()", "REFUSED"), ("$r->select(0)", True),
                 ("$r->watch('a')", "UNSUPPORTED"),
                 ("$r->multi()->del('a')->exec()", "REFUSED")]
        port = self.cluster(1, NO_SCRIPTS).port
        self.assertEqual(self.outcomes(port, [call for call, _ in steps]),
                         [outcome for _, outcome in steps])
        self.assertEqual(ask(port, "GET", "a"), b"1")


if __name__ == "__main__":
    unittest.main()
