#!/usr/bin/env python3
"""As like_redis_test.py, with parts of strings, scripts and collections, in RESP2 and RESP3.

    TEST_SEEDS=1..500 tests/server/tools/types_like_redis_test.py build/release/bin/dunlin

No drawn script fails after it has written, because only Redis would keep that write.
"""
import hashlib
import re
import unittest

import like_redis_test as base

SETTINGS = """\
scripts: true
keyspaces:
  - {name: default, n: 3}
  - {name: cas, prefix: "cas:", n: 3, linearizable: true, atomicity: best_effort}
"""
FIELDS = ["a", "b", "ab", "", "\x00\r\n", "7", "long" * 30]
PLACES = [0, 0, 1, 2, 5, 30, -1, -1, -2, -7, -100, "x", ""]
FRACTIONS = [1, -1, 0.5, "0.1", "-2.25e2", "1e-20", "0x10", "1e4932", "1e5000", "inf", "-inf",
             "nan", " 1", "1 ", "", "x", "-0"]
BAD_COUNTS = ["x", -2**63, "1.0"]
SCORES = [0, 1, 1, 2, -1, 1.5, 0.1, "-2.25e2", "inf", "+inf", "-inf", "1e308", "5e-324", "0x10",
          1798614654123456, 1798614654123457, "1798614654.123456", 2**53 + 1, "-Infinity", ".5"]
BAD_SCORES = ["nan", "", " 1", "1 ", "x", "1e309", "1e-400", "(1"]
ONE = "return redis.call(ARGV[1], KEYS[1], unpack(ARGV, 2))"
CAUGHT = "return redis.pcall(ARGV[1], KEYS[1], unpack(ARGV, 2))"
IN_RESP3 = "redis.setresp(3) " + ONE
FORWARDING = [ONE, CAUGHT, IN_RESP3, "#!lua flags=no-writes\n" + ONE]
DIGESTS = {hashlib.sha1(script.encode()).hexdigest(): script for script in FORWARDING}
# Each is the body of a script with one key and the arguments 7 and "text".
SCRIPTS = r"""
return {1, 2.7, -2.7, true, false, 'a', {ok = 'fine'}, {err = 'MY own'}, {}, nil, 4}
return {1e30, -1e30, 0/0, 2^53, -0.0, function() end}
return {{double = 1.5}, {double = 1/0}, {map = {a = 1}}, {set = {a = true}}, {big_number = '12'}}
return {verbatim_string = {format = 'md', string = 'hi'}}
redis.setresp(3) return {true, false, redis.pcall('GET', KEYS[1]) == nil}
return {#KEYS, #ARGV, KEYS[1], ARGV[1] + 1, ARGV[2], type(ARGV[1]), ...}
return {tostring(10 / 2), tostring(nil), tostring(1e15), 1 .. '', tonumber('0x1f'), 2^63 .. ''}
return {string.format('%5.2f %s %q %d', 1/3, 'a', 'b\n', 7), ('ab'):rep(3):upper():sub(2, -2)}
return {string.find('a.b', '.', 1, true), ('abc'):byte(1, -1), string.char(65), #('x'):reverse()}
local t = {3, 1, 2} table.sort(t) table.insert(t, 1, 9) table.remove(t) return table.concat(t, ',')
return {math.floor(-2.5), math.ceil(2.5), math.max(1, 9), math.fmod(7, 3), select('#', 1, nil)}
local r = {} for i, v in ipairs({'a', 'b'}) do r[#r + 1] = i .. v end return r
return {redis.sha1hex(''), redis.sha1hex(ARGV[2]), redis.replicate_commands()}
return {redis.status_reply('a\nb'), redis.error_reply('x'), redis.error_reply('-CODE y\r\n')}
return {redis.status_reply(5), redis.error_reply(), {err = 5}, {err = 'a\rb'}}
return redis.error_reply('MY error')
redis.call('SET', KEYS[1], 0.1) return redis.call('GET', KEYS[1])
redis.call('SET', KEYS[1], 1e17, 'KEEPTTL') redis.call('APPEND', KEYS[1], 3) return 1
redis.call('DEL', KEYS[1]) return {redis.call('INCRBY', KEYS[1], 5), redis.call('INCR', KEYS[1])}
redis.call('MSET', KEYS[1], 'a', KEYS[1], ARGV[2]) return redis.call('MGET', KEYS[1], KEYS[1])
return {redis.call('EXISTS', KEYS[1], KEYS[1]), redis.call('UNLINK', KEYS[1], KEYS[1])}
redis.call('SET', KEYS[1], 'kept') return redis.error_reply('MY returned error')
return {redis.call('PING'), redis.call('ECHO', 'a'), #redis.call('TIME')}
return {pcall(redis.call, 'INCRBY', KEYS[1], 'x')}
return {pcall(error, 'a'), pcall(error, {err = 'b'})}
return {xpcall(function() redis.call('nope') end, function(e) return e.err end)}
local function deep() return 1 + deep() end return (pcall(deep))
return {redis.pcall(), redis.pcall('GET'), redis.pcall('GET', {}), redis.pcall('MULTI')}
return redis.call('nope')
return redis.call('EVAL', 'return 1', 0)
return redis.sha1hex()
redis.setresp(4)
error('plain')
error('bare', 0)
error({err = 'MY table'})
error()
return nil + 1
return missing
made = 1
return string.rep()
retur
redis.log(redis.LOG_WARNING, 'a')
""".strip().splitlines()
HEADERS = ["#!lua\n", "#!lua flags=allow-oom,no-cluster\n", "#!lua flags=odd\n", "#!lua odd\n",
           "#!js\n", "\n\n", "\x1bLua"]


class StringDrawer(base.Drawer):
    def new_commands(self, key):
        value, place = self.pick(base.VALUES), lambda: self.pick(PLACES)
        return [
            lambda: ["APPEND", key, value],
            lambda: [self.pick(["GETRANGE", "SUBSTR"]), key, place(), place()],
            lambda: ["SETRANGE", key, place(), value],
            lambda: ["INCRBYFLOAT", key, self.pick(FRACTIONS)],
            lambda: ["GETBIT", key, place()],
            lambda: ["SETBIT", key, self.pick([*PLACES, 2**32]), self.pick([0, 1, 1, 2])],
            lambda: ["BITCOUNT", key, *[place(), place(), self.pick(["BIT", "byte", "x"])]
                     [:self.pick([0, 1, 2, 3, 3, 3])]],
            lambda: ["MSETNX", key, value],
            lambda: ["TOUCH", key],
        ]

    def plain_command(self):
        if self.random.random() < 0.3:
            return super().command()
        words = self.pick(self.new_commands(self.pick(self.keys)))()
        mistake = self.random.random()
        return words[:-1] if mistake < 0.02 else [*words, "more"] if mistake < 0.04 else words

    def script(self):
        source = self.pick(HEADERS) if self.random.random() < 0.15 else ""
        count = self.pick([1] * 30 + [-1, 4, "x"])
        return ["EVAL", source + self.pick(SCRIPTS), count, self.pick(self.keys), 7, "text"]

    def command(self):
        kind, words = self.random.random(), self.plain_command()
        if kind < 0.1:
            return self.script()
        if kind > 0.35 or len(words) < 2 or words[0] in ("MGET", "EXISTS", "DEL", "UNLINK", "MSET",
                                                         "TOUCH"):
            return words
        name = self.pick(["EVAL", "EVAL", "EVAL", "EVAL_RO"])
        return [name, self.pick(FORWARDING), 1, words[1], words[0], *words[2:]]

    def commands_of_step(self):
        if self.random.random() > 0.04:
            return super().commands_of_step()
        digest = self.pick(list(DIGESTS))
        call = [self.pick(["EVALSHA", "EVALSHA_RO"]), self.pick([digest, digest.upper()]), 1,
                self.pick(self.keys), self.pick(["GET", "INCR"])]
        return [["SCRIPT", "FLUSH"], call, ["SCRIPT", "LOAD", DIGESTS[digest]], call,
                ["SCRIPT", "EXISTS", digest, "0" * 40], ["EVAL", "return {ARGV[1], #KEYS}", 0, "a"],
                ["SCRIPT", *self.pick([["KILL"], ["LOAD"], ["LOAD", "("], ["FLUSH", "x"], ["x"]])]]


class CollectionDrawer(StringDrawer):
    def new_commands(self, key):
        field, value = lambda: self.pick(FIELDS), lambda: self.pick(base.VALUES)
        fields = self.random.choices(FIELDS, k=self.random.randint(1, 4))
        count = self.pick([0, 1, 2, 100, -1, -9] * 3 + BAD_COUNTS)
        options = self.pick([[], ["MATCH", "a*"], ["COUNT", 1000, "MATCH", "?"], ["COUNT", 0],
                             ["COUNT", "x"], ["MATCH"]])
        hashes = [
            *[lambda: [self.pick(["HSET", "HSET", "HMSET"]), key,
                       *(word for one in fields for word in (one, value()))]] * 3,
            lambda: ["HSETNX", key, field(), value()],
            lambda: [self.pick(["HDEL", "HMGET"]), key, *fields],
            lambda: [self.pick(["HGET", "HEXISTS", "HSTRLEN"]), key, field()],
            lambda: [self.pick(["HGETALL", "HKEYS", "HVALS", "HLEN"]), key],
            lambda: ["HINCRBY", key, field(), self.pick(base.AMOUNTS)],
            lambda: ["HINCRBYFLOAT", key, field(), self.pick(FRACTIONS)],
            lambda: ["HRANDFIELD", key, *[count, "WITHVALUES"][:self.random.randint(0, 2)]],
            lambda: ["HSCAN", key, self.pick([0, 0, 0, "x"]), *options],
        ]
        sets = [
            *[lambda: ["SADD", key, *fields]] * 3,
            lambda: [self.pick(["SREM", "SMISMEMBER"]), key, *fields],
            lambda: ["SISMEMBER", key, field()],
            lambda: [self.pick(["SMEMBERS", "SCARD"]), key],
            lambda: ["SPOP", key, self.pick([0, 100, -1, *BAD_COUNTS]), *[0][:count == 0]],
            lambda: ["SRANDMEMBER", key, *[count][:self.random.randint(0, 1)]],
            lambda: ["SSCAN", key, self.pick([0, 0, 0, "x"]), *options],
        ]
        # Each key has mostly one type.
        kinds = [hashes, sets, super().new_commands(key)]
        return self.pick([kinds[base.KEYS.index(key)]] * 5 + kinds)

    def plain_command(self):
        words = super().plain_command()
        return [*words, 0] if words[0] == "SPOP" and len(words) == 2 else words

    def commands_of_step(self):
        kind, key = self.random.random(), self.pick(self.keys)
        if kind < 0.03:  # the two servers are left with different members
            return [["SPOP", key, *self.pick([[], [1], [2]])], ["SCARD", key], ["DEL", key]]
        if kind < 0.06:
            return [["SCAN", 0, "TYPE", self.pick(["hash", "set", "STRING", "list"])]]
        return super().commands_of_step()


class SortedSetDrawer(CollectionDrawer):
    def score(self):
        return self.pick(SCORES * 8 + BAD_SCORES)

    def some(self, *options):
        chosen = self.random.choices(options, k=self.pick([0, 0, 1, 1, 2, 3]))
        return [word for option in chosen for word in option.split()]

    def ranges(self, key, by, end):
        """The commands on a range, whose ends `end` draws."""
        limit = f"LIMIT {self.pick([0, 0, 1, 2, -1, 2**63 - 1])} {self.pick([0, 1, 2, 9, -1, 'x'])}"
        options = self.some(*["withscores", limit] * 6, "REV", "BYSCORE", "LIMIT 1")
        counts = {"BYSCORE": "ZCOUNT", "BYLEX": "ZLEXCOUNT", "": "ZRANGE"}[by]
        return [
            lambda: [self.pick(["ZRANGE", "ZREVRANGE"]) + by, key, end(), end(), *options],
            lambda: ["ZRANGE", key, end(), end(), *by.split(), *self.pick([[], ["REV"]]), *options],
            lambda: [self.pick([counts, f"ZREMRANGE{by or 'BYRANK'}"]), key, end(), end()],
        ]

    def new_commands(self, key):
        if self.random.random() < 0.03:
            return super().new_commands(key)
        members = self.random.choices(FIELDS, k=self.pick([1, 1, 2, 6]))
        pairs = [word for member in members for word in (self.score(), member)]
        count = self.pick([0, 1, 2, 100, -1, -9] * 3 + BAD_COUNTS)
        return [
            *[lambda: ["ZADD", key, *self.some("NX", "XX", "GT", "lt", "CH", "INCR"), *pairs]] * 5,
            lambda: ["ZINCRBY", key, *pairs[:2]],
            lambda: [self.pick(["ZREM", "ZMSCORE"]), key, *members],
            lambda: [self.pick(["ZSCORE", "ZRANK", "ZREVRANK"]), key, members[0]],
            lambda: self.pick([["ZCARD", key], ["ZSCAN", key, 0, *self.some("MATCH a*", "COUNT")]]),
            lambda: [self.pick(["ZPOPMIN", "ZPOPMAX"]), key, *self.pick([[], [count]])],
            lambda: ["ZRANDMEMBER", key, *[count, "WITHSCORES"][:self.random.randint(0, 2)]],
            *self.ranges(key, "", lambda: self.pick([*PLACES, 0, -1, 2**63 - 1, -2**63])),
            *self.ranges(key, "BYSCORE", lambda: f"{self.pick(['', '('])}{self.score()}"),
        ]

    def plain_command(self):
        words = super().plain_command()
        if not words[0].startswith("Z"):  # most others would leave a string
            words = super().plain_command()
        return words[:3] if words[0] in ("ZRANK", "ZREVRANK") else words  # 7.0 has no WITHSCORE

    def commands_of_step(self):
        kind, key = self.random.random(), self.pick(self.keys)
        if kind < 0.15:  # Redis defines ranges of names only among equal scores
            ends = ["-", "+"] * 4 + ["a", "", "+a"] + [m + name for m in "([" for name in FIELDS]
            fill = ["ZADD", key, *(word for name in FIELDS for word in (1, name))]
            commands = [["DEL", key], fill,
                        self.pick(self.ranges(key, "BYLEX", lambda: self.pick(ends)))()]
        elif kind < 0.2:
            pop = ["ZMPOP", self.pick([1] * 9 + [0, 2, "x"]), key, self.pick(["MIN", "max", "x"]),
                   *self.some("COUNT 2", "COUNT 99", "COUNT 0", "COUNT")]
            script = ["EVAL", "return redis.pcall(unpack(ARGV))", 1, key, *pop]
            commands = self.pick([[pop], [script], [["MULTI"], pop, ["EXEC"]]])
        elif kind < 0.22:
            return [["SCAN", 0, "TYPE", "zset"]]
        else:
            return super().commands_of_step()
        return [*commands, ["ZRANGE", key, 0, -1, "WITHSCORES"]]


def in_order(reply, width):
    mark = reply[:1] if reply[:1] in ([b"%"], [b"~"]) else []
    items = reply[len(mark):]
    return mark + sorted(items[i:i + width] for i in range(0, len(items), width))


def shape_of(reply):
    if isinstance(reply, list):
        return [shape_of(one) for one in reply]
    return reply[:1] if isinstance(reply, bytes) and reply[:1] in b"=," else reply


def comparable(words, reply):
    """Without what Redis leaves open: the order of fields, and which are drawn."""
    if words[0] in ("HRANDFIELD", "SRANDMEMBER", "SPOP", "ZRANDMEMBER"):
        return shape_of(reply)
    if not isinstance(reply, list):
        return reply
    if words[0] == "ZSCAN":  # its digits depend on how Redis stores the key
        return [reply[0], sorted(zip(reply[1][::2], (float(one[1:]) for one in reply[1][1::2])))]
    if words[0] in ("HSCAN", "SSCAN"):
        return [reply[0], in_order(reply[1], 2 if words[0] == "HSCAN" else 1)]
    widths = {"HGETALL": 2, "HKEYS": 1, "HVALS": 1, "SMEMBERS": 1}
    return in_order(reply, widths[words[0]]) if words[0] in widths else reply


def with_our_code(reply):
    """A script that calls a command which it cannot have gets -UNSUPPORTED (reference/lua.md)."""
    if isinstance(reply, list):
        return [with_our_code(one) for one in reply]
    lack = rb"ERR(?= (Unknown Redis command called|This Redis command is not allowed) from script)"
    return re.sub(lack, b"UNSUPPORTED", reply) if isinstance(reply, bytes) else reply


def agree(words, expected, found, seconds):
    expected = with_our_code(expected)
    if words[0].startswith("EVAL") and words[1] in FORWARDING:
        words = words[4:]
    return base.agree(words, comparable(words, expected), comparable(words, found), seconds)


class Strings(base.LikeRedis):
    SETTINGS, SEEDS, DRAWER = SETTINGS, "1..100", StringDrawer
    agree = staticmethod(agree)


class Collections(Strings):
    PREFIX, DRAWER = "cas:", CollectionDrawer


class CollectionsInResp3(Collections):
    def setUp(self):
        super().setUp()
        for connection in (self.redis, *self.nodes):
            self.assertEqual(connection.ask(["HELLO", 3])[0], b"%")


class SortedSets(Collections):
    DRAWER = SortedSetDrawer


class SortedSetsInResp3(CollectionsInResp3):
    DRAWER = SortedSetDrawer


if __name__ == "__main__":
    unittest.main()
