/* session_node: all that a session asks of the node around it, besides core/view.h and node.h.
 * Tests of sessions put one replica in memory in the place of these functions (fake_core.h).
 */
#ifndef DUNLIN_NODE_SESSION_NODE_H
#define DUNLIN_NODE_SESSION_NODE_H

#include "engine/base/close_reason.h"
#include "engine/node/client/session/admission_queue.h"
#include "engine/node/client/session/users.h"
#include "engine/node/coordinator/operation.h"

/* Bytes appended here go out on the link at the end of this step. Null when the link is gone. */
struct buffer *node_output(struct node *node, struct link_id link);
/* Closes after what was appended so far has gone out. The session is destroyed at the end of the
 * step. */
void node_close_link(struct node *node, struct link_id link, enum close_reason reason);
/* Closes without waiting for what the client does not take. */
void node_drop_link(struct node *node, struct link_id link, enum close_reason reason);
/* How many links the engine has closed for this reason. */
uint64_t node_count_closed(const struct node *node, enum close_reason reason);
/* session_on_timer() follows then, and not at a time named before. INSTANT_NEVER: not at all. */
void node_set_session_timer(struct node *node, struct link_id link, struct instant due);
/* session_take_slice() follows, when the sessions that have asked before have had theirs. */
void node_ask_slice(struct node *node, struct link_id link);
/* True when writes wait for this node's disk without a deadline: admission.h. */
bool node_outwaits_store(const struct node *node);
/* A command is refused, because it has waited for memory in vain. */
void node_count_memory_refusal(struct node *node);
/* Prefetches the keys of the first requests in a pipeline, and returns how many bytes those are. */
size_t node_prefetch_requests(struct node *node, uint8_t database, struct bytes input);
/* Counts pipelined writes that have become one update. */
uint64_t node_request_milliseconds(const struct node *node);
void node_count_sharers(struct node *node, uint32_t writes, uint32_t reads);
/* The client at this address has sent more ahead than this setting allows: says so in the log. */
void node_tell_of_long_pipeline(struct node *node, struct bytes remote, const char *setting);
/* Where sessions count their commands. */
struct command_stats *node_command_stats(struct node *node);
struct script_cache *node_scripts(struct node *node);
/* What came with this step's event; may be null. */
const struct host_report *node_host_report(const struct node *node);
/* Where sessions count what they hold, and stand in line. So this wakes clients_serve(). */
struct budget *node_budget(struct node *node);
/* Whether any command on keys may begin, and else whether this one may: admission_queue.h. */
bool node_admits_all(const struct node *node);
MUST_USE enum turn node_ask_turn(struct node *node, struct admission_place *place,
                                 const struct admission_wish *wish, struct busy_cause *cause);
/* The client has gone without its answer. */
void node_note_impatience(struct node *node, const struct admission_place *place);
/* The session need not be waiting. */
void node_give_up_turn(struct node *node, struct admission_place *place);
/* The client has given the password, or has taken it back by RESET. */
void node_client_is_known(struct node *node, struct link_id link, bool is_known);
/* These three are about the reserve (reserve.h). A client in it takes a place within the limit, if
 * there is one. */
bool node_client_is_within_limit(struct node *node, struct link_id link);
void node_make_room_for_operator(struct node *node);
void node_count_refused_client(struct node *node);
const struct users *node_users(const struct node *node);
/* True when a login on this link has to wait: session_resume() follows (logins.h). */
bool node_delays_login(struct node *node, struct link_id link);
void node_login_failed(struct node *node, struct bytes remote, struct bytes name);
struct administration {
    struct bytes user, remote;
    struct bytes text; /* the command, fit for a log */
    /* The command's name, if tools repeat it to watch the node. Otherwise empty. */
    struct bytes poll;
};
void node_log_administration(struct node *node, const struct administration *command);
struct lack {
    struct bytes user, remote;
    const char *command, *why;
    uint64_t count; /* since the node's start */
};
void node_log_lack(struct node *node, const struct lack *lack);
/* A client at this address speaks HTTP: says so in the log, once a minute however many do. */
void node_tell_of_web_page(struct node *node, struct bytes remote);
/* A session has set `may_be_stuck`. */
void node_look_for_stuck_clients(struct node *node);
/* Sessions in order of their links: start with link.value = 0; null at the end. */
struct session *node_next_session(const struct node *node, struct link_id *link);

#endif
