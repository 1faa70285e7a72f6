#!/usr/bin/env python3
"""Carries out the procedures of the runbook and of topology.md on real nodes, and times them.

Six nodes in three racks have the settings of `dunlin init`, and are loaded once. The drills follow
each other while an application reads and writes. At the end every key is checked, and the nodes'
recordings are replayed. It prints a table, and exits with 1 if a drill does not end, too many
requests fail, a key is wrong or a recording does not replay. It needs 60 times --size on disk.
"""
import argparse
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from drill_clients import Application, Keys, bulk_keys, check, load
from drill_machines import PORT, Machines
from soak_clients import Failure

RACKS = "aabbcc"
REPLICAS = 3
FAILED_AT_MOST = 0.001  # of the requests during one drill


class Operator:
    """Each drill leaves at least as many racks as replicas, so they can run in any selection."""

    def __init__(self, machines: Machines, outage: float) -> None:
        self.machines, self.run, self.outage = machines, machines.run, outage
        self.began = time.monotonic()

    def in_rack(self, rack: str) -> list[str]:
        return sorted(name for name in self.machines.members if self.machines.racks[name] == rack)

    def be_paged(self) -> None:
        """The time of a drill counts from here."""
        time.sleep(self.outage)
        self.run("cluster status $A", (3, 4))
        self.began = time.monotonic()

    def join(self, rack: str) -> str:
        name = self.machines.add(rack)
        self.run(f"cluster place {name} --rack {rack} $A")
        return name

    def get_rid_of(self, dead: str, change: str) -> None:
        """Soon after another node's loss the commit cannot tell that nobody needs this one."""
        said = self.run(f"cluster {change} --now $A")[1]
        if f"{dead} is dead, and is given up" not in said:
            if "give-up" not in said:
                raise Failure(f"`{change}` neither gives {dead} up nor says how to:\n{said}")
            self.run(f"cluster give-up {dead} --now $A")
        self.run("cluster commit --wait $A")

    def restart(self) -> None:
        """a rolling restart"""
        for name in list(self.machines.members):
            self.machines.stop(name)
            self.machines.start(name)
            self.run("cluster health --wait 5m $A")

    def outage_ends(self) -> None:
        """a node returns with its disk"""
        name = self.in_rack("a")[-1]
        self.machines.kill(name)
        self.be_paged()
        self.machines.start(name)
        self.run("cluster health --wait 30m $A")

    def disk(self) -> None:
        """a disk is lost"""
        name = self.in_rack("b")[0]
        self.machines.lose_disk(name)
        self.be_paged()
        self.machines.start(name)
        self.run("cluster health --wait 30m $A")

    def replace(self) -> None:
        """a machine is gone: `replace`"""
        old = self.in_rack("b")[-1]
        self.machines.silence(old)
        self.be_paged()
        new = self.machines.add("b")
        self.get_rid_of(old, f"replace {old} {new}")
        self.machines.members.append(new)
        self.machines.lose_disk(old)

    def joiner(self) -> None:
        """a joining node dies, and is started again"""
        name = self.join("b")
        self.run("cluster commit $A")
        asked, arrival = self.machines.members[0], f"{name} has arrived"
        self.machines.wait_until(lambda: arrival in self.machines.log(asked),
                                 f"{name} streams", 0.01)
        self.machines.kill(name)
        self.be_paged()
        # With little data, streaming can be over before the kill.
        streams = "joint phase" not in self.machines.log(asked).partition(arrival)[2]
        if streams and f"the moves wait for {name}" not in self.run("cluster status $A", (3, 4))[1]:
            raise Failure(f"`status` does not say that the moves wait for {name}")
        self.machines.start(name)
        self.run("cluster commit --wait $A")

    def remove(self) -> None:
        """a machine is gone: `remove`"""
        name = self.in_rack("b")[-1]
        self.machines.lose_disk(name)
        self.be_paged()
        self.get_rid_of(name, f"remove {name}")

    def rack(self) -> None:
        """a rack is lost, and gets new machines"""
        lost = self.in_rack("c")
        for name in lost:
            self.machines.silence(name)
        self.be_paged()
        new = [self.join("c") for _ in lost]
        for name in lost:
            self.run(f"cluster give-up {name} $A")
        self.run("cluster commit --accept-loss --wait $A")
        self.machines.members += new
        for name in lost:
            self.machines.lose_disk(name)

    def address(self) -> None:
        """a node gets another address"""
        name = self.in_rack("a")[-1]
        old, new = self.machines.hosts[name], f"{self.machines.network}.200"
        self.machines.stop(name)
        self.machines.edit(name, rf'^(listen|listen_peers): "{re.escape(old)}', rf'\1: "{new}')
        self.machines.hosts[name] = new
        self.machines.start(name)
        self.machines.members.remove(name)  # it is not ready until the others know
        self.run(f"cluster address {name}={new}:{PORT + 1000},{new}:{PORT} $A")
        self.run("cluster health --wait 5m $A")
        self.machines.members.append(name)

    def leave(self) -> None:
        """a running node is removed"""
        name = self.in_rack("a")[-1]
        self.machines.members.remove(name)
        self.run(f"cluster remove {name} --now --wait $A")
        self.machines.await_exit(name)

    def replicas(self) -> None:
        """`n` goes to 4, and back to 3"""
        self.run("cluster keyspace n=4 r=2 w=2 --now --wait $A")
        self.run("cluster keyspace n=3 r=2 w=2 --now --wait $A")

    def datacentre(self) -> None:
        """a data centre is added, and removed"""
        west = [self.machines.add("w") for _ in range(2)]
        for name in self.machines.members + west:
            self.run(f"cluster place {name} --datacentre {'west' if name in west else 'east'} $A")
        self.run("cluster commit --wait $A")
        self.run("cluster keyspace 'n={east: 3, west: 2}' --now --wait $A")
        self.run("cluster keyspace 'n={east: 3}' $A")
        for name in west:
            self.run(f"cluster remove {name} $A")
        self.run("cluster commit --wait $A")
        for name in west:
            self.machines.await_exit(name)

    def backup(self) -> None:
        """a backup"""
        self.run("backup create ../backups $A")


# The restart is first, because a recording begins at a node's start and the bulk would fill it.
DRILLS: dict[str, Callable[[Operator], None]] = {
    "restart": Operator.restart, "return": Operator.outage_ends, "disk": Operator.disk,
    "replace": Operator.replace, "joiner": Operator.joiner, "remove": Operator.remove,
    "rack": Operator.rack, "address": Operator.address, "leave": Operator.leave,
    "replicas": Operator.replicas, "datacentre": Operator.datacentre, "restore": Operator.backup,
}
EXTRA = ["leave", "replicas", "datacentre"]  # planned changes that stream as much again
USUAL = [name for name in DRILLS if name not in EXTRA]


def print_row(what: object, began: float, *cells: object) -> None:
    rest = [*cells, "", "", ""][:3]
    print(f"| {what} | {time.monotonic() - began:.0f} s |", *(f"{cell} |" for cell in rest),
          flush=True)


def carry_out(drill: Callable[[Operator], None], machines: Machines, application: Application,
              outage: float) -> None:
    operator = Operator(machines, outage)
    drill(operator)
    machines.wait_until(lambda: machines.is_whole(application.rate // 4), "all copies are there", 1)
    tally = application.take_tally()
    print_row(drill.__doc__, operator.began, f"{tally.requests:,}", tally.failures.total(),
              f"{max(tally.waits, default=0):.1f} s")
    if tally.wrong:
        raise Failure(f"{len(tally.wrong)} reads were wrong, such as that of {tally.wrong[0]}")
    if tally.requests == 0 or tally.failures.total() > FAILED_AT_MOST * tally.requests:
        raise Failure(f"too many requests have failed: {tally.failures.most_common(3)}")


def replay(simulator: Path, machines: Machines) -> None:
    def replay_one(path: Path) -> None:
        done = subprocess.run([simulator, "replay", path], capture_output=True, text=True)
        if done.returncode != 0:
            raise Failure(f"{path} does not replay:\n{done.stdout[-500:]}{done.stderr}")
        path.unlink()

    began, paths = time.monotonic(), sorted(machines.directory.glob("*.rec*"))
    size = sum(path.stat().st_size for path in paths)
    for name in machines.hosts:
        if found := re.search("the recording .* ends here.*", machines.log(name)):
            raise Failure(f"{name}: {found[0]}")
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(replay_one, paths))
    print_row(f"{len(paths)} recordings replay, {size / 1e6:,.0f} MB", began)


def check_all(machines: Machines, keys: Keys) -> None:
    began = time.monotonic()
    check(machines, keys)
    print_row(f"{len(keys):,} keys are right", began)


def restore(options: argparse.Namespace, directory: Path, keys: Keys) -> None:
    began = time.monotonic()
    with Machines(options.bin / "dunlin", directory / "restored", options.patience) as machines:
        machines.found(RACKS)
        machines.run(f"backup restore {shlex.quote(str(directory / 'backups'))} $A")
        machines.await_health()
        print_row("a restore into a new cluster", began)
        check_all(machines, keys)


def drill_all(options: argparse.Namespace, machines: Machines, bulk: Keys) -> tuple[Keys, Keys]:
    """Returns the application's keys, and those of them that the backup must have."""
    application = Application(machines, bulk, options.rate)
    application.start()
    before_last: Keys = {}
    try:
        for name in (name for name in DRILLS if name in options.drills):
            before_last = application.acknowledged()
            carry_out(DRILLS[name], machines, application, options.outage)
    finally:
        application.end()
    written = application.acknowledged()
    return written, dict(before_last.items() & written.items())


def run(options: argparse.Namespace, directory: Path) -> None:
    bulk = bulk_keys(options.size * 10**6 * len(RACKS) // REPLICAS)
    print("| drill | until all is well | requests | failed | longest wait |\n"
          "| --- | ---: | ---: | ---: | ---: |")
    with Machines(options.bin / "dunlin", directory / "cluster", options.patience) as machines:
        began = time.monotonic()
        machines.found(RACKS)
        load(machines, bulk)
        machines.await_health()
        print_row(f"{len(RACKS)} nodes are loaded with {options.size:,} MB each", began)
        machines.flags = ["--record", "NAME.rec", "--record-limit", f"{20 * options.size + 9000}MB"]
        written, backed_up = drill_all(options, machines, bulk)
        # The check of all keys would make the recordings much longer.
        members, machines.flags = list(machines.members), []
        for name in members:
            machines.stop(name)
        replay(options.bin / "dunlin-sim", machines)
        for name in members:
            machines.start(name)
        machines.await_health()
        check_all(machines, bulk | written)
        for name in members:
            machines.lose_disk(name)
    if "restore" in options.drills:
        restore(options, directory, bulk | backed_up)


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=lambda text: Path(text).resolve(),
                        help="the directory of dunlin and dunlin-sim")
    parser.add_argument("--size", type=int, default=1000, help="MB on each node (default 1000)")
    parser.add_argument("--rate", type=int, default=1000, help="requests a second (default 1000)")
    parser.add_argument("--outage", type=float, default=15,
                        help="seconds from a failure until the operator acts (default 15)")
    parser.add_argument("--patience", type=float, default=1800,
                        help="seconds that one step may take (default 1800)")
    parser.add_argument("--drills", nargs="+", choices=DRILLS, default=USUAL, metavar="NAME",
                        help=f"by default {' '.join(USUAL)}; also {' '.join(EXTRA)}")
    parser.add_argument("--dir", type=Path, help="where the nodes live (default: in TMPDIR)")
    options = parser.parse_args()
    if options.size < 1 or options.rate < 1 or options.outage < 0:
        parser.error("--size and --rate must be at least 1, and --outage at least 0")
    for program in "dunlin", "dunlin-sim":
        if not (options.bin / program).is_file():
            parser.error(f"{options.bin} has no {program}")
    return options


def main() -> int:
    options = read_options()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the nodes end too
    directory = Path(tempfile.mkdtemp(prefix="dunlin-drills-", dir=options.dir)).resolve()
    try:
        run(options, directory)
    except (Failure, OSError, KeyboardInterrupt) as failure:
        print(f"drills: {str(failure) or 'stopped'}\nThe nodes' data and logs, and operator.log "
              f"with every command, are kept in {directory}", file=sys.stderr)
        return 1
    shutil.rmtree(directory)
    return 0


if __name__ == "__main__":
    sys.exit(main())
