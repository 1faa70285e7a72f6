/* refused_commands: every data command of Redis 7.0 that Dunlin lacks, and some others, each with
 * the reason. They are sorted by name, byte by byte.
 *
 *     R(PUBLISH, NO_CHANNELS)   -UNSUPPORTED PUBLISH is not offered: Dunlin has no channels
 *
 * Log and metrics name only what has a row, so no client can make up a name there.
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
#define REFUSED_COMMANDS(R)                                                                        \
    R(BGREWRITEAOF, BY_ITSELF) R(BITFIELD, FEW_BITS) R(BITFIELD_RO, FEW_BITS)                      \
    R(BITOP, SEVERAL_KEYS) R(BITPOS, FEW_BITS) R(BLMOVE, OTHER_TYPE) R(BLMPOP, OTHER_TYPE)         \
    R(BLPOP, OTHER_TYPE) R(BRPOP, OTHER_TYPE) R(BRPOPLPUSH, OTHER_TYPE) R(BZMPOP, NO_WAITING)      \
    R(BZPOPMAX, NO_WAITING) R(BZPOPMIN, NO_WAITING)                                                \
    R(COPY, SEVERAL_KEYS)                                                                          \
    R(DUMP, "a value has no serialized form here: use DGET")                                       \
    R(FAILOVER, "no node is in charge, so there is nothing to fail over") R(FCALL, NO_FUNCTIONS)   \
    R(FCALL_RO, NO_FUNCTIONS) R(FUNCTION, NO_FUNCTIONS)                                            \
    R(GEOADD, OTHER_TYPE) R(GEODIST, OTHER_TYPE) R(GEOHASH, OTHER_TYPE) R(GEOPOS, OTHER_TYPE)      \
    R(GEORADIUS, OTHER_TYPE) R(GEORADIUSBYMEMBER, OTHER_TYPE) R(GEORADIUSBYMEMBER_RO, OTHER_TYPE)  \
    R(GEORADIUS_RO, OTHER_TYPE) R(GEOSEARCH, OTHER_TYPE) R(GEOSEARCHSTORE, OTHER_TYPE)             \
    R(LCS, SEVERAL_KEYS) R(LINDEX, OTHER_TYPE) R(LINSERT, OTHER_TYPE) R(LLEN, OTHER_TYPE)          \
    R(LMOVE, OTHER_TYPE) R(LMPOP, OTHER_TYPE) R(LPOP, OTHER_TYPE) R(LPOS, OTHER_TYPE)              \
    R(LPUSH, OTHER_TYPE) R(LPUSHX, OTHER_TYPE) R(LRANGE, OTHER_TYPE) R(LREM, OTHER_TYPE)           \
    R(LSET, OTHER_TYPE) R(LTRIM, OTHER_TYPE)                                                       \
    R(MEMORY, NO_INSIGHT) R(MIGRATE, "use `dunlin export`")                                        \
    R(MONITOR, "Dunlin does not show one client what others do") R(MOVE, ONE_DATABASE)             \
    R(OBJECT, NO_INSIGHT)                                                                          \
    R(PFADD, OTHER_TYPE) R(PFCOUNT, OTHER_TYPE) R(PFDEBUG, OTHER_TYPE) R(PFMERGE, OTHER_TYPE)      \
    R(PFSELFTEST, OTHER_TYPE) R(PUBLISH, NO_CHANNELS)                                              \
    R(PUBSUB, NO_CHANNELS)                                                                         \
    R(RANDOMKEY, "no node knows every key: use SCAN") R(RENAME, SEVERAL_KEYS)                      \
    R(RENAMENX, SEVERAL_KEYS) R(REPLICAOF, NO_MASTER)                                              \
    R(RESTORE, "a value has no serialized form here: use SET") R(RPOP, OTHER_TYPE)                 \
    R(RPOPLPUSH, OTHER_TYPE) R(RPUSH, OTHER_TYPE) R(RPUSHX, OTHER_TYPE)                            \
    R(SDIFF, SEVERAL_KEYS) R(SDIFFSTORE, SEVERAL_KEYS)                                             \
    R(SHUTDOWN, "stop the process of the node instead (SIGTERM)") R(SINTER, SEVERAL_KEYS)          \
    R(SINTERCARD, SEVERAL_KEYS) R(SINTERSTORE, SEVERAL_KEYS) R(SLAVEOF, NO_MASTER)                 \
    R(SMOVE, SEVERAL_KEYS) R(SORT, OTHER_TYPE) R(SORT_RO, OTHER_TYPE) R(SPUBLISH, NO_CHANNELS)     \
    R(SSUBSCRIBE, NO_CHANNELS) R(SUNION, SEVERAL_KEYS)                                             \
    R(SUNIONSTORE, SEVERAL_KEYS) R(SUNSUBSCRIBE, NO_CHANNELS) R(SWAPDB, ONE_DATABASE)              \
    R(XACK, OTHER_TYPE) R(XADD, OTHER_TYPE) R(XAUTOCLAIM, OTHER_TYPE) R(XCLAIM, OTHER_TYPE)        \
    R(XDEL, OTHER_TYPE) R(XGROUP, OTHER_TYPE) R(XINFO, OTHER_TYPE) R(XLEN, OTHER_TYPE)             \
    R(XPENDING, OTHER_TYPE) R(XRANGE, OTHER_TYPE) R(XREAD, OTHER_TYPE) R(XREADGROUP, OTHER_TYPE)   \
    R(XREVRANGE, OTHER_TYPE) R(XSETID, OTHER_TYPE) R(XTRIM, OTHER_TYPE)                            \
    R(ZDIFF, SEVERAL_KEYS) R(ZDIFFSTORE, SEVERAL_KEYS) R(ZINTER, SEVERAL_KEYS)                     \
    R(ZINTERCARD, SEVERAL_KEYS) R(ZINTERSTORE, SEVERAL_KEYS) R(ZRANGESTORE, SEVERAL_KEYS)          \
    R(ZUNION, SEVERAL_KEYS) R(ZUNIONSTORE, SEVERAL_KEYS)
/* clang-format on */

#endif
