/* In the story of a missed objective or bound: which request it follows, and the outages. */
#include "engine/base/text.h"
#include "harness/explain/story_internal.h"
#include "harness/scenario/name_set.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdlib.h>

/* An outage ends with an answer to a request that fell due so long after its last failure. */
#define OUTAGE_GAP UINT64_C(1000000000)
#define WAIT_TOLD UINT64_C(100000) /* a shorter one would be told as 0.0 ms */
enum { OUTAGES_MAX = 6 };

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
    if (!request->was_sent || request->operation == REQUEST_NO_OPERATION) {
        text_append(to, "a request that finds no free connection");
    } else {
        last = &recording->history->log->operations[request->operation];
        text_append(to, request->kind == REQUEST_WRITE ? "a write of " : "a read of ");
        history_key_text(recording->history, last->key, to);
    }
    append_format(to, " is due. It %s after %.1f ms",
                  request->outcome == REQUEST_ANSWERED ? "is answered" : "fails",
                  (double)(request->ended - request->due) / 1e6);
    if (last != NULL && request->begun - request->due >= WAIT_TOLD)
        append_format(to, ", of which it waits %.1f ms for a connection",
                      (double)(request->begun - request->due) / 1e6);
    if (last != NULL && last->why != NULL)
        append_format(to, ": %s", last->why);
}

static void end_turn(struct story_lines *lines, const char *turn) {
    append_format(&lines->texts, "     <== %s\n", turn);
    story_lines_end(lines, LINE_TURNS);
}

struct outage {
    uint64_t from, until, requests; /* no requests: there is none */
};

static void tell_outage(const struct outage *outage, struct story_lines *lines) {
    story_lines_begin(lines, outage->from);
    append_format(&lines->texts, "[%12.6f] clients > ", (double)outage->from / 1e9);
    if (outage->requests > 1)
        append_format(&lines->texts, "%" PRIu64 " requests fail from here to %.3f s\n",
                      outage->requests, (double)outage->until / 1e9);
    else
        text_append(&lines->texts, "1 request fails\n");
    story_lines_end(lines, LINE_NAMES);
}

/* The last one that is told includes all later failures. */
static void tell_outages(const struct request_log *log, struct story_lines *lines) {
    uint32_t count = log->records.count, told = 0;
    if (count == 0)
        return;
    struct request_record *requests = memory_allocate_zeroed(count, sizeof *requests);
    struct outage outage = {0};
    memcpy(requests, log->records.items, count * sizeof *requests);
    qsort(requests, count, sizeof *requests, by_due);
    for (const struct request_record *request = requests; request < requests + count; request++) {
        if (request->outcome != REQUEST_ANSWERED) {
            outage.from = outage.requests == 0 ? request->due : outage.from;
            outage.until = request->due;
            outage.requests += request->count;
        } else if (outage.requests > 0 && request->due - outage.until >= OUTAGE_GAP &&
                   ++told < OUTAGES_MAX) {
            tell_outage(&outage, lines);
            outage = (struct outage){0};
        }
    }
    if (outage.requests > 0)
        tell_outage(&outage, lines);
    memory_release(requests);
}

static void tell_longest_outage(const struct recording *recording,
                                const struct request_tally *tally, struct story_lines *lines) {
    uint64_t from = tally->longest_outage_from;
    story_lines_begin(lines, from);
    append_format(&lines->texts, "[%12.6f] clients > %s gets no answer from here to %.3f s",
                  (double)from / 1e9,
                  recording->scenario->groups[tally - recording->history->requests->groups].name,
                  (double)(from + tally->longest_outage) / 1e9);
    end_turn(lines, "the longest outage");
}

void story_add_requests(const struct recording *recording, const struct missed_request *missed,
                        struct story_lines *lines) {
    if (missed->outage != NULL)
        tell_longest_outage(recording, missed->outage, lines);
    else if (missed->request->outcome != REQUEST_ANSWERED)
        tell_outages(recording->history->requests, lines);
    tell_request(recording, missed->followed, lines);
    end_turn(lines, "the story follows this request");
    if (missed->request == missed->followed)
        return;
    tell_request(recording, missed->request, lines);
    end_turn(lines, "slow requests have taken all connections");
}
