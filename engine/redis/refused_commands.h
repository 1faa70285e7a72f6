/* refused_commands: every data command of Redis 7.0 that Dunlin lacks, and some others, each with
 * the reason. They are sorted by name, byte by byte.
 *
 *     R(PUBLISH, NO_CHANNELS)   -ERR PUBLISH is not offered: Dunlin has no channels
 *     U(LINDEX, OTHER_TYPE)     -ERR unknown command 'LINDEX' ..., as it was released
 *
 * With `refusal_code: unsupported`, both kinds get -UNSUPPORTED and their reason. Log and metrics
 * name only what has a row, so no client can make up a name there.
 */
#ifndef DUNLIN_REDIS_REFUSED_COMMANDS_H
#define DUNLIN_REDIS_REFUSED_COMMANDS_H

#define BY_ITSELF "Dunlin does this by itself"
#define FEW_BITS "of the commands on bits, Dunlin has GETBIT, SETBIT and BITCOUNT"
#define NO_CHANNELS "Dunlin has no channels"
#define NO_FUNCTIONS "Dunlin stores no functions: use EVAL"
#define NO_INSIGHT "Dunlin does not show how it stores a key"
#define NO_MASTER "every node is a replica: there is no master to follow"
#define NO_WAITING "no command waits for another client: poll with ZPOPMIN or ZPOPMAX"
#define ONE_DATABASE "no step is atomic across databases"
#define OTHER_TYPE "Dunlin keeps strings, hashes, sets and sorted sets only"
#define SEVERAL_KEYS "nothing is atomic across keys"

/* clang-format off */
#define REFUSED_COMMANDS(R, U)                                                                     \
    R(BGREWRITEAOF, BY_ITSELF) U(BITFIELD, FEW_BITS) U(BITFIELD_RO, FEW_BITS)                      \
    U(BITOP, SEVERAL_KEYS) U(BITPOS, FEW_BITS) R(BLMOVE, OTHER_TYPE) R(BLMPOP, OTHER_TYPE)         \
    R(BLPOP, OTHER_TYPE) R(BRPOP, OTHER_TYPE) R(BRPOPLPUSH, OTHER_TYPE) R(BZMPOP, NO_WAITING)      \
    R(BZPOPMAX, NO_WAITING) R(BZPOPMIN, NO_WAITING)                                                \
    R(COPY, SEVERAL_KEYS)                                                                          \
    R(DUMP, "a value has no serialized form here: use DGET")                                       \
    R(FAILOVER, "no node is in charge, so there is nothing to fail over") R(FCALL, NO_FUNCTIONS)   \
    U(FCALL_RO, NO_FUNCTIONS) R(FUNCTION, NO_FUNCTIONS)                                            \
    R(GEOADD, OTHER_TYPE) U(GEODIST, OTHER_TYPE) U(GEOHASH, OTHER_TYPE) U(GEOPOS, OTHER_TYPE)      \
    U(GEORADIUS, OTHER_TYPE) U(GEORADIUSBYMEMBER, OTHER_TYPE) U(GEORADIUSBYMEMBER_RO, OTHER_TYPE)  \
    U(GEORADIUS_RO, OTHER_TYPE) U(GEOSEARCH, OTHER_TYPE) U(GEOSEARCHSTORE, OTHER_TYPE)             \
    U(LCS, SEVERAL_KEYS) U(LINDEX, OTHER_TYPE) U(LINSERT, OTHER_TYPE) R(LLEN, OTHER_TYPE)          \
    U(LMOVE, OTHER_TYPE) U(LMPOP, OTHER_TYPE) R(LPOP, OTHER_TYPE) U(LPOS, OTHER_TYPE)              \
    R(LPUSH, OTHER_TYPE) U(LPUSHX, OTHER_TYPE) R(LRANGE, OTHER_TYPE) R(LREM, OTHER_TYPE)           \
    U(LSET, OTHER_TYPE) U(LTRIM, OTHER_TYPE)                                                       \
    U(MEMORY, NO_INSIGHT) U(MIGRATE, "use `dunlin export`")                                        \
    R(MONITOR, "Dunlin does not show one client what others do") R(MOVE, ONE_DATABASE)             \
    U(OBJECT, NO_INSIGHT)                                                                          \
    R(PFADD, OTHER_TYPE) U(PFCOUNT, OTHER_TYPE) U(PFDEBUG, OTHER_TYPE) U(PFMERGE, OTHER_TYPE)      \
    U(PFSELFTEST, OTHER_TYPE) R(PUBLISH, NO_CHANNELS)                                              \
    R(PUBSUB, NO_CHANNELS)                                                                         \
    R(RANDOMKEY, "no node knows every key: use SCAN") R(RENAME, SEVERAL_KEYS)                      \
    R(RENAMENX, SEVERAL_KEYS) R(REPLICAOF, NO_MASTER)                                              \
    R(RESTORE, "a value has no serialized form here: use SET") R(RPOP, OTHER_TYPE)                 \
    U(RPOPLPUSH, OTHER_TYPE) R(RPUSH, OTHER_TYPE) U(RPUSHX, OTHER_TYPE)                            \
    U(SDIFF, SEVERAL_KEYS) U(SDIFFSTORE, SEVERAL_KEYS)                                             \
    R(SHUTDOWN, "stop the process of the node instead (SIGTERM)") U(SINTER, SEVERAL_KEYS)          \
    U(SINTERCARD, SEVERAL_KEYS) U(SINTERSTORE, SEVERAL_KEYS) R(SLAVEOF, NO_MASTER)                 \
    U(SMOVE, SEVERAL_KEYS) R(SORT, OTHER_TYPE) U(SORT_RO, OTHER_TYPE) R(SPUBLISH, NO_CHANNELS)     \
    R(SSUBSCRIBE, NO_CHANNELS) U(SUNION, SEVERAL_KEYS)                                             \
    U(SUNIONSTORE, SEVERAL_KEYS) R(SUNSUBSCRIBE, NO_CHANNELS) R(SWAPDB, ONE_DATABASE)              \
    U(XACK, OTHER_TYPE) R(XADD, OTHER_TYPE) U(XAUTOCLAIM, OTHER_TYPE) U(XCLAIM, OTHER_TYPE)        \
    U(XDEL, OTHER_TYPE) U(XGROUP, OTHER_TYPE) U(XINFO, OTHER_TYPE) U(XLEN, OTHER_TYPE)             \
    U(XPENDING, OTHER_TYPE) R(XRANGE, OTHER_TYPE) R(XREAD, OTHER_TYPE) R(XREADGROUP, OTHER_TYPE)   \
    U(XREVRANGE, OTHER_TYPE) U(XSETID, OTHER_TYPE) U(XTRIM, OTHER_TYPE)                            \
    U(ZDIFF, SEVERAL_KEYS) U(ZDIFFSTORE, SEVERAL_KEYS) U(ZINTER, SEVERAL_KEYS)                     \
    U(ZINTERCARD, SEVERAL_KEYS) U(ZINTERSTORE, SEVERAL_KEYS) U(ZRANGESTORE, SEVERAL_KEYS)          \
    U(ZUNION, SEVERAL_KEYS) U(ZUNIONSTORE, SEVERAL_KEYS)
/* clang-format on */

#endif
