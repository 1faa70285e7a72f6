/* commands: everything that clients may ask for, a row each, sorted by name.
 *
 *     ANSWERS(PING, command_ping, ...)                   writes its reply at once
 *     ASKS(GET, command_read, command_put_value, ...)    submits an operation to the coordinator;
 *                                                        writes the reply when it has ended well
 *     GATHERS(MGET, command_put_values, ...)             the same with an operation for each key
 *
 * A new command is a row here and a function in the command_*.c of its kind. The row declares the
 * function; what it has to look like stands in command_table.h. Behind the functions come
 *
 *     when       READS or WRITES its keys; WAITS until all earlier commands of its connection have
 *                their answer; is OPEN to clients that have not logged in; has SECRET arguments
 *     class      the right that it needs, beside the keys that it names: READ, WRITE, ADMIN, or
 *                none for ANY user. ADMIN_BUT lists subcommands for any user, so that a new one is
 *                for administrators. ADMIN_POLLED lists those that are logged only now and then
 *     arity      words, the name included; -n: at least n
 *     words      what they are: NO_KEYS, KEY, KEYS, KEY_VALUE, KEY_CONTEXT_VALUE, KEYS_AND_VALUES
 *     group, since, summary      for the command COMMAND; since: the version of Redis, or of Dunlin
 *                                for its own commands
 */
#ifndef DUNLIN_NODE_COMMANDS_H
#define DUNLIN_NODE_COMMANDS_H

#define COMMANDS(ANSWERS, ASKS, GATHERS)                                                           \
    ANSWERS(ACL, command_acl, WAITS | SECRET, ADMIN_BUT("WHOAMI"), -2, NO_KEYS, "server", "6.0.0", \
            "Shows the users.")                                                                    \
    ANSWERS(AUTH, command_auth, WAITS | OPEN | SECRET, ANY, -2, NO_KEYS, "connection", "1.0.0",    \
            "Authenticates the connection.")                                                       \
    ASKS(BGSAVE, command_bgsave, command_put_begun, WAITS, ADMIN, -1, NO_KEYS, "server", "1.0.0",  \
         "Begins a checkpoint of this node's store.")                                              \
    ANSWERS(CLIENT, command_client, WAITS,                                                         \
            ADMIN_BUT("ID INFO SETNAME GETNAME SETINFO REPLY TRACKING CACHING"), -2, NO_KEYS,      \
            "connection", "2.4.0", "Shows and names connections.")                                 \
    ANSWERS(CLUSTER, command_cluster, 0,                                                           \
            ADMIN_POLLED_BUT("MEMBERS KEYSPACES PREFERENCES COPIES",                               \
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
    ANSWERS(DBSIZE, command_dbsize, WAITS, READ, -1, NO_KEYS, "server", "1.0.0",                   \
            "Returns the number of keys that this node lists.")                                    \
    ASKS(DCHECKPOINT, command_checkpoint, command_put_checkpoint, WAITS, ADMIN, -2, NO_KEYS,       \
         "server", "0.1.0", "Makes, lists and removes checkpoints of this node's store.")          \
    ASKS(DDEL, command_causal_write, command_put_context, WRITES, WRITE, -3, KEY, "causal",        \
         "0.1.0", "Deletes what the context covers and returns the new context.")                  \
    GATHERS(DEL, command_put_count, WRITES, WRITE, -2, KEYS, "generic", "1.0.0", "Deletes keys.")  \
    ASKS(DGET, command_causal_read, command_put_siblings, READS, READ, -2, KEY, "causal", "0.1.0", \
         "Returns a context and every concurrent value of a key.")                                 \
    ASKS(DLOCAL, command_local, command_put_held, READS, READ, 2, KEY, "causal", "0.1.0",          \
         "Returns what this node's own replica holds under a key.")                                \
    ASKS(DMAP, command_map, command_put_map, WAITS, ADMIN_POLLED(""), -1, NO_KEYS, "cluster",      \
         "0.1.0", "Returns the cluster's map, or asks the members to agree on the next one.")      \
    ASKS(DPROBE, command_probe, command_put_times, WAITS, ADMIN_POLLED("PEERS DISK"), 2, NO_KEYS,  \
         "server", "0.1.0", "Measures how long other members or this node's disk take.")           \
    ASKS(DSET, command_causal_write, command_put_context, WRITES, WRITE, -4, KEY_CONTEXT_VALUE,    \
         "causal", "0.1.0", "Replaces what the context covers and returns the new context.")       \
    ANSWERS(ECHO, command_echo, 0, ANY, 2, NO_KEYS, "connection", "1.0.0",                         \
            "Returns its argument.")                                                               \
    GATHERS(EXISTS, command_put_count, READS, READ, -2, KEYS, "generic", "1.0.0",                  \
            "Counts how many of the keys exist.")                                                  \
    ASKS(GET, command_read, command_put_value, READS, READ, 2, KEY, "string", "1.0.0",             \
         "Returns the value of a key.")                                                            \
    ANSWERS(HELLO, command_hello, WAITS | OPEN | SECRET, ANY, -1, NO_KEYS, "connection", "6.0.0",  \
            "Chooses the protocol version and describes the server.")                              \
    ANSWERS(INFO, command_info, WAITS, ANY, -1, NO_KEYS, "server", "1.0.0",                        \
            "Returns figures about this node.")                                                    \
    ANSWERS(LASTSAVE, command_lastsave, WAITS, ADMIN, 1, NO_KEYS, "server", "1.0.0",               \
            "Returns when the last checkpoint was complete, in seconds since 1970.")               \
    GATHERS(MGET, command_put_values, READS, READ, -2, KEYS, "string", "1.0.0",                    \
            "Returns the values of several keys.")                                                 \
    GATHERS(MSET, command_put_ok, WRITES, WRITE, -3, KEYS_AND_VALUES, "string", "1.0.1",           \
            "Sets several keys, each by itself.")                                                  \
    ANSWERS(PING, command_ping, 0, ANY, -1, NO_KEYS, "connection", "1.0.0", "Returns PONG.")       \
    ASKS(PTTL, command_read, command_put_ttl, READS, READ, 2, KEY, "generic", "2.6.0",             \
         "Returns -1 for a key that exists, -2 for one that does not.")                            \
    ANSWERS(QUIT, command_quit, WAITS | OPEN, ANY, -1, NO_KEYS, "connection", "1.0.0",             \
            "Closes the connection.")                                                              \
    ANSWERS(READONLY, command_nothing, 0, ANY, 1, NO_KEYS, "cluster", "3.0.0",                     \
            "Does nothing: every node answers reads of every key.")                                \
    ANSWERS(READWRITE, command_nothing, 0, ANY, 1, NO_KEYS, "cluster", "3.0.0",                    \
            "Does nothing: every node answers reads of every key.")                                \
    ANSWERS(RESET, command_reset, WAITS | OPEN, ANY, 1, NO_KEYS, "connection", "6.2.0",            \
            "Makes the connection as it was when it was new.")                                     \
    ASKS(SAVE, command_save, command_put_ok, WAITS, ADMIN, 1, NO_KEYS, "server", "1.0.0",          \
         "Makes a checkpoint of this node's store and answers when it is complete.")               \
    ASKS(SCAN, command_scan, command_put_keys, WAITS | READS, READ, -2, NO_KEYS, "generic",        \
         "2.8.0", "Walks over the keys that this node lists.")                                     \
    ANSWERS(SELECT, command_select, 0, ANY, 2, NO_KEYS, "connection", "1.0.0",                     \
            "Accepts database 0, the only one.")                                                   \
    ASKS(SET, command_set, command_put_ok, WRITES, WRITE, -3, KEY_VALUE, "string", "1.0.0",        \
         "Sets the value of a key.")                                                               \
    ANSWERS(SLOWLOG, command_slowlog, WAITS, ADMIN_POLLED("GET LEN"), -2, NO_KEYS, "server",       \
            "2.2.12", "Shows the latest slow commands.")                                           \
    ASKS(STRLEN, command_read, command_put_length, READS, READ, 2, KEY, "string", "2.2.0",         \
         "Returns the length of a value.")                                                         \
    ANSWERS(TIME, command_time, 0, ANY, 1, NO_KEYS, "server", "2.6.0",                             \
            "Returns this node's time of day.")                                                    \
    ASKS(TTL, command_read, command_put_ttl, READS, READ, 2, KEY, "generic", "1.0.0",              \
         "Returns -1 for a key that exists, -2 for one that does not.")                            \
    ASKS(TYPE, command_read, command_put_type, READS, READ, 2, KEY, "generic", "1.0.0",            \
         "Returns string for a key that exists, none for one that does not.")                      \
    GATHERS(UNLINK, command_put_count, WRITES, WRITE, -2, KEYS, "generic", "4.0.0",                \
            "Deletes keys, as DEL.")                                                               \
    ANSWERS(UNWATCH, command_nothing, 0, ANY, 1, NO_KEYS, "transactions", "2.2.0",                 \
            "Does nothing: no key is ever watched.")                                               \
    ANSWERS(WAIT, command_wait, WAITS, ANY, 3, NO_KEYS, "generic", "3.0.0",                        \
            "Returns how many further replicas have acknowledged this connection's writes.")

#endif
