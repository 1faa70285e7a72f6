"""The processor time of each client command, for everything.py."""
import hashlib
import time
from collections.abc import Iterator
from dataclasses import dataclass

from soak_clients import Failure
from soak_nodes import Client, ReplyError, encode

CALLS, PIPELINE, COLLECTIONS, ROUNDS = 256, 16, 32, 3
# At the usual size.
VALUE_BYTES, ENTRIES, KEYS = 1000, 100, 2000
SCRIPT = "return(redis.call('GET',KEYS[1]))"

# What follows a command's name. The first word tells the type of its key: a string, a number, a
# hash, a set or a sorted set. $v is a value, $f the name of an entry, and $i the call's number.
ARGUMENTS = {
    "GET GETDEL GETEX STRLEN BITCOUNT EXISTS TOUCH TYPE DEL UNLINK PERSIST TTL PTTL EXPIRETIME "
    "PEXPIRETIME DGET DLOCAL": "$s",
    "SET SETNX GETSET MSET MSETNX DELIFEQ": "$s $v", "MGET": "$s $s", "APPEND": "$s x",
    "SETEX PSETEX": "$s 900000 $v", "EXPIRE PEXPIRE": "$s 900000",
    "EXPIREAT PEXPIREAT": "$s 9000000000000", "GETRANGE SUBSTR": "$s 5 15", "SETRANGE": "$s 5 x",
    "GETBIT": "$s 9", "SETBIT": "$s 9 0", "DSET": "$s $empty $v", "DDEL": "$s $empty",
    "INCR DECR": "$n", "INCRBY DECRBY INCRBYFLOAT": "$n 2",
    "EVAL EVAL_RO": f"{SCRIPT} 1 $s",
    "EVALSHA EVALSHA_RO": f"{hashlib.sha1(SCRIPT.encode()).hexdigest()} 1 $s",
    "HGET HEXISTS HSTRLEN HMGET HDEL": "$h $f", "HSET HMSET HSETNX HINCRBY HINCRBYFLOAT": "$h $f 2",
    "HGETALL HKEYS HVALS HLEN HRANDFIELD": "$h", "HSCAN": "$h 0 COUNT 5000",
    "SISMEMBER SMISMEMBER SREM": "$t $f", "SADD": "$t new$i", "SSCAN": "$t 0 COUNT 5000",
    "SCARD SMEMBERS SPOP SRANDMEMBER": "$t",
    "ZADD ZINCRBY": "$z 7 $f", "ZSCORE ZMSCORE ZRANK ZREVRANK ZREM": "$z $f",
    "ZCARD ZPOPMIN ZPOPMAX ZRANDMEMBER": "$z", "ZMPOP": "1 $z MIN", "ZSCAN": "$z 0 COUNT 5000",
    "ZRANGE ZREVRANGE ZRANGEBYSCORE ZCOUNT": "$z 0 9", "ZREVRANGEBYSCORE": "$z 9 0",
    "ZRANGEBYLEX ZLEXCOUNT": "$z - [f0009", "ZREVRANGEBYLEX": "$z [f0009 -",
    "ZREMRANGEBYRANK": "$z 0 0", "ZREMRANGEBYSCORE": "$z $i $i", "ZREMRANGEBYLEX": "$z [$f [$f",
    "PING TIME INFO ROLE LASTSAVE UNWATCH READONLY READWRITE RESET DBSIZE DMAP DADDRESS "
    "FLUSHDB FLUSHALL SAVE": "",
    "ECHO": "$v", "SELECT": "0", "HELLO": "2", "AUTH": "default any", "ACL": "WHOAMI",
    "CLIENT": "LIST", "CLUSTER": "SLOTS", "COMMAND": "INFO GET", "CONFIG": "GET maxmemory",
    "SCRIPT": "EXISTS abc", "SLOWLOG": "LEN", "SENTINEL": "MASTERS", "WAIT": "0 0",
    "SCAN": "0", "KEYS": "key:12*", "DCHECKPOINT": "LIST", "DSETTINGS": "DIFFERING",
}
# These are timed together with the commands that they need.
SEQUENCES = {
    "MULTI": "MULTI; DISCARD", "DISCARD": "MULTI; GET $s; DISCARD",
    "EXEC": "MULTI; INCR $n; EXPIRE $n 900; EXEC", "WATCH": "WATCH cas:a; UNWATCH",
    "SUBSCRIBE": "SUBSCRIBE +sdown; UNSUBSCRIBE", "UNSUBSCRIBE": "UNSUBSCRIBE",
    "PSUBSCRIBE": "PSUBSCRIBE +sdown; PUNSUBSCRIBE", "PUNSUBSCRIBE": "PUNSUBSCRIBE",
}
NOT_TIMED = {
    "QUIT": "ends the connection", "BGSAVE": "SAVE does its work", "DPROBE": "waits by design",
    "DBACKUP": "`backup create` times it", "DLOSS": "`backup set-aside` times it",
}
# They go through all keys, so few calls suffice.
CALLS_OF = {"FLUSHDB": 1, "FLUSHALL": 1, "SAVE": 1, "KEYS": 4}
TEMPLATES = {name: f"{name} {words}" for names, words in ARGUMENTS.items()
             for name in names.split()} | SEQUENCES


@dataclass
class Server:
    port: int
    processes: list[int]

    def cpu_seconds(self) -> float:
        """By the clocks of clock_getcpuclockid(3), which /proc would round to 10 ms."""
        return sum(time.clock_gettime(~process << 3 | 2) for process in self.processes)


def list_commands(port: int) -> dict[str, bool]:
    """Each command of the server's table, and whether it writes."""
    with Client(port) as client:
        return {row[0].decode().upper(): b"write" in row[2] for row in client.ask("COMMAND")}


def load_keys(client: Client, scale: int) -> None:
    client.ask_all(["MSET", *(word for key in range(first, first + 100)
                              for word in (f"key:{key}", f"{key:0100}"))]
                   for first in range(0, KEYS * scale, 100))


def load_type(client: Client, template: str, scale: int) -> None:
    names = [f"f{entry:04}" for entry in range(ENTRIES * scale)]
    entries: dict[str, list[str]] = {
        "$h": ["HSET", *(word for name in names for word in (name, "1"))], "$t": ["SADD", *names],
        "$z": ["ZADD", *(word for score, name in enumerate(names) for word in (str(score), name))]}
    for mark in set(template.replace(";", " ").split()):
        if mark in ("$s", "$n"):
            value = "v" * VALUE_BYTES * scale if mark == "$s" else "1"
            client.ask_all(("SET", f"{mark[1]}:{call}", value) for call in range(CALLS))
        for key in (f"{mark[1]}:{key}" for key in range(COLLECTIONS) if mark in entries):
            client.ask_all([("DEL", key), (entries[mark][0], key, *entries[mark][1:])])


def spell(template: str, call: int, scale: int) -> list[bytes]:
    words = {"$empty": "", "$v": "v" * VALUE_BYTES * scale, "$i": str(call // COLLECTIONS),
             "$f": f"f{call * 37 % (ENTRIES * scale):04}", "$s": f"s:{call}", "$n": f"n:{call}",
             **{f"${kind}": f"{kind}:{call % COLLECTIONS}" for kind in "htz"}}

    def fill(word: str) -> str:
        before, mark, name = word.partition("$")
        return before + words[mark + name] if mark else word
    return [encode(*map(fill, command.split())) for command in template.split(";")]


def run_calls(server: Server, client: Client, calls: list[list[bytes]]) -> float:
    before = server.cpu_seconds()
    for first in range(0, len(calls), PIPELINE):
        commands = [command for call in calls[first:first + PIPELINE] for command in call]
        client.socket.sendall(b"".join(commands))
        for _ in commands:
            client.receive()
    return (server.cpu_seconds() - before) / len(calls)


def time_command(server: Server, name: str, writes: bool, scale: int) -> float:
    """Seconds of processor time for one call, in the best round. An error is a ReplyError."""
    template = TEMPLATES[name]
    calls = [spell(template, call, scale) for call in range(CALLS_OF.get(name, CALLS))]
    with Client(server.port) as client:
        client.ask("SCRIPT", "LOAD", SCRIPT)
        times = []
        for turn in range(ROUNDS):
            if writes or turn == 0:
                load_type(client, template, scale)
            times.append(run_calls(server, client, calls))
            if name.startswith("FLUSH"):
                load_keys(client, scale)
        return min(times)


def time_commands(server: Server, commands: dict[str, bool], scale: int,
                  may_lack: bool) -> Iterator[tuple[str, float]]:
    """With `may_lack`, a command that the server refuses is left out."""
    with Client(server.port) as client:
        load_keys(client, scale)
    for name, writes in commands.items():
        try:
            yield name, time_command(server, name, writes, scale)
        except ReplyError as error:
            if not may_lack:
                raise Failure(f"{name} has failed: {error}") from None
