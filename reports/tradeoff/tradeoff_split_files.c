/* The partition with clients on both sides, as a sentence and a CSV file. */
#include "engine/base/text.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

#include <math.h>

#define SECOND 1e9

static struct split_times times_of(const struct tradeoff *tradeoff) {
    return split_times_of(&tradeoff->scenario->cluster);
}

void tradeoff_append_split_about(const struct tradeoff *tradeoff, struct buffer *to) {
    const struct scenario_cluster *cluster = &tradeoff->scenario->cluster;
    uint32_t cut_off = split_count_cut_off(cluster);
    append_format(to, "%u of %u nodes %s cut off for %.3g s, with half of the clients", cut_off,
                  cluster->founder_count, cut_off == 1 ? "is" : "are",
                  (double)(times_of(tradeoff).healed - times_of(tradeoff).cut) / SECOND);
}

/* If stale reads come close to the end of the run, later ones might have been stale too. */
void tradeoff_append_last_stale(const struct tradeoff *tradeoff, uint64_t last, struct buffer *to) {
    uint64_t watched = times_of(tradeoff).end - times_of(tradeoff).healed;
    if (last > watched - watched / 8)
        append_format(to, "more than %.0f s", floor((double)last / SECOND));
    else
        append_format(to, "%.1f s", ceil((double)last / SECOND * 10) / 10);
}

void tradeoff_append_split(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                           enum quorum quorum, struct buffer *to) {
    const struct split_figures *figures = &row->in_split[quorum];
    tradeoff_append_share(to, figures->answered.value);
    text_append(to, " of requests are answered");
    if (figures->stale.requests >= SHARE_REQUESTS_MIN && figures->stale.value > 0)
        append_format(to, " and %.1f %% of reads are stale", fmax(0.1, figures->stale.value * 100));
    else if (figures->stale.requests >= SHARE_REQUESTS_MIN)
        text_append(to, " and no read was stale");
    if (figures->last_stale > 0) {
        text_append(to, ", with stale reads for ");
        tradeoff_append_last_stale(tradeoff, figures->last_stale, to);
        text_append(to, " after it heals");
    }
}

void tradeoff_split_table(const struct tradeoff *tradeoff, struct buffer *to) {
    double step = (double)times_of(tradeoff).end / SECOND / SPLIT_MOMENTS;
    text_append(to, "place,setting,quorum,second,answered,answered_low,answered_high,stale,"
                    "stale_low,stale_high\n");
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        for (uint32_t j = 0; j < QUORUMS * SPLIT_MOMENTS; j++) {
            enum quorum quorum = j < SPLIT_MOMENTS ? SLOPPY : STRICT;
            uint32_t moment = j % SPLIT_MOMENTS;
            struct interval answered, stale;
            tradeoff_split_at(&tradeoff->rows[i], quorum, moment, &answered, &stale);
            if (answered.requests == 0)
                continue;
            append_format(to, "%u,", i + 1);
            tradeoff_append_name(tradeoff, &tradeoff->rows[i], to);
            append_format(to, ",%s,%.3f", quorum == SLOPPY ? "sloppy" : "strict",
                          (moment + 0.5) * step);
            tradeoff_append_columns(to, answered);
            tradeoff_append_columns(to, stale);
            text_append(to, "\n");
        }
    }
}
