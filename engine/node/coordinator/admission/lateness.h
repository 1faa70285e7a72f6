/* lateness: whether a member's answers have been late for long.
 *
 * One question at a time is timed, as TCP times one segment. Its answer is late if it takes longer
 * than the member's quickest one plus a sixteenth of request_timeout, so distance is no lateness.
 *
 *     a late answer     adds its time to the member's debt, but at most one `patience`
 *     a timely answer   takes off the time since the answer before
 *
 * The debt ends at three times `patience`, so a single pause, however long, never fills it.
 *
 *     lateness_ask(&lateness, request->number, now);
 *     bool is_late = lateness_hear(&lateness, &rules, reply->request, now);
 *     if (is_late && lateness_lasts(&lateness, &rules)) ...
 */
#ifndef DUNLIN_NODE_LATENESS_H
#define DUNLIN_NODE_LATENESS_H

#include "engine/base/units.h"

enum { LATENESS_PATIENCES = 3 };

struct lateness_rules {
    struct duration timeout, patience;
};

/* The zero value knows nothing yet. */
struct lateness {
    uint64_t request; /* the number of the question that is timed; 0: none */
    struct instant asked_at;
    struct instant judged_at; /* the last answer; 0: none */
    struct duration least;    /* The shortest time that an answer has taken. 0: none has come. */
    struct duration usual;    /* a slowly falling maximum of the timely ones */
    struct duration debt;
};

/* For a question that the member answers by itself, without asking others. */
static inline void lateness_ask(struct lateness *lateness, uint64_t request, struct instant now) {
    if (lateness->request != 0)
        return;
    lateness->request = request;
    lateness->asked_at = now;
}

/* The link has closed, so the answer will not come. */
static inline void lateness_forget_question(struct lateness *lateness) {
    lateness->request = 0;
}

/* The member has answered any question. True when that is the timed one, and late; or when the
 * timed one has had no answer within the timeout. */
bool lateness_hear(struct lateness *lateness, const struct lateness_rules *rules, uint64_t request,
                   struct instant now);
/* Whether the timed question is unanswered, and late already. */
bool lateness_is_overdue(const struct lateness *lateness, const struct lateness_rules *rules,
                         struct instant now);
/* Whether the debt is at least one patience; whether it is full. */
bool lateness_is_notable(const struct lateness *lateness, const struct lateness_rules *rules);
bool lateness_lasts(const struct lateness *lateness, const struct lateness_rules *rules);
/* Whether the last answer is recent enough for the debt to describe the present. */
bool lateness_is_known(const struct lateness *lateness, const struct lateness_rules *rules,
                       struct instant now);

#endif
