/* objectives: of the requests that were due, the share that got a good answer in time.
 *
 *     objective_count(&windows, objective, group, &request);        // for each request
 *     struct objective_result result = objective_worst(&windows, objective);
 *     if (!objective_is_met(&result))
 *         objective_append(&result, &text);
 *
 * An answer is good if it is no error, at the first attempt or a later one.
 */
#ifndef DUNLIN_HARNESS_OBJECTIVES_H
#define DUNLIN_HARNESS_OBJECTIVES_H

#include "harness/judge/record/request_log.h"

enum { OBJECTIVE_TEXT_MAX = 160 };

/* This struct has no pointers, because it is passed between processes. */
struct objective_result {
    char text[OBJECTIVE_TEXT_MAX]; /* "reads of web within 20 ms" */
    uint32_t least_per_million;
    uint64_t due, good;
    bool is_of_window;
    uint64_t window_from; /* nanoseconds */
    /* If a request was not good: the first that failed, or else the slowest. A request that was
     * sent and had its own outcome is preferred. */
    struct request_record missed;
};

/* A result for each window of `per`; without that, one. The zero value has counted nothing. */
struct objective_windows {
    struct objective_result *items;
    uint32_t count, capacity;
};

bool objective_concerns(const struct objective *objective, const struct client_group *group,
                        const struct request_record *request);
bool objective_is_missed_by(const struct objective *objective, const struct client_group *group,
                            const struct request_record *request);
bool objectives_are_missed_by(const struct scenario *scenario,
                              const struct request_record *request);
void objective_count(struct objective_windows *windows, const struct objective *objective,
                     const struct client_group *group, const struct request_record *request);
/* The worst of the windows in which a request was due. */
struct objective_result objective_worst(const struct objective_windows *windows,
                                        const struct objective *objective);
/* An objective for which no request was due is not met. */
bool objective_is_met(const struct objective_result *result);
/* Rounded down. */
uint32_t objective_per_million(const struct objective_result *result);
/* "reads of web within 20 ms: 99.5% (199 of 200), at least 99.9% expected" */
void objective_append(const struct objective_result *result, struct buffer *to);
/* "99.95%" */
void append_per_million(struct buffer *to, uint32_t per_million);

#endif
