/* simulated_client_internal: what the parts of a simulated client share.
 *
 *     simulated_client.c            links, timers, the order of things
 *     simulated_client_draw.c       what to do next: action, key, node, size
 *     simulated_client_schedule.c   when requests are due, and what the application saw of them
 *     simulated_client_requests.c   a request begins, and the history is told what it asks for
 *     simulated_client_commands.c   its words
 *     simulated_client_spelling.c   the same as a script, or for a hash or a set
 *     simulated_client_replies.c    its reply or its failure, and what the history is told of that
 *     simulated_client_updates.c    the replies of expiry, counters, conditional writes and MULTI
 *     simulated_client_walk.c       all of this for SCAN, KEYS and FLUSHDB
 *     simulated_client_many.c       the further keys of an MGET or MSET
 */
#ifndef DUNLIN_HARNESS_SIMULATED_CLIENT_INTERNAL_H
#define DUNLIN_HARNESS_SIMULATED_CLIENT_INTERNAL_H

#include "engine/base/event.h"
#include "harness/clients/simulated_client.h"
#include "harness/clients/simulated_connection.h"
#include "harness/judge/oracles/oracle.h"
#include "harness/judge/oracles/oracle_walks.h"
#include "harness/judge/record/request_log.h"

enum client_phase { CLIENT_IDLE, CLIENT_CONNECTING, CLIENT_READING, CLIENT_WRITING };
enum client_link_state { CLIENT_LINK_NONE, CLIENT_LINK_CONNECTING, CLIENT_LINK_OPEN };

/* What a client last learned of a key; direct-mapped by key. */
enum { KNOWN_CONTEXTS = 64 };
struct known_context {
    uint32_t key_and_one;
    uint64_t given_at; /* of the context; 0: there is none */
    struct buffer context;
    struct id_set seen;
};

struct client_link {
    uint32_t replies_to_skip;
    enum client_link_state state;
    struct link_id id;
    struct link_id beyond;             /* what the node calls it */
    struct instant dialled, connected; /* virtual time */
    uint64_t failed_at;                /* when the client last failed over from here; 0: never */
    struct selection selection;
    struct buffer input;
};

/* One key of an MGET or MSET. */
struct command_part {
    uint32_t key, write;
    struct read_record read;
};

struct client {
    struct client_setup *setup;
    const struct client_group *group;
    struct history *history;
    struct prng prng;
    uint32_t connection;  /* what the history calls it */
    struct client *first; /* of its pool, which knows for all which nodes have failed; or itself */
    uint32_t home;        /* of that one: the node at which a pool's next request begins */
    uint64_t links_made;
    struct client_link *links; /* one for each of the setup's nodes */
    uint32_t node;             /* the one that it speaks to, an index into the setup's nodes */

    enum client_phase phase;
    struct instant zero;                   /* what its clock said when the world began */
    struct instant due;                    /* of the next operation, or of this one's end */
    bool is_out_of_patience;               /* while it gives a request up for that reason */
    struct request_record request;         /* this one or the next */
    bool is_paused;                        /* by a fault */
    struct instant paused_at;
    bool is_excused;  /* another key of the command may have caused its failure */
    bool has_read;    /* in this attempt */
    bool reads_after; /* the next operation reads what the last one wrote, or unlocks it */
    enum client_action action;
    uint32_t key, retries_left;
    struct node_set tried; /* for this request, as indices like `node` */
    uint32_t operation;    /* of the scenario's, when it writes them out: the next to look at */
    uint32_t wait;         /* the next of the setup's waits */
    uint32_t value_size;   /* of this one; 0: drawn */
    uint32_t logged;       /* where this attempt stands in the log */
    struct read_record read;
    LIST_OF(struct command_part) parts; /* of an MGET or MSET under way; else empty */
    struct walk_record walk;
    uint32_t write;                           /* id of the write under way */
    uint32_t second_write;                    /* of a batch; 0: there is none */
    uint32_t replies_due;                     /* of a transaction, only the last one counts */
    const struct scenario_operation *written; /* null: this operation was drawn */
    struct scenario_operation audited;        /* taken from the audit's queue, if `is_auditing` */
    bool is_auditing;
    uint64_t changed_at; /* see client_hear_change() */
    char answer[24];     /* the last one, as expected_reply.h sums it up */
    struct shown shown;  /* by the last read */
    struct buffer value; /* what that has shown, or the last write has set */
    struct id_set seen;
    struct buffer context; /* that the write will carry */
    uint64_t context_at;   /* when it was given; 0: it is empty */
    struct buffer scratch, command;
    struct id_set ids;                          /* of the last reply */
    struct known_context *known; /* KNOWN_CONTEXTS of them; null: it has needed none */
};

/* --- simulated_client.c, for client_pool.c ---------------------------------------------------- */

struct client *client_create(struct client_setup *setup);
void client_destroy(void *instance);
/* Adds to the effects. */
void client_take_event(struct client *client, const struct event *event, struct effects *effects);
/* What a pause of its process does to one connection. */
void client_freeze(struct client *client, bool pauses);

/* --- simulated_client_draw.c ------------------------------------------------------------------ */

/* False when its operations are written out, or come from an audit. */
bool client_draws(const struct client *client);
bool client_has_preloaded(const struct client *client);
void client_draw_operation(struct client *client);
/* When the next operation begins, seen from `now`. A pool has its own arrivals. */
struct instant client_draw_due(struct client *client, struct instant now);
void client_change_node(struct client *client);
uint32_t client_draw_value_size(struct client *client);
/* Milliseconds; 0: the action sets no deadline. */
uint64_t client_draw_ttl(struct client *client, enum client_action action);
enum ttl_form client_draw_ttl_form(struct client *client);
enum expire_if client_draw_expire_if(struct client *client, enum client_action action);
/* What the action adds. Drawn increments all differ, so that a sum tells which ones it holds. */
int64_t client_draw_amount(const struct client *client, enum client_action action);

/* --- simulated_client_schedule.c -------------------------------------------------------------- */

/* When the client, which is idle from `now` on, begins its next request. */
struct instant client_schedule_next(struct client *client, struct instant now);
void client_begin_request(struct client *client);
/* After its last attempt. */
void client_end_request(struct client *client, bool failed);
/* True while the load waits for the cluster to form. The request is then due a little later. */
enum { CLIENT_WAIT_NANOSECONDS = 1000000 };
bool client_puts_off(struct client *client);

/* --- simulated_client_requests.c -------------------------------------------------------------- */

/* The link to the client's node is open: sends the operation's first command. */
void client_send_first(struct client *client, struct effects *effects);
void client_send_write(struct client *client, struct effects *effects);
struct known_context *client_known(struct client *client, uint32_t key);
/* Before an operation on the key begins: the checker follows a stored key from then on. */
void client_use_key(const struct client *client, uint32_t key);
void client_begin_read(struct client *client);
/* Tells the history, and returns the write's id. */
uint32_t client_begin_write(struct client *client, enum client_action action, uint32_t key);
/* Sends client->command. */
void client_send_command(struct client *client, struct effects *effects);
/* The same where more follows, so that the client does not close its side. */
void client_send_part(struct client *client, struct effects *effects);

static inline struct instant client_now(const struct client *client) {
    return world_now(client->setup->world);
}

/* Whether the node has served ever since the client dialled it. */
static inline bool client_node_has_served(const struct client *client) {
    uint32_t node = client->setup->nodes[client->node];
    return world_host_is_up(client->setup->world, node) &&
           instant_before(client->history->serves_since[node], client->links[client->node].dialled);
}

/* Whether it adds to a cart by GET and SET. */
static inline bool client_adds_by_set(const struct client *client) {
    return client->action == ACTION_SET && client->group->application == APPLICATION_CART;
}

/* Whether the read shows one value at most, and takes no options. */
static inline bool client_reads_plainly(const struct client *client) {
    return client->action == ACTION_GET || client->action == ACTION_PTTL ||
           client_adds_by_set(client) || action_is(client->action, ACTION_COMPARES) ||
           (client->phase == CLIENT_WRITING && action_is(client->action, ACTION_SHOWS));
}

/* Whether it compares with what it has written itself, and so does not read first. */
static inline bool client_releases_own(const struct client *client) {
    return client->action == ACTION_DELIFEQ && client->group->application == APPLICATION_LOCK;
}

static inline bool client_writes_causally(enum client_action action) {
    return action == ACTION_PUT || action == ACTION_DELETE || action == ACTION_MERGE;
}

static inline bool client_is_in_transaction(const struct client *client) {
    return client->action == ACTION_MULTI || client->action == ACTION_BATCH ||
           client->action == ACTION_WATCH;
}

/* --- simulated_client_commands.c: each fills client->command ---------------------------------- */

/* Of client->read. */
void client_spell_read(struct client *client);
/* Of client->write and client->second_write. */
void client_spell_write(struct client *client);
/* Appends the value that a write of the client's key sets to client->scratch. */
void client_append_text(struct client *client, uint32_t id, uint32_t size);

/* --- simulated_client_spelling.c -------------------------------------------------------------- */

enum { CLIENT_WORDS_MAX = 12 };

/* Appends a command on one string to client->command, as the scenario's `spelling` has it. */
void client_respell(struct client *client, const struct bytes *words, uint32_t count);

/* --- simulated_client_replies.c --------------------------------------------------------------- */

/* Takes one whole reply. True when the operation is over; `failed` then says whether it may be
 * tried again. */
bool client_take_reply(struct client *client, struct bytes reply, struct effects *effects,
                       bool *failed);
/* What the oracle of availability is told of the client's key. With id 0, of a read. */
struct ended_request client_describe_end(const struct client *client, uint64_t begun, uint32_t id,
                                         enum request_end end, struct bytes why);
/* The link broke or the time is over. */
void client_give_up(struct client *client);
/* Of a write that was answered with this error. */
enum write_outcome client_outcome_of(struct bytes reply);
/* The client has given this write up, and closed its link. */
void client_note_departure(struct client *client, uint32_t id);
/* `error` begins with its minus sign, and has no end of line. */
void client_fail_write(struct client *client, uint32_t id, struct bytes error);

/* --- simulated_client_updates.c --------------------------------------------------------------- */

/* As client_take_reply(), for the writing actions from ACTION_FIRST_OF_TYPES on. */
bool client_take_update(struct client *client, struct bytes reply, bool *failed);
void client_take_ttl(struct client *client, struct bytes reply);
/* Sets client->answer. */
void client_sum_up(struct client *client, const struct shown *shown);

/* --- simulated_client_many.c: as their namesakes above ---------------------------------------- */

uint32_t client_count_keys(const struct client *client);
/* False if the operation has only one key. */
bool client_send_many(struct client *client, struct effects *effects);
void client_take_many(struct client *client, struct bytes reply, bool *failed);
void client_give_up_many(struct client *client);

/* --- simulated_client_walk.c: as their namesakes above ---------------------------------------- */

void client_send_walk(struct client *client, struct effects *effects);
bool client_take_walk(struct client *client, struct bytes reply, struct effects *effects,
                      bool *failed);
void client_give_up_walk(struct client *client);

#endif
