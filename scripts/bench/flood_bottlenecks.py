"""Real nodes with one narrow part: the links between them, or their disks."""
import contextlib
import itertools
import multiprocessing
import signal
import socket
import threading
import time
from collections.abc import Callable
from pathlib import Path

from soak_clients import Failure
from soak_nodes import Cluster, Node, check_free, launch, serving

RELAY_PORT_OFFSET = 10  # from a node's port for peers
SEGMENT_BYTES = 1460
# A thread that wakes late may catch up so much, or a busy machine would narrow the link.
BURST_SECONDS = 0.02


def in_background(function: Callable[..., None], *arguments: object) -> None:
    threading.Thread(target=function, args=arguments, daemon=True).start()


class Link:
    """One direction between two nodes. Each node dials the other, so two connections share it."""

    def __init__(self, bandwidth: int) -> None:
        self.bandwidth, self.idle_at, self.lock = bandwidth, 0.0, threading.Lock()

    def carry(self, source: socket.socket, target: socket.socket) -> None:
        with source, contextlib.suppress(OSError):
            source.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(SEGMENT_BYTES):
                with self.lock:
                    begins = max(self.idle_at, time.monotonic() - BURST_SECONDS)
                    arrives = self.idle_at = begins + len(data) / self.bandwidth
                time.sleep(max(arrives - time.monotonic(), 0))
                target.sendall(data)
        with contextlib.suppress(OSError):
            target.shutdown(socket.SHUT_RDWR)


def accept(servers: Cluster, name: str, listener: socket.socket,
           links: dict[tuple[str, str], Link]) -> None:
    while True:
        near, (_, port) = listener.accept()
        try:
            dialler = servers.dialler(port)
            inward, outward = links[dialler, name], links[name, dialler]
            far = socket.create_connection(("127.0.0.1", servers.ports[name][1]))
        except (OSError, KeyError):  # the node is still starting, or the dialler has given up
            near.close()
            continue
        in_background(inward.carry, near, far)
        in_background(outward.carry, far, near)


def relay(servers: Cluster, listeners: dict[str, socket.socket], bandwidth: int) -> None:
    """A process of its own, so that the clients do not wait for its interpreter."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    links = {pair: Link(bandwidth) for pair in itertools.permutations(listeners, 2)}
    for name, listener in listeners.items():
        in_background(accept, servers, name, listener, links)
    if parent := multiprocessing.parent_process():
        parent.join()


def start_on_slow_links(stack: contextlib.ExitStack, servers: Cluster, settings: str,
                        bandwidth: int) -> list[Node]:
    """So many bytes a second pass in each direction of each pair, until the stack is closed."""
    members, listeners = servers.members(), {}
    for name, (_, peers) in servers.ports.items():
        port = peers + RELAY_PORT_OFFSET
        check_free(port)
        listeners[name] = stack.enter_context(socket.create_server(("127.0.0.1", port)))
        members = members.replace(f":{peers}'", f":{port}'")
    launch(servers, settings + members)
    process = multiprocessing.get_context("fork").Process(target=relay,
                                                          args=(servers, listeners, bandwidth))
    process.start()
    stack.callback(process.join)
    stack.callback(process.kill)
    return serving(servers)


def start_on_slow_disks(servers: Cluster, settings: str, bandwidth: int,
                        preload: Path) -> list[Node]:
    """Each node's disk writes so many bytes a second, also the zeros that go ahead of its log."""
    if not preload.is_file():
        raise Failure(f"{preload} is missing: build the target failing_files, or use --preload")
    rule = Path(servers.directory, "disk_rule")
    launch(servers, settings + servers.members(),
           {"LD_PRELOAD": str(preload.resolve()), "DUNLIN_FAILING_FILES": str(rule)})
    nodes = serving(servers)
    rule.write_text(f"s{bandwidth}")
    return nodes
