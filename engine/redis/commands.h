/* commands: everything that clients may ask for, a row each, sorted by name.
 *
 *     ANSWERS(PING, command_ping, ...)                   writes its reply at once
 *     ASKS(DMAP, command_map, command_put_map, ...)      submits an operation to the coordinator;
 *                                                        writes the reply when it has ended well
 *     GATHERS(MGET, command_put_values, ...)             the same with an operation for each key
 *     STEPS(TTL, command_look, command_show_ttl, ...)    is one step on one key (update.h): makes
 *                                                        the step, and the reply from its result
 *     CALLS(HSET, command_hset, ...)                     runs whole where the key's state is, and
 *                                                        makes its reply there (key_call.h)
 *
 * A new command is a row here and a function in the command_*.c of its kind. The row declares the
 * function; command.h, step_command.h and key_call.h say what it looks like. Behind the functions
 * come
 *
 *     when       READS or WRITES its keys; WAITS until all earlier commands of its connection have
 *                their answer; is OPEN to clients that have not logged in; has SECRET arguments;
 *                is NEVER_QUEUED after MULTI; is about a COLLECTION or a SCRIPT; is
 *                refused for more than ONE_KEY
 *     class      the right that it needs, beside the keys that it names: READ, WRITE, ADMIN,
 *                SCRIPTING, or none for ANY user. ADMIN_BUT lists subcommands for any user, so that
 *                a new one is for administrators. ADMIN_POLLED lists those that are logged only now
 *                and then
 *     arity      words, the name included; -n: at least n
 *     words      what they are: NO_KEYS, KEY, KEYS, KEY_VALUE, KEY_WORD_VALUE, KEYS_AND_VALUES,
 *                WORD_KEY, COUNTED_KEYS
 *     group, since, summary      for the command COMMAND; since: the version of Redis, or of Dunlin
 *                                for its own commands
 */
#ifndef DUNLIN_REDIS_COMMANDS_H
#define DUNLIN_REDIS_COMMANDS_H

#define COMMAND_IGNORED(...)

#define COMMANDS(ANSWERS, ASKS, GATHERS, STEPS, CALLS)                                             \
    ANSWERS(ACL, command_acl, WAITS | SECRET, ADMIN_BUT("WHOAMI"), -2, NO_KEYS, "server", "6.0.0", \
            "Shows the users.")                                                                    \
    CALLS(APPEND, command_append, WRITES, WRITE, 3, KEY, "string", "2.0.0", "Appends to a value.") \
    ANSWERS(AUTH, command_auth, WAITS | OPEN | SECRET, ANY, -2, NO_KEYS, "connection", "1.0.0",    \
            "Authenticates the connection.")                                                       \
    ASKS(BGSAVE, command_bgsave, command_put_begun, WAITS, ADMIN, -1, NO_KEYS, "server", "1.0.0",  \
         "Begins a checkpoint of this node's store.")                                              \
    CALLS(BITCOUNT, command_bitcount, READS, READ, -2, KEY, "bitmap", "2.6.0",                     \
          "Counts the bits of a value that are set.")                                              \
    ANSWERS(CLIENT, command_client, WAITS,                                                         \
            ADMIN_BUT("ID INFO SETNAME GETNAME SETINFO REPLY TRACKING CACHING"), -2, NO_KEYS,      \
            "connection", "2.4.0", "Shows and names connections.")                                 \
    ANSWERS(CLUSTER, command_cluster, 0,                                                           \
            ADMIN_POLLED_BUT("MEMBERS KEYSPACES PREFERENCES COPIES HOLES",                         \
                             "SLOTS SHARDS NODES INFO KEYSLOT MYID"),                              \
            -2, NO_KEYS, "cluster", "3.0.0", "Tells clients which members hold which slots.")      \
    ANSWERS(COMMAND, command_catalogue, 0, ANY, -1, NO_KEYS, "server", "2.8.13",                   \
            "Describes the commands.")                                                             \
    ANSWERS(CONFIG, command_config, SECRET, ADMIN, -2, NO_KEYS, "server", "2.0.0",                 \
            "Shows the settings of this node.")                                                    \
    ANSWERS(DADDRESS, command_address, WAITS, ADMIN_POLLED(""), -1, NO_KEYS, "cluster", "0.3.0",   \
            "Shows or corrects where this node looks for the members.")                            \
    ASKS(DBACKUP, command_backup, command_put_backup, WAITS, ADMIN_OF_ALL_KEYS("READ SUM RENEW"),  \
         -2, NO_KEYS, "server", "0.3.0", "Reads this node's part of a backup.")                    \
    ASKS(DBSIZE, command_dbsize, command_put_key_count, WAITS | READS, READ, -1, NO_KEYS,          \
         "server", "1.0.0", "Returns the number of keys of this node's share, or of the cluster.") \
    ASKS(DCHECKPOINT, command_checkpoint, command_put_checkpoint, WAITS, ADMIN, -2, NO_KEYS,       \
         "server", "0.1.0", "Makes, lists and removes checkpoints of this node's store.")          \
    ASKS(DDEL, command_causal_write, command_put_context, WRITES, WRITE, -3, KEY, "causal",        \
         "0.1.0", "Deletes what the context covers and returns the new context.")                  \
    STEPS(DECR, command_decrement, command_show_sum, WRITES, READ_WRITE, 2, KEY, "string",         \
          "1.0.0", "Subtracts one from a counter.")                                                \
    STEPS(DECRBY, command_decrement, command_show_sum, WRITES, READ_WRITE, 3, KEY, "string",       \
          "1.0.0", "Subtracts a number from a counter.")                                           \
    GATHERS(DEL, command_put_count, WRITES, WRITE, -2, KEYS, "generic", "1.0.0", "Deletes keys.")  \
    STEPS(DELIFEQ, command_delifeq, command_show_done, WRITES, READ_WRITE, 3, KEY_VALUE, "string", \
          "9.0.0", "Deletes a key if it has this value.")                                          \
    ASKS(DGET, command_causal_read, command_put_siblings, READS, READ, -2, KEY, "causal", "0.1.0", \
         "Returns a context and every concurrent value of a key.")                                 \
    ANSWERS(DISCARD, command_discard, NEVER_QUEUED, ANY, 1, NO_KEYS, "transactions", "2.0.0",      \
            "Forgets the queued commands.")                                                        \
    ASKS(DLOCAL, command_local, command_put_held, READS, READ, -2, KEY, "causal", "0.1.0",         \
         "Returns what this node's own replica holds under a key.")                                \
    ANSWERS(DLOSS, command_loss, WAITS, ADMIN_OF_ALL_KEYS("ASIDE DROP"), -2, NO_KEYS, "server",    \
            "0.8.0", "Accepts a loss of data, and reads or drops values set aside.")               \
    ASKS(DMAP, command_map, command_put_map, WAITS, ADMIN_POLLED(" JOINING"), -1, NO_KEYS,         \
         "cluster", "0.1.0",                                                                       \
         "Returns the cluster's map, or asks the members to agree on the next one.")               \
    ASKS(DPROBE, command_probe, command_put_times, WAITS, ADMIN_POLLED("PEERS DISK"), 2, NO_KEYS,  \
         "server", "0.1.0", "Measures how long other members or this node's disk take.")           \
    ASKS(DSET, command_causal_write, command_put_context, WRITES, WRITE, -4, KEY_WORD_VALUE,       \
         "causal", "0.1.0", "Replaces what the context covers and returns the new context.")       \
    ANSWERS(DSETTINGS, command_settings, SECRET, ADMIN_POLLED("DIFFERING COMPARE"), -2, NO_KEYS,   \
            "cluster", "0.4.0", "Names the settings in which other nodes differ from this one.")   \
    ANSWERS(ECHO, command_echo, 0, ANY, 2, NO_KEYS, "connection", "1.0.0",                         \
            "Returns its argument.")                                                               \
    CALLS(EVAL, command_eval, WRITES | SCRIPT | ONE_KEY, SCRIPTING, -3, COUNTED_KEYS, "scripting", \
          "2.6.0", "Runs a Lua script on one key.")                                                \
    CALLS(EVALSHA, command_evalsha, WRITES | SCRIPT | ONE_KEY, SCRIPTING, -3, COUNTED_KEYS,        \
          "scripting", "2.6.0", "Runs a Lua script that this node knows by its SHA-1.")            \
    CALLS(EVALSHA_RO, command_evalsha, READS | SCRIPT | ONE_KEY, SCRIPTING, -3, COUNTED_KEYS,      \
          "scripting", "7.0.0", "Runs a known Lua script that only reads.")                        \
    CALLS(EVAL_RO, command_eval_ro, READS | SCRIPT | ONE_KEY, SCRIPTING, -3, COUNTED_KEYS,         \
          "scripting", "7.0.0", "Runs a Lua script that only reads.")                              \
    ASKS(EXEC, command_exec, command_put_ok, NEVER_QUEUED, ANY, 1, NO_KEYS, "transactions",        \
         "1.2.0", "Runs the queued commands, as one step for each key.")                           \
    GATHERS(EXISTS, command_put_count, READS, READ, -2, KEYS, "generic", "1.0.0",                  \
            "Counts how many of the keys exist.")                                                  \
    STEPS(EXPIRE, command_expire, command_show_done, WRITES, WRITE, -3, KEY, "generic", "1.0.0",   \
          "Lets a key expire in so many seconds.")                                                 \
    STEPS(EXPIREAT, command_expireat, command_show_done, WRITES, WRITE, -3, KEY, "generic",        \
          "1.2.0", "Lets a key expire at a time in seconds since 1970.")                           \
    STEPS(EXPIRETIME, command_look, command_show_expiretime, READS, READ, 2, KEY, "generic",       \
          "7.0.0", "Returns when a key expires, in seconds since 1970.")                           \
    ASKS(FLUSHALL, command_flush, command_put_ok, WAITS | WRITES, WRITE, -1, NO_KEYS, "server",    \
         "1.0.0", "Deletes all keys that the user may access, in every database.")                 \
    ASKS(FLUSHDB, command_flush, command_put_ok, WAITS | WRITES, WRITE, -1, NO_KEYS, "server",     \
         "1.0.0", "Deletes all keys of the database that the user may access.")                    \
    STEPS(GET, command_get, command_show_value, READS, READ, 2, KEY, "string", "1.0.0",            \
          "Returns the value of a key.")                                                           \
    CALLS(GETBIT, command_getbit, READS, READ, 3, KEY, "bitmap", "2.2.0",                          \
          "Returns one bit of a value.")                                                           \
    STEPS(GETDEL, command_getdel, command_show_value, WRITES, READ_WRITE, 2, KEY, "string",        \
          "6.2.0", "Returns the value of a key, and deletes it.")                                  \
    STEPS(GETEX, command_getex, command_show_getex, WRITES, READ_WRITE, -2, KEY, "string",         \
          "6.2.0", "Returns the value of a key, and changes its deadline.")                        \
    CALLS(GETRANGE, command_getrange, READS, READ, 4, KEY, "string", "2.4.0",                      \
          "Returns a part of a value.")                                                            \
    STEPS(GETSET, command_getset, command_show_value, WRITES, READ_WRITE, 3, KEY_VALUE, "string",  \
          "1.0.0", "Returns the value of a key, and sets another.")                                \
    CALLS(HDEL, command_hdel, WRITES | COLLECTION, WRITE, -3, KEY, "hash", "2.0.0",                \
          "Removes fields from a hash.")                                                           \
    ANSWERS(HELLO, command_hello, WAITS | OPEN | SECRET, ANY, -1, NO_KEYS, "connection", "6.0.0",  \
            "Chooses the protocol version and describes the server.")                              \
    CALLS(HEXISTS, command_hexists, READS | COLLECTION, READ, 3, KEY, "hash", "2.0.0",             \
          "Tells whether a hash has a field.")                                                     \
    CALLS(HGET, command_hget, READS | COLLECTION, READ, 3, KEY, "hash", "2.0.0",                   \
          "Returns the value of a field.")                                                         \
    CALLS(HGETALL, command_hgetall, READS | COLLECTION, READ, 2, KEY, "hash", "2.0.0",             \
          "Returns all fields of a hash with their values.")                                       \
    CALLS(HINCRBY, command_hincrby, WRITES | COLLECTION, READ_WRITE, 4, KEY, "hash", "2.0.0",      \
          "Adds a number to a field.")                                                             \
    CALLS(HINCRBYFLOAT, command_hincrbyfloat, WRITES | COLLECTION, READ_WRITE, 4, KEY, "hash",     \
          "2.6.0", "Adds a fraction to a field.")                                                  \
    CALLS(HKEYS, command_hkeys, READS | COLLECTION, READ, 2, KEY, "hash", "2.0.0",                 \
          "Returns the fields of a hash.")                                                         \
    CALLS(HLEN, command_hlen, READS | COLLECTION, READ, 2, KEY, "hash", "2.0.0",                   \
          "Counts the fields of a hash.")                                                          \
    CALLS(HMGET, command_hmget, READS | COLLECTION, READ, -3, KEY, "hash", "2.0.0",                \
          "Returns the values of several fields.")                                                 \
    CALLS(HMSET, command_hmset, WRITES | COLLECTION, WRITE, -4, KEY, "hash", "2.0.0",              \
          "Sets fields of a hash, and returns OK.")                                                \
    CALLS(HRANDFIELD, command_hrandfield, READS | COLLECTION, READ, -2, KEY, "hash", "6.2.0",      \
          "Returns random fields of a hash.")                                                      \
    CALLS(HSCAN, command_hscan, READS | COLLECTION, READ, -3, KEY, "hash", "2.8.0",                \
          "Returns the matching fields of a hash, in one page.")                                   \
    CALLS(HSET, command_hset, WRITES | COLLECTION, WRITE, -4, KEY, "hash", "2.0.0",                \
          "Sets fields of a hash.")                                                                \
    CALLS(HSETNX, command_hsetnx, WRITES | COLLECTION, WRITE, 4, KEY, "hash", "2.0.0",             \
          "Sets a field that does not exist.")                                                     \
    CALLS(HSTRLEN, command_hstrlen, READS | COLLECTION, READ, 3, KEY, "hash", "3.2.0",             \
          "Returns the length of a field's value.")                                                \
    CALLS(HVALS, command_hvals, READS | COLLECTION, READ, 2, KEY, "hash", "2.0.0",                 \
          "Returns the values of a hash.")                                                         \
    STEPS(INCR, command_increment, command_show_sum, WRITES, READ_WRITE, 2, KEY, "string",         \
          "1.0.0", "Adds one to a counter.")                                                       \
    STEPS(INCRBY, command_increment, command_show_sum, WRITES, READ_WRITE, 3, KEY, "string",       \
          "1.0.0", "Adds a number to a counter.")                                                  \
    CALLS(INCRBYFLOAT, command_incrbyfloat, WRITES, READ_WRITE, 3, KEY, "string", "2.6.0",         \
          "Adds a fraction to a number.")                                                          \
    ASKS(INFO, command_info, command_put_key_counts, WAITS, ANY, -1, NO_KEYS, "server", "1.0.0",   \
         "Returns figures about this node.")                                                       \
    ASKS(KEYS, command_keys, command_put_found, WAITS | READS, READ, 2, NO_KEYS, "generic",        \
         "1.0.0", "Returns all keys of the cluster that match a pattern.")                         \
    ANSWERS(LASTSAVE, command_lastsave, WAITS, ADMIN, 1, NO_KEYS, "server", "1.0.0",               \
            "Returns when the last checkpoint was complete, in seconds since 1970.")               \
    GATHERS(MGET, command_put_values, READS, READ, -2, KEYS, "string", "1.0.0",                    \
            "Returns the values of several keys.")                                                 \
    GATHERS(MSET, command_put_ok, WRITES, WRITE, -3, KEYS_AND_VALUES, "string", "1.0.1",           \
            "Sets several keys, each by itself.")                                                  \
    STEPS(MSETNX, command_msetnx, command_show_done, WRITES | ONE_KEY, WRITE, -3, KEYS_AND_VALUES, \
          "string", "1.0.1", "Sets the value of one key that does not exist.")                     \
    ANSWERS(MULTI, command_multi, NEVER_QUEUED, ANY, 1, NO_KEYS, "transactions", "1.2.0",          \
            "Queues the following commands until EXEC.")                                           \
    STEPS(PERSIST, command_persist, command_show_done, WRITES, WRITE, 2, KEY, "generic", "2.2.0",  \
          "Removes the deadline of a key.")                                                        \
    STEPS(PEXPIRE, command_pexpire, command_show_done, WRITES, WRITE, -3, KEY, "generic", "2.6.0", \
          "Lets a key expire in so many milliseconds.")                                            \
    STEPS(PEXPIREAT, command_pexpireat, command_show_done, WRITES, WRITE, -3, KEY, "generic",      \
          "2.6.0", "Lets a key expire at a time in milliseconds since 1970.")                      \
    STEPS(PEXPIRETIME, command_look, command_show_pexpiretime, READS, READ, 2, KEY, "generic",     \
          "7.0.0", "Returns when a key expires, in milliseconds since 1970.")                      \
    ANSWERS(PING, command_ping, 0, ANY, -1, NO_KEYS, "connection", "1.0.0", "Returns PONG.")       \
    STEPS(PSETEX, command_psetex, command_show_set, WRITES, WRITE, 4, KEY_WORD_VALUE, "string",    \
          "2.6.0", "Sets a value that expires in so many milliseconds.")                           \
    ANSWERS(PSUBSCRIBE, command_subscribe, WAITS, ANY, -2, NO_KEYS, "pubsub", "2.0.0",             \
            "Listens to the Sentinel events that match patterns.")                                 \
    STEPS(PTTL, command_look, command_show_pttl, READS, READ, 2, KEY, "generic", "2.6.0",          \
          "Returns the milliseconds until a key expires.")                                         \
    ANSWERS(PUNSUBSCRIBE, command_unsubscribe, WAITS, ANY, -1, NO_KEYS, "pubsub", "2.0.0",         \
            "Stops listening to patterns.")                                                        \
    ANSWERS(QUIT, command_quit, WAITS | OPEN | NEVER_QUEUED, ANY, -1, NO_KEYS, "connection",       \
            "1.0.0", "Closes the connection.")                                                     \
    ANSWERS(READONLY, command_nothing, 0, ANY, 1, NO_KEYS, "cluster", "3.0.0",                     \
            "Does nothing: every node answers reads of every key.")                                \
    ANSWERS(READWRITE, command_nothing, 0, ANY, 1, NO_KEYS, "cluster", "3.0.0",                    \
            "Does nothing: every node answers reads of every key.")                                \
    ANSWERS(RESET, command_reset, WAITS | OPEN | NEVER_QUEUED, ANY, 1, NO_KEYS, "connection",      \
            "6.2.0", "Makes the connection as it was when it was new.")                            \
    ANSWERS(ROLE, command_role, 0, ANY, 1, NO_KEYS, "server", "2.8.12",                            \
            "Returns master: every node takes writes.")                                            \
    CALLS(SADD, command_sadd, WRITES | COLLECTION, WRITE, -3, KEY, "set", "1.0.0",                 \
          "Adds members to a set.")                                                                \
    ASKS(SAVE, command_save, command_put_ok, WAITS, ADMIN, 1, NO_KEYS, "server", "1.0.0",          \
         "Makes a checkpoint of this node's store and answers when it is complete.")               \
    ASKS(SCAN, command_scan, command_put_keys, WAITS | READS, READ, -2, NO_KEYS, "generic",        \
         "2.8.0", "Walks over the keys of this node's share, or of the cluster.")                  \
    CALLS(SCARD, command_scard, READS | COLLECTION, READ, 2, KEY, "set", "1.0.0",                  \
          "Counts the members of a set.")                                                          \
    ASKS(SCRIPT, command_script, command_put_script, SCRIPT, SCRIPTING, -2, NO_KEYS, "scripting",  \
         "2.6.0", "Loads, looks up and forgets scripts.")                                          \
    ANSWERS(SELECT, command_select, 0, ANY, 2, NO_KEYS, "connection", "1.0.0",                     \
            "Changes the connection's database.")                                                  \
    ANSWERS(SENTINEL, command_sentinel, 0, ANY, -2, NO_KEYS, "sentinel", "2.8.4",                  \
            "Names a node that is ready, as a Redis Sentinel names its master.")                   \
    STEPS(SET, command_set, command_show_set, WRITES, WRITE, -3, KEY_VALUE, "string", "1.0.0",     \
          "Sets the value of a key.")                                                              \
    CALLS(SETBIT, command_setbit, WRITES, READ_WRITE, 4, KEY, "bitmap", "2.2.0",                   \
          "Sets or clears one bit of a value.")                                                    \
    STEPS(SETEX, command_setex, command_show_set, WRITES, WRITE, 4, KEY_WORD_VALUE, "string",      \
          "2.0.0", "Sets a value that expires in so many seconds.")                                \
    STEPS(SETNX, command_setnx, command_show_done, WRITES, WRITE, 3, KEY_VALUE, "string", "1.0.0", \
          "Sets the value of a key that does not exist.")                                          \
    CALLS(SETRANGE, command_setrange, WRITES, WRITE, 4, KEY, "string", "2.2.0",                    \
          "Overwrites a part of a value.")                                                         \
    CALLS(SISMEMBER, command_sismember, READS | COLLECTION, READ, 3, KEY, "set", "1.0.0",          \
          "Tells whether a set has a member.")                                                     \
    ANSWERS(SLOWLOG, command_slowlog, WAITS, ADMIN_POLLED("GET LEN"), -2, NO_KEYS, "server",       \
            "2.2.12", "Shows the latest slow commands.")                                           \
    CALLS(SMEMBERS, command_smembers, READS | COLLECTION, READ, 2, KEY, "set", "1.0.0",            \
          "Returns the members of a set.")                                                         \
    CALLS(SMISMEMBER, command_smismember, READS | COLLECTION, READ, -3, KEY, "set", "6.2.0",       \
          "Tells which of several members a set has.")                                             \
    CALLS(SPOP, command_spop, WRITES | COLLECTION, READ_WRITE, -2, KEY, "set", "1.0.0",            \
          "Removes random members from a set, and returns them.")                                  \
    CALLS(SRANDMEMBER, command_srandmember, READS | COLLECTION, READ, -2, KEY, "set", "1.0.0",     \
          "Returns random members of a set.")                                                      \
    CALLS(SREM, command_srem, WRITES | COLLECTION, WRITE, -3, KEY, "set", "1.0.0",                 \
          "Removes members from a set.")                                                           \
    CALLS(SSCAN, command_sscan, READS | COLLECTION, READ, -3, KEY, "set", "2.8.0",                 \
          "Returns the matching members of a set, in one page.")                                   \
    STEPS(STRLEN, command_get, command_show_length, READS, READ, 2, KEY, "string", "2.2.0",        \
          "Returns the length of a value.")                                                        \
    ANSWERS(SUBSCRIBE, command_subscribe, WAITS, ANY, -2, NO_KEYS, "pubsub", "2.0.0",              \
            "Listens to Sentinel events.")                                                         \
    CALLS(SUBSTR, command_getrange, READS, READ, 4, KEY, "string", "1.0.0",                        \
          "Returns a part of a value, as GETRANGE.")                                               \
    ANSWERS(TIME, command_time, 0, ANY, 1, NO_KEYS, "server", "2.6.0",                             \
            "Returns this node's time of day.")                                                    \
    GATHERS(TOUCH, command_put_count, READS, READ, -2, KEYS, "generic", "3.2.1",                   \
            "Counts how many of the keys exist, as EXISTS.")                                       \
    STEPS(TTL, command_look, command_show_ttl, READS, READ, 2, KEY, "generic", "1.0.0",            \
          "Returns the seconds until a key expires.")                                              \
    STEPS(TYPE, command_look, command_show_type, READS, READ, 2, KEY, "generic", "1.0.0",          \
          "Returns string, hash, set or zset for a key that exists, none for one that does not.")  \
    GATHERS(UNLINK, command_put_count, WRITES, WRITE, -2, KEYS, "generic", "4.0.0",                \
            "Deletes keys, as DEL.")                                                               \
    ANSWERS(UNSUBSCRIBE, command_unsubscribe, WAITS, ANY, -1, NO_KEYS, "pubsub", "2.0.0",          \
            "Stops listening to Sentinel events.")                                                 \
    ANSWERS(UNWATCH, command_unwatch, 0, ANY, 1, NO_KEYS, "transactions", "2.2.0",                 \
            "Forgets the watched key.")                                                            \
    ANSWERS(WAIT, command_wait, WAITS, ANY, 3, NO_KEYS, "generic", "3.0.0",                        \
            "Returns how many further replicas have acknowledged this connection's writes.")       \
    ASKS(WATCH, command_watch, command_put_watched, READS, READ, -2, KEYS, "transactions",         \
         "2.2.0", "Lets the next transaction run only if a linearizable key has not changed.")     \
    CALLS(ZADD, command_zadd, WRITES | COLLECTION, WRITE, -4, KEY, "sorted-set", "1.2.0",          \
          "Adds members to a sorted set, or changes their scores.")                                \
    CALLS(ZCARD, command_zcard, READS | COLLECTION, READ, 2, KEY, "sorted-set", "1.2.0",           \
          "Counts the members of a sorted set.")                                                   \
    CALLS(ZCOUNT, command_zcount, READS | COLLECTION, READ, 4, KEY, "sorted-set", "2.0.0",         \
          "Counts the members between two scores.")                                                \
    CALLS(ZINCRBY, command_zincrby, WRITES | COLLECTION, READ_WRITE, 4, KEY, "sorted-set",         \
          "1.2.0", "Adds a number to the score of a member.")                                      \
    CALLS(ZLEXCOUNT, command_zlexcount, READS | COLLECTION, READ, 4, KEY, "sorted-set", "2.8.9",   \
          "Counts the members between two names.")                                                 \
    CALLS(ZMPOP, command_zmpop, WRITES | COLLECTION, READ_WRITE, -4, WORD_KEY, "sorted-set",       \
          "7.0.0", "Removes members from either end of one sorted set, and returns them.")         \
    CALLS(ZMSCORE, command_zmscore, READS | COLLECTION, READ, -3, KEY, "sorted-set", "6.2.0",      \
          "Returns the scores of several members.")                                                \
    CALLS(ZPOPMAX, command_zpopmax, WRITES | COLLECTION, READ_WRITE, -2, KEY, "sorted-set",        \
          "5.0.0", "Removes the members with the highest scores, and returns them.")               \
    CALLS(ZPOPMIN, command_zpopmin, WRITES | COLLECTION, READ_WRITE, -2, KEY, "sorted-set",        \
          "5.0.0", "Removes the members with the lowest scores, and returns them.")                \
    CALLS(ZRANDMEMBER, command_zrandmember, READS | COLLECTION, READ, -2, KEY, "sorted-set",       \
          "6.2.0", "Returns random members of a sorted set.")                                      \
    CALLS(ZRANGE, command_zrange, READS | COLLECTION, READ, -4, KEY, "sorted-set", "1.2.0",        \
          "Returns the members between two ranks, scores or names.")                               \
    CALLS(ZRANGEBYLEX, command_zrangebylex, READS | COLLECTION, READ, -4, KEY, "sorted-set",       \
          "2.8.9", "Returns the members between two names.")                                       \
    CALLS(ZRANGEBYSCORE, command_zrangebyscore, READS | COLLECTION, READ, -4, KEY, "sorted-set",   \
          "1.0.5", "Returns the members between two scores.")                                      \
    CALLS(ZRANK, command_zrank, READS | COLLECTION, READ, -3, KEY, "sorted-set", "2.0.0",          \
          "Returns the rank of a member, from the lowest score on.")                               \
    CALLS(ZREM, command_zrem, WRITES | COLLECTION, WRITE, -3, KEY, "sorted-set", "1.2.0",          \
          "Removes members from a sorted set.")                                                    \
    CALLS(ZREMRANGEBYLEX, command_zremrangebylex, WRITES | COLLECTION, WRITE, 4, KEY,              \
          "sorted-set", "2.8.9", "Removes the members between two names.")                         \
    CALLS(ZREMRANGEBYRANK, command_zremrangebyrank, WRITES | COLLECTION, WRITE, 4, KEY,            \
          "sorted-set", "2.0.0", "Removes the members between two ranks.")                         \
    CALLS(ZREMRANGEBYSCORE, command_zremrangebyscore, WRITES | COLLECTION, WRITE, 4, KEY,          \
          "sorted-set", "1.2.0", "Removes the members between two scores.")                        \
    CALLS(ZREVRANGE, command_zrevrange, READS | COLLECTION, READ, -4, KEY, "sorted-set", "1.2.0",  \
          "Returns the members between two ranks, highest first.")                                 \
    CALLS(ZREVRANGEBYLEX, command_zrevrangebylex, READS | COLLECTION, READ, -4, KEY, "sorted-set", \
          "2.8.9", "Returns the members between two names, highest first.")                        \
    CALLS(ZREVRANGEBYSCORE, command_zrevrangebyscore, READS | COLLECTION, READ, -4, KEY,           \
          "sorted-set", "2.2.0", "Returns the members between two scores, highest first.")         \
    CALLS(ZREVRANK, command_zrevrank, READS | COLLECTION, READ, -3, KEY, "sorted-set", "2.0.0",    \
          "Returns the rank of a member, from the highest score on.")                              \
    CALLS(ZSCAN, command_zscan, READS | COLLECTION, READ, -3, KEY, "sorted-set", "2.8.0",          \
          "Returns the matching members of a sorted set, in one page.")                            \
    CALLS(ZSCORE, command_zscore, READS | COLLECTION, READ, 3, KEY, "sorted-set", "1.2.0",         \
          "Returns the score of a member.")

#endif
