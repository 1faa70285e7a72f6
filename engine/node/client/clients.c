#include "engine/node/client/clients.h"

#include "engine/base/host_report.h"
#include "engine/base/mark.h"
#include "engine/node/admin/admin.h"
#include "engine/node/client/session/session.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/listing/listing.h"
#include "engine/node/peers/peers.h"

enum { SERVED_PER_STEP_MAX = 1024, START_WAITED_SECONDS = 60 };

/* --- as they come ----------------------------------------------------------------------------- */

void clients_take(struct node *node, struct node_link *link) {
    deadlines_cancel(&node->deadlines, &link->wait_timer);
    link->session = session_create(node, link->id, buffer_bytes(&link->remote));
    if (link->input.size > 0)
        session_receive_late(link->session, buffer_bytes(&link->input), link->heard);
    buffer_deinit(&link->input);
    if (link->input_has_ended)
        session_end_input(link->session);
}

/* A session that was busy has not wanted the bytes, so their wait says nothing of the host. */
void clients_receive_late(struct node *node, struct node_link *link, struct bytes bytes,
                          struct duration waited) {
    if (session_is_idle_for(link->session, (struct duration){0}))
        admission_note_put_off(node, waited);
    session_receive_late(link->session, bytes,
                         (struct instant){node->now.nanoseconds - waited.nanoseconds});
}

void clients_end_input(struct node *node, struct node_link *link, struct duration silence) {
    link->input_has_ended = true;
    link->may_be_gone = silence.nanoseconds >= CLIENTS_WAITED.nanoseconds;
    if (link->session == NULL) {
        if (link->may_be_gone || link->input.size == 0)
            link_close(node, link, CLOSE_NO_REASON);
        return;
    }
    if (link->may_be_gone)
        session_note_gone(link->session);
    session_end_input(link->session);
}

void clients_refuse_early(struct node *node, struct node_link *link) {
    buffer_append(link_output(node, link),
                  bytes_of_text("-LOADING the node is recovering what it holds\r\n"));
    link_close(node, link, CLOSE_STARTING);
}

void clients_accept(struct node *node, struct node_link *link, bool must_wait) {
    strangers_make_room(node);
    reserve_accept(node, link);
    node->figures.clients_accepted++;
    if (users_anonymous(&node->clients->users) == NULL)
        strangers_add(node, link);
    if (!must_wait)
        clients_take(node, link);
    else
        node_set_session_timer(node, link->id,
                               instant_after(node->now, duration_of_seconds(START_WAITED_SECONDS)));
}

/* --- who is ended ----------------------------------------------------------------------------- */

static void give_up(struct node *node, struct node_link *link, enum close_reason reason) {
    static const char *const SENTENCES[CLOSE_REASON_COUNT] = {
        [CLOSE_UNREAD_REPLIES] = "a client does not take its replies: its connection was closed",
        [CLOSE_REPLY_MEMORY] = "a client does not take its replies while others need the memory "
                               "(limits.memory): its connection was closed",
        [CLOSE_SLOW_REQUEST] = "a client does not finish a large request while others wait: its "
                               "connection was closed",
    };
    MARK_IF(node, reason == CLOSE_REPLY_MEMORY, STALLED_READER_CLOSED);
    narrate_bytes(node, NOTE_WARNING, SENTENCES[reason], buffer_bytes(&link->remote));
    session_give_up(link->session, reason);
}

/* Memory that nobody else uses or waits for may stay with stalled clients. */
static bool needs_stalled_replies(const struct budget *budget) {
    return budget->stalled_replies > 0 && budget_replies_are_short(budget, 0) &&
           (budget->replies > budget->stalled_replies || budget->rooms[BUDGET_LARGE].count > 0);
}

static bool needs_stalled_input(const struct budget *budget) {
    return budget->stalled_input > 0 && budget->rooms[BUDGET_INPUT].count > 0;
}

/* False when no stalled client holds such memory but those that close in this step anyway. */
static bool end_largest_holder(struct node *node, bool of_input) {
    struct node_link *link, *largest = NULL;
    uint64_t most = 0;
    for (size_t position = 0; (link = link_at(node, position)) != NULL; position++) {
        bool is_open = link->session != NULL && !link->closing;
        if (is_open && session_stalled_bytes(link->session, of_input) > most) {
            most = session_stalled_bytes(link->session, of_input);
            largest = link;
        }
    }
    if (largest != NULL)
        give_up(node, largest, CLOSE_REPLY_MEMORY);
    return largest != NULL;
}

static void end_stalled_readers(struct node *node) {
    while (needs_stalled_replies(&node->budget) && end_largest_holder(node, false))
        continue;
}

/* --- who is served next ----------------------------------------------------------------------- */

static void serve_line(struct node *node, enum budget_room_kind kind) {
    struct link_id id;
    for (uint32_t i = 0; i < SERVED_PER_STEP_MAX && budget_next(&node->budget, kind, &id); i++) {
        struct node_link *link = link_find(node, id);
        if (link != NULL && link->session != NULL)
            session_serve(link->session, kind);
        end_stalled_readers(node);
        if (kind == BUDGET_WRITES && scheduler_step_is_long(&node->scheduler)) {
            clients_serve_soon(node);
            return;
        }
    }
}

/* Replies that are half gathered may take up all the room, each waiting for the others: one at a
 * time is completed then, and the next when its client has taken it. */
static void let_one_finish(struct node *node) {
    struct budget *budget = &node->budget;
    const struct budget_room *room = &budget->rooms[BUDGET_LARGE];
    if (budget->replies < budget->replies_most || budget->finisher.value != 0)
        return;
    for (size_t i = 0; i < room->count && i < SERVED_PER_STEP_MAX; i++) {
        struct link_id id = room->line[(room->first + i) & (room->capacity - 1)].link;
        struct node_link *link = link_find(node, id);
        if (link == NULL || link->session == NULL || session_gathered(link->session) == 0)
            continue;
        budget->finisher = id;
        session_serve(link->session, BUDGET_LARGE);
        return;
    }
}

void clients_begin_step(struct node *node, const struct host_report *report) {
    struct clients *clients = node->clients;
    clients->report = report;
    if (clients->stats.answered_count > 0)
        command_stats_settle(&clients->stats, report != NULL ? report->step_ended : node->now);
}

static bool needs_timer(const struct node *node) {
    const struct budget *budget = &node->budget;
    bool somebody_owes =
        budget->replies > 0 || budget->slack > 0 || budget->rooms[BUDGET_INPUT].count > 0;
    bool may_be_idle =
        node->config.client_idle_timeout.nanoseconds > 0 && node->peers->links.client_count > 0;
    return (somebody_owes || may_be_idle || node->clients->may_have_stuck) &&
           node->clients->timer.position == 0;
}

bool clients_want_service(const struct node *node) {
    for (uint32_t kind = 0; kind < BUDGET_ROOMS; kind++) {
        if (node->budget.rooms[kind].count > 0)
            return true;
    }
    return node->figures.clients_waiting > 0 || node->clients->admission.timer.position != 0 ||
           needs_stalled_replies(&node->budget) || needs_timer(node);
}

void clients_serve(struct node *node) {
    struct budget *budget = &node->budget;
    end_stalled_readers(node);
    for (uint32_t kind = 0; kind < BUDGET_ROOMS; kind++) {
        if (budget->rooms[kind].count > 0)
            serve_line(node, (enum budget_room_kind)kind);
    }
    while (needs_stalled_input(budget) && end_largest_holder(node, true))
        serve_line(node, BUDGET_INPUT);
    uint32_t turns = 0;
    for (struct session *session; (session = admission_queue_next(node, turns++)) != NULL;)
        session_take_turn(session);
    if (budget->rooms[BUDGET_LARGE].count > 0)
        let_one_finish(node);
    if (needs_timer(node))
        deadlines_set(&node->deadlines, &node->clients->timer,
                      instant_after(node->now, duration_of_seconds(1)));
}

/* The client may be gone. */
static void complete(struct node *node, struct link_id id, uint64_t tag,
                     const struct operation_result *result) {
    struct node_link *link = link_find(node, id);
    if (key_flush_owns(tag))
        key_flush_take(node, tag, result);
    else if (link != NULL && link->session != NULL)
        session_complete(link->session, tag, result);
}

void clients_init(struct node *node) {
    node->complete = complete;
    node->clients->timer.kind = TIMER_CLIENTS;
    node->clients->admission.timer.kind = TIMER_ADMISSION;
    node->clients->slices.timer.kind = TIMER_SLICES;
    strangers_init(node);
}

void clients_forget(struct node *node, struct node_link *link) {
    strangers_remove(node, link);
    reserve_remove(node, link);
    deadlines_cancel(&node->deadlines, &link->delay_timer);
    deadlines_cancel(&node->deadlines, &link->wait_timer);
    if (link->session != NULL)
        session_destroy(link->session);
    link->session = NULL;
}

void clients_deinit(struct node *node) {
    for (size_t position = 0; link_at(node, position) != NULL; position++) {
        struct node_link *link = link_at(node, position);
        if (link->session != NULL)
            session_destroy(link->session);
        link->session = NULL;
    }
    sentinel_deinit(node);
    LIST_DEINIT(&node->clients->slices);
    LIST_DEINIT(&node->clients->reserve.links);
    command_stats_deinit(&node->clients->stats);
    script_cache_deinit(&node->clients->scripts);
    users_deinit(&node->clients->users);
    logins_deinit(&node->clients->logins);
}

void clients_serve_soon(struct node *node) {
    admission_queue_serve_soon(node);
    for (uint32_t kind = 0; kind < BUDGET_ROOMS; kind++) {
        if (node->budget.rooms[kind].count > 0) {
            deadlines_set(&node->deadlines, &node->clients->timer, node->now);
            return;
        }
    }
}

static bool is_idle(const struct session *session, struct duration timeout) {
    enum { STUCK_SECONDS = 2 };
    return (timeout.nanoseconds > 0 && session_is_idle_for(session, timeout)) ||
           (session_may_be_stuck(session) &&
            session_is_idle_for(session, duration_of_seconds(STUCK_SECONDS)));
}

void clients_on_timer(struct node *node) {
    module_wake(node, MODULE_CLIENTS);
    node->clients->may_have_stuck = false;
    bool others_wait = node->budget.rooms[BUDGET_INPUT].count > 0;
    for (size_t position = 0; link_at(node, position) != NULL; position++) {
        struct node_link *link = link_at(node, position);
        if (link->session == NULL || link->closing)
            continue;
        /* A backup with a low limit makes long pauses, and has its own lease. */
        if (is_idle(link->session, node->config.client_idle_timeout) &&
            !node_backup_is_on(node, link->id)) {
            session_stop(link->session, CLOSE_IDLE);
            continue;
        }
        node->clients->may_have_stuck |= session_may_be_stuck(link->session);
        session_rest(link->session);
        enum close_reason reason = session_stands_still(link->session, others_wait);
        if (reason != CLOSE_NO_REASON)
            give_up(node, link, reason);
    }
}

void clients_on_session_timer(struct node *node, uint64_t link) {
    struct node_link *found = link_find(node, (struct link_id){link});
    if (found != NULL && found->session == NULL)
        clients_refuse_early(node, found);
    else if (found != NULL)
        session_on_timer(found->session);
}

void clients_on_slice_timer(struct node *node) {
    struct slice_line *line = &node->clients->slices;
    struct node_link *link = NULL;
    uint32_t taken = 0;
    while (link == NULL && taken < line->count)
        link = link_find(node, line->items[taken++]);
    line->count -= taken;
    memmove(line->items, line->items + taken, line->count * sizeof *line->items);
    if (line->count > 0)
        deadlines_set(&node->deadlines, &line->timer, instant_after(node->now, SLICE_INTERVAL));
    if (link != NULL)
        session_take_slice(link->session);
}

void clients_on_delay_timer(struct node *node, uint64_t link) {
    struct node_link *found = link_find(node, (struct link_id){link});
    if (found != NULL)
        session_resume(found->session);
}

uint64_t node_wants_bytes(const struct node *node, struct link_id id) {
    const struct node_link *link = link_find(node, id);
    if (link == NULL || link->role != LINK_CLIENT)
        return UINT64_MAX;
    if (link->session != NULL)
        return session_wants_bytes(link->session);
    /* The node does not serve yet: a greeting is welcome, the rest may wait outside. */
    return link->input.size < LINK_EARLY_CLIENT_BYTES ? LINK_EARLY_CLIENT_BYTES - link->input.size
                                                      : 0;
}

bool clients_keep_script(struct node *node, struct bytes text) {
    struct script_source source;
    struct buffer ignored = {0};
    bool keeps = node->config.runs_scripts && script_source_read(text, &source, &ignored);
    buffer_deinit(&ignored);
    if (keeps) {
        struct script_digest digest = script_digest_of(text);
        (void)script_cache_add(&node->clients->scripts, &digest, text, source.only_reads,
                               SCRIPT_LOADED);
    }
    return keeps;
}
