"""Small mechanical changes of the cluster's protocols, found in clang's syntax tree.

    guard        if (late) return;        the condition never holds; or always, if it permits
    clause       a && b, a || b           one operand no longer counts
    call         records_stage(...);      a call that saves or resets is dropped
    reset        trust->unsaved = true;   so is a constant or flag that is stored in a field
    comparison   a < b                    becomes a <= b, and the other way round

A dropped condition is still evaluated, so that its side effects stay. A site is named by its
function and its words, not by its line, so that it can be found in another commit.
"""

import functools
import json
import re
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Iterator

Node = dict[str, Any]

FOLDERS = ("engine/cluster/", "engine/node/")
# The client protocol, codecs, settings, authentication, invariants, and what only informs.
OTHER_FILES = re.compile(
    r"/client/|_codec|_decode|map_rules|peer_message|peer_kind|_address|_config|setting_list"
    r"|limits_fit|secret|peer_proof|certified|_check\.c|_text|_explain|_difference|_log\.c"
    r"|narration|/view|clock_skew|settings_drift|other_version|/filling|node_probe|key_standing"
    r"|coordinator_full")
# Log text, metrics, invariants and memory: as a function, a callee or a field.
OTHER_NAMES = re.compile(r"narrat|explain|describe|complain|problem|append_|figures|stats|mark_"
                         r"|(^|_)check(_|$)|deinit|destroy|memory_release|buffer_")
SAVES_OR_RESETS = re.compile(
    r"(^|_)(save|stage|store|sync|synced|durable|flush|keep|remember|note|record|raise|set|adopt"
    r"|reset|clear|forget|drop|remove|cancel|withdraw|stop|restart|anew|renew|void|doubt|lose|lost"
    r"|changed)(_|$)")
SHIFTED = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}
JUMPS = ("ReturnStmt", "ContinueStmt", "BreakStmt")
LOOPS = ("ForStmt", "WhileStmt")


@dataclass(frozen=True)
class Site:
    """Equal for the same change in two versions of a file."""

    path: str
    function: str
    kind: str
    words: str
    occurrence: int  # among those of the function with the same kind and words
    line: int = field(compare=False, default=0)
    begin: int = field(compare=False, default=0)
    end: int = field(compare=False, default=0)
    replacement: str = field(compare=False, default="")

    def apply(self, source: str) -> str:
        return source[:self.begin] + self.replacement + source[self.end:]


def is_protocol(path: str, function: str) -> bool:
    return path.startswith(FOLDERS) and not (OTHER_FILES.search(path) or
                                             OTHER_NAMES.search(function))


def read_source(path: Path) -> str:
    return path.read_text(encoding="latin-1")  # clang counts bytes


def protocol_lines(root: Path) -> Iterator[tuple[str, str, int, str]]:
    """The path, function, number and text of each line in a function of the protocols."""
    for file in sorted(root.glob("engine/**/*.c")):
        path, function = str(file.relative_to(root)), ""
        for number, text in enumerate(read_source(file).split("\n"), 1):
            if head := re.match(r"(?:\w[\w *]*[ *])?(\w+)\(", text):
                function = head[1]
            elif text == "}":
                function = ""
            elif function and is_protocol(path, function):
                yield path, function, number, text.strip()


def is_from_macro(node: Node) -> bool:
    return "offset" not in node.get("range", {}).get("begin", {})


def span(node: Node) -> tuple[int, int]:
    begin, end = (place.get("expansionLoc", place)
                  for place in (node["range"]["begin"], node["range"]["end"]))
    return begin["offset"], end["offset"] + end["tokLen"]


def bare(node: Node) -> Node:
    while node["kind"] in ("ParenExpr", "ImplicitCastExpr", "CStyleCastExpr"):
        node = node["inner"][0]
    return node


class Finder:
    """Each method yields (kind, node, replacement)."""

    def __init__(self, source: str) -> None:
        self.source = source

    def text(self, node: Node) -> str:
        begin, end = span(node)
        return self.source[begin:end]

    def only_informs(self, node: Node) -> bool:
        if node["kind"] == "CompoundStmt":
            return all(self.only_informs(part) for part in node.get("inner", []))
        if is_from_macro(node):
            return True  # MARK() and CHECK()
        head = re.split(r"[(=]", self.text(node).removeprefix("(void)"))[0]
        return node["kind"] not in JUMPS and OTHER_NAMES.search(head) is not None

    def constant(self, kind: str, node: Node, holds: bool) -> Iterator[tuple[str, Node, str]]:
        """A test for null only keeps the program from crashing."""
        text = self.text(node)
        if not re.fullmatch(r"[^&|]*[!=]= NULL", text) and not OTHER_NAMES.search(text):
            yield kind, node, f"(({text}) {'|| true' if holds else '&& false'})"

    def statement(self, node: Node) -> Iterator[tuple[str, Node, str]]:
        if is_from_macro(node) or self.only_informs(node):
            return
        inner = bare(node)
        if inner["kind"] == "CallExpr":
            if SAVES_OR_RESETS.search(self.text(inner).split("(")[0]):
                yield "call", node, "(void)0"
        elif inner.get("opcode") in ("=", "|=", "&=") and "->" in self.text(inner["inner"][0]):
            value = self.text(inner["inner"][1])
            if inner["opcode"] != "=" or re.fullmatch(r"true|false|0|\(.*\)\{0\}", value):
                yield "reset", node, "(void)0"

    def guard(self, node: Node) -> Iterator[tuple[str, Node, str]]:
        condition, body = node["inner"][:2]
        last = body.get("inner", [body])[-1] if body["kind"] == "CompoundStmt" else body
        if not node.get("hasElse") and not is_from_macro(condition):
            yield from self.constant("guard", condition, last["kind"] not in JUMPS)

    def operator(self, node: Node) -> Iterator[tuple[str, Node, str]]:
        opcode = node["opcode"]
        left, right = node["inner"]
        if opcode in SHIFTED:
            yield "comparison", node, f"{self.text(left)} {SHIFTED[opcode]} {self.text(right)}"
        for operand in (left, right) if opcode in ("&&", "||") else ():
            if operand.get("opcode") != opcode and not is_from_macro(operand):
                yield from self.constant("clause", operand, opcode == "&&")

    def walk(self, node: Node) -> Iterator[tuple[str, Node, str]]:
        """The heads of loops are left out: a change there is an error of bounds."""
        if is_from_macro(node):
            return
        kind, parts = node["kind"], node.get("inner", [])
        if kind == "IfStmt" and all(self.only_informs(part) for part in parts[1:]):
            return
        if kind == "IfStmt":
            yield from self.guard(node)
        elif kind == "BinaryOperator":
            yield from self.operator(node)
        elif kind in LOOPS:
            parts = parts[-1:]
        if kind in ("CompoundStmt", "IfStmt", "CaseStmt", *LOOPS):
            for part in parts[1:] if kind in ("IfStmt", "CaseStmt") else parts:
                yield from self.statement(part)
        for part in parts:
            yield from self.walk(part)


def body_of(root: Path, path: str, function: str) -> Node | None:
    """clang prints each declaration whose name contains the filter."""
    dump = subprocess.run(["clang-22", "-std=c23", "-I.", "-fsyntax-only", "-w", "-Xclang",
                           "-ast-dump=json", "-Xclang", f"-ast-dump-filter={function}", path],
                          cwd=root, check=True, text=True, stdout=subprocess.PIPE).stdout
    while dump := dump.lstrip():
        declaration, end = json.JSONDecoder().raw_decode(dump)
        dump = dump[end:]
        body: Node = declaration.get("inner", [{}])[-1]
        if (declaration.get("name") == function and body.get("kind") == "CompoundStmt" and
                "includedFrom" not in declaration["loc"]):
            return body
    return None


@functools.cache
def sites_of(root: Path, path: str, function: str) -> list[Site]:
    body = body_of(root, path, function) if (root / path).exists() else None
    if body is None:
        return []
    source = read_source(root / path)
    sites: list[Site] = []
    for kind, node, replacement in Finder(source).walk(body):
        begin, end = span(node)
        words = " ".join(source[begin:end].split())
        occurrence = sum((site.kind, site.words) == (kind, words) for site in sites)
        sites.append(Site(path, function, kind, words, occurrence,
                          source.count("\n", 0, begin) + 1, begin, end, replacement))
    return sites
