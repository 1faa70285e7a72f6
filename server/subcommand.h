/* subcommand: what `dunlin` can be asked to do, a row each.
 *
 *     X("put", put, "write one key")      ->      int subcommand_put(int argc, char **argv)
 *
 * Each takes its own arguments (argv[0] is its name) and returns the exit code: 0 done, 1 it
 * failed, 2 wrong usage or a bad file.
 */
#ifndef DUNLIN_SERVER_SUBCOMMAND_H
#define DUNLIN_SERVER_SUBCOMMAND_H

enum { EXIT_DONE = 0, EXIT_FAILED = 1, EXIT_USAGE = 2 };

#define SUBCOMMANDS(X)                                                                             \
    X("init", init, "write the configuration files of a new cluster")                              \
    X("certificate", certificate, "make and renew certificates for TLS")                           \
    X("serve", serve, "run one node")                                                              \
    X("local-cluster", local_cluster, "run a cluster of N nodes on this machine, for trying out")  \
    X("cluster", cluster, "how a running cluster is; add, replace and remove its nodes")           \
    X("backup", backup, "create, list, verify and restore backups of a whole cluster")             \
    X("import", import, "copy keys into a cluster, from a running Redis or an export")             \
    X("export", export, "write all keys of a cluster in the Redis protocol")                       \
    X("checkpoint", checkpoint,                                                                    \
      "make, list and remove checkpoints of a running node, for backups")                          \
    X("store", store, "check, dump, repair and restore the files of a node that is stopped")       \
    X("settings", settings, "list what a node can be told in its file")                            \
    X("metrics", metrics, "list the fields of INFO and the metrics for Prometheus")                \
    X("copies", copies, "show a key's replicas, and each copy with its vector clock")              \
    X("get", get, "read one key, with its causal context")                                         \
    X("put", put, "write one key, with or without a context")                                      \
    X("del", del, "delete one key, with or without a context")

#define SUBCOMMAND_FUNCTION(name, function, summary)                                               \
    int subcommand_##function(int argc, char **argv);
SUBCOMMANDS(SUBCOMMAND_FUNCTION)

#endif
