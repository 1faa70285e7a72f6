#include "engine/node/client/session/logins.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "engine/node/client/session/crowd.h"
#include "engine/node/client/session/session.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

enum {
    WAIT_MILLISECONDS_MAX = 1000,
    DOUBLINGS = 7, /* the first failure costs 15 ms */
    FORGOTTEN_AFTER_SECONDS = 60,
    FAILURES_QUIET_SECONDS = 1,
    POLLS_QUIET_SECONDS = 60,
    SHOWN_ADDRESS_MAX = 128,
};

void logins_deinit(struct logins *logins) {
    memory_release(logins->failures);
    logins->failures = NULL;
}

const struct users *node_users(const struct node *node) {
    return &node->clients->users;
}

/* Of "host:port". */
static uint64_t hash_host(struct bytes address) {
    size_t size = address.size;
    while (size > 0 && address.data[size - 1] != ':')
        size--;
    return hash64(size == 0 ? address : bytes_slice(address, 0, size));
}

/* --- failed logins ---------------------------------------------------------------------------- */

static struct login_failures *failures_of(struct node *node, struct bytes remote) {
    struct login_failures *failures =
        &node->clients->logins.failures[hash_host(remote) % LOGIN_COUNTERS];
    if (instant_reached(node->now, failures->forgotten_at))
        failures->count = 0;
    return failures;
}

bool node_delays_login(struct node *node, struct link_id id) {
    struct node_link *link = link_find(node, id);
    if (link == NULL || node->clients->logins.failures == NULL)
        return false;
    uint32_t count = failures_of(node, buffer_bytes(&link->remote))->count;
    if (count == 0)
        return false;
    struct duration wait = duration_of_milliseconds(WAIT_MILLISECONDS_MAX >> (DOUBLINGS - count));
    link->delay_timer.kind = TIMER_DELAY;
    link->delay_timer.owner = id.value;
    deadlines_set(&node->deadlines, &link->delay_timer, instant_after(node->now, wait));
    return true;
}

/* A name that is no user's may be a password in the wrong place, so it is not shown. */
static void log_failure(struct node *node, struct bytes remote, struct bytes name) {
    struct logins *logins = &node->clients->logins;
    if (!instant_reached(node->now, logins->quiet_until)) {
        logins->unlogged++;
        return;
    }
    bool is_known = users_find(node_users(node), name) != NULL;
    struct bytes user = is_known ? name : (struct bytes){0};
    struct buffer line = {0};
    text_append(&line, "refuses a login: ");
    text_append(&line, is_known ? "wrong password for user " : "unknown user");
    buffer_append(&line, user);
    text_append(&line, " from ");
    text_append_quoted(&line, remote, SHOWN_ADDRESS_MAX);
    if (logins->unlogged > 0) {
        text_append(&line, " (and ");
        text_append_u64(&line, logins->unlogged);
        text_append(&line, " more since the last such line)");
    }
    const struct note_field fields[] = {
        {.name = "user", .text = user},
        {.name = "client", .text = remote},
        {.name = "failures", .number = logins->unlogged + 1, .is_number = true},
        {0}};
    narrate_fields(node, NOTE_WARNING, buffer_bytes(&line), fields);
    buffer_deinit(&line);
    logins->unlogged = 0;
    logins->quiet_until = instant_after(node->now, duration_of_seconds(FAILURES_QUIET_SECONDS));
}

void node_login_failed(struct node *node, struct bytes remote, struct bytes name) {
    struct logins *logins = &node->clients->logins;
    if (logins->failures == NULL)
        logins->failures = memory_allocate_zeroed(LOGIN_COUNTERS, sizeof *logins->failures);
    struct login_failures *failures = failures_of(node, remote);
    failures->count += failures->count < DOUBLINGS;
    failures->forgotten_at = instant_after(node->now, duration_of_seconds(FORGOTTEN_AFTER_SECONDS));
    log_failure(node, remote, name);
}

/* --- administrative commands ------------------------------------------------------------------ */

static bool was_logged_lately(struct node *node, const struct administration *command) {
    uint64_t hash = hash_mix(hash_mix(hash_host(command->remote), hash64(command->user)),
                             hash64(command->poll));
    struct logged_poll *poll = &node->clients->logins.polls[hash % POLLS_REMEMBERED];
    if (poll->hash == hash && !instant_reached(node->now, poll->quiet_until))
        return true;
    poll->hash = hash;
    poll->quiet_until = instant_after(node->now, duration_of_seconds(POLLS_QUIET_SECONDS));
    return false;
}

void node_log_administration(struct node *node, const struct administration *command) {
    bool is_repeat = command->poll.size > 0 && was_logged_lately(node, command);
    struct buffer line = {0};
    text_append(&line, "runs an admin command for user ");
    buffer_append(&line, command->user);
    text_append(&line, " from ");
    text_append_quoted(&line, command->remote, SHOWN_ADDRESS_MAX);
    text_append(&line, ": ");
    buffer_append(&line, command->text);
    const struct note_field fields[] = {{.name = "user", .text = command->user},
                                        {.name = "client", .text = command->remote},
                                        {.name = "command", .text = command->text},
                                        {0}};
    narrate_fields(node, is_repeat ? NOTE_DETAIL : NOTE_INFO, buffer_bytes(&line), fields);
    buffer_deinit(&line);
}

/* --- refused commands ------------------------------------------------------------------------- */

void node_log_lack(struct node *node, const struct lack *lack) {
    struct buffer line = {0};
    text_append(&line, "refuses ");
    text_append(&line, lack->command);
    text_append(&line, " for user ");
    buffer_append(&line, lack->user);
    text_append(&line, " from ");
    text_append_quoted(&line, lack->remote, SHOWN_ADDRESS_MAX);
    text_append(&line, " (");
    text_append_u64(&line, lack->count);
    text_append(&line, " so far): ");
    text_append(&line, lack->why);
    const struct note_field fields[] = {
        {.name = "user", .text = lack->user},
        {.name = "client", .text = lack->remote},
        {.name = "command", .text = bytes_of_text(lack->command)},
        {.name = "refusals", .number = lack->count, .is_number = true},
        {0}};
    narrate_fields(node, NOTE_WARNING, buffer_bytes(&line), fields);
    buffer_deinit(&line);
}

/* --- new users -------------------------------------------------------------------------------- */

/* A client that needed no password has not shown that it knows the new one. */
static void change_user(struct session *session, const struct users *users) {
    const struct user_config *before = session->user;
    session->user = users_anonymous(users);
    session->is_established = false;
    if (before == NULL)
        return;
    const struct user_config *same = users_find(users, before->name);
    if (same != NULL && (before->passwords.count > 0 || same->passwords.count == 0))
        session->user = same;
    else
        session_drop(session, CLOSE_USER_REMOVED);
}

void logins_reload(struct node *node, const struct node_config *config) {
    struct users users;
    users_init(&users, config);
    struct node_link *link;
    for (size_t position = 0; (link = link_at(node, position)) != NULL; position++) {
        if (link->session != NULL)
            change_user(link->session, &users);
        if (users_anonymous(&users) != NULL)
            strangers_remove(node, link);
        else if (link->role == LINK_CLIENT && link->session == NULL && !link->is_stranger)
            strangers_add(node, link);
    }
    users_deinit(&node->clients->users);
    node->clients->users = users;
}
