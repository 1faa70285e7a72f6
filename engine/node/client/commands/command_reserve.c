/* What a client beyond limits.clients may run: see reserve.h. */
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/client/session/reserve.h"

/* Client libraries send CONFIG GET when they connect, so it shows no operator. */
static bool shows_operator(const struct call *call) {
    return command_needs_admin(call) && call->command->answer != command_config;
}

/* What tools and client libraries both begin with. PING is not among it: by that a pool tests
 * whether a connection is of use. */
static bool decides_nothing(const struct command *command) {
    return (command->class.rights & RIGHT_ADMIN) != 0 || command->ask == command_info ||
           command->ask == command_local || command->answer == command_catalogue ||
           command->answer == command_select || command->answer == command_time;
}

static bool is_admin(const struct user_config *user) {
    return (user->rights & RIGHT_ADMIN) != 0;
}

static void refuse(struct session *session) {
    node_count_refused_client(session->node);
    session_close_soon(session, CLOSE_CLIENT_LIMIT);
}

static bool may_use_reserve(struct session *session, const struct call *call) {
    const struct command *command = call->command;
    if (command != NULL && (command->flags & COMMAND_BEFORE_AUTH) != 0)
        return true;
    if (!is_admin(session->user))
        return false;
    if (session->is_operator || command == NULL)
        return session->is_operator;
    if (!shows_operator(call))
        return decides_nothing(command);
    node_make_room_for_operator(session->node);
    session->is_operator = true;
    return true;
}

bool command_has_place(struct session *session, const struct call *call, struct buffer *problem) {
    session->is_established = node_client_is_within_limit(session->node, session->link);
    if (session->is_established || may_use_reserve(session, call))
        return true;
    refuse(session);
    return command_reject(problem, RESERVE_REFUSAL);
}

const char *command_place_login(struct session *session) {
    if (node_client_is_within_limit(session->node, session->link) || is_admin(session->user))
        return NULL;
    refuse(session);
    return RESERVE_REFUSAL;
}
