#include "harness/judge/record/shares.h"

#include "server/text/quoting.h"

#include <inttypes.h>

static const struct share {
    const char *name;
    enum figure judged, all;
} SHARES[] = {
    {"availability", FIGURE_REQUESTS_JUDGED, FIGURE_REQUESTS_WITH_QUORUM},
    {"regular_reads", FIGURE_READS_JUDGED, FIGURE_READS_AFTER_WRITES},
    {"scans", FIGURE_KEYS_SCANNED_JUDGED, FIGURE_KEYS_SCANNED},
    {"linearizability", FIGURE_STRICT_KEYS_JUDGED, FIGURE_STRICT_KEYS},
    {"redis_model", FIGURE_REPLIES_MODELLED, FIGURE_REPLIES_FOR_MODEL},
    {"serial_updates", FIGURE_SERIAL_REPLIES_JUDGED, FIGURE_SERIAL_REPLIES},
};
enum { SHARE_COUNT = sizeof SHARES / sizeof SHARES[0] };

/* Rounded towards the worse, so that 100% means all, and 0.0% none. */
void shares_append(const uint64_t figures[FIGURE_COUNT], struct buffer *to) {
    size_t before = to->size;
    for (const struct share *share = SHARES; share < SHARES + SHARE_COUNT; share++) {
        uint64_t all = figures[share->all];
        if (all > 0)
            append_format(to, "%s%s %" PRIu64 "%% of %" PRIu64,
                          to->size == before ? "judged: " : ", ", share->name,
                          100 * figures[share->judged] / all, all);
    }
    uint64_t values = figures[FIGURE_VALUES_AT_END];
    if (figures[FIGURE_VALUES_UNGUARDED] > 0) {
        uint64_t permille = (1000 * figures[FIGURE_VALUES_UNGUARDED] + values - 1) / values;
        append_format(to,
                      "%s%" PRIu64 ".%" PRIu64 "%% of %" PRIu64 " values could vanish unnoticed",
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
    json_set(shares, "lost_writes", json_of_share(all - figures[FIGURE_VALUES_UNGUARDED], all));
    return shares;
}
