#include "engine/node/client/admission_queue.h"

#include "engine/base/mark.h"
#include "engine/node/client/clients.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"

/* A refusal costs system calls too, and its client comes back at once. So few are refused at a
 * time, and a greater crowd is slowed down by waiting. */
enum { TURNS_PER_STEP_MAX = 64, REFUSED_AT_ONCE = 16, REFUSALS_PER_TIMEOUT = 256 };

static struct window *window_of(struct node *node, enum admission_class class) {
    return &node->coordinator->admission.own[class];
}

static void join(struct node *node, struct admission_line *line, struct admission_place *place) {
    CHECK(place->line == NULL);
    *place = (struct admission_place){
        .session = place->session, .line = line, .before = line->last, .since = node->now};
    *(line->last == NULL ? &line->first : &line->last->behind) = place;
    line->last = place;
    node->figures.clients_waiting++;
}

void node_give_up_turn(struct node *node, struct admission_place *place) {
    struct admission_line *line = place->line;
    if (line == NULL)
        return;
    *(place->before == NULL ? &line->first : &place->before->behind) = place->behind;
    *(place->behind == NULL ? &line->last : &place->behind->before) = place->before;
    place->line = NULL;
    node->figures.clients_waiting--;
}

enum turn node_ask_turn(struct node *node, struct admission_place *place, bool writes) {
    struct admission_queue *queue = &node->clients->admission;
    enum admission_class class = writes ? ADMISSION_WRITES : ADMISSION_READS;
    bool is_served = queue->served == place;
    bool has_turn = is_served && queue->served_class == class && queue->commands_left > 0;
    if ((has_turn || queue->lines[class].first == NULL) &&
        window_has_room(window_of(node, class), node->now)) {
        queue->commands_left -= has_turn;
        return TURN_NOW;
    }
    if (is_served && queue->refuses) {
        MARK(node, OVERLOAD_REFUSED);
        node->figures.overload_refusals++;
        return TURN_REFUSED;
    }
    MARK(node, COMMAND_AWAITS_ADMISSION);
    join(node, &queue->lines[class], place);
    /* The step may have served the lines already. */
    if (queue->timer.position == 0)
        admission_queue_serve_soon(node);
    return TURN_LATER;
}

/* With what a timely request takes, the client has its answer within request_timeout. */
static struct instant refusal_due(const struct node *node, const struct admission_place *place) {
    uint64_t timeout = node->config.request_timeout.nanoseconds;
    struct instant due = instant_after(place->since, (struct duration){timeout - timeout / 4});
    struct instant resumes = node->clients->admission.refusals_resume;
    return instant_before(due, resumes) ? resumes : due;
}

static void count_refusal(struct node *node) {
    struct admission_queue *queue = &node->clients->admission;
    struct duration pause = {node->config.request_timeout.nanoseconds / REFUSALS_PER_TIMEOUT};
    if (++queue->refused % REFUSED_AT_ONCE == 0)
        queue->refusals_resume = instant_after(node->now, pause);
}

/* Returns when the line is to be looked at again, unless a request ends before. */
static struct instant serve_line(struct node *node, enum admission_class class) {
    struct admission_queue *queue = &node->clients->admission;
    struct window *window = window_of(node, class);
    struct admission_place *first;
    for (uint32_t turns = 0; (first = queue->lines[class].first) != NULL; turns++) {
        bool has_room = window_has_room(window, node->now);
        if (!has_room && instant_before(node->now, refusal_due(node, first)))
            return instant_earlier(refusal_due(node, first), window_round_ends(window));
        if (turns == TURNS_PER_STEP_MAX)
            return node->now;
        node_give_up_turn(node, first);
        queue->served = first;
        queue->served_class = class;
        queue->commands_left = ADMISSION_TURN;
        queue->refuses = !has_room;
        if (queue->refuses)
            count_refusal(node);
        session_take_turn(first->session);
        queue->served = NULL;
    }
    return INSTANT_NEVER;
}

void admission_queue_serve(struct node *node) {
    struct admission_queue *queue = &node->clients->admission;
    if (node->figures.clients_waiting == 0 && queue->timer.position == 0)
        return;
    struct instant due = serve_line(node, ADMISSION_READS);
    due = instant_earlier(due, serve_line(node, ADMISSION_WRITES));
    /* A writer's next command may have begun the line of readers. */
    if (queue->lines[ADMISSION_READS].first != NULL)
        due = instant_earlier(due, window_round_ends(window_of(node, ADMISSION_READS)));
    if (node->figures.clients_waiting == 0)
        deadlines_cancel(&node->deadlines, &queue->timer);
    else
        deadlines_set(&node->deadlines, &queue->timer, due);
}

void admission_queue_serve_soon(struct node *node) {
    if (node->figures.clients_waiting > 0)
        deadlines_set(&node->deadlines, &node->clients->admission.timer, node->now);
}
