#include "harness/judge/truth/truth_reports.h"

#include "engine/base/min_max.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/truth_meetings.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"

struct reporter {
    uint64_t able_since;      /* The node first knew its cluster's version then. 0: never. */
    uint64_t disk_able_since; /* The same for its present disk. */
    uint64_t accepted_at;
    uint64_t noted_since; /* As `able_since`, but no loss of power takes this back. */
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

void truth_note_unsettled(struct history *history, uint32_t node, uint64_t now) {
    if (!truth_meetings_have_settled(reporter_of(history, node)->able_since, now))
        reporter_of(history, node)->able_since = 0;
}

static bool can_report(const struct history *history, uint32_t node, uint64_t at) {
    return truth_meetings_have_settled(reporter_of(history, node)->able_since, at);
}

bool truth_note_older_disk(struct history *history, uint32_t node, bool is_volume, uint64_t now) {
    node_set_add(&history->truth.reports->unrepaired, node);
    node_set_remove(&history->truth.reports->blank, node);
    uint64_t gone_at = min_u64(now, truth_data_lost_at(history, node));
    return is_volume &&
           truth_meetings_have_settled(reporter_of(history, node)->noted_since, gone_at);
}

void truth_note_compared(struct history *history, uint32_t node, uint64_t now) {
    truth_meetings_note_all(history, node, now);
    node_set_remove(&history->truth.reports->unrepaired, node);
}

struct node_set truth_unrepaired(const struct history *history) {
    return history->truth.reports->unrepaired;
}

struct node_set truth_blank(const struct history *history) {
    return history->truth.reports->blank;
}

static bool has_intact_member(const struct history *history, uint64_t since) {
    for (uint32_t node = 0; node < history->truth.reports->count; node++) {
        if (can_report(history, node, since) && truth_data_lost_at(history, node) == 0 &&
            !node_set_has(history->nodes_removed, node))
            return true;
    }
    return false;
}

/* An empty disk looks like a new one, except to a member that remembers the former. */
static bool have_witnesses(const struct history *history, struct node_set nodes, uint64_t since) {
    for (uint32_t node = 0; node_set_next(nodes, &node); node++) {
        if (!truth_meetings_recall(history, node, since))
            return has_intact_member(history, since);
    }
    return true;
}

bool truth_must_report(const struct history *history, struct node_set replicas, uint64_t since) {
    struct node_set look_new = truth_emptied(history, replicas);
    for (uint32_t node = 0; node_set_next(replicas, &node); node++) {
        const struct reporter *reporter = reporter_of(history, node);
        /* A replica that has lost its cluster's version may take the cluster for a new one. */
        if (reporter->disk_able_since == 0)
            node_set_add(&look_new, node);
        if (!can_report(history, node, since) || reporter->accepted_at >= since ||
            node_set_has(history->truth.destroyed, node))
            return false;
    }
    return have_witnesses(history, look_new, since);
}

bool truth_passes_for_new(const struct history *history, struct node_set nodes, uint64_t since) {
    return !have_witnesses(history, node_set_common(nodes, history->truth.reports->returned),
                           since);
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
