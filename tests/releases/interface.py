"""What an installed Dunlin offers to programs and scripts, found by running it.

Each function yields pairs of a group and a name, such as ("info", "tcp_port").
"""
import csv
import glob
import json
import os
import re
import subprocess

from nodes import PATIENCE_SECONDS, Cluster, until

# The engine's own words, which the public headers only pass on.
INTERNAL_HEADERS = {"arena", "check", "effect", "event", "file", "setting"}
# These draw a value, and may stand in the place of any.
TEMPLATE_KEYS = {"one_of", "some_of", "between", "repeat", "of", "weights", "<<"}
SCENARIO = """\
name: small
duration: 2s
cluster: {nodes: 3}
clients: [{name: user, count: 2, rate: 20, keys: 2, mix: {read: 1, set: 1}}]
faults: [{at: 1s, for: 200ms, kind: crash, nodes: n1}]
"""


def run(*words, **options):
    return subprocess.run(words, capture_output=True, text=True, errors="replace",
                          stdin=subprocess.DEVNULL, timeout=3 * PATIENCE_SECONDS, **options)


def commands(program, *words):
    """The commands and options in the tables of the program's parsers."""
    name = os.path.basename(program)
    for line in run(program, *words, "--help=rows").stdout.splitlines():
        kind, term = line.split("\t")[:2]
        if kind == "command":
            yield " ".join(("commands", name) + words), term
            yield from commands(program, *words, term)
        elif kind in ("option", "hidden"):
            for option in re.findall(r"(?<![\w-])--?[a-z][a-z-]*", term):
                yield f"options {name} {words[0]}", option


def scenario_keys(simulator):
    """The keys of the schema, and the words that they may have.

    Parts such as a distribution recur in many places, so a group is named by the end of its path.
    """
    schema = json.loads(run(simulator, "schema").stdout or "{}")

    def walk(node, path, references):
        if not isinstance(node, dict):
            return
        reference = node.get("$ref")
        if reference is not None and reference not in references:
            target = schema["definitions"][reference.split("/")[-1]]
            yield from walk(target, path, references | {reference})
        for word in node.get("enum", []):
            yield f"words {'.'.join(path.split('.')[-2:])}", str(word)
        for key, child in node.get("properties", {}).items():
            if key in TEMPLATE_KEYS:
                yield "scenario anywhere", key
            else:
                yield f"scenario .{path.split('.')[-1]}", key
                yield from walk(child, f"{path}.{key}", references)
        yield from walk(node.get("items"), f"{path}[]", references)
        for child in [node.get("then"), node.get("else"), *node.get("allOf", []),
                      *node.get("anyOf", []), *node.get("oneOf", [])]:
            yield from walk(child, path, references)

    return walk(schema, "", frozenset())


def knows_setting(dunlin, path, key):
    """A known key may refuse the value that is given here, but is not called unknown."""
    text = f"{{{key}: [[[]]]}}"
    for part in reversed(path.split(".")[1:] if path != "." else []):
        text = f"{{{part[:-2]}: [{text}]}}" if part.endswith("[]") else f"{{{part}: {text}}}"
    with open("probe.yaml", "w") as file:
        file.write(text)
    answer = run(dunlin, "serve", "--check", "--config", "probe.yaml")
    assert answer.returncode in (0, 2), answer
    return not re.search(r"(?i)(unknown|unexpected) key", answer.stderr)


def settings(dunlin, candidates):
    for group in {group for group, _ in candidates}:
        assert not knows_setting(dunlin, group.split()[1], "nonsense"), group
    return [(group, key) for group, key in candidates
            if knows_setting(dunlin, group.split()[1], key)]


def json_fields(group, value, path=""):
    if isinstance(value, list):
        for item in value:
            yield from json_fields(group, item, f"{path}[]")
    elif isinstance(value, dict):
        for key, item in value.items():
            yield f"json {group} {path or '.'}", key
            yield from json_fields(group, item, f"{path}.{key}")


def json_output(group, text):
    """Of one value, or of one on each line."""
    while text.strip():
        value, end = json.JSONDecoder().raw_decode(text.strip())
        yield from json_fields(group, value)
        text = text.strip()[end:]


def running_node(dunlin, node):
    address = ("--address", node.clients)
    until("the node serves", lambda: run(dunlin, "put", "kept", "value", *address).returncode == 0)
    for command in ("put key value", "get key", "del key", "checkpoint create", "checkpoint list",
                    "cluster status", "cluster health",
                    "cluster add n2 --peers 127.0.0.1:1 --clients 127.0.0.1:2"):
        text = run(dunlin, *command.split(), *address, "--json").stdout
        words = 2 if command.startswith("c") else 1
        yield from json_output(" ".join(command.split()[:words]), text)
    for name in re.findall(r"(?m)^(\w+):", node.ask("INFO", "everything")):
        yield "info", name
    for row in node.ask("COMMAND"):
        yield "client commands", row[0].upper()


def node(dunlin):
    with Cluster(dunlin, ".", 1) as cluster:
        (only,) = cluster.nodes
        cluster.serve_by_flags("n1", dunlin, "--dir", "data", "--listen", only.clients,
                               "--listen-peers", f"127.0.0.1:{only.ports[1]}")
        yield from running_node(dunlin, only)
        cluster.stop()
    for command in ("check", "stats", "dump", "repair"):
        text = run(dunlin, "store", command, "data", "--json").stdout
        yield from json_output(f"store {command}", text)


def simulator_files(simulator):
    with open("small.yaml", "w") as file:
        file.write(SCENARIO)
    for option in ("--json", "--jsonl"):
        text = run(simulator, "run", "small.yaml", option).stdout
        yield from json_output(f"run {option}", text)
        if text:
            yield "options dunlin-sim run", option
    run(simulator, "run", "small.yaml", "--out", "run", check=True)
    run(simulator, "tradeoff", "small.yaml", "-o", "tradeoff", "--n", "3", "--r", "1", "--w", "1",
        "--seeds", "1..1")
    for path in glob.glob("run/*") + glob.glob("tradeoff/*"):
        yield "files " + os.path.dirname(path), os.path.basename(path)
        if path.endswith(".csv"):
            with open(path) as file:
                yield from ((f"columns {path}", name) for name in next(csv.reader(file)))
        elif path.endswith((".json", ".jsonl")):
            with open(path) as file:
                yield from json_output(path, file.read())


def public_declarations(include):
    """The public headers without comments and macros."""
    guarded = glob.glob(f"{include}/server/**/guarded_copy.h", recursive=True)[0]
    text = run("cc", "-E", f"-I{include}", "-include", guarded, f"{include}/dunlin_store.h",
               check=True).stdout
    parts = re.split(r'(?m)^# \d+ "(.*)".*$', text)
    return "".join(code for path, code in zip(parts[1::2], parts[2::2]) if path.startswith(include)
                   and os.path.basename(path)[:-2] not in INTERNAL_HEADERS)


def types(include, code, with_layout):
    """Fields and constants; with the numbers that a program has compiled into itself."""
    asked = []
    for name, body in re.findall(r"struct (\w+) \{([^{}]*)\};", code):
        asked.append((f"struct {name}", "sizeof", f"sizeof(struct {name})"))
        body = re.sub(r"\(\*(\w+)\)\([^()]*\)", r"\1", body)  # parameters are no fields
        for field in re.findall(r"(\w+)(?:\[[^]]*\])*\s*[,;]", body):
            asked.append((f"struct {name}", field, f"offsetof(struct {name}, {field})"))
    for body in re.findall(r"enum (?:\w+ )?\{([^{}]*)\}", code):
        asked += [("constants", name, name) for name in re.findall(r"(?:^|,)\s*([A-Z]\w+)", body)]
    yield from ((group, name) for group, name, _ in asked if name != "sizeof")
    if not with_layout:
        return
    with open("layout.c", "w") as file:
        file.write("#include <dunlin_store.h>\n#include <stdio.h>\nint main(void) {\n")
        file.writelines(f'printf("%lld ", (long long){value});\n' for _, _, value in asked)
        file.write("}\n")
    run("cc", f"-I{include}", "layout.c", "-o", "layout", check=True)
    for (group, name, _), value in zip(asked, run("./layout").stdout.split()):
        yield f"layout {group}", f"{name}={value}"


def library(prefix):
    include = f"{prefix}/include/dunlin"
    for path in glob.glob(f"{include}/**/*.h", recursive=True):
        yield "headers", os.path.relpath(path, include)
    code = public_declarations(include)
    archive, = glob.glob(f"{prefix}/**/libdunlin_store.a", recursive=True)
    defined = set(re.findall(r" T (\w+)", run("nm", archive).stdout))
    yield from (("functions", name) for name in defined & set(re.findall(r"(\w+)\(", code)))
    shared = glob.glob(f"{prefix}/**/libdunlin_store.so.0.1", recursive=True)
    for path in shared:
        exported = run("nm", "-D", "--defined-only", path).stdout
        yield from (("exported by .so.0.1", name) for name in re.findall(r" T (\w+)", exported))
    yield from types(include, code, with_layout=bool(shared))


def offered(prefix, candidate_settings):
    """Works in the current directory, which should be empty."""
    dunlin, simulator = f"{prefix}/bin/dunlin", f"{prefix}/bin/dunlin-sim"
    return {*commands(dunlin), *commands(simulator), *scenario_keys(simulator),
            *settings(dunlin, candidate_settings), *node(dunlin), *simulator_files(simulator),
            *library(prefix)}
