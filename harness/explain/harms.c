#include "harness/explain/harms.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <stdlib.h>

/* Consensus dates a write by its ballot, and may store it again under a later one. */
static bool is_dated_by_clock(const struct history *history, const struct write_record *write) {
    return write->outcome == WRITE_ACKNOWLEDGED && write->dated != 0 && !write->is_update &&
           !write->is_lost && !key_is_rewritten(&history->keys[write->key]);
}

static uint32_t *find_winners(const struct history *history) {
    uint32_t *winners = memory_allocate_zeroed(history->write_count + 1, sizeof *winners);
    uint32_t *latest = memory_allocate_zeroed(history->key_count + 1, sizeof *latest);
    for (uint32_t id = 1; id < history->write_count; id++) {
        const struct write_record *write = &history->writes[id];
        if (!is_dated_by_clock(history, write))
            continue;
        const struct write_record *rival = &history->writes[latest[write->key]];
        if (latest[write->key] == 0 || rival->dated <= write->dated)
            latest[write->key] = id;
        else if (write->blind && rival->completed < write->begun)
            winners[id] = latest[write->key];
    }
    memory_release(latest);
    return winners;
}

uint32_t harms_clock_winner(const struct history *history, uint32_t id) {
    uint32_t *winners = find_winners(history), winner = winners[id];
    memory_release(winners);
    return winner;
}

uint64_t harms_time(const struct history *history, const struct witness *witness) {
    const struct write_record *write = &history->writes[witness->write];
    if (witness->finding != NULL)
        return witness->at;
    return write->is_lost && write->lost_at != 0 ? write->lost_at : write->completed;
}

static int by_rank(const void *first, const void *second) {
    const struct witness *left = first, *right = second;
    if (left->rank != right->rank)
        return left->rank < right->rank ? -1 : 1;
    return (left->write > right->write) - (left->write < right->write);
}

struct harms harms_of(const struct history *history) {
    const struct witnesses *counted = figure_witness_harms(history);
    struct harms harms = {.winners = find_winners(history)};
    for (uint32_t i = 0; i < counted->count; i++)
        *LIST_ADD(&harms.all) = counted->items[i];
    for (uint32_t id = 1; id < history->write_count; id++) {
        if (harms.winners[id] != 0)
            *LIST_ADD(&harms.all) = (struct witness){.figure = FIGURE_COUNT,
                                                     .client = history->writes[id].client,
                                                     .write = id,
                                                     .rival = harms.winners[id]};
    }
    for (uint32_t i = 0; i < harms.all.count; i++)
        harms.all.items[i].rank = harms_time(history, &harms.all.items[i]);
    if (harms.all.count > 1)
        qsort(harms.all.items, harms.all.count, sizeof *harms.all.items, by_rank);
    return harms;
}

void harms_deinit(struct harms *harms) {
    LIST_DEINIT(&harms->all);
    memory_release(harms->winners);
}

static const char *const GAP_TEXTS[] = {
    [GAP_NONE] = "",
    [GAP_SMALL_QUORUMS] =
        "R + W is not above N, so a read may ask only replicas that lack the write",
    [GAP_NAMED_QUORUM] = "the request names a smaller quorum than its keyspace has",
    [GAP_LOCAL_READ] = "a local read asks only the replicas of its own data centre, and the write "
                       "did not have to wait for most of those",
    [GAP_FALLBACK] = "a sloppy quorum counts fallbacks, so the quorums of the read and the write "
                     "need not share a node"};

/* A write that loses to a clock stays hidden even if quorums meet, so that cause comes first. */
void harms_append_cause(const struct harms *harms, const struct witness *witness,
                        struct buffer *to) {
    uint32_t winner = harms->winners[witness->write];
    if (winner != 0) {
        append_format(to,
                      "the nodes' clocks differ, so #%u has a later timestamp than #%u and wins, "
                      "although it was written first",
                      winner, witness->write);
        return;
    }
    if (witness->loss != NULL && witness->finding != NULL)
        append_format(to, "#%u was acknowledged, but ", witness->write);
    if (witness->loss != NULL)
        append_format(to, "%s%s", witness->loss, witness->gap != GAP_NONE ? "; also, " : "");
    text_append(to, GAP_TEXTS[witness->gap]);
}
