/* small_cluster: a few nodes in one process, on instant links and disks in memory, for transcripts.
 *
 *     struct small_cluster *cluster = small_cluster_create(&options);
 *     small_cluster_start_all(cluster);
 *     assert_string_equal(small_cluster_ask(cluster, 0, "SET", "k", "v", NULL), "+OK");
 *     small_cluster_crash(cluster, 1, LOSE_UNSYNCED);
 *     small_cluster_run(cluster, duration_of_seconds(5));
 *     small_cluster_destroy(cluster);
 *
 * Time passes only in small_cluster_run(), and while the cluster waits for an answer. Replies are
 * shown as text: +OK, -ERR ..., :3, a bulk string as it is, nil as (nil), arrays as [a, b].
 */
#ifndef DUNLIN_TESTS_SMALL_CLUSTER_H
#define DUNLIN_TESTS_SMALL_CLUSTER_H

#include "engine/node/node.h"

enum { SMALL_CLUSTER_NODES_MAX = 10 };

enum crash_mode {
    KEEP_WRITTEN,
    FORGET_UNSYNCED, /* the machine goes on, but has dropped what it could not sync */
    LOSE_UNSYNCED,   /* the power fails */
    LOSE_DISK,
};

struct small_cluster_options {
    uint32_t nodes;
    uint8_t n, r, w;
    bool sloppy, strict;
    enum store_sync sync;
    /* When set, changes a node's configuration before the node is created. */
    void (*configure)(struct node_config *config);
};

/* With `dw: 0`, which fits any n and w, and leaves it to the test when disks sync. */
struct keyspace_config small_cluster_unsynced_keyspace(void);

struct small_cluster;

struct small_cluster *small_cluster_create(const struct small_cluster_options *options);
/* With these quorums, and all nodes started. */
struct small_cluster *small_cluster_running(uint32_t nodes, uint8_t n, uint8_t r, uint8_t w,
                                            bool sloppy);
void small_cluster_destroy(struct small_cluster *cluster);

void small_cluster_start(struct small_cluster *cluster, uint32_t node);
/* Starts all and waits until they serve, are linked and hold what they own. */
void small_cluster_start_all(struct small_cluster *cluster);
void small_cluster_crash(struct small_cluster *cluster, uint32_t node, enum crash_mode mode);
/* EVENT_STOP, and runs until it has halted. */
void small_cluster_stop(struct small_cluster *cluster, uint32_t node);
/* EVENT_STOP alone. */
void small_cluster_begin_stop(struct small_cluster *cluster, uint32_t node);
/* Saves the disk as it is now. small_cluster_restore_disk() puts it back; the node must be down
 * then. */
void small_cluster_save_disk(struct small_cluster *cluster, uint32_t node);
/* Both must be down. */
void small_cluster_swap_disks(struct small_cluster *cluster, uint32_t left, uint32_t right);
void small_cluster_restore_disk(struct small_cluster *cluster, uint32_t node);
/* The files of this checkpoint take the place of all others. The node must be down. */
void small_cluster_restore_checkpoint(struct small_cluster *cluster, uint32_t node,
                                      uint32_t checkpoint);

/* Open links between the two close, and none opens, until they are joined again. */
void small_cluster_cut(struct small_cluster *cluster, uint32_t left, uint32_t right);
void small_cluster_join(struct small_cluster *cluster, uint32_t left, uint32_t right);
/* The node's open links carry nothing any more, and nobody is told: as before a loss of power. */
void small_cluster_silence(struct small_cluster *cluster, uint32_t node);
/* Bytes from one to the other wait, and neither node is told, until the stall is over. */
void small_cluster_stall(struct small_cluster *cluster, uint32_t from, uint32_t to, bool stalled);
/* The process stands still: its events wait, and its deadlines pass. */
void small_cluster_freeze(struct small_cluster *cluster, uint32_t node, bool frozen);
/* What the node believes the time of day to be, in milliseconds from the truth. */
void small_cluster_set_clock(struct small_cluster *cluster, uint32_t node, int64_t offset);
/* Sets the clocks 11 s apart from each other, and lets the nodes hear of it. No clock then stands
 * alone, so a node serves clients however far its own is set afterwards. */
void small_cluster_scatter_clocks(struct small_cluster *cluster);
/* Disk operations of the node wait until released. */
void small_cluster_hold_disk(struct small_cluster *cluster, uint32_t node, bool held);
/* The same for syncs of files alone: what is written stays in the cache of the system. */
void small_cluster_hold_syncs(struct small_cluster *cluster, uint32_t node, bool held);
/* The same for the files of one kind. */
void small_cluster_hold_files(struct small_cluster *cluster, uint32_t node, enum file_kind kind,
                              bool held);
/* Flips a bit in every `distance` bytes of the node's files of this kind, from `from` on. Returns
 * how many files there were. */
uint32_t small_cluster_damage(struct small_cluster *cluster, uint32_t node, enum file_kind kind,
                              size_t from, size_t distance);
/* Flips one bit, so many bytes into all its tables together. False when they are shorter. */
bool small_cluster_damage_at(struct small_cluster *cluster, uint32_t node, size_t at);
/* Flips one bit where a table first has this text. Fails the test when none has it. */
void small_cluster_damage_text(struct small_cluster *cluster, uint32_t node, const char *text);
/* Where the node's newest log file has only zeros left; and puts zeros there from an offset on. */
size_t small_cluster_log_size(struct small_cluster *cluster, uint32_t node);
void small_cluster_cut_log(struct small_cluster *cluster, uint32_t node, size_t size);
/* Whether the node's host has used up what memory it had in reserve. */
void small_cluster_short_of_memory(struct small_cluster *cluster, uint32_t node, bool is_short);
/* What the disk answers to every write from now on. DISK_FULL: to those that need space. */
void small_cluster_fail_writes(struct small_cluster *cluster, uint32_t node,
                               enum disk_status status);
/* Returns what all nodes have read from their disks since the last call. */
struct small_reads {
    uint64_t count, bytes;
};
struct small_reads small_cluster_take_reads(struct small_cluster *cluster);
/* The host tells the node how much space is left. */
void small_cluster_tell_space(struct small_cluster *cluster, uint32_t node, uint64_t free_bytes);

/* From now on bytes are delivered in pieces of random size. */
void small_cluster_cut_bytes(struct small_cluster *cluster, uint64_t seed);

void small_cluster_run(struct small_cluster *cluster, struct duration duration);
/* Delivers so many events, or fewer when none is left. Time does not pass. */
void small_cluster_run_events(struct small_cluster *cluster, uint32_t count);

/* Sends a command (words, then a null) on a connection of its own, and waits for the reply.
 * The text is valid until the next call but three. */
const char *small_cluster_ask(struct small_cluster *cluster, uint32_t node, ...);
/* The same without waiting; take the reply later. */
void small_cluster_send(struct small_cluster *cluster, uint32_t node, ...);
/* The same for words that may have any bytes. */
void small_cluster_send_words(struct small_cluster *cluster, uint32_t node,
                              const struct bytes *words, uint32_t count);
const char *small_cluster_reply(struct small_cluster *cluster, uint32_t node);
/* The first element of an array reply: DGET's context. */
const char *small_cluster_context(struct small_cluster *cluster, uint32_t node, const char *key);
/* The values that follow the context, as text: "[a, b]". */
const char *small_cluster_values(struct small_cluster *cluster, uint32_t node, const char *key);

/* A link of the driver's own, and bytes on it; what the node answers is thrown away. */
struct link_id small_cluster_open(struct small_cluster *cluster, uint32_t node,
                                  enum link_role role);
void small_cluster_send_raw(struct small_cluster *cluster, uint32_t node, struct link_id link,
                            struct bytes bytes);
/* From now on what nodes say on such links is given to `hear`. It returns false when the client
 * does not take it: then the node is not told that it has left, until small_cluster_drain(). */
typedef bool (*small_cluster_hear)(void *context, struct link_id link, struct bytes bytes);
void small_cluster_listen(struct small_cluster *cluster, small_cluster_hear hear, void *context);
void small_cluster_drain(struct small_cluster *cluster, uint32_t node, struct link_id link);
/* Tells the node that so many bytes on the link have not left yet. */
void small_cluster_congest(struct small_cluster *cluster, uint32_t node, struct link_id link,
                           uint64_t left);
/* `look` is called after every step of a node. */
typedef void (*small_cluster_look)(void *context, struct node *node);
void small_cluster_watch(struct small_cluster *cluster, small_cluster_look look, void *context);
/* The driver closes it. */
void small_cluster_leave(struct small_cluster *cluster, uint32_t node, struct link_id link);
/* False once the node has closed it. */
bool small_cluster_is_open(struct small_cluster *cluster, uint32_t node, struct link_id link);

/* The test plays a member that is not started. Nodes can open links to it, and hear() gets what
 * they say. A role without hear() ends the play. */
struct small_role {
    void *context;
    void (*hear)(void *context, uint32_t node, struct link_id link, struct bytes bytes);
};
void small_cluster_play(struct small_cluster *cluster, uint32_t member,
                        const struct small_role *role);
/* Changes what the node is configured with from its next start on. */
void small_cluster_configure(struct small_cluster *cluster, uint32_t node,
                             void (*configure)(struct node_config *config));

/* The same, and the running node gets EVENT_RELOAD. */
void small_cluster_reload(struct small_cluster *cluster, uint32_t node,
                          void (*configure)(struct node_config *config));
/* From now on the notes of all nodes, but for details, are appended to `log`, a line each. */
void small_cluster_log_to(struct small_cluster *cluster, struct buffer *log);
/* The address that links come from, from now on. */
void small_cluster_come_from(struct small_cluster *cluster, const char *remote);

/* True when `node` believes that `other` is worth a request. */
bool small_cluster_believes_in(struct small_cluster *cluster, uint32_t node, uint32_t other);

struct node *small_cluster_node(struct small_cluster *cluster, uint32_t node);
/* Puts an entry into the node's store without the node's help, as if another version had saved
 * it. */
void small_cluster_put_entry(struct small_cluster *cluster, uint32_t node, struct bytes key,
                             struct bytes value);
/* The node with this place in the key's preference list. */
uint32_t small_cluster_owner(struct small_cluster *cluster, const char *key, uint32_t place);
/* True when all running nodes have equal roots for every partition that they share. */
bool small_cluster_has_converged(struct small_cluster *cluster);
struct node_figures small_cluster_figures(struct small_cluster *cluster, uint32_t node);
/* Shows `see` every entry of the node's store; false when some may be lost. The node must serve,
 * and its disk must answer. */
typedef void (*small_cluster_see)(void *context, const struct store_entry *entry);
bool small_cluster_scan(struct small_cluster *cluster, uint32_t node, small_cluster_see see,
                        void *context);
/* Fails the test when the node's books (trees, counts of keys, hints and graves) say something else
 * than its store holds. Returns what that is. The same conditions as for a scan. */
struct small_stock {
    uint64_t keys, tombstones, graves, hints;
};
struct small_stock small_cluster_audit(struct small_cluster *cluster, uint32_t node);
/* Why it halted; empty while it has not. */
const char *small_cluster_halt_reason(struct small_cluster *cluster, uint32_t node);

/* For replies of which only the first word is certain. */
static inline bool begins_with(const char *text, const char *prefix) {
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

#endif
