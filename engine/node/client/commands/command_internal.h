/* command_internal: what the session calls, and what the files of commands share.
 *
 *     command_may_run --> command_footprint --> command_run --> command_complete (0 or more times)
 *
 * Each file has one kind of command: command_step.c those on a single key, whose meaning is in
 * engine/redis, command_multi.c many keys, command_causal.c contexts, command_scan.c,
 * command_checkpoint.c, command_transaction.c and command_exec.c, and for those that answer at once
 * command_connection.c, command_client.c, command_cluster.c, command_slowlog.c, command_server.c,
 * command_catalogue.c.
 */
#ifndef DUNLIN_NODE_COMMAND_INTERNAL_H
#define DUNLIN_NODE_COMMAND_INTERNAL_H

#include "engine/base/text.h"
#include "engine/node/client/commands/command_table.h"
#include "engine/node/client/session/session.h"

/* --- command_run.c: for the session ----------------------------------------------------------- */

/* False when the call cannot run at all: then `problem` is its whole reply. call->command may be
 * null. Afterwards the call has full keys, which may lie in `keys`. */
bool command_may_run(struct session *session, struct call *call, struct buffer *keys,
                     struct buffer *problem);
/* A web page speaks to this port: its lines would be unknown commands, and what it posts would
 * run. */
bool command_is_http(const struct call *call);
void command_footprint(const struct call *call, struct footprint *footprint);
/* What the command needs of the memory budget until its reply is known. */
struct reply_claim command_claim(const struct session *session, const struct call *call);
void command_run(struct session *session, const struct call *call);
void command_complete(struct session *session, uint64_t sequence, uint32_t index,
                      const struct operation_result *result);
/* The reply to a request that exceeded a limit and was never buffered. */
void command_put_refusal(struct buffer *out, const struct session *session,
                         enum resp_refusal refusal);

/* command_connection.c: whether the call has a password to check. */
bool command_logs_in(const struct call *call);

/* --- command_database.c ----------------------------------------------------------------------- */

#define COMMAND_NO_DATABASE "NOPERM this user has no permissions to access this database"

/* That of the session's next request, also behind a SELECT that is only queued. */
uint8_t command_database(const struct session *session);
/* Gives the parser's request its full keys. False when a name is too long. */
MUST_USE bool command_take_keys(struct session *session, struct call *call, struct buffer *keys);
/* What a SELECT asks for; UINT64_MAX when that is no number. */
uint64_t command_selected(const struct call *call);
bool command_may_select(const struct session *session, const struct call *call,
                        struct buffer *problem);
void command_enter_database(struct session *session, uint8_t database);

/* --- command_refusal.c: what Dunlin lacks, and what must not follow a refusal ----------------- */

/* An error for something that Dunlin lacks, which is counted and logged. The sentence has no
 * code. */
void command_put_lack(const struct session *session, const struct command *command,
                      const char *sentence, struct buffer *out);
/* The same for a call whose command is unknown or not offered. */
void command_put_not_offered(const struct session *session, const struct call *call,
                             struct buffer *out);
/* False, with the whole reply in `problem`, when the call would do something other than its client
 * means. */
bool command_does_as_meant(const struct session *session, const struct call *call,
                           struct buffer *problem);
/* The call was not run and not queued, for whatever reason. */
void command_note_rejection(struct session *session, const struct call *call);

/* --- command_transaction.c, command_exec.c, command_exec_reply.c ------------------------------ */

bool command_is_queued(const struct session *session, const struct command *command);
/* False, with the whole reply in `problem`, when the call is refused. */
MUST_USE bool command_queue(struct session *session, const struct call *call,
                            struct buffer *problem);
/* The reply to a request that was refused with this error, which aborts an open transaction.
 * `command` may be null. */
void command_put_rejection(struct session *session, const struct command *command,
                           struct bytes error, struct buffer *out);
/* Turns a whole error reply into that of EXEC. */
void command_put_abort(struct buffer *out, struct bytes error);
/* Forgets what is queued, if anything. */
void command_end_transaction(struct session *session);
void command_exec_take(struct session *session, const struct call *call,
                       const struct operation_result *result);
/* All operations of the slot's transaction have ended. */
void command_put_transaction(struct session *session, struct reply_slot *slot, struct buffer *out);

/* --- command_watch.c -------------------------------------------------------------------------- */

/* These functions return false, with the whole reply in `problem`, when WATCH or EXEC is
 * refused. */
MUST_USE bool command_may_watch(const struct session *session, const struct call *call,
                                struct buffer *problem);
MUST_USE bool command_guard_covers(const struct session *session, struct bytes key,
                                   struct buffer *problem);
void command_end_watch(struct session *session);
/* Before anything is planned: the transaction takes the session's watch over, if there is one. */
void command_guard(struct session *session, struct transaction *transaction);
/* True when that is the whole reply to EXEC: the key has changed, or `error` has come of it. */
bool command_put_guard_failure(const struct session *session, struct transaction *transaction,
                               struct bytes error, struct buffer *out);

/* --- command_step.c --------------------------------------------------------------------------- */

void command_step(struct session *session, const struct call *call);
void command_put_step(struct session *session, const struct call *call,
                      const struct operation_result *result, struct buffer *out);
/* Submits the plan as the only operation of the call, or refuses that. */
void command_submit_plan(struct session *session, const struct call *call,
                         const struct key_plan *plan);
#define ON_SEVERAL_KEYS "a transaction on several keys"
/* In a slot's detail, beside the copies that a write waits for. */
enum { SIBLINGS_ARE_ERRORS = 1 << 8 };
/* False, with the whole reply in `problem`, when the cluster's version or the keyspace rules it
 * out. */
bool key_plan_is_allowed(struct session *session, const struct key_plan *plan,
                         struct buffer *problem);
/* False, with the whole reply in `problem`, when the key's keyspace refuses `what`, which is only
 * best effort. */
bool key_allows_best_effort(const struct session *session, struct bytes key, const char *what,
                            struct buffer *problem);

/* --- command_call.c, command_script.c --------------------------------------------------------- */

/* Whether the key's owner turns lifetimes into deadlines, because its clock also ends them. A STEPS
 * row that reads the clock then travels as a call. */
bool key_goes_by_owner_clock(const struct session *session, struct bytes key);
void command_call(struct session *session, const struct call *call);
void command_put_call(struct session *session, const struct call *call,
                      const struct operation_result *result, struct buffer *out);
/* The step of a CALLS row. Its value is appended to `encoded`, which must be empty. `needs_key` is
 * false when its reply is the same whatever the key holds. */
struct update_step command_call_step(struct session *session, const struct call *call,
                                     struct buffer *encoded, bool *needs_key);
/* The reply to SCRIPT, as far as this node alone is concerned. */
void command_answer_script(struct session *session, const struct call *call, struct buffer *out);
/* Before EXEC plans the command: keeps the script that it brings, so that an EVALSHA behind it
 * finds that. Returns the steps that this has taken. */
uint64_t command_load_early(struct session *session, const struct call *call);
/* Counts and logs a command that a script has called in vain. Null: its name is unknown. */
void command_note_lack_in_script(const struct session *session, const struct command *command);
/* Writes the reply of a queued script that names no key. */
void command_put_keyless_call(struct session *session, const struct call *call, struct buffer *out);
/* The answer of a call is its reply, or empty. */
void command_put_answer(struct session *session, struct reply_slot *slot, struct bytes answer,
                        struct buffer *out);
/* The reply that takes the place of one which the node does not keep. */
void command_put_left_out(struct buffer *out);

struct found_script {
    struct bytes text; /* borrowed, until the next script is looked for */
    bool is_known;     /* else the call's words are left as they are, and give an error */
    bool only_reads;
};
/* Of EVAL and its kin. The node keeps the script of an EVAL. */
struct found_script command_find_script(struct session *session, const struct call *call);

/* --- command_access.c: rights, and the log of administration ---------------------------------- */

/* False, with the whole reply in `problem`, when the session's user may not run the call. */
bool command_is_permitted(const struct session *session, const struct call *call,
                          struct buffer *problem);
bool command_needs_admin(const struct call *call);
/* Does nothing unless the call needs the right `admin`. */
void command_log_administration(struct session *session, const struct call *call);

/* --- command_reserve.c: clients beyond limits.clients ----------------------------------------- */

/* Of a client that is logged in. False, with the whole reply in `problem`, when it is one too many:
 * then the session closes. call->command may be null. */
bool command_has_place(struct session *session, const struct call *call, struct buffer *problem);
/* The same just after a login. Null, or the error. */
const char *command_place_login(struct session *session);

/* --- command_reply.c: replies that several commands share ------------------------------------- */

/* "2 of 3 keys were written, the others were not: " */
void command_append_share_written(struct buffer *to, uint32_t written, uint32_t total,
                                  bool in_doubt);
/* The most bytes of values in one reply. */
uint64_t command_reply_bytes_max(const struct session *session);
/* The error for a status that is not OPERATION_OK. */
void command_put_failure(struct buffer *out, enum operation_status status, const char *reason,
                         bool writes);
/* The error for a command that needs a version which the cluster does not use yet. */
void command_put_upgrade(const struct session *session, uint32_t version, struct buffer *out);
/* "wrong number of arguments for 'get' command" */
void command_put_arity_error(struct buffer *out, const struct call *call);
void command_put_unknown_subcommand(struct buffer *out, const struct call *call);

/* Replicas whose acknowledgement a write to this key waits for, when nothing else was asked for. */
uint8_t command_copies_of_write(const struct session *session, struct bytes key);
/* A write has been acknowledged by this many replicas: WAIT wants to know. */
void command_note_write(struct session *session, uint8_t copies);

/* Of the operations on this node's checkpoints. */
void command_put_partial_flush(struct buffer *out, const struct operation_result *result);
void command_put_checkpoint_failure(struct buffer *out, const struct operation_result *result);

/* --- command_multi.c: an operation for each key ----------------------------------------------- */

/* False for an MSET whose last key has no value. */
bool command_gather_is_whole(const struct call *call);
/* What the command does to the key that is this word, for a transaction. */
struct update_step command_gather_step(const struct call *call, uint32_t word);
void command_gather(struct session *session, const struct call *call);
void command_gather_take(struct session *session, const struct call *call,
                         const struct operation_result *result);

/* --- the functions that the rows of commands.h name ------------------------------------------- */

#define DECLARE_ANSWER(NAME, ANSWER, ...)                                                          \
    void ANSWER(struct session *session, const struct call *call, struct buffer *out);
#define DECLARE_PUT(NAME, PUT, ...)                                                                \
    void PUT(struct session *session, const struct call *call,                                     \
             const struct operation_result *result, struct buffer *out);
#define DECLARE_ASK(NAME, ASK, PUT, ...)                                                           \
    void ASK(struct session *session, const struct call *call);                                    \
    DECLARE_PUT(NAME, PUT, 0)
COMMANDS(DECLARE_ANSWER, DECLARE_ASK, DECLARE_PUT, COMMAND_IGNORED, COMMAND_IGNORED)

/* --- other helpers ---------------------------------------------------------------------------- */

/* True for a name that clients may give themselves: printable, without blanks, not too long. */
bool command_name_is_valid(struct bytes name);
/* command_keys.c: whether this DBSIZE asks other nodes, and the reply of one that does not. */
bool command_dbsize_walks(const struct call *call);
void command_put_own_size(struct session *session, const struct call *call, struct buffer *out);
/* command_server.c: the same for INFO. */
bool command_info_walks(const struct session *session, const struct call *call);
void command_put_own_info(struct session *session, const struct call *call, struct buffer *out);
/* command_client_list.c: CLIENT INFO, LIST and KILL. */
void command_client_info(struct session *session, struct buffer *out);
void command_client_list(struct session *session, const struct call *call, struct buffer *out);
void command_client_kill(struct session *session, const struct call *call, struct buffer *out);
/* command_copies.c: those of CLUSTER that tell where copies lie. False for any other. */
bool command_cluster_copies(struct session *session, const struct call *call, struct buffer *out);

/* --- command_subscribe.c --- */

static inline bool command_is_about_channels(const struct command *command) {
    return command->answer == command_subscribe || command->answer == command_unsubscribe;
}
/* Whether a command that subscribes names none of a Sentinel's channels. */
bool command_wants_other_channels(const struct session *session, const struct call *call);
void command_put_no_channels(const struct session *session, const struct command *command,
                             struct buffer *out);
/* Whether a connection that only listens may send it. */
MUST_USE bool command_suits_subscriber(const struct call *call, struct buffer *problem);
/* The reply to DLOCAL key OBJECT. */
void command_put_copy(struct session *session, struct bytes key, const struct object *object,
                      struct buffer *out);

#endif
