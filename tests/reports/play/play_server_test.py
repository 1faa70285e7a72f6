"""The server of `dunlin-sim play`, without a browser. The argument is dunlin-sim."""
import http.client
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import time
import unittest

SIM = pathlib.Path(sys.argv.pop(1)).resolve()
SMALL = "name: small\nduration: 2s\n"


class PlayServerTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.start()

    def start(self, *words: str) -> None:
        self.server = self.enterContext(subprocess.Popen(
            [SIM, "play", *words], cwd=self.folder, stdout=subprocess.PIPE, text=True))
        self.addCleanup(self.server.terminate)
        self.port, self.root = re.search(r"127\.0\.0\.1:(\d+)(/[0-9a-f]{32}/)",
                                         self.server.stdout.readline()).groups()

    def send(self, path: str, body: str | None, **headers: str) -> http.client.HTTPConnection:
        connection = http.client.HTTPConnection("127.0.0.1", int(self.port))
        self.addCleanup(connection.close)
        connection.request("GET" if body is None else "POST", path, body, headers)
        return connection

    def ask(self, path: str, body: str | None = None, **headers: str) -> tuple[int, str]:
        with self.send(path, body, **headers).getresponse() as response:
            return response.status, response.read().decode()

    def play(self, scenario: str, seed: str = "1") -> dict:
        body = json.dumps({"scenario": scenario, "seed": seed})
        return json.loads(self.ask(self.root + "run", body)[1])

    def await_children(self, count: int) -> None:
        deadline = time.monotonic() + 60
        while True:
            found = 0
            for status in pathlib.Path("/proc").glob("[0-9]*"):
                try:
                    found += f"PPid:\t{self.server.pid}\n" in (status / "status").read_text()
                except OSError:
                    continue
            if found == count:
                return
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)

    def test_only_its_own_page_is_answered(self) -> None:
        earlier = self.root
        self.start()
        for path, body in (self.root, None), (self.root + "run", ""):
            self.assertEqual(self.ask(path, body, Origin=f"http://127.0.0.1:{self.port}")[0], 200)
            for headers in ({"Origin": "null"}, {"Origin": "http://127.0.0.1"},
                            {"Host": "localhost.invalid"}):
                self.assertEqual(self.ask(path, body, **headers)[0], 403, headers)
        for path in "/", earlier, self.root[:-2]:
            self.assertEqual(self.ask(path)[0], 403)
        self.assertEqual(self.ask(self.root + "small.yaml")[0], 404)
        self.assertIn(f"0100007F:{int(self.port):04X} 00000000:0000",
                      pathlib.Path("/proc/net/tcp").read_text())

    def test_only_the_command_line_can_name_a_file(self) -> None:
        (self.folder / "node.yaml").write_text("node: db1\ntiming: {hedge_after: 77ms}\n")
        for cluster in "{config: node.yaml}", "{one_of: [{config: node.yaml}]}":
            self.assertIn("reads no file", self.play(f"{SMALL}cluster: {cluster}")["messages"])
        (self.folder / "own.yaml").write_text(SMALL + "cluster: {config: node.yaml}")
        self.start("own.yaml")
        own = json.loads(re.search(r'id="data">(.*?)</script>', self.ask(self.root)[1])[1])["own"]
        self.assertEqual(self.play(own)["answer"]["tree"]["cluster"]["hedge_after"], "77ms")

    def test_no_program_is_started(self) -> None:
        for line in "clients: [{program: [touch, ran]}]", "expect: {program: [touch, ran]}":
            self.assertIn("would start a program", self.play(SMALL + line)["messages"])
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_a_bad_request_gets_its_cause(self) -> None:
        self.assertIn("no JSON", self.ask(self.root + "run", "[")[1])
        self.assertEqual(self.ask(self.root + "run", " " * (3 << 20))[0], 413)
        self.assertIn("256 KiB", self.play(SMALL + "#" * (256 << 10))["messages"])
        self.assertIn("whole number", self.play(SMALL, "-1")["messages"])
        self.assertRegex(self.play(SMALL + "clustre: {}")["messages"], "scenario:3.*cluster")

    def test_a_long_run_blocks_no_other_and_ends_with_its_connection(self) -> None:
        body = json.dumps({"scenario": SMALL.replace("2s", "900h"), "seed": "1"})
        connection = self.send(self.root + "run", body)
        self.await_children(1)
        self.assertIn("answer", self.play(SMALL))
        connection.close()
        self.await_children(0)
        self.send(self.root + "run", body)
        self.await_children(1)
        self.server.terminate()
        self.assertEqual(self.server.wait(60), 0)

    def test_wrong_usage_names_its_cause(self) -> None:
        for words, cause in ((["--port", self.port], "in use"), (["none.yaml"], "none.yaml"),
                             (["a", "b"], "one scenario")):
            done = subprocess.run([SIM, "play", *words], capture_output=True, text=True, timeout=60)
            self.assertEqual(done.returncode, 2)
            self.assertIn(cause, done.stderr)


if __name__ == "__main__":
    unittest.main()
