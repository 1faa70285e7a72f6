/* The story of a broken bound: the requests that failed, and the slowest that did not. */
#include "engine/base/text.h"
#include "harness/explain/story_internal.h"
#include "harness/judge/record/request_log.h"
#include "harness/scenario/name_set.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdlib.h>

/* Failures that fell due closer to each other than this are told as one outage. */
#define OUTAGE_GAP UINT64_C(1000000000)
enum { OUTAGES_MAX = 6, EXAMPLES_MAX = 3 };

static int by_due(const void *left, const void *right) {
    const struct request_record *one = left, *other = right;
    if (one->due != other->due)
        return one->due < other->due ? -1 : 1;
    return (one->client > other->client) - (one->client < other->client);
}

static void begin_line(const struct recording *recording, const struct request_record *request,
                       struct story_lines *lines) {
    char name[2 * SCENARIO_NAME_MAX];
    const struct scenario *scenario = recording->scenario;
    scenario_host_name(scenario, scenario->cluster.node_count + request->client, name);
    story_lines_begin(lines, request->due);
    append_format(&lines->texts, "[%12.6f] %s > ", (double)request->due / 1e9, name);
}

static void tell_request(const struct recording *recording, const struct request_record *request,
                         struct story_lines *lines) {
    const struct logged_operation *last = NULL;
    struct buffer *to = &lines->texts;
    begin_line(recording, request, lines);
    if (request->operation == REQUEST_NO_OPERATION) {
        text_append(to, "a request that waits for its busy client");
    } else {
        last = &recording->history->log->operations[request->operation];
        text_append(to, last->write != 0 ? "a write of " : "a read of ");
        history_key_text(recording->history, last->key, to);
        append_format(to, " at %s", recording->scenario->cluster.nodes[last->node].name);
    }
    append_format(to, " %s after %.1f ms",
                  request->outcome == REQUEST_ANSWERED ? "is answered" : "fails",
                  (double)(request->ended - request->due) / 1e6);
    if (last != NULL && last->why != NULL)
        append_format(to, ": %s", last->why);
}

/* Returns how many of the failed requests, from the first on, belong to it. */
static uint32_t tell_outage(const struct recording *recording, const struct request_record *failed,
                            uint32_t count, struct story_lines *lines) {
    uint32_t size = 1, told = 0;
    uint64_t requests = failed[0].count;
    for (; size < count && failed[size].due - failed[size - 1].due < OUTAGE_GAP; size++)
        requests += failed[size].count;
    tell_request(recording, &failed[0], lines);
    if (requests > 1)
        append_format(&lines->texts, "     <== %" PRIu64 " requests fail from here to %.3f s",
                      requests, (double)failed[size - 1].due / 1e9);
    text_append(&lines->texts, "\n");
    story_lines_end(lines, LINE_TURNS);
    for (uint32_t i = 1; i < size && told < EXAMPLES_MAX; i++) {
        if (failed[i].operation == REQUEST_NO_OPERATION)
            continue;
        tell_request(recording, &failed[i], lines);
        text_append(&lines->texts, "\n");
        story_lines_end(lines, LINE_NAMES);
        told++;
    }
    return size;
}

uint64_t story_add_requests(const struct recording *recording, struct story_lines *lines) {
    const struct request_log *log = recording->history->requests;
    const struct request_record *slowest = NULL;
    LIST_OF(struct request_record) failed = {0};
    for (uint32_t i = 0; log != NULL && i < log->records.count; i++) {
        const struct request_record *request = &log->records.items[i];
        if (request->outcome != REQUEST_ANSWERED)
            *LIST_ADD(&failed) = *request;
        else if (slowest == NULL || request->ended - request->due > slowest->ended - slowest->due)
            slowest = request;
    }
    if (failed.count > 0)
        qsort(failed.items, failed.count, sizeof *failed.items, by_due);
    uint32_t at = 0;
    for (uint32_t outages = 0; at < failed.count && outages < OUTAGES_MAX; outages++)
        at += tell_outage(recording, &failed.items[at], failed.count - at, lines);
    if (at < failed.count) {
        tell_request(recording, &failed.items[at], lines);
        text_append(&lines->texts, "     <== later failures are not told\n");
        story_lines_end(lines, LINE_TURNS);
    }
    if (slowest != NULL) {
        tell_request(recording, slowest, lines);
        text_append(&lines->texts, ", the slowest answer\n");
        story_lines_end(lines, LINE_NAMES);
    }
    uint64_t first = failed.count > 0 ? failed.items[0].due : 0;
    LIST_DEINIT(&failed);
    return first > OUTAGE_GAP ? first - OUTAGE_GAP : 0;
}
