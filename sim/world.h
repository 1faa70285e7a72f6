/* world: hosts, links, disks and clocks on one virtual time line.
 *
 *      program (a node, or a client)     one per host: steps on events, answers with effects
 *         |             ^
 *      effects        events             world_step.c performs the effects: the network carries
 *         v             |                bytes, a simulated disk keeps files, a clock tells time
 *      queue of what happens next, by (virtual time, order of scheduling) --> rolling hash
 *
 * All random choices are drawn from streams keyed by (seed, host, purpose), so that switching one
 * fault on does not shift another. The same configuration, programs and seed give the same rolling
 * hash on every machine and compiler.
 *
 *     struct world *world = world_create(seed, &defaults);
 *     uint32_t a = world_add_host(world, "n1", &program);
 *     world_start_host(world, a);
 *     world_link(world, a, b)->blocked = true;     // a partition, in one direction
 *     world_links_changed(world);
 *     world_run_until(world, instant);
 *     world_destroy(world);
 */
#ifndef DUNLIN_SIM_WORLD_H
#define DUNLIN_SIM_WORLD_H

#include "engine/base/effect.h"
#include "engine/base/prng.h"
#include "sim/base/distribution.h"

struct world;

enum { WORLD_HOSTS_MAX = 1152, WORLD_NO_HOST = WORLD_HOSTS_MAX };

/* What is done to a host, for a program that stands for a real process with a real directory. */
struct host_fault {
    enum {
        HOST_PAUSED,
        HOST_RESUMED,
        HOST_WIPED,
        HOST_COPIED,
        HOST_ROLLED_BACK,
        HOST_EXCHANGED,
        HOST_SWAPPED,
        HOST_ROTTEN,
        HOST_CHECKPOINT_KEPT,
        HOST_RESTORED,
    } kind;
    uint32_t other;       /* host, of a swap */
    uint32_t kinds, bits; /* as in world_rot_disk() */
};

/* What runs on a host. The world creates it at every start of the host's process, and destroys it
 * at a kill. */
struct program {
    void *context; /* given to create */
    void *(*create)(void *context, uint32_t host);
    void (*destroy)(void *instance);
    void (*step)(void *instance, const struct event *event, struct effects *effects);
    /* When the program wants EVENT_TIMEOUT, on its own monotonic clock. The world asks after each
     * step. When the deadline has passed already, the event comes a microsecond of virtual time
     * after the step, so that time always goes on. */
    struct instant (*deadline)(const void *instance);
    /* When a client closes its side, the program hears that the input has ended, and may still
     * send. Otherwise it hears that the link is closed. */
    bool serves_half_closed;
    /* How many bytes of a client's link the program takes now (client_line.h). Null: the host has
     * no flow control, and gives it all events in the order of their coming. */
    uint64_t (*wants_bytes)(const void *instance, struct link_id link);
    /* Null: the world pauses the host and changes its disk. Otherwise this does, and returns what
     * the world's function would. */
    bool (*suffer)(void *context, const struct host_fault *fault);
};

/* --- network: per directed pair of hosts ------------------------------------------------------ */

/* How long messages of one kind take. */
struct message_latency {
    uint32_t kind;               /* as world_defaults.next_message() tells it */
    struct distribution latency; /* nanoseconds */
};

/* A kind of message that none overtakes, because it says how to read those behind it. */
enum { MESSAGE_BARRIER = INT32_MAX };

enum { WORLD_LINES_MAX = 2048 };

struct link_settings {
    struct distribution latency; /* nanoseconds */
    /* A message of one of these kinds arrives when its own latency is over: it waits for no message
     * that was sent before it except a barrier, and none that is sent after it waits for it. The
     * caller's, and outlives the world. */
    const struct message_latency *messages;
    uint32_t message_count;
    uint64_t bandwidth; /* bytes per second; 0 is unlimited */
    /* Links with the same number (up to WORLD_LINES_MAX) share their bandwidth; 0: unshared. */
    uint32_t line;
    /* Bytes are cut into segments of 1 .. this size; 0: delivered as sent. */
    uint32_t segment_bytes_max;
    /* Per packet, which is sent again. A connection dies if one keeps getting lost: both ends see
     * it closed after a timeout (network_path.c). */
    uint32_t loss_per_million;
    /* Bytes per second that a host sends, and receives, on all such links; 0 is unlimited. */
    uint64_t host_bandwidth;
    uint32_t flip_per_million;  /* per segment: one bit is flipped */
    uint32_t stall_per_million; /* per segment: the link stalls for `stall` */
    struct distribution stall;  /* nanoseconds */
    /* Nothing passes in this direction: bytes wait until the link is no longer blocked, or the
     * connection times out. */
    bool blocked;
    /* The receiver reads nothing: bytes wait at the sender, and the connection stays. */
    bool unread;
};

/* --- disk: per host --------------------------------------------------------------------------- */

/* What programs read from a file whose sync has failed. The disk has some of the unsynced sectors
 * and lacks others, and no later sync writes those. Kernels differ in what their page cache then
 * shows. */
enum sync_error_aftermath {
    AFTERMATH_FORGETS, /* the cache shows what the disk has */
    AFTERMATH_SHOWS,   /* the cache shows what was written, until the power is lost */
};

struct disk_settings {
    struct distribution read_latency, write_latency, sync_latency; /* nanoseconds */
    /* Slow spells, in which everything takes `slow_factor` times as long (0 or 1: there are none):
     * the time from the end of one spell to the next, and how long one lasts. */
    struct distribution slow_every, slow_lasting; /* nanoseconds */
    uint32_t slow_factor;
    uint64_t capacity; /* bytes; an operation that needs more gets DISK_FULL; 0 is unlimited */
    uint64_t bandwidth; /* bytes per second, read and written together; 0 is unlimited */
    uint32_t queue_depth; /* reads that it serves at once; 0 is unlimited */
    uint32_t iops;        /* reads and syncs that it begins in a second; 0 is unlimited */
    uint32_t read_error_per_million, write_error_per_million, sync_error_per_million;
    enum sync_error_aftermath sync_error_aftermath;
    /* Per operation: the system refuses it, as for want of permission, and nothing is done. */
    uint32_t refusal_per_million;
    bool reports_free_space; /* of its capacity, with each EVENT_TIMEOUT */
    /* One stored bit flips for good: in what a read asks for (a chance per read), or anywhere on
     * the disk (every `rot_every` nanoseconds; never when that can only be 0). */
    uint32_t bit_rot_per_million;
    struct distribution rot_every;
    /* Per write: the disk acknowledges and syncs it, but never stores it, or stores it at another
     * place, in this file or another. The page cache may show the write as if it were stored for a
     * while. */
    uint32_t lost_write_per_million, misdirected_write_per_million;
    uint32_t sector_bytes; /* the unit that tears at a crash; 512 */
    /* At a crash nothing is left of what was not synced, or was under way: no chance decides. */
    bool loses_unsynced;
};

/* At a loss of power, each sector that was not synced is lost, kept or torn by chance; names that
 * were not synced with the directory are lost or kept. A killed process loses nothing that it
 * wrote. */
enum crash_kind { CRASH_KILL, CRASH_POWER };

/* --- clock: per host -------------------------------------------------------------------------- */

struct clock_settings {
    int64_t offset_milliseconds; /* of the wall clock against virtual time */
    int32_t drift_per_million;   /* of both clocks: positive runs fast */
};

struct world_defaults {
    struct link_settings link;
    struct disk_settings disk;
    struct clock_settings clock;
    /* A connection dies when bytes have waited unacknowledged for so long. */
    struct duration connection_timeout;
    /* Nanoseconds of processor time that each event takes. While a host is busy, its events
     * wait. */
    struct distribution step_cost;
    struct wall_time epoch; /* wall time at virtual time zero */
    struct instant free_until; /* before this, neither steps nor any bandwidth count */
    /* The kind of the message that these bytes of a peer begin with, and its size. 0: none that is
     * known, and the size stays. Null: nothing tells messages apart. Otherwise those of peers
     * arrive whole, whatever cuts other bytes. */
    uint32_t (*next_message)(struct bytes sent, size_t *size);
};

void world_defaults_fill(struct world_defaults *defaults);

struct world *world_create(uint64_t seed, const struct world_defaults *defaults);
void world_destroy(struct world *world);

/* The name is also the host part of its address: EFFECT_CONNECT to "n1:7001" reaches host "n1" by
 * the link role of that port (port 7000: LINK_CLIENT, every other: LINK_PEER). Returns the host's
 * index, counted from 0. */
uint32_t world_add_host(struct world *world, const char *name, const struct program *program);
/* `host` has the links of `other`, with all that happens to them. Before it first connects. */
void world_share_links(struct world *world, uint32_t host, uint32_t other);
/* Both are on one machine, and share its `host_bandwidth`. Before either has a link. */
void world_share_interface(struct world *world, uint32_t host, uint32_t other);
/* From now on this one address leads to `host`, or with WORLD_NO_HOST nowhere. */
void world_route(struct world *world, struct bytes address, uint32_t host);
uint32_t world_host_count(const struct world *world);
const char *world_host_name(const struct world *world, uint32_t host);

/* The host must be down to be started, and up to be killed or stopped. It can lose its power at any
 * time: what an ended process has not synced is still in the page cache. */
void world_start_host(struct world *world, uint32_t host);
void world_crash_host(struct world *world, uint32_t host, enum crash_kind kind);
/* The host refuses new links from now on. A host that is told to stop does this first. */
void world_stop_listening(struct world *world, uint32_t host);
/* Sends EVENT_RELOAD, without a configuration: the program knows its own. */
void world_reload_host(struct world *world, uint32_t host);
/* The program gets EVENT_LINK_OUTDATED, and chooses the link. */
void world_outdate_link(struct world *world, uint32_t host);
/* Sends EVENT_STOP. The host counts as down when its program halts. */
void world_stop_host(struct world *world, uint32_t host);
bool world_host_is_up(const struct world *world, uint32_t host);
/* The reason of the last EFFECT_HALT, or empty. */
struct bytes world_host_halt_reason(const struct world *world, uint32_t host);
/* The process stands still: events for the host wait until world_resume_host(). */
void world_pause_host(struct world *world, uint32_t host);
/* A pause in which the host's monotonic clock stands still, provided that its wall clock shows the
 * pause: no program can notice one that both clocks hide. */
void world_suspend_host(struct world *world, uint32_t host);
void world_resume_host(struct world *world, uint32_t host);
void world_wipe_disk(struct world *world, uint32_t host); /* the host must be down */
/* A rollback gives the disk the contents that it had at the last world_snapshot_disk(). The host
 * must be down for both. */
void world_snapshot_disk(struct world *world, uint32_t host);
void world_rollback_disk(struct world *world, uint32_t host);
/* A rollback, after which the snapshot has what the disk had before. */
void world_exchange_disk(struct world *world, uint32_t host);
/* Copies the newest complete checkpoint off the disk; false when there is none. */
bool world_keep_checkpoint(struct world *world, uint32_t host);
/* The disk of a host that is down gets that copy and nothing else; without one it is empty. The
 * copy and the snapshot are used up: they may belong to a past that the restore has undone. */
void world_restore_checkpoint(struct world *world, uint32_t host);
/* Each host gets the other's files, snapshots included. Both hosts must be down. */
void world_swap_disks(struct world *world, uint32_t left, uint32_t right);
/* A host that is down gets a copy of the disk of another host, in this world or another, as it is
 * at this moment. */
void world_copy_disk(struct world *to, uint32_t to_host, const struct world *from,
                     uint32_t from_host);
/* Flips so many bits of files whose kind is in `kinds` (bits: 1 << FILE_LOG ...). */
void world_rot_disk(struct world *world, uint32_t host, uint32_t kinds, uint32_t bits);
/* One sector of a file whose kind is in `kinds` fails every read from now on, until it is written
 * again or the file is removed. */
void world_wear_disk(struct world *world, uint32_t host, uint32_t kinds);
enum log_harm { LOG_IS_REMOVED, LOG_IS_SHORTENED, LOG_IS_GARBLED };
/* Harms the newest log segment in use, of a host that is down. False when there is none. */
bool world_spoil_log(struct world *world, uint32_t host, enum log_harm harm);
/* The running program; null when the host is down. For oracles, which may look and change
 * nothing. */
void *world_program(const struct world *world, uint32_t host);

struct link_settings *world_link(struct world *world, uint32_t from, uint32_t to);
struct disk_settings *world_disk(struct world *world, uint32_t host);
void world_set_step_cost(struct world *world, uint32_t host, const struct distribution *cost);
/* What a step costs beyond that when it sends on a link that the host has dialled. */
void world_set_asking_cost(struct world *world, uint32_t host, const struct distribution *cost);
void world_set_clock(struct world *world, uint32_t host, const struct clock_settings *settings);
void world_step_wall_clock(struct world *world, uint32_t host, int64_t milliseconds);
/* When a frozen wall clock thaws, it steps forward to the time that it would have shown
 * otherwise. */
void world_freeze_wall_clock(struct world *world, uint32_t host, bool frozen);
/* Call after changing `blocked`, so that waiting bytes move on. */
void world_links_changed(struct world *world);
/* Every open connection between the two dies now. Both ends see EVENT_LINK_CLOSED, once it can
 * reach them. */
void world_cut_links(struct world *world, uint32_t left, uint32_t right);

/* The host closes its sending side of this link behind its next EFFECT_SEND, and reads on. */
void world_half_close_after_send(struct world *world, uint32_t host, struct link_id link);
/* The id that the host at the other end uses for this link; 0 when no program there has accepted it
 * yet. */
struct link_id world_link_beyond(const struct world *world, uint32_t host, struct link_id link);
/* Whether the host's program believes that this link is open. It may not have heard yet that the
 * other end is gone. */
bool world_knows_link(const struct world *world, uint32_t host, struct link_id link);
/* Whether the host has an event for its program that says so. */
bool world_has_news_of_end(const struct world *world, uint32_t host, struct link_id link);

struct instant world_now(const struct world *world);
/* When the next thing is scheduled; INSTANT_NEVER: nothing is. */
struct instant world_next(const struct world *world);
/* Performs one event; false when nothing is scheduled. */
bool world_step(struct world *world);
/* Performs everything that is due up to and including `until`, where virtual time then stands. */
void world_run_until(struct world *world, struct instant until);
/* The same, but performs at most `*happenings` happenings (steps of programs, arrivals, disk
 * operations), and subtracts those that it performed. False when more were due; virtual time then
 * stands at the last one. */
MUST_USE bool world_run_within(struct world *world, struct instant until, uint64_t *happenings);
/* During a program's step: the run of the world returns at this moment, before the step's effects
 * are performed. They follow when the step's cost is spent, unless the process has ended by then;
 * if it is paused, when it resumes. */
void world_interrupt(struct world *world);
/* The host's program has changed its deadline between two of its steps. */
void world_ask_deadline(struct world *world, uint32_t host);

/* Covers every event, and every effect but notes, each with its time and host. */
uint64_t world_hash(const struct world *world);
/* Events that programs have taken. */
uint64_t world_event_count(const struct world *world);

/* What a disk did without telling the program. */
enum disk_accident_kind {
    ACCIDENT_SLOW,       /* a slow spell has begun */
    ACCIDENT_ROT,        /* a bit of `file` has flipped at `offset` */
    ACCIDENT_CUT,        /* `file` is missing or garbled from `offset` on */
    ACCIDENT_WORN,       /* `size` bytes of `file` at `offset` can no longer be read */
    ACCIDENT_LOST,       /* a write to `file` at `offset` never comes to the disk */
    ACCIDENT_MISDIRECTED /* and came to `other` instead, at `other_offset` */
};
struct disk_accident {
    enum disk_accident_kind kind;
    struct file_id file, other;
    uint64_t offset, other_offset;
    uint64_t size; /* bytes */
};

struct disk_accidents {
    uint64_t in_tables, elsewhere;
    uint64_t met; /* reads that failed, or were given bytes that an accident has spoilt */
};

/* An observer sees every event and effect in order, for narration, traces and comparison, and the
 * accidents of disks. */
struct world_observer {
    void *context;
    void (*event)(void *context, struct instant at, uint32_t host, const struct event *event);
    void (*effect)(void *context, struct instant at, uint32_t host, const struct effect *effect);
    void (*accident)(void *context, struct instant at, uint32_t host,
                     const struct disk_accident *accident);
};
void world_observe(struct world *world, const struct world_observer *observer);

/* A random stream for code that drives the world (fault schedules, workloads), keyed by (seed,
 * host, purpose). */
void world_stream(const struct world *world, uint32_t host, const char *purpose, struct prng *prng);
/* From now on everything is drawn from another seed. What has been drawn stays as it is. */
void world_draw_from(struct world *world, uint64_t seed);

#endif
