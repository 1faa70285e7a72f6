"""One disk fault at a time, in each kind of file and block, on real nodes.

The method is that of Ganesan et al., "Redundancy Does Not Imply Fault Tolerance", FAST 2017. Each
cell starts from a copy of the same directories, and is judged by a ledger of acknowledged writes.

    disk_faults_test.py DUNLIN PRELOAD [I/N] [WORD...]    every Nth cell, of those with these words
"""
import collections
import glob
import itertools
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "../../support"))
from real_nodes import Client, Cluster, ReplyError, wait_until  # noqa: E402

SETTINGS = """store: {memtable: 256KiB, log_segment: 1MiB, compression: none}
limits: {scrub_rate: 1GiB}
keyspaces:
  - {name: default, prefix: '', n: %(n)d, r: %(w)d, w: %(w)d, dw: %(w)d}
  - {name: cas, prefix: 'cas:', n: %(n)d, linearizable: true}
"""
VICTIMS = {"lone": (1, 1), "one": (3, 1), "two": (3, 2), "all": (3, 3)}
# Where in the used part of a file each kind of block lies.
BLOCKS = {"table": {"trees": 0, "keys": 0.5, "records": b"incarnation", "index": 1},
          "values": {"value": 0.5, "index": 1},
          "sealed-log": {"middle": 0.5, "end": 1},
          "log": {"header": 0, "middle": 0.5, "end": 1},
          "manifest": {"header": 0, "end": 1},
          "receipt": {"all": 0}}
OF_BLOCKS = ["read-error-passes", "read-error-stays", "zeros", "junk", "truncation"]
OF_FILES = ["write-error-passes", "write-error-stays", "removal"]
HARMED_BYTES = 24
ERROR = "error"
# An error passes only after the time in which a block turns bad.
ERROR_SECONDS = 2


def all_cells():
    for victims, (file, blocks) in itertools.product(VICTIMS, BLOCKS.items()):
        yield from itertools.product([victims], [file], blocks, OF_BLOCKS)
        yield from itertools.product([victims], [file], [next(iter(blocks))], OF_FILES)


def find_file(directory, kind):
    ending, holds = {"table": ("table", b"small 0"), "values": ("table", b"large 0"),
                     "sealed-log": ("log", b"small 1"), "log": ("log", b"small 2"),
                     "manifest": ("manifest", b""), "receipt": ("voucher", b"")}[kind]
    return max(map(pathlib.Path, glob.glob(f"{directory}/*.{ending}")),
               key=lambda path: path.read_bytes().count(holds))


def harm(directory, file, block, fault):
    path = find_file(directory, file)
    data, place = path.read_bytes(), BLOCKS[file][block]
    at = (data.rindex(place) if isinstance(place, bytes)
          else int(place * (len(data.rstrip(b"\0")) - HARMED_BYTES)))
    if fault.startswith("read"):
        pathlib.Path(directory + ".fault").write_text(f"r{at} {at + HARMED_BYTES} {path.name}")
    elif fault.startswith("write"):
        pathlib.Path(directory + ".fault").write_text(f"w0 {1 << 40} {path.suffix}")
    elif fault == "removal":
        path.unlink()
    elif fault == "truncation":
        os.truncate(path, at)
    else:
        filling = b"\0" if fault == "zeros" else b"\x55"
        path.write_bytes(data[:at] + filling * HARMED_BYTES + data[at + HARMED_BYTES:])


class Nodes(Cluster):
    def __init__(self, directory, count):
        super().__init__(sys.argv[1], directory, count,
                         SETTINGS % {"n": count, "w": count // 2 + 1})
        self.ledger = {}

    def fill(self):
        """Leaves values in tables, in a sealed log and in an open one, and some over older ones."""
        for life, numbers in enumerate([range(150), range(100, 160), range(140, 180)]):
            self.start()
            wait_until(self.is_healthy, "the cluster is healthy")
            assert self.write(f"small {life}", numbers, 60)
            assert life > 0 or self.write("large 0", range(200, 220), 2000)
            wait_until(self.is_healthy, "all replicas have the writes")
            self.kill() if life > 0 else self.stop()
        for name in self.founders:
            shutil.copytree(self.data(name), self.data(name) + ".filled")
        self.filled = dict(self.ledger)

    def reset(self):
        self.kill()
        self.end_errors()
        self.ledger = dict(self.filled)
        for name in self.founders:
            self.log_path(name).unlink()
            shutil.rmtree(self.data(name))
            shutil.copytree(self.data(name) + ".filled", self.data(name))

    def spawn(self, name, *command):
        return super().spawn(name, *command, env={
            **os.environ, "LD_PRELOAD": sys.argv[2], "ASAN_OPTIONS": "verify_asan_link_order=0",
            "DUNLIN_FAILING_FILES": self.data(name) + ".fault"})

    def end_errors(self):
        for path in glob.glob(f"{self.directory}/*.fault"):
            os.unlink(path)

    def has_ended(self, name):
        return name not in self.processes or self.processes[name].poll() is not None

    def serves(self, name):
        """A node that is still starting leaves its clients waiting."""
        return not self.has_ended(name) and " serves\n" in self.log(name)

    def start_ended(self):
        for name in filter(self.has_ended, self.founders):
            self.launch(name)

    def tool(self, *words):
        address = f"127.0.0.1:{self.ports[self.founders[-1]][0]}"
        return subprocess.run([self.program, "cluster", *words, "--address", address],
                              capture_output=True, check=False).returncode

    def found_anew_if_asked(self):
        """Without any manifest, nothing is left of the cluster."""
        if all("--found" in self.log(name) for name in self.founders):
            subprocess.run([self.program, "serve", "--found", "--dir", self.data("n1")],
                           capture_output=True, check=True)

    def is_healthy(self):
        return all(map(self.serves, self.founders)) and self.tool("health") == 0

    def is_at_rest(self, name):
        if self.has_ended(name) or "cannot start until" in self.log(name):
            return True
        if not self.serves(name):
            return False
        info = self.info(name)
        return info["loading"] == "0" and (info["partitions_not_held"] == "0"
                                           or info["store_state"] != "ok")

    def await_rest(self):
        wait_until(lambda: all(map(self.is_at_rest, self.founders)), "each node serves or gives up")

    def ask_each(self, commands):
        replies = []
        if not self.serves(self.founders[-1]):
            return [ERROR] * len(commands)
        try:
            with Client(self.ports[self.founders[-1]][0]) as client:
                client.send(commands)
                for _ in commands:
                    try:
                        replies.append(client.receive())
                    except ReplyError:
                        replies.append(ERROR)
        except OSError:
            pass
        return replies + [ERROR] * (len(commands) - len(replies))

    def write(self, text, numbers, size):
        values = {f"{prefix}{i}": f"{text} {i} ".encode().ljust(size, b".")
                  for i in numbers for prefix in ("key:", "cas:")}
        replies = self.ask_each([("SET", *pair) for pair in values.items()])
        self.ledger.update(pair for pair, reply in zip(values.items(), replies) if reply != ERROR)
        return ERROR not in replies

    def find_missing(self):
        """The keys that are not right, with their replies."""
        replies = self.ask_each([("GET", key) for key in self.ledger])
        missing = {key: reply for (key, value), reply in zip(self.ledger.items(), replies)
                   if reply != value}
        wrong = [key for key, reply in missing.items() if reply != ERROR]
        assert not any(key.startswith("cas:") for key in wrong), f"wrong answers for {wrong[:5]}"
        assert not wrong or not self.is_healthy(), f"a silent loss of {wrong[:5]}"
        return missing


def judge(nodes, victims, fault):
    """Returns the outcome of the cell."""
    def is_whole():
        return not nodes.find_missing()

    if fault.endswith("stays"):
        if victims == "one":
            wait_until(is_whole, "the other replicas answer")
        wait_until(lambda: is_whole() or not nodes.is_healthy(), "the fault is reported")
        nodes.kill()
    if "error" in fault or victims == "one":
        nodes.end_errors()
        wait_until(lambda: nodes.start_ended() or (nodes.is_healthy() and is_whole()),
                   "all is well again")
        return "right"
    wait_until(lambda: nodes.is_healthy() or nodes.tool("accept-loss") == 1,
               "the damage is repaired or reported")
    if nodes.is_healthy():
        wait_until(is_whole, "all keys are right")
        return "right"
    nodes.find_missing()
    nodes.found_anew_if_asked()
    wait_until(lambda: nodes.tool("accept-loss", "--yes") == 0 and nodes.is_healthy(),
               "the loss is accepted")
    if victims == "two":
        wait_until(is_whole, "the intact replica has given all keys back")
        return "reported, and right once accepted"
    return "reported"


def run_cell(nodes, victims, file, block, fault):
    nodes.reset()
    for name in nodes.founders[:VICTIMS[victims][1]]:
        harm(nodes.data(name), file, block, fault)
    nodes.start_ended()
    nodes.await_rest()
    nodes.find_missing()
    # So many writes cause a flush, which writes every kind of file.
    nodes.write("new", range(300, 380 if "write" in fault else 305), 2000)
    if "error" in fault:
        time.sleep(ERROR_SECONDS)
    else:
        assert nodes.tool("scrub", "--wait") in (0, 4)
    return judge(nodes, victims, fault)


def main():
    part, parts = map(int, (sys.argv[3:] or ["1/1"])[0].split("/"))
    cells = [cell for cell in all_cells() if set(sys.argv[4:]) <= set(cell)]
    random.Random(1).shuffle(cells)
    outcomes = collections.Counter()
    with (tempfile.TemporaryDirectory() as top, Nodes(top + "/1", 1) as lone,
          Nodes(top + "/3", 3) as three):
        lone.fill()
        three.fill()
        for cell in cells[part - 1::parts]:
            nodes = lone if cell[0] == "lone" else three
            try:
                outcome, detail = run_cell(nodes, *cell), ""
            except AssertionError as failure:
                outcome, detail = "FAILED", f": {failure}\n{nodes.log('n1')[-1500:]}"
            nodes.kill()
            outcomes[outcome] += 1
            print(f"{' '.join(cell)}: {outcome}{detail}", flush=True)
    print(dict(outcomes))
    return not outcomes or "FAILED" in outcomes


if __name__ == "__main__":
    sys.exit(main())
