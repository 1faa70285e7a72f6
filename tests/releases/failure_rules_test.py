"""The texts by which users' `--known` files name failures stay as the last release had them.

    failure_rules_test.py
    failure_rules_test.py --print     at a release: prints failure_rules.txt anew

A failure's text is its oracle and its rule. Where the code gives no rule, the format of the message
is the rule (harness/judge/record/violation.h). Most rules fail only on a broken engine, so this
test reads them from the preprocessed sources. A line goes only together with its check.
"""
import pathlib
import re
import subprocess
import sys

LIST = pathlib.Path(__file__).with_name("failure_rules.txt")
ROOT = LIST.resolve().parents[2]
STRING = r'"(?:\\.|[^"\\])*"'
TOKEN = re.compile(rf"{STRING}|'(?:\\.|[^'\\])'|[][(){{}},]")
# Which argument of these functions becomes a rule.
TAKERS = {"history_fail": 2, "violation_take_rule": 1, "run_note_obstacle": 1,
          "claims_fail_rule": 2}


def sources():
    """The code of each file that can report a failure, with its macros expanded."""
    for path in sorted(ROOT.glob("harness/**/*.c")):
        if re.search(r"VIOLATION|violation|_obstacle\(|claims_internal", path.read_text()):
            text = subprocess.run(["cc", "-E", "-D_GNU_SOURCE", f"-I{ROOT}", path], check=True,
                                  stdout=subprocess.PIPE, encoding="utf-8").stdout
            parts = re.split(r'(?m)^# \d+ "(.*)".*$', text)
            yield "".join(code for name, code in zip(parts[1::2], parts[2::2]) if name == str(path))


def arguments_at(code, begin):
    arguments, depth = [], 0
    for token in TOKEN.finditer(code, begin):
        depth += (token[0] in "([{") - (token[0] in ")]}")
        if depth < 0 or (depth == 0 and token[0] == ","):
            arguments.append(code[begin:token.start()].strip())
            begin = token.end()
        if depth < 0:
            return arguments
    raise ValueError("a bracket is not closed")


def texts_in(expression):
    """As violation_take_rule() makes them. A conditional expression has several."""
    for joined in re.findall(rf"(?:{STRING}\s*)+", expression):
        text = "".join(part[1:-1] for part in re.findall(STRING, joined)).replace('\\"', '"')
        yield re.sub(r"%[^dufsx]*.?", "…", text).strip()


def rules_given_to(code, function, place):
    """Follows a rule back through the functions that pass it on.

    The rule of a false claim is the name of the function that finds it.
    """
    for call in re.finditer(rf"\b{function}\(", code):
        arguments = arguments_at(code, call.end())
        if not any(".rule =" in argument for argument in arguments):
            yield from texts_in(arguments[place])
        heads = list(re.finditer(r"(?m)^\w[\w *]*?(\w+)\(", code[:call.start()]))
        if arguments[place] == "__func__":
            yield heads[-1][1]
        elif arguments[place].isidentifier():
            for number, parameter in enumerate(arguments_at(code, heads[-1].end())):
                if parameter.endswith("*" + arguments[place]):
                    yield from rules_given_to(code, heads[-1][1], number)


def rules():
    for code in sources():
        for function, place in TAKERS.items():
            yield from rules_given_to(code, function, place)
        for given in re.finditer(r"\.rule =|sizeof [\w.>-]*rule,", code):
            yield from texts_in(arguments_at(code, given.end())[0])


def main(*options):
    present = set(rules())
    if options:
        print("\n".join(sorted(present)))
        return 0
    promised = LIST.read_text("utf-8").splitlines()
    gone = [rule for rule in promised if rule not in present]
    for rule in gone:
        print(f'A rule is gone: "{rule}". If you have reworded its message or renamed its '
              "function, keep this text as the `rule` of the violation.")
    print(f"{len(promised) - len(gone)} of {len(promised)} rules of the last release are there")
    return 1 if gone or not promised else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
