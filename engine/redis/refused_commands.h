/* refused_commands: every data command of Redis 7.0 that Dunlin lacks, and some others, each with
 * the reason. They are sorted by name, byte by byte.
 *
 *     R(EVAL, NO_SCRIPTS)       -ERR EVAL is not offered: Dunlin runs no scripts
 *     U(HLEN, STRINGS_ONLY)     -ERR unknown command 'HLEN' ..., as it was released
 *
 * With `refusal_code: unsupported`, both kinds get -UNSUPPORTED and their reason. Log and metrics
 * name only what has a row, so no client can make up a name there.
 */
#ifndef DUNLIN_REDIS_REFUSED_COMMANDS_H
#define DUNLIN_REDIS_REFUSED_COMMANDS_H

#define BY_ITSELF "Dunlin does this by itself"
#define NO_CHANNELS "Dunlin has no channels"
#define NO_CONDITIONS                                                                              \
    "concurrent changes of this kind could not be merged: use DGET, then DSET with its context"
#define NO_INSIGHT "Dunlin does not show how it stores a key"
#define NO_MASTER "every node is a replica: there is no master to follow"
#define NO_SCRIPTS "Dunlin runs no scripts"
#define ONE_DATABASE "there is one database only"
#define STRINGS_ONLY "Dunlin keeps strings only"
#define WHOLE_VALUES "Dunlin reads whole values only: use GET"

/* clang-format off */
#define REFUSED_COMMANDS(R, U)                                                                     \
    R(APPEND, NO_CONDITIONS)                                                                       \
    R(BGREWRITEAOF, BY_ITSELF) R(BITCOUNT, STRINGS_ONLY) U(BITFIELD, NO_CONDITIONS)                \
    U(BITFIELD_RO, WHOLE_VALUES) U(BITOP, NO_CONDITIONS) U(BITPOS, WHOLE_VALUES)                   \
    R(BLMOVE, STRINGS_ONLY) R(BLMPOP, STRINGS_ONLY) R(BLPOP, STRINGS_ONLY) R(BRPOP, STRINGS_ONLY)  \
    R(BRPOPLPUSH, STRINGS_ONLY) R(BZMPOP, STRINGS_ONLY) R(BZPOPMAX, STRINGS_ONLY)                  \
    R(BZPOPMIN, STRINGS_ONLY)                                                                      \
    R(COPY, NO_CONDITIONS)                                                                         \
    R(DUMP, "a value has no serialized form here: use DGET")                                       \
    R(EVAL, NO_SCRIPTS) R(EVALSHA, NO_SCRIPTS) U(EVALSHA_RO, NO_SCRIPTS) U(EVAL_RO, NO_SCRIPTS)    \
    R(FAILOVER, "no node is in charge, so there is nothing to fail over") R(FCALL, NO_SCRIPTS)     \
    U(FCALL_RO, NO_SCRIPTS) R(FUNCTION, NO_SCRIPTS)                                                \
    R(GEOADD, STRINGS_ONLY) U(GEODIST, STRINGS_ONLY) U(GEOHASH, STRINGS_ONLY)                      \
    U(GEOPOS, STRINGS_ONLY) U(GEORADIUS, STRINGS_ONLY) U(GEORADIUSBYMEMBER, STRINGS_ONLY)          \
    U(GEORADIUSBYMEMBER_RO, STRINGS_ONLY) U(GEORADIUS_RO, STRINGS_ONLY) U(GEOSEARCH, STRINGS_ONLY) \
    U(GEOSEARCHSTORE, STRINGS_ONLY) U(GETBIT, WHOLE_VALUES) U(GETRANGE, WHOLE_VALUES)              \
    R(HDEL, STRINGS_ONLY) R(HEXISTS, STRINGS_ONLY) R(HGET, STRINGS_ONLY) R(HGETALL, STRINGS_ONLY)  \
    R(HINCRBY, STRINGS_ONLY) U(HINCRBYFLOAT, STRINGS_ONLY) U(HKEYS, STRINGS_ONLY)                  \
    U(HLEN, STRINGS_ONLY) R(HMGET, STRINGS_ONLY) R(HMSET, STRINGS_ONLY)                            \
    U(HRANDFIELD, STRINGS_ONLY) U(HSCAN, STRINGS_ONLY) R(HSET, STRINGS_ONLY)                       \
    U(HSETNX, STRINGS_ONLY) U(HSTRLEN, STRINGS_ONLY) U(HVALS, STRINGS_ONLY)                        \
    R(INCRBYFLOAT, NO_CONDITIONS)                                                                  \
    U(LCS, WHOLE_VALUES) U(LINDEX, STRINGS_ONLY) U(LINSERT, STRINGS_ONLY) R(LLEN, STRINGS_ONLY)    \
    U(LMOVE, STRINGS_ONLY) U(LMPOP, STRINGS_ONLY) R(LPOP, STRINGS_ONLY) U(LPOS, STRINGS_ONLY)      \
    R(LPUSH, STRINGS_ONLY) U(LPUSHX, STRINGS_ONLY) R(LRANGE, STRINGS_ONLY) R(LREM, STRINGS_ONLY)   \
    U(LSET, STRINGS_ONLY) U(LTRIM, STRINGS_ONLY)                                                   \
    U(MEMORY, NO_INSIGHT) U(MIGRATE, "use `dunlin export`")                                        \
    R(MONITOR, "Dunlin does not show one client what others do") R(MOVE, ONE_DATABASE)             \
    R(MSETNX, NO_CONDITIONS)                                                                       \
    U(OBJECT, NO_INSIGHT)                                                                          \
    R(PFADD, STRINGS_ONLY) U(PFCOUNT, STRINGS_ONLY) U(PFDEBUG, STRINGS_ONLY)                       \
    U(PFMERGE, STRINGS_ONLY) U(PFSELFTEST, STRINGS_ONLY) R(PSUBSCRIBE, NO_CHANNELS)                \
    R(PUBLISH, NO_CHANNELS) R(PUBSUB, NO_CHANNELS) R(PUNSUBSCRIBE, NO_CHANNELS)                    \
    R(RANDOMKEY, "no node knows every key: use SCAN") R(RENAME, NO_CONDITIONS)                     \
    R(RENAMENX, NO_CONDITIONS) R(REPLICAOF, NO_MASTER)                                             \
    R(RESTORE, "a value has no serialized form here: use SET") R(RPOP, STRINGS_ONLY)               \
    U(RPOPLPUSH, STRINGS_ONLY) R(RPUSH, STRINGS_ONLY) U(RPUSHX, STRINGS_ONLY)                      \
    R(SADD, STRINGS_ONLY) R(SCARD, STRINGS_ONLY) R(SCRIPT, NO_SCRIPTS) U(SDIFF, STRINGS_ONLY)      \
    U(SDIFFSTORE, STRINGS_ONLY) R(SETBIT, NO_CONDITIONS) R(SETRANGE, NO_CONDITIONS)                \
    R(SHUTDOWN, "stop the process of the node instead (SIGTERM)") U(SINTER, STRINGS_ONLY)          \
    U(SINTERCARD, STRINGS_ONLY) U(SINTERSTORE, STRINGS_ONLY) R(SISMEMBER, STRINGS_ONLY)            \
    R(SLAVEOF, NO_MASTER) R(SMEMBERS, STRINGS_ONLY) U(SMISMEMBER, STRINGS_ONLY)                    \
    U(SMOVE, STRINGS_ONLY) R(SORT, STRINGS_ONLY) U(SORT_RO, STRINGS_ONLY) R(SPOP, STRINGS_ONLY)    \
    R(SPUBLISH, NO_CHANNELS) U(SRANDMEMBER, STRINGS_ONLY) R(SREM, STRINGS_ONLY)                    \
    U(SSCAN, STRINGS_ONLY) R(SSUBSCRIBE, NO_CHANNELS) R(SUBSCRIBE, NO_CHANNELS)                    \
    U(SUBSTR, WHOLE_VALUES) U(SUNION, STRINGS_ONLY) U(SUNIONSTORE, STRINGS_ONLY)                   \
    R(SUNSUBSCRIBE, NO_CHANNELS) R(SWAPDB, ONE_DATABASE)                                           \
    U(TOUCH, "no key is evicted: use EXISTS")                                                      \
    R(UNSUBSCRIBE, NO_CHANNELS)                                                                    \
    U(XACK, STRINGS_ONLY) R(XADD, STRINGS_ONLY) U(XAUTOCLAIM, STRINGS_ONLY)                        \
    U(XCLAIM, STRINGS_ONLY) U(XDEL, STRINGS_ONLY) U(XGROUP, STRINGS_ONLY) U(XINFO, STRINGS_ONLY)   \
    U(XLEN, STRINGS_ONLY) U(XPENDING, STRINGS_ONLY) R(XRANGE, STRINGS_ONLY) R(XREAD, STRINGS_ONLY) \
    R(XREADGROUP, STRINGS_ONLY) U(XREVRANGE, STRINGS_ONLY) U(XSETID, STRINGS_ONLY)                 \
    U(XTRIM, STRINGS_ONLY)                                                                         \
    R(ZADD, STRINGS_ONLY) U(ZCARD, STRINGS_ONLY) U(ZCOUNT, STRINGS_ONLY) U(ZDIFF, STRINGS_ONLY)    \
    U(ZDIFFSTORE, STRINGS_ONLY) U(ZINCRBY, STRINGS_ONLY) U(ZINTER, STRINGS_ONLY)                   \
    U(ZINTERCARD, STRINGS_ONLY) U(ZINTERSTORE, STRINGS_ONLY) U(ZLEXCOUNT, STRINGS_ONLY)            \
    U(ZMPOP, STRINGS_ONLY) U(ZMSCORE, STRINGS_ONLY) U(ZPOPMAX, STRINGS_ONLY)                       \
    R(ZPOPMIN, STRINGS_ONLY) U(ZRANDMEMBER, STRINGS_ONLY) R(ZRANGE, STRINGS_ONLY)                  \
    U(ZRANGEBYLEX, STRINGS_ONLY) U(ZRANGEBYSCORE, STRINGS_ONLY) U(ZRANGESTORE, STRINGS_ONLY)       \
    U(ZRANK, STRINGS_ONLY) R(ZREM, STRINGS_ONLY) U(ZREMRANGEBYLEX, STRINGS_ONLY)                   \
    U(ZREMRANGEBYRANK, STRINGS_ONLY) U(ZREMRANGEBYSCORE, STRINGS_ONLY) U(ZREVRANGE, STRINGS_ONLY)  \
    U(ZREVRANGEBYLEX, STRINGS_ONLY) U(ZREVRANGEBYSCORE, STRINGS_ONLY) U(ZREVRANK, STRINGS_ONLY)    \
    U(ZSCAN, STRINGS_ONLY) R(ZSCORE, STRINGS_ONLY) U(ZUNION, STRINGS_ONLY)                         \
    U(ZUNIONSTORE, STRINGS_ONLY)
/* clang-format on */

#endif
