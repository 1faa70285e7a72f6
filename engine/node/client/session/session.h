/* session: one client's connection, as its commands see it. ../session_driver.h feeds it.
 *
 *     OPEN --QUIT, bad or ended input--> CLOSING --last reply has gone out--> CLOSED
 *
 * A reply is written between session_open_reply() and session_close_reply(), with nothing submitted
 * in between. At the head of the queue it goes straight into the link's output; behind a command
 * that is still under way it waits in its slot.
 */
#ifndef DUNLIN_NODE_SESSION_H
#define DUNLIN_NODE_SESSION_H

#include "engine/node/client/protocol/resp_parser.h"
#include "engine/node/client/session/command_stats.h"
#include "engine/node/client/session/gather.h"
#include "engine/node/client/session/input_queue.h"
#include "engine/node/client/session/reply_queue.h"
#include "engine/node/client/session/session_node.h"
#include "engine/node/client/session/subscriptions.h"
#include "engine/node/client/session/transaction.h"
#include "engine/node/core/budget.h"
#include "engine/redis/resp.h"

enum {
    SESSION_ARGUMENTS_MAX = 65536, /* words of one request */
    SESSION_REQUEST_VALUES = 4,    /* a request may hold this many values of the greatest size */
    SESSION_STRANGER_ARGUMENTS_MAX = 16, /* before the password: HELLO needs 7 */
    SESSION_STRANGER_BYTES_MAX = 16 << 10,
    SESSION_REQUEST_BYTES_MIN = 256 << 10,
    SESSION_INPUT_EXTRA = 16 << 20, /* requests that wait may hold this much beyond one request */
    SESSION_READ_BYTES = 256 << 10, /* welcome at a time */
    SESSION_INPUT_KEPT = 64 << 10,  /* an input buffer that grew beyond this is freed when empty */
    SESSION_OUTPUT_MIN = 128 << 10, /* less than a host tells the draining of would never drain */
    SESSION_NAME_MAX = 64,          /* of what a client calls itself */
    SESSION_TAG_BITS = 20,          /* of a tag, for the operation within its command */
};
static_assert(SESSION_ARGUMENTS_MAX <= 1 << SESSION_TAG_BITS, "each word can have an operation");

enum {
    LARGE_READS_AT_ONCE = 16,
    /* A client that takes no replies keeps its link for `client_patience`, and for a second more
     * per so many bytes that it has yet to take. */
    SESSION_SLOWEST_BYTES_SECOND = 512 << 10,
    /* For large requests that come slowly while others wait for their room: pauses, and the
     * whole. */
    SESSION_PAUSE_SECONDS = 2,
    SESSION_SLOWEST_INPUT_SECOND = 32 << 10,
    SESSION_SLICE_BYTES = 256 << 10, /* of replies, after which other clients have their turn */
    /* A client that sends on after its last command has this long to come for its replies. */
    SESSION_DISCARD_SECONDS = 5,
};

/* A read or an update whose object has more bytes than it had room for. */
struct large_read {
    struct operation operation; /* its key and its value are the ones here */
    struct buffer key;          /* and behind it the steps of an update */
    uint64_t bytes;
};

struct large_running {
    uint64_t tag;
    uint64_t bytes; /* 0: free */
    enum budget_room_kind kind;
};

struct large_reads {
    struct large_read *waiting; /* from `first` to `count`, in order */
    size_t first, count, capacity;
    struct large_running running[LARGE_READS_AT_ONCE];
    uint32_t running_count;
    uint64_t running_bytes; /* will be owed soon */
};

enum session_phase { SESSION_OPEN, SESSION_CLOSING, SESSION_CLOSED };
enum session_wait {
    SESSION_WAITS_FOR_NOTHING,
    SESSION_WAITS_FOR_ONE,
    SESSION_WAITS_FOR_ALL,
    SESSION_WAITS_FOR_ROOM,
    SESSION_WAITS_FOR_TURN,
    SESSION_WAITS_FOR_LOGIN,
    SESSION_WAITS_FOR_MASTER, /* sentinel_delays_answer() */
};

/* What may take room ahead of the budget's line, once, during session_serve(). */
enum session_served { SERVED_NOTHING, SERVED_COMMAND, SERVED_LARGE_READ, SERVED_INPUT };

/* session_waits.c */
struct session_waits {
    uint32_t lines; /* a bit for each kind of room that it stands in line for */
    struct instant line_ends[BUDGET_ROOMS];
    bool is_to_write;  /* the command that waits for room */
    bool were_in_vain; /* so what the client has sent by now does not wait again */
    struct instant timer_due;
};

/* How the client keeps up with its replies. */
struct session_reader {
    bool is_behind, is_stalled;
    struct instant behind_since;
    uint64_t slice_ends; /* beyond so many unsent bytes, commands wait for another slice */
    bool has_asked_slice;
    bool is_discarded; /* what it has sent after its last command */
    struct input_queue ahead;
};

/* What the client has asked for in vain, and may believe that it has (command_refusal.c). */
struct refused_wishes {
    bool database, user, watch;
};

/* See sentinel.h. */
struct sentinel_client {
    struct buffer master_name;   /* of its last SENTINEL command */
    uint32_t master;             /* the member that it was last sent to, plus 1; 0: none */
    enum close_reason dismissal; /* sentinel_dismiss_clients() */
    bool was_told_replica, has_outdated_role; /* sentinel_examine_role() */
};

/* See slots.h. */
struct slot_client {
    enum { SLOTS_UNDECIDED, SLOTS_FOLLOWED, SLOTS_IGNORED } habit;
    uint32_t passed_over; /* the member whose slots it takes for this node's, plus 1; 0: none */
    uint64_t partitions;  /* a filter of those of its refused keys, all of which were this node's */
};

/* See master_share.h. */
struct share_evidence {
    uint64_t epoch;
    uint64_t scan_epoch;         /* in which its last scan began */
    bool has_asked, has_strayed; /* in that epoch */
    bool has_sent_key, has_read_catalogue;
    bool routes; /* It has asked in a form that only libraries read. */
};

struct session {
    struct node *node;
    struct link_id link;
    const struct node_config *config;
    struct command_stats *stats; /* the node's */
    enum session_phase phase;
    enum close_reason close_reason;
    enum resp_version protocol;
    const struct user_config *user; /* null: not logged in */
    bool is_established;            /* known to be logged in, and within limits.clients */
    bool is_operator;               /* has run an admin command beyond that limit */
    uint8_t database;
    bool was_delayed;
    bool is_running;                 /* commands are being read or completed: do not begin again */
    bool replies_off;                /* CLIENT REPLY OFF */
    bool skips_next;                 /* CLIENT REPLY SKIP */
    bool input_has_ended;            /* the client has closed its sending side */
    struct transaction *transaction; /* between MULTI and EXEC; else null */
    struct refused_wishes refused;
    struct watch watch;

    struct resp_parser parser;
    struct resp_limits limits;
    struct buffer input; /* what has not been understood or may not run yet */
    size_t input_from;
    uint32_t arrivals;    /* how often bytes have come */
    bool may_be_stuck;    /* none has since an error of EXEC: command_exec.c */
    struct instant heard; /* since when there is input: what runs now came then, or later */
    /* When the request at hand was first parsed. One that has to wait is parsed again. */
    struct instant parsed_at;
    bool request_has_waited;

    struct reply_queue queue;
    enum session_wait wait; /* why the next command has not begun */
    uint64_t wait_sequence;
    struct admission_place place;
    bool is_admitted;      /* the command at hand, which now waits for room */
    struct buffer *direct; /* the open reply goes straight to the link; null: into its slot */
    size_t direct_before;
    uint64_t output_unsent; /* bytes that the host has not said to be gone */
    uint64_t output_stored; /* bytes that wait in slots */

    /* session_room.c: what it takes of the node's budget */
    uint64_t claimed[BUDGET_ROOMS];
    uint64_t gathered; /* values of an MGET that is not complete */
    uint64_t counted_pieces, counted_slack, counted_queued, counted_replies;
    uint64_t counted_stalled_replies, counted_stalled_input;
    uint64_t input_room; /* bytes that the present request may have; 0: little */
    enum session_served served;
    bool is_partial; /* the request at hand has not arrived in full */
    struct instant input_since, owes_since;
    struct session_waits waits;
    struct session_reader reader;
    size_t prefetched; /* bytes of the next requests whose keys have been prefetched */
    struct large_reads larges;
    LIST_OF(uint64_t) ready_writes; /* by sequence number: write_chain.h */
    struct key_walk *walk;          /* of the command that walks all keys now; else null */

    uint8_t write_copies; /* fewest copies that a write has been acknowledged by since a WAIT */
    bool was_waited_for;

    struct buffer remote, name, library_name, library_version;
    struct subscriptions subscriptions;
    struct sentinel_client sentinel;
    struct slot_client slots;
    struct share_evidence share_evidence;
    struct buffer scratch;
    struct buffer last_error; /* follows the replies of a session that is closing */
    const struct command *last_command;
    struct instant connected_at, active_at, answered_at;
};

/* --- session_room.c --- */

/* Room for a command until its reply is known. TURN_LATER: the session stands in line, and is
 * called again. */
MUST_USE enum turn session_take_room(struct session *session, struct reply_claim claim);
void session_give_room(struct session *session, struct reply_claim *claim);
/* The read needs more room than it had: it is asked again when there is some. */
void session_keep_large(struct session *session, uint64_t tag,
                        const struct operation_result *result);
void session_go_on_with_larges(struct session *session);
void session_end_large(struct session *session, uint64_t tag);
static inline bool session_has_larges(const struct session *session) {
    return session->larges.first < session->larges.count;
}
/* No further command begins until the client has taken replies. */
bool session_exceeds_share(const struct session *session);
static inline bool session_has_used_slice(const struct session *session) {
    return session->output_unsent > session->reader.slice_ends;
}
static inline bool session_owes_too_much(const struct session *session) {
    return session_has_used_slice(session) || session_exceeds_share(session);
}
/* At the end of each call from outside: what is held now. */
void session_count(struct session *session);
/* `left` bytes of requests are here. Room for them is kept until they are done with; for a partial
 * one it is asked for. */
void session_ask_for_input(struct session *session, size_t left, bool is_partial);
void session_release_room(struct session *session);

/* --- session_waits.c --- */

static inline bool session_is_in_line(const struct session *session, enum budget_room_kind kind) {
    return (session->waits.lines >> kind & 1) != 0;
}
void session_join_line(struct session *session, enum budget_room_kind kind, uint64_t bytes);
/* The budget has taken it out of that line. */
void session_leave_line(struct session *session, enum budget_room_kind kind);
/* Takes it out of the budget's line, if it has waited there for long enough. */
MUST_USE bool session_wait_expires(struct session *session, enum budget_room_kind kind);
/* After the unsent replies have grown or shrunk. */
void session_watch_reader(struct session *session);
void session_look_for_stall(struct session *session);
/* Why its link is to be closed, if at all: it takes no replies, or blocks the room of others by
 * reading or sending slowly. `others_wait`: for room for their requests. */
enum close_reason session_stands_still(struct session *session, bool others_wait);
/* For its next deadline. */
void session_set_timer(struct session *session);

/* --- session_replies.c --- */

struct buffer *session_open_reply(struct session *session, struct reply_slot *slot);
void session_close_reply(struct session *session, struct reply_slot *slot);
/* A whole reply that is this error. */
void session_reply_error(struct session *session, struct reply_slot *slot, const char *sentence);
/* Sends what answers no command. A client that is far behind with its reading is dropped. */
void session_push(struct session *session, struct bytes messages);
/* In RESP2, a client could not tell a message from a reply. */
static inline bool session_only_listens(const struct session *session) {
    return session->subscriptions.count > 0 && session->protocol == RESP_2;
}
/* Closes once the replies so far have gone out; no further command is read. */
void session_close_soon(struct session *session, enum close_reason reason);
/* Sends the replies that are known and whose turn it is. */
void session_flush(struct session *session);

/* --- session.c --- */

/* Closes at once: no further command runs, and no further reply is sent. */
void session_drop(struct session *session, enum close_reason reason);
/* As the keyspace has it in everything. */
struct operation session_operation(enum operation_kind kind, struct bytes key);
/* Whether conditional writes of the key take a ballot, which hashes and sets need. */
bool session_has_ballots(const struct session *session, struct bytes key);
/* `index` counts the operations of one command. */
void session_submit(struct session *session, uint64_t sequence, uint32_t index,
                    struct operation *operation);

#endif
