/* daemon_settings: the keys at the top of a node's file that only the daemon uses.
 *
 *     X(listen, DAEMON_TEXT, "127.0.0.1:7000", "--listen HOST:PORT", DAEMON_OWN, "for clients")
 *       key     what it may be  default         its flag             traits      what it does
 *
 * A row makes the key in the file, the flag of `dunlin serve`, the field of struct server_config
 * and the line of `dunlin settings`. The allowed values are written as in engine/base/setting.h.
 * The node's names, lists and secrets are no rows.
 */
#ifndef DUNLIN_SERVER_DAEMON_SETTINGS_H
#define DUNLIN_SERVER_DAEMON_SETTINGS_H

#include "engine/base/setting.h"

enum huge_pages { HUGE_PAGES_ASK, HUGE_PAGES_SYSTEM };
/* A file with this suffix beside a node's file stands for `dunlin serve --found`, once. */
#define FOUNDING_TICKET ".founds"
enum founding { FOUNDING_ALWAYS, FOUNDING_LOOPBACK, FOUNDING_ONCE };

#define DAEMON_SETTINGS(X)                                                                         \
    X(directory, DAEMON_TEXT, "dunlin-data", "--dir DIRECTORY", DAEMON_OWN | DAEMON_VITAL,         \
      "where the node keeps its data; made when missing, and locked while the node runs. In a "    \
      "file, a relative path starts at that file")                                                 \
    X(listen, DAEMON_TEXT, "127.0.0.1:7000", "--listen HOST:PORT", DAEMON_OWN,                     \
      "for clients; any address but loopback needs `password` or `users`")                         \
    X(listen_peers, DAEMON_TEXT, "127.0.0.1:8000", "--listen-peers HOST:PORT", DAEMON_OWN,         \
      "for the other nodes; any address but loopback needs `password` or `peer_secret`")           \
    X(listen_metrics, DAEMON_TEXT, "", "--listen-metrics HOST:PORT", DAEMON_OWN,                   \
      "for /metrics, /live, /ready and /in-sync over HTTP; off unless set")                        \
    X(advertise, DAEMON_TEXT, "", "--advertise HOST:PORT", DAEMON_OWN,                             \
      "where clients reach the node, if not as `members` or `listen` say")                         \
    X(advertise_peers, DAEMON_TEXT, "", "--advertise-peers HOST:PORT", DAEMON_OWN,                 \
      "the same for the other nodes")                                                              \
    X(founding, SETTING_CHOICE(founding, "always, loopback, once"), "once", "--founding WHEN",     \
      DAEMON_OWN,                                                                                  \
      "when empty nodes found a cluster. `once`: after `dunlin serve --found`. `always`: for "     \
      "clusters that are thrown away, and the default on loopback without --config and --dir. "    \
      "`loopback` means `once`")                                                                   \
    X(nodes_per_host, SETTING_NUMBER(1, NODES_PER_HOST_MAX), "1", "--nodes-per-host COUNT",        \
      DAEMON_OWN,                                                                                  \
      "how many nodes share this machine. The defaults of `store.cache`, `limits.memory` and "     \
      "`io_threads` follow from one node's share of its memory and cores")                         \
    X(io_threads, DAEMON_COUNT(IO_THREADS_MAX), "auto", "--io-threads COUNT", 0,                   \
      "threads for sockets and TLS; with 0 the engine's thread does that too. `auto` follows the " \
      "cores available")                                                                           \
    X(read_threads, SETTING_NUMBER(1, 1024), "64", "--read-threads COUNT", 0,                      \
      "how many reads may wait for the disk at once. Each has a thread, which is started when "    \
      "it is first needed")                                                                        \
    X(huge_pages, SETTING_CHOICE(huge_pages, "ask, system"), "ask", "--huge-pages CHOICE", 0,      \
      "`ask` requests transparent huge pages for a large heap, which saves CPU time. Where "       \
      "memory "                                                                                    \
      "is fragmented, a node may then pause while it grows. `system` leaves it to the kernel")     \
    X(log_format, SETTING_CHOICE(log_format, "text, json"), "text", "--log-format FORMAT",         \
      DAEMON_RELOADED, "`text`, or `json` for one object a line")

enum daemon_trait {
    DAEMON_RELOADED = 1, /* a reload applies the setting; other settings need a restart */
    DAEMON_OWN = 2,      /* about one node: `dunlin init --join` does not copy it */
    DAEMON_VITAL = 4,    /* may be left out, but not by a null */
};

enum { IO_THREADS_MAX = 16, NODES_PER_HOST_MAX = 1024 };
enum log_format { LOG_FORMAT_TEXT, LOG_FORMAT_JSON };

/* Null when the setting has no default and is not set. */
#define FIELD_OF_DAEMON_TEXT const char *
#define ROW_OF_DAEMON_TEXT ROW_OF_SETTING_TEXT
/* A number, or DAEMON_AUTO. */
#define FIELD_OF_DAEMON_COUNT(to) uint32_t
#define ROW_OF_DAEMON_COUNT(to) ROW_OF_SETTING_NUMBER(0, to), .besides = "auto"
#define DAEMON_AUTO UINT32_MAX

#define DAEMON_AS_FIELD(key, type, ...) FIELD_OF_##type key;
#define DAEMON_AS_TEXT(key, ...) const char *key;

#endif
