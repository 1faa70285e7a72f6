#include "engine/base/deadlines.h"

#include "engine/base/check.h"
#include "engine/base/memory.h"

enum { DEADLINES_CAPACITY_MIN = 16 };
static const uint32_t POSITION_IN_LINE = UINT32_MAX;

static void forget(struct deadline *deadline) {
    deadline->position = 0;
    deadline->before = deadline->behind = NULL;
}

void deadlines_deinit(struct deadlines *deadlines) {
    /* Owners may outlive the queue: none of them may believe that it still waits. */
    for (struct deadline *last; (last = deadlines->last_in_line) != NULL; forget(last))
        deadlines->last_in_line = last->before;
    for (size_t i = 0; i < deadlines->count; i++)
        forget(deadlines->heap[i]);
    memory_release(deadlines->heap);
    *deadlines = (struct deadlines){0};
}

static bool comes_before(const struct deadline *left, const struct deadline *right) {
    if (left->due.nanoseconds != right->due.nanoseconds)
        return left->due.nanoseconds < right->due.nanoseconds;
    return left->order < right->order;
}

static void place(struct deadlines *deadlines, size_t index, struct deadline *deadline) {
    deadlines->heap[index] = deadline;
    deadline->position = (uint32_t)(index + 1);
}

static void sift_up(struct deadlines *deadlines, size_t index, struct deadline *deadline) {
    while (index > 0) {
        size_t parent = (index - 1) / 2;
        if (!comes_before(deadline, deadlines->heap[parent]))
            break;
        place(deadlines, index, deadlines->heap[parent]);
        index = parent;
    }
    place(deadlines, index, deadline);
}

static void sift_down(struct deadlines *deadlines, size_t index, struct deadline *deadline) {
    for (size_t child = 2 * index + 1; child < deadlines->count; child = 2 * index + 1) {
        if (child + 1 < deadlines->count &&
            comes_before(deadlines->heap[child + 1], deadlines->heap[child]))
            child++;
        if (!comes_before(deadlines->heap[child], deadline))
            break;
        place(deadlines, index, deadlines->heap[child]);
        index = child;
    }
    place(deadlines, index, deadline);
}

/* Puts an entry where it belongs, starting from a place that is free for it. */
static void sift(struct deadlines *deadlines, size_t index, struct deadline *deadline) {
    if (index > 0 && comes_before(deadline, deadlines->heap[(index - 1) / 2]))
        sift_up(deadlines, index, deadline);
    else
        sift_down(deadlines, index, deadline);
}

/* The first of the line leaves its place in the heap to the one behind it. */
static void take_out(struct deadlines *deadlines, struct deadline *deadline) {
    struct deadline *before = deadline->before, *behind = deadline->behind;
    size_t index = deadline->position - 1;
    forget(deadline);
    if (behind != NULL)
        behind->before = before;
    else if (deadline == deadlines->last_in_line)
        deadlines->last_in_line = before;
    if (before != NULL) {
        before->behind = behind;
        return;
    }
    CHECK(index < deadlines->count && deadlines->heap[index] == deadline);
    struct deadline *heir = behind != NULL ? behind : deadlines->heap[--deadlines->count];
    if (heir != deadline)
        sift(deadlines, index, heir);
}

void deadlines_set(struct deadlines *deadlines, struct deadline *deadline, struct instant due) {
    if (deadline->behind != NULL || deadline == deadlines->last_in_line)
        take_out(deadlines, deadline);
    deadline->due = due;
    deadline->order = deadlines->orders++;
    if (deadline->position != 0) {
        size_t index = deadline->position - 1;
        CHECK(index < deadlines->count && deadlines->heap[index] == deadline);
        sift(deadlines, index, deadline);
        return;
    }
    if (deadlines->count == deadlines->capacity) {
        CHECK(deadlines->count < UINT32_MAX / 2);
        deadlines->capacity =
            deadlines->capacity == 0 ? DEADLINES_CAPACITY_MIN : deadlines->capacity * 2;
        deadlines->heap =
            memory_resize(deadlines->heap, deadlines->capacity * sizeof *deadlines->heap);
    }
    sift_up(deadlines, deadlines->count++, deadline);
}

void deadlines_set_in_line(struct deadlines *deadlines, struct deadline *deadline,
                           struct instant due) {
    deadlines_cancel(deadlines, deadline);
    struct deadline *last = deadlines->last_in_line;
    if (last == NULL || instant_before(due, last->due)) {
        deadlines_set(deadlines, deadline, due);
        deadlines->last_in_line = last == NULL ? deadline : last;
        return;
    }
    deadline->due = due;
    deadline->order = deadlines->orders++;
    deadline->position = POSITION_IN_LINE;
    deadline->before = last;
    last->behind = deadlines->last_in_line = deadline;
}

void deadlines_cancel(struct deadlines *deadlines, struct deadline *deadline) {
    if (deadline->position != 0)
        take_out(deadlines, deadline);
}

struct deadline *deadlines_pop(struct deadlines *deadlines, struct instant now) {
    if (deadlines->count == 0 || !instant_reached(now, deadlines->heap[0]->due))
        return NULL;
    struct deadline *earliest = deadlines->heap[0];
    take_out(deadlines, earliest);
    return earliest;
}

void deadlines_check(const struct deadlines *deadlines) {
    for (size_t i = 0; i < deadlines->count; i++) {
        CHECK(deadlines->heap[i]->position == i + 1);
        CHECK(i == 0 || comes_before(deadlines->heap[(i - 1) / 2], deadlines->heap[i]));
    }
    for (const struct deadline *at = deadlines->last_in_line; at != NULL; at = at->before) {
        CHECK(at->position != 0 && (at->position == POSITION_IN_LINE) == (at->before != NULL));
        CHECK(at->before == NULL || (at->before->behind == at && comes_before(at->before, at)));
    }
}
