/* session_driver: runs one client's connection: RESP in, replies out, in order.
 *
 *     bytes --> resp parser --> command table --> operation(s) --> node_submit
 *                                                                      |
 *     bytes <-- replies, strictly in the order of the commands <-- session_complete
 *
 * Pipelined commands run side by side up to pipeline_max, except that a command waits for an
 * earlier one of the same session that touches the same key when either writes (so SET k, GET k in
 * one pipeline reads what it wrote). What one client sends can never harm another: every limit has
 * its error, and a protocol error closes only this link.
 */
#ifndef DUNLIN_NODE_SESSION_DRIVER_H
#define DUNLIN_NODE_SESSION_DRIVER_H

#include "engine/base/close_reason.h"
#include "engine/node/coordinator/operation.h"

struct session;

struct session *session_create(struct node *node, struct link_id link, struct bytes remote);
void session_destroy(struct session *session);
/* Takes bytes from the link; may submit operations, append replies and close the link. */
void session_receive(struct session *session, struct bytes bytes);
/* The same for bytes that have been waiting since then. */
void session_receive_late(struct session *session, struct bytes bytes, struct instant heard);
/* No more bytes will come: the link closes once every whole command is answered. */
void session_end_input(struct session *session);
/* The client may have given up. If it has waited, others will not wait longer. */
void session_note_gone(struct session *session);
void session_complete(struct session *session, uint64_t tag, const struct operation_result *result);
/* The host's queue for this link is down to `left` bytes: goes on with commands if output had grown
 * too large. */
void session_drained(struct session *session, uint64_t left);
/* No further command begins, and the link closes once those under way are answered. */
void session_stop(struct session *session, enum close_reason reason);
/* Closes at once. The memory that it holds is free for others in the same step. */
void session_give_up(struct session *session, enum close_reason reason);
/* How many bytes are welcome. None while they would only wait: replies are not taken, the pipeline
 * is full, or there is no room for a large request, and enough to go on with is here. A host that
 * can stop reading a link does so then; a client whose host goes on loses its link at a further
 * bound. A client that has stalled is read on, because it may take no reply before it has sent all
 * its commands. */
uint64_t session_wants_bytes(const struct session *session);
/* There is room of this kind, for which the session stood in line. */
void session_serve(struct session *session, enum budget_room_kind kind);
/* What node_set_session_timer() and node_ask_slice() have asked for. */
void session_on_timer(struct session *session);
void session_take_slice(struct session *session);
/* After node_ask_turn() has said TURN_LATER: it is to ask again. */
void session_take_turn(struct session *session);
/* The login that node_delays_login() held back may be checked now. */
void session_resume(struct session *session);
/* Every second: a client that has asked for nothing for a while keeps little, and one that has
 * stalled gets the room that others have left meanwhile. */
void session_rest(struct session *session);
/* Whether the client has sent nothing, and has waited for nothing, for so long. */
bool session_is_idle_for(const struct session *session, struct duration time);
/* Its client may be waiting for a reply that will never come. */
bool session_may_be_stuck(const struct session *session);
/* Bytes of a reply that is not complete yet. */
uint64_t session_gathered(const struct session *session);
/* What it holds of the room for requests, or else for replies, if its client has stalled. */
uint64_t session_stalled_bytes(const struct session *session, bool of_input);

/* --- session_requests.c: for session_driver.c --- */

/* Runs the requests of the input as far as they may run; returns how many bytes are done with. */
size_t session_run(struct session *session, struct bytes input);
/* Whether the next request may begin, as far as can be told before it is read. */
bool session_may_go_on(const struct session *session);

#endif
