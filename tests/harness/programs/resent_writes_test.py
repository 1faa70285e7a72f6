#!/usr/bin/env python3
"""For each writing command of a real server, a resend is reported exactly if it changes contents.

    tests/harness/programs/resent_writes_test.py build/quick/bin/dunlin-sim

The reference is the same server without the simulator, and its own DEBUG DIGEST.
"""
import itertools
import json
import re
import shlex
import subprocess
import sys
import time
import unittest
from typing import Any

import redis

from program_runs import ProgramTest

# K is a key of the type, L is a second one, and N does not exist.
ANY_TYPE = """DEL K; UNLINK K; EXPIRE K 99; PEXPIRE K 99000; EXPIREAT K 9999999999; PERSIST K
    PEXPIREAT K 9999999999000; RENAME K N; RENAMENX K N; COPY K N; COPY K L REPLACE; MOVE K 1
    COPY K N DB 1"""
WRITES = {
    "string": """SET K v; SET K v GET; SET N v NX; SETNX N v; SETEX K 99 v; PSETEX K 99000 v
        MSET K v N v; MSETNX N v; GETSET K v; GETDEL K; GETEX K EX 99; APPEND K v; SETRANGE K 1 v
        INCR K; DECR K; INCRBY K 2; INCRBY K 0; DECRBY K 2; INCRBYFLOAT K 0.5; SETBIT K 0 1
        BITFIELD K INCRBY u8 0 1; BITFIELD K SET u8 0 1; BITOP NOT N K; BITOP NOT K K; PFADD N v
        PFMERGE N; FLUSHDB; FLUSHALL; SWAPDB 0 1; RESTORE N 0 DUMPED REPLACE""",
    "list": """LPUSH K v; RPUSH K v; LPUSHX K v; RPUSHX K v; LPOP K; RPOP K 2; LSET K 1 v
        LINSERT K AFTER m1 v; LREM K 1 m1; LTRIM K 0 2; LTRIM K 1 -1; RPOPLPUSH K N; RPOPLPUSH K K
        LMOVE K L LEFT LEFT; LMPOP 2 K L LEFT COUNT 999; BLPOP N K 1; BRPOP K 1; BRPOPLPUSH K N 1
        BLMOVE K N LEFT LEFT 1; BLMPOP 1 1 K LEFT; SORT K ALPHA STORE N
        SORT K ALPHA LIMIT 1 999 STORE K""",
    "hash": """HSET K f v; HSET K m1 v; HMSET K f v; HSETNX K f v; HDEL K m1; HINCRBY K m1 1
        HINCRBY K f 0; HINCRBYFLOAT K m1 0.5""",
    "set": """SADD K v; SREM K m1; SPOP K; SMOVE K N m1; SUNIONSTORE N K L; SINTERSTORE N K L
        SDIFFSTORE K L K""",
    "zset": """ZADD K 9 v; ZADD K XX INCR 1 m1; ZINCRBY K 1 m1; ZREM K m1; ZPOPMIN K; ZPOPMAX K
        BZPOPMIN K 1; BZPOPMAX K 1; ZMPOP 1 K MIN; BZMPOP 1 1 K MIN; ZREMRANGEBYRANK K 0 0
        ZREMRANGEBYSCORE K 0 1; ZREMRANGEBYLEX K - +; ZUNIONSTORE N 2 K L; ZUNIONSTORE K 2 K L
        ZINTERSTORE K 2 K L; ZDIFFSTORE N 1 K; ZRANGESTORE N K 0 1; GEOADD K 1 1 v
        GEORADIUS K 0 0 20000 km STORE N; GEORADIUSBYMEMBER K m1 1 km STORE N
        GEOSEARCHSTORE N K FROMMEMBER m1 BYRADIUS 1 km""",
    "stream": """XADD K * f v; XADD K 999 f v; XADD K MAXLEN 5 * f v; XDEL K 2; XTRIM K MAXLEN 2
        XSETID K 999; XGROUP CREATE K h 0; XGROUP DESTROY K g; XGROUP SETID K g 3; XACK K g 1
        XGROUP CREATECONSUMER K g d; XGROUP DELCONSUMER K g c; XCLAIM K g d 0 1
        XCLAIM K g d 0 1 JUSTID; XAUTOCLAIM K g d 0 0; XREADGROUP GROUP g c COUNT 1 STREAMS K >""",
}
# These need a second server, are internal, or change no key.
LEFT_OUT = {"MIGRATE", "RESTORE-ASKING", "PFDEBUG", "FUNCTION"}
SUITE = """import json, os, socket
def send(*words):
    with socket.create_connection(("127.0.0.1", 6379)) as link:
        link.sendall((f"*{len(words)}\\r\\n" + "".join(f"${len(w)}\\r\\n{w}\\r\\n" for w in words))
                     .encode("latin1"))
        return link.recv(1 << 20)
log = open(os.environ["DUNLIN_TEST_LOG"], "a", 1)
for name, (setup, write) in json.load(open("cases.json")).items():
    if name in os.environ.get("DUNLIN_TEST_ONLY", name):
        print("begin", name, file=log)
        send("FLUSHALL"), send(*setup), send(*write) or send(*write)
        print("pass", file=log)
"""
FILL = """for _, key in ipairs(KEYS) do
  for i = 1, ARGV[2] do
    local m = 'm' .. i .. (i == 3 and string.rep('x', 300) or '')
    redis.call(unpack(({string = {'SET', key, i}, list = {'RPUSH', key, m}, set = {'SADD', key, m},
      hash = {'HSET', key, m, i}, zset = {'ZADD', key, i, m}, stream = {'XADD', key, i, m, i}
      })[ARGV[1]]))
  end
  redis.pcall('XGROUP', 'CREATE', key, 'g', 0)
  redis.pcall('XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', 1, 'STREAMS', key, '>')
end"""


def lines_of(text: str) -> list[list[str]]:
    return [line.split() for line in re.split("[;\n]", text)]


class ResentWrites(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        server = self.enterContext(subprocess.Popen(
            shlex.split("redis-server --port 0 --unixsocket s --enable-debug-command yes"),
            cwd=self.directory, stdout=subprocess.DEVNULL))
        self.addCleanup(server.kill)
        while not (self.directory / "s").exists() and server.poll() is None:
            time.sleep(0.1)
        self.link = redis.UnixDomainSocketConnection(str(self.directory / "s"))
        self.addCleanup(self.link.disconnect)

    def call(self, *words: str) -> Any:
        self.link.send_command(*(word.encode("latin1") for word in words))
        try:
            return self.link.read_response()
        except redis.ResponseError as error:
            return error

    def contents(self, key: str) -> Any:
        """The digest leaves out consumer groups."""
        pending = self.call("XPENDING", key, "g", "-", "+", "9")
        return self.call("DEBUG", "DIGEST"), isinstance(pending, list) and [
            (entry, consumer, deliveries) for entry, consumer, _, deliveries in pending]

    def resend_changes(self, setup: list[str], write: list[str]) -> bool:
        for words in (["FLUSHALL"], setup, write):
            self.assertNotIsInstance(self.call(*words), Exception, write)
        once = self.contents(setup[3])
        self.call(*write)
        return bool(self.contents(setup[3]) != once)

    def check(self, kind: str, size: int, in_script: bool) -> None:
        self.call("SET", "k", "v")
        dumped = self.call("DUMP", "k").decode("latin1")
        cases, expected = {}, []
        names = ("case" + "".join(pair) for pair in itertools.product("ghijklmn", repeat=2))
        for name, line in zip(names, lines_of(f"{WRITES[kind]};{ANY_TYPE}")):
            words = {key: f'{name}:"{key}\xff\n' for key in "KLN"} | {"DUMPED": dumped}
            setup = ["EVAL", FILL, "2", words["K"], words["L"], kind, str(size)]
            write = [words.get(word, word) for word in line]
            if in_script and b"noscript" in self.call("COMMAND", "INFO", line[0])[0][2]:
                continue
            if in_script:
                write = ["EVAL", f"return redis.call(unpack(ARGV)) -- {name}", "0", *write]
            cases[f"{' '.join(line)} {name}"] = setup, write
            expected += [" ".join(line)] * self.resend_changes(setup, write)
        (self.directory / "cases.json").write_text(json.dumps(cases))
        (self.directory / "suite.py").write_text(SUITE)
        text = self.sim("test", "--server", "redis-server", "--only", "twins", "--budget", "550",
                        "--jobs", "1", "--", sys.executable, "-S", "suite.py", code=1).stdout
        self.assertCountEqual(re.findall("--test '(.*) case..'", text), expected)

    def test_the_table_has_each_writing_command_of_redis_7_0(self) -> None:
        listed = {line[0] for line in lines_of(";".join([ANY_TYPE, *WRITES.values()]))}
        for name in map(bytes.decode, self.call("ACL", "CAT", "write")):
            facts = self.call("COMMAND", "DOCS", name)[1]
            if facts[facts.index(b"since") + 1] <= b"7.0.0":
                self.assertIn(name.split("|")[0].upper(), listed | LEFT_OUT)

    def test_a_resend_is_reported_exactly_if_it_changes_the_contents(self) -> None:
        # A table of 16 is rehashed by its next element, and one of 300 is only sampled.
        for kind, (size, in_script) in itertools.product(
                WRITES, ((16, False), (16, True), (300, False))):
            with self.subTest(kind=kind, size=size, in_script=in_script):
                self.check(kind, size, in_script)


unittest.main()
