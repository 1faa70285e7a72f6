#include "harness/judge/truth/truth_reports.h"

#include "engine/base/min_max.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"

struct reporter {
    uint64_t able_since;      /* The node first knew its cluster's version then. 0: never. */
    uint64_t disk_able_since; /* The same for its present disk. */
    uint64_t accepted_at;
    uint64_t noted_since; /* As `able_since`, but no loss of power takes this back. */
    uint64_t compared_at; /* It first compared with all members then, on its present disk. */
};

struct truth_reports {
    struct node_set reporting, emptied, unrepaired, blank;
    struct node_set returned; /* They have served on an empty disk before any map removed them. */
    uint64_t reported_at;
    uint32_t count;
    struct reporter of[];
};

struct truth_reports *truth_reports_create(uint32_t node_count) {
    struct truth_reports *reports =
        memory_allocate_zeroed(1, sizeof *reports + node_count * sizeof *reports->of);
    reports->count = node_count;
    return reports;
}

static struct reporter *reporter_of(const struct history *history, uint32_t node) {
    CHECK(node < history->truth.reports->count);
    return &history->truth.reports->of[node];
}

void truth_note_report(struct history *history, uint32_t node, bool knows_version, bool reports,
                       uint64_t now) {
    struct reporter *reporter = reporter_of(history, node);
    if (knows_version && reporter->able_since == 0)
        reporter->able_since = now;
    if (knows_version && reporter->noted_since == 0)
        reporter->noted_since = now;
    if (knows_version && reporter->disk_able_since == 0) {
        reporter->disk_able_since = now;
        if (node_set_has(history->truth.reports->emptied, node) && history->members[node].left == 0)
            node_set_add(&history->truth.reports->returned, node);
    }
    if (!knows_version)
        reporter->disk_able_since = 0;
    if (reports) {
        node_set_add(&history->truth.reports->reporting, node);
        history->truth.reports->reported_at = now;
    } else {
        node_set_remove(&history->truth.reports->reporting, node);
    }
}

void truth_note_refilling(struct history *history, uint32_t node) {
    node_set_remove(&history->truth.reports->blank, node);
}

void truth_note_blank(struct history *history, uint32_t node) {
    node_set_put(&history->truth.reports->blank, node, node_set_has(history->nodes_opened, node));
}

void truth_note_emptied(struct history *history, uint32_t node) {
    node_set_add(&history->truth.reports->emptied, node);
    node_set_add(&history->truth.reports->unrepaired, node);
    truth_note_blank(history, node);
    node_set_remove(&history->truth.reports->returned, node);
    reporter_of(history, node)->disk_able_since = 0;
}

void truth_note_acceptance(struct history *history, uint32_t node, uint64_t now) {
    reporter_of(history, node)->accepted_at = now;
    node_set_remove(&history->truth.reports->blank, node);
    truth_consensus_note_acceptance(history, node, now);
}

/* The members need time to meet, and to sync what they have learnt. */
static bool has_settled(uint64_t since, uint64_t at) {
    return since != 0 && since + duration_of_milliseconds(500).nanoseconds <= at;
}

void truth_note_unsettled(struct history *history, uint32_t node, uint64_t now) {
    if (!has_settled(reporter_of(history, node)->able_since, now))
        reporter_of(history, node)->able_since = 0;
}

static bool can_report(const struct history *history, uint32_t node, uint64_t at) {
    return has_settled(reporter_of(history, node)->able_since, at);
}

bool truth_note_older_disk(struct history *history, uint32_t node, bool is_volume, uint64_t now) {
    node_set_add(&history->truth.reports->unrepaired, node);
    node_set_remove(&history->truth.reports->blank, node);
    uint64_t gone_at = min_u64(now, truth_data_lost_at(history, node));
    return is_volume && has_settled(reporter_of(history, node)->noted_since, gone_at);
}

void truth_note_compared(struct history *history, uint32_t node, uint64_t now) {
    if (node_set_has(history->truth.reports->unrepaired, node))
        reporter_of(history, node)->compared_at = now;
    node_set_remove(&history->truth.reports->unrepaired, node);
}

struct node_set truth_unrepaired(const struct history *history) {
    return history->truth.reports->unrepaired;
}

struct node_set truth_blank(const struct history *history) {
    return history->truth.reports->blank;
}

/* An empty disk looks like a new one, except to a member that remembers the former. */
static bool has_witness(const struct history *history, uint64_t since) {
    for (uint32_t node = 0; node < history->truth.reports->count; node++) {
        uint64_t lost_at = truth_data_lost_at(history, node);
        uint64_t compared_at = reporter_of(history, node)->compared_at;
        bool remembers =
            lost_at == 0 || (lost_at < compared_at && has_settled(compared_at, since) &&
                             !truth_disk_is_harmed(history, node));
        if (can_report(history, node, since) && remembers &&
            !node_set_has(history->nodes_removed, node))
            return true;
    }
    return false;
}

bool truth_must_report(const struct history *history, struct node_set replicas, uint64_t since) {
    /* A replica that has lost its cluster's version may take the cluster for a new one. */
    bool may_found_anew = false;
    for (uint32_t node = 0; node_set_next(replicas, &node); node++) {
        const struct reporter *reporter = reporter_of(history, node);
        may_found_anew |= reporter->disk_able_since == 0;
        if (!can_report(history, node, since) || reporter->accepted_at >= since ||
            node_set_has(history->truth.destroyed, node))
            return false;
    }
    return (node_set_is_empty(truth_emptied(history, replicas)) && !may_found_anew) ||
           has_witness(history, since);
}

bool truth_passes_for_new(const struct history *history, struct node_set nodes, uint64_t since) {
    return !node_set_is_empty(node_set_common(nodes, history->truth.reports->returned)) &&
           !has_witness(history, since);
}

bool truth_was_reported(const struct history *history, uint64_t since) {
    return history->truth.reports->reported_at >= since;
}

bool truth_is_reporting(const struct history *history, uint32_t node) {
    return node_set_has(history->truth.reports->reporting, node);
}

struct node_set truth_emptied(const struct history *history, struct node_set nodes) {
    return node_set_common(nodes, history->truth.reports->emptied);
}
