"""Times every client command and every tool, and prints the worst first.

Commands run with default settings on one node, on three, and on Valkey with `appendfsync always`,
in pipelines of 16. Their figure is the servers' processor time for one call, in the best of three
rounds. A tool runs once, and its figure includes the nodes' processor time.

The usual size is values of 1,000 bytes, collections of 100 entries, 2,000 keys in the store, and
one simulated second. Growth is the cost at ten times that, divided by the cost at the usual size.
The lists come from COMMAND and from the programs' help, so a new entry stops this benchmark until
it has a line in every_command.py or every_tool.py.
"""
import argparse
import contextlib
import re
import sys
import tempfile
from collections import defaultdict
from collections.abc import Iterable, Iterator
from pathlib import Path

import every_command
import every_tool
from every_command import Server
from soak_clients import Failure
from soak_nodes import cluster, valkey

SCALES = (1, 10)
ONE, THREE, VALKEY, NO_NODE = "one node", "three nodes", "Valkey", "no node"
Times = dict[tuple[str, str], dict[int, float]]  # by name and server, and then by scale


def demand_lines(listed: Iterable[str], known: Iterable[str], file: str) -> None:
    if missing := sorted(set(listed) - set(known)):
        raise Failure(f"{file} has no line for: {', '.join(missing)}")


class Measurement:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.cpu: Times = defaultdict(dict)
        self.elapsed: Times = defaultdict(dict)
        self.commands: dict[str, bool] = {}
        self.tools = [tool for program in ("dunlin", "dunlin-sim")
                      for tool in every_tool.list_tools(options.programs / program)]
        demand_lines(self.tools, every_tool.planned_tools(self.tools) | set(every_tool.NOT_TIMED),
                     "every_tool.py")

    def take_commands(self, server: Server, title: str, scale: int) -> None:
        if not self.commands:
            listed = every_command.list_commands(server.port)
            demand_lines(listed, every_command.TEMPLATES | every_command.NOT_TIMED,
                         "every_command.py")
            self.commands = listed
        chosen = {name: writes for name, writes in sorted(self.commands.items())
                  if name not in every_command.NOT_TIMED and re.search(self.options.only, name)}
        for name, seconds in every_command.time_commands(server, chosen, scale, title == VALKEY):
            self.cpu[name, title][scale] = seconds

    def take_tool(self, program: str, title: str, scale: int,
                  row: tuple[str, float, float]) -> None:
        name = every_tool.name_of(program, row[0], self.tools)
        self.elapsed[name, title][scale], self.cpu[name, title][scale] = row[1:]

    def take(self, scale: int) -> None:
        dunlin, port = self.options.programs / "dunlin", self.options.port
        wants_tools = re.search(self.options.only, "tools")
        for count, title in ((1, ONE), (3, THREE)):
            with folder() as root, cluster(dunlin, root / "nodes", count, port) as nodes:
                server = Server(port, [node.process.pid for node in nodes])
                self.take_commands(server, title, scale)
                for row in every_tool.time_on_cluster(dunlin, nodes, server, root) \
                        if wants_tools else ():
                    self.take_tool("dunlin", title, scale, row)
        with folder() as root, valkey(self.options.valkey, root, port, "always") as process:
            self.take_commands(Server(port, [process]), VALKEY, scale)
        with folder() as root:
            for program, line, elapsed, cpu in every_tool.time_alone(
                    self.options.programs, scale, root) if wants_tools else ():
                self.take_tool(program, NO_NODE, scale, (line, elapsed, cpu))


@contextlib.contextmanager
def folder() -> Iterator[Path]:
    with tempfile.TemporaryDirectory() as root:
        yield Path(root)


def print_table(title: str, heads: str, rows: list[tuple[float, str]], most: int) -> None:
    if not rows:
        return
    print(f"\n{title}\n\n| {heads} |\n|{' --- |' * (heads.count('|') + 1)}")
    for _, row in sorted(rows, reverse=True)[:most]:
        print(f"| {row} |")


def report(measured: Measurement, most: int) -> None:
    cpu, (usual, large) = measured.cpu, SCALES
    print_table("Against Valkey", "command | size | one node, µs | three | Valkey | ratio of one", [
        (ratio, f"{name} | {scale} | {cpu[name, ONE][scale] * 1e6:.1f} | "
                f"{cpu[name, THREE][scale] * 1e6:.1f} | {theirs * 1e6:.1f} | {ratio:.1f}")
        for (name, title), times in cpu.items() if title == VALKEY
        for scale, theirs in times.items() for ratio in [cpu[name, ONE][scale] / theirs]], most)
    print_table("Growth", "command or tool | on | usual size, µs | ten times that | growth", [
        (growth, f"{name} | {title} | {times[usual] * 1e6:.1f} | {times[large] * 1e6:.1f} | "
                 f"{growth:.1f}")
        for (name, title), times in cpu.items() if title != VALKEY
        for growth in [times[large] / times[usual]]], most)
    print_table("Tools at ten times the size", "tool | on | elapsed, s | processor time, s", [
        (times[large], f"{name} | {title} | {times[large]:.2f} | {cpu[name, title][large]:.2f}")
        for (name, title), times in measured.elapsed.items()], most)
    print("\nNot timed:")
    for name, why in (every_command.NOT_TIMED | every_tool.NOT_TIMED).items():
        print(f"- {name}: {why}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--programs", type=lambda path: Path(path).resolve(), required=True,
                        help="the folder with dunlin and dunlin-sim")
    parser.add_argument("--valkey", type=Path, default=Path(__file__).resolve().parents[2] /
                        "build/valkey/bin/valkey-server", help="the program of that server")
    parser.add_argument("--only", default="", metavar="PATTERN",
                        help="a regular expression for names of commands, and for the word tools")
    parser.add_argument("--rows", type=int, default=1000, help="of each table, at most")
    parser.add_argument("--port", type=int, default=7400)
    options = parser.parse_args()
    measured = Measurement(options)
    for scale in SCALES:
        measured.take(scale)
    report(measured, options.rows)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"everything: {failure}")
