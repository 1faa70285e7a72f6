#include "harness/clients/backlog.h"

#include <string.h>

void backlog_deinit(struct backlog *backlog) {
    LIST_DEINIT(&backlog->skipped);
}

void backlog_skip(struct backlog *backlog, uint64_t due, uint64_t count) {
    if (count == 0)
        return;
    backlog->newly_skipped += count;
    uint32_t left = backlog->skipped.count - backlog->first;
    if (backlog->first > left) {
        memmove(backlog->skipped.items, &backlog->skipped.items[backlog->first],
                left * sizeof *backlog->skipped.items);
        backlog->skipped.count = left;
        backlog->first = 0;
    }
    *LIST_ADD(&backlog->skipped) = (struct skipped_requests){.due = due, .count = count};
}

uint64_t backlog_pass(struct backlog *backlog, uint64_t takes) {
    uint64_t waited = backlog->ahead, ahead = waited + backlog->newly_skipped * takes;
    backlog->ahead = ahead < backlog->patience ? ahead : backlog->patience;
    backlog->newly_skipped = 0;
    return waited;
}

void backlog_drop(const struct backlog *backlog, uint64_t due) {
    request_log_add(backlog->log, backlog->group,
                    &(struct request_record){.due = due,
                                             .begun = due + backlog->patience,
                                             .ended = due + backlog->patience,
                                             .count = 1,
                                             .client = backlog->client,
                                             .operation = REQUEST_NO_OPERATION,
                                             .outcome = REQUEST_DROPPED});
}

static void end_like(const struct backlog *backlog, const struct request_record *latest,
                     uint64_t due, uint64_t ended) {
    struct request_record request = *latest;
    request.due = due;
    request.begun = backlog->begun;
    request.ended = ended;
    request.operation = REQUEST_NO_OPERATION;
    request.dialling = request.queued = 0;
    request.was_sent = false;
    request_log_add(backlog->log, backlog->group, &request);
}

static void remove_first(struct backlog *backlog) {
    struct skipped_requests *skipped = &backlog->skipped.items[backlog->first];
    skipped->due += backlog->gap;
    backlog->first += --skipped->count == 0;
    backlog->worked = 0;
}

void backlog_work(struct backlog *backlog, const struct request_record *latest, uint64_t from,
                  uint64_t until) {
    uint64_t takes = latest->ended - latest->begun - latest->dialling;
    backlog->ahead -= until - from < backlog->ahead ? until - from : backlog->ahead;
    while (backlog->first < backlog->skipped.count) {
        uint64_t due = backlog->skipped.items[backlog->first].due;
        uint64_t left = takes > backlog->worked ? takes - backlog->worked : 0;
        CHECK(due <= from && from <= until);
        if (from - due > backlog->patience) {
            backlog_drop(backlog, due);
            remove_first(backlog);
            continue;
        }
        if (backlog->worked == 0)
            backlog->begun = from;
        if (left > until - from) {
            backlog->worked += until - from;
            return;
        }
        from += left;
        end_like(backlog, latest, due, from);
        remove_first(backlog);
    }
}
