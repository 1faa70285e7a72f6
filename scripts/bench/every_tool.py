"""The time of each command of dunlin and dunlin-sim, for everything.py."""
import re
import resource
import shlex
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

from every_command import Server
from soak_clients import Failure
from soak_nodes import Node

# In this order, on a loaded cluster. A line with `-` only prepares or tidies up. NEWEST is
# the name of the last checkpoint.
ON_A_CLUSTER = """
put greeting hello {at}
get greeting {at}
copies greeting {at}
del greeting {at}
cluster status {at}
cluster health {at}
cluster address {at}
cluster accept-loss {at}
cluster upgrade {at}
cluster scrub --wait {at}
cluster weight n1 2 {at}
cluster place n1 --rack r1 {at}
cluster plan {at}
cluster cancel {at}
cluster keyspace other prefix=other: {at}
cluster commit --wait {at}
export keys.resp {at}
import keys.resp {at}
backup create backups {at}
backup list backups
backup verify backups
backup set-aside {at}
backup restore backups --node n1 --dir from_backup
checkpoint create {at}
checkpoint list {at}
store restore {data}/NEWEST restored
checkpoint remove NEWEST {at}
store check restored
store stats restored
store dump restored
store repair restored --yes
"""
ON_SEVERAL_NODES = """
cluster add n9 --peers 127.0.0.1:{spare} --clients 127.0.0.2:{spare} {at}
cluster remove n1 {at}
- cluster cancel {at}
cluster replace n1 n9 --peers 127.0.0.1:{spare} --clients 127.0.0.2:{spare} {at}
- cluster cancel {at}
"""
WITHOUT_A_CLUSTER = """
settings
metrics
init {hosts} --out files
certificate authority
certificate node n1 127.0.0.1
certificate client app
certificate renew n1.pem
"""
SIMULATOR = """
schema
marks
init first
tour --out tour
run load.yaml
- run load.yaml --seeds 1..{scale} --shard 1/1 --out sweep
merge sweep
replay load.yaml --seed 1
verify load.yaml --seed 1
compare load.yaml --vary cluster.nodes=3,5 --seeds 1..1
freshness load.yaml --seeds 1..1
tradeoff load.yaml --n 1 --seeds 1..1 --out tradeoff
explore load.yaml --runs {scale} --jobs 1
shrink stale.yaml --seed 1 --out small.yaml
likelihood stale.yaml --seed 1 --runs 2
"""
SCENARIO = """name: load
duration: {scale}s
cluster: {{nodes: 3, keyspace: {{r: {quorum}, w: {quorum}}}}}
clients: [{{count: 4, node: any, rate: 100, keys: 5, mix: {{get: 2, set: 2, remove: 1}}}}]
"""
STALE = """faults: [{at: 100ms, for: 800ms, kind: partition, groups: [n1, rest]}]
expect: {figures: [{figure: stale_reads, at_most: 0}]}
"""
NOT_TIMED = {
    "dunlin serve": "the commands time it", "dunlin local-cluster": "runs until it is stopped",
    "dunlin cluster probe": "runs for a set time", "dunlin cluster give-up": "waits for a timeout",
    "dunlin-sim play": "runs until it is stopped",
    "dunlin-sim test": "scripts/bench/programs-benchmark times programs",
}


def list_tools(program: Path, *words: str) -> Iterator[str]:
    """Each command that the help lists, or else the subcommands that its own help lists."""
    text = subprocess.run([program, *words, "--help"], capture_output=True, text=True).stdout
    if not re.match(r"(?i)usage: \S+ (\w+ )?COMMAND", text):
        yield " ".join([program.name, *words])
        return
    for name in re.findall(r"(?m)^  ([a-z][a-z-]*)  +[a-z]", text):
        yield from list_tools(program, *words, name)


def name_of(program: str, line: str, tools: list[str]) -> str:
    return max((tool for tool in tools if f"{program} {line} ".startswith(f"{tool} ")), key=len)


def planned_tools(tools: list[str]) -> set[str]:
    return {name_of(program, line, tools)
            for program, lines in (("dunlin", ON_A_CLUSTER + ON_SEVERAL_NODES + WITHOUT_A_CLUSTER),
                                   ("dunlin-sim", SIMULATOR))
            for line in lines.splitlines() if line and not line.startswith("-")}


def children_cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def run_lines(program: Path, lines: str, folder: Path,
              server: Server) -> Iterator[tuple[str, float, float]]:
    """For each line: its text, its elapsed seconds, and the processor time of it and the nodes."""
    for line in filter(None, lines.splitlines()):
        began, cpu = time.monotonic(), children_cpu_seconds() + server.cpu_seconds()
        done = subprocess.run([program, *shlex.split(line.removeprefix("- "))], cwd=folder,
                              stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                              stderr=subprocess.PIPE, text=True)
        if done.returncode != 0:
            raise Failure(f"`{program.name} {line}` has failed: {done.stderr.strip()}")
        if not line.startswith("- "):
            yield (line, time.monotonic() - began,
                   children_cpu_seconds() + server.cpu_seconds() - cpu)


def time_on_cluster(dunlin: Path, nodes: list[Node], server: Server,
                    folder: Path) -> Iterator[tuple[str, float, float]]:
    lines = (ON_A_CLUSTER + (ON_SEVERAL_NODES if len(nodes) > 1 else "")).format(
        at=f"--address 127.0.0.1:{server.port}", spare=server.port + 9, data=nodes[0].directory)
    for line in lines.splitlines():
        checkpoints = sorted(path.name for path in nodes[0].directory.glob("checkpoint-*"))
        yield from run_lines(dunlin, line.replace("NEWEST", "".join(checkpoints[-1:])), folder,
                             server)


def time_alone(programs: Path, scale: int, folder: Path) -> Iterator[tuple[str, str, float, float]]:
    (folder / "load.yaml").write_text(SCENARIO.format(scale=scale, quorum=2))
    (folder / "stale.yaml").write_text(SCENARIO.format(scale=scale, quorum=1) + STALE)
    hosts = " ".join(f"10.0.0.{host + 1}" for host in range(3 * scale))
    for program, lines in (("dunlin", WITHOUT_A_CLUSTER), ("dunlin-sim", SIMULATOR)):
        for row in run_lines(programs / program, lines.format(scale=scale, hosts=hosts), folder,
                             Server(0, [])):
            yield program, *row
