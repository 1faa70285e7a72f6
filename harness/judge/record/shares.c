#include "harness/judge/record/shares.h"

#include "server/text/quoting.h"

#include <inttypes.h>

static const struct share {
    const char *name, *unit;
    enum figure judged, all;
} SHARES[] = {
    {"availability", "requests", FIGURE_REQUESTS_JUDGED, FIGURE_REQUESTS_WITH_QUORUM},
    {"regular_reads", "reads", FIGURE_READS_JUDGED, FIGURE_READS_AFTER_WRITES},
    {"scans", "keys", FIGURE_KEYS_SCANNED_JUDGED, FIGURE_KEYS_SCANNED},
    {"linearizability", "operations", FIGURE_STRICT_OPERATIONS_JUDGED, FIGURE_STRICT_OPERATIONS},
    {"redis_model", "replies", FIGURE_REPLIES_MODELLED, FIGURE_REPLIES_FOR_MODEL},
    {"serial_updates", "replies", FIGURE_SERIAL_REPLIES_JUDGED, FIGURE_SERIAL_REPLIES},
};
enum { SHARE_COUNT = sizeof SHARES / sizeof SHARES[0] };

/* Why operations are not checked for linearizability. */
static const struct reason {
    enum figure count;
    const char *text;
} REASONS[] = {
    {FIGURE_UNJUDGED_OTHER_MODE, "while their keyspace had another mode"},
    {FIGURE_UNJUDGED_SILENT_LOSS, "after a disk lost data unnoticed"},
    {FIGURE_UNJUDGED_QUORUM_LOST, "after a quorum lost data"},
    {FIGURE_UNJUDGED_OVERRULED, "after a forced map, differing files or a lie"},
    {FIGURE_UNJUDGED_OTHER_COMMAND, "that a strict keyspace does not order"},
    {FIGURE_UNJUDGED_OVERLAP, "of keys with too many overlapping commands"},
};
enum { REASON_COUNT = sizeof REASONS / sizeof REASONS[0] };

static void append_reasons(const uint64_t figures[FIGURE_COUNT], struct buffer *to) {
    size_t before = to->size;
    for (const struct reason *reason = REASONS; reason < REASONS + REASON_COUNT; reason++) {
        if (figures[reason->count] > 0)
            append_format(to, "%s%" PRIu64 " %s", to->size == before ? " (left out: " : "; ",
                          figures[reason->count], reason->text);
    }
    if (to->size > before)
        append_format(to, ")");
}

/* The line has counts, because "availability 54%" would read like uptime. The one percentage is
 * rounded up, so that 0.0% means none. */
void shares_append(const uint64_t figures[FIGURE_COUNT], struct buffer *to) {
    size_t before = to->size;
    for (const struct share *share = SHARES; share < SHARES + SHARE_COUNT; share++) {
        if (figures[share->all] == 0)
            continue;
        append_format(to, "%s%" PRIu64 " of %" PRIu64 " %s %s %s",
                      to->size == before ? "judged: " : ", ", figures[share->judged],
                      figures[share->all], share->unit,
                      to->size == before ? "were checked for" : "for", share->name);
        if (share->all == FIGURE_STRICT_OPERATIONS)
            append_reasons(figures, to);
    }
    uint64_t values = figures[FIGURE_VALUES_AT_END];
    if (figures[FIGURE_VALUES_UNGUARDED] > 0) {
        uint64_t permille = (1000 * figures[FIGURE_VALUES_UNGUARDED] + values - 1) / values;
        append_format(to,
                      "%s%" PRIu64 ".%" PRIu64 "%% of %" PRIu64 " values were not checked for loss",
                      to->size == before ? "judged: " : "; ", permille / 10, permille % 10, values);
    }
    if (to->size > before)
        append_format(to, "\n");
}

static json_t *json_of_share(uint64_t judged, uint64_t all) {
    return JSON_OBJECT_OF({"judged", json_of_count(judged)}, {"of", json_of_count(all)});
}

json_t *shares_json(const uint64_t figures[FIGURE_COUNT]) {
    json_t *shares = json_object();
    uint64_t all = figures[FIGURE_VALUES_AT_END];
    for (const struct share *share = SHARES; share < SHARES + SHARE_COUNT; share++)
        json_set(shares, share->name, json_of_share(figures[share->judged], figures[share->all]));
    for (const struct reason *reason = REASONS; reason < REASONS + REASON_COUNT; reason++)
        json_set(json_object_get(shares, "linearizability"), figure_name(reason->count),
                 json_of_count(figures[reason->count]));
    json_set(shares, "lost_writes", json_of_share(all - figures[FIGURE_VALUES_UNGUARDED], all));
    return shares;
}
