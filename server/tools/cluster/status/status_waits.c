#include "server/tools/cluster/status/status_waits.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_text.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <string.h>

enum { LINES_OF_A_KIND = 8 };

static const char *plural(uint64_t count) {
    return count == 1 ? "" : "s";
}

/* --- of each node ----------------------------------------------------------------------------- */

/* What keeps a node from taking hints, whoever has them; null: nothing. */
static const char *why_it_takes_none(const struct node_view *node) {
    if (node->state == STATE_DISK_FULL)
        return "its disk is full";
    if (node->state == STATE_DISK_FAILS)
        return "its disk fails";
    if (node->is_short_of_memory)
        return "it is short of memory";
    return node->damages_lost > 0 ? "it refuses those for keys that its disk has lost" : NULL;
}

/* Nothing about a node that is down, whose line in the table says it all, or while they flow. */
static void explain_hints(const struct cluster_view *view, uint32_t member, struct buffer *to) {
    const struct node_view *node = &view->nodes[member];
    if (node->hints_due == 0 || node->state == STATE_DOWN)
        return;
    if (why_it_takes_none(node) != NULL) {
        append_format(to, "hints for %s wait: %s\n", node->name, why_it_takes_none(node));
        return;
    }
    for (uint32_t i = 0; i < view->node_count; i++) {
        uint32_t keeper = view->by_name[i];
        const struct relation *told = cluster_view_told(view, keeper, member);
        if (told->hints == 0 ||
            (told->is_reached && !(view->nodes[keeper].answers &&
                                   view->answers[keeper].info.handoff_is_off.number != 0)))
            continue;
        append_format(to, "hints for %s wait: %s %s\n", node->name, view->nodes[keeper].name,
                      told->is_reached ? "has `handoff_interval: 0`" : "does not reach it");
        return;
    }
}

static void explain_hint_limit(const struct cluster_view *view, uint32_t member,
                               struct buffer *to) {
    const struct node_view *node = &view->nodes[member];
    if (node->is_full_of_hints && node->hints_kept > 0)
        append_format(to, "%s is at `limits.hints`: what it cannot keep waits for anti-entropy\n",
                      node->name);
}

/* Copies that lack hints, or are being streamed, differ for that reason. */
static void explain_difference(const struct cluster_view *view, uint32_t member,
                               struct buffer *to) {
    const struct node_view *node = &view->nodes[member];
    if (node->differing == 0 || node->hints_due > 0 || node->not_held > 0)
        return;
    append_format(
        to, "%s differs from other replicas in %u partition%s: %s\n", node->name, node->differing,
        plural(node->differing),
        (view->nodes[member].answers && view->answers[member].info.anti_entropy_is_off.number != 0)
            ? "it has `anti_entropy_interval: 0`"
            : "that waits for the next round of anti-entropy");
}

static void explain_each(const struct cluster_view *view,
                         void (*explain)(const struct cluster_view *, uint32_t, struct buffer *),
                         struct buffer *to) {
    uint32_t count = 0;
    struct buffer line = {0};
    for (uint32_t i = 0; i < view->node_count; i++) {
        buffer_clear(&line);
        explain(view, view->by_name[i], &line);
        if (line.size > 0 && count++ < LINES_OF_A_KIND)
            buffer_append(to, buffer_bytes(&line));
    }
    if (count > LINES_OF_A_KIND)
        append_format(to, "and likewise %u more\n", count - LINES_OF_A_KIND);
    buffer_deinit(&line);
}

/* --- of the cluster --------------------------------------------------------------------------- */

const char *status_waits_remedy(const char *reason) {
    static const struct {
        const char *phrase, *remedy;
    } REMEDIES[] = {
        {" is away", "; start or remove the absent node"},
        {" was never met", "; start or remove the absent node"},
        {" keeps hints for", "; wait for hinted handoff, or fix what holds it up"},
        {" has a clock that is behind", "; find out which clock is wrong, or repair the link"},
        {" has yet to compare", "; wait for anti-entropy"},
        {"anti_entropy_interval is 0", "; turn anti-entropy on"},
    };
    for (size_t i = 0; i < sizeof REMEDIES / sizeof REMEDIES[0]; i++) {
        if (strstr(reason, REMEDIES[i].phrase) != NULL)
            return REMEDIES[i].remedy;
    }
    return "";
}

/* From the node with the most of them. */
static void explain_tombstones(const struct cluster_view *view, struct buffer *to) {
    const char *reason = "";
    const char *name = NULL;
    uint64_t most = 0;
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_info *info = &view->answers[i].info;
        if (!view->nodes[i].answers || info->tombstones.number <= most ||
            info_word(info->horizon_waits_for)[0] == 0)
            continue;
        most = info->tombstones.number;
        name = view->nodes[i].name;
        reason = info->horizon_waits_for.text;
    }
    if (name != NULL)
        append_format(to, "%s keeps %" PRIu64 " tombstone%s: %s%s\n", name, most, plural(most),
                      reason, status_waits_remedy(reason));
}

/* A node that has planned its own joining answers nobody until then. */
static void explain_plan(const struct map_contents *map, struct buffer *to) {
    for (uint32_t i = 0; map != NULL && i < map->staged_count && i < LINES_OF_A_KIND; i++) {
        text_append(to, "waits for `dunlin cluster commit`: ");
        map_describe_change(&map->staged[i], to);
        text_append(to, "\n");
    }
    if (map != NULL && map->staged_count > LINES_OF_A_KIND)
        append_format(to, "and %u more changes: see `dunlin cluster plan`\n",
                      map->staged_count - LINES_OF_A_KIND);
}

/* The first member of the map decides, and the others know only some of its reasons. */
static void explain_auto_commit(const struct cluster_view *view, struct buffer *to) {
    const struct map_contents *map = view->copies.map;
    const char *reason = "";
    for (uint32_t i = 0; map != NULL && map->staged_count > 0 && i < view->node_count; i++) {
        bool decides = bytes_equal(bytes_of_text(view->nodes[i].name), map->members[0].name);
        const char *text = info_word(view->answers[i].info.auto_commit_waits_for);
        if (view->nodes[i].answers && (decides || reason[0] == 0) && text[0] != 0)
            reason = text;
    }
    if (reason[0] != 0)
        append_format(to, "the automatic commit waits: %s\n", reason);
}

void status_waits_explain(const struct cluster_view *view, struct buffer *to) {
    explain_each(view, explain_hints, to);
    explain_each(view, explain_hint_limit, to);
    explain_each(view, explain_difference, to);
    explain_tombstones(view, to);
    explain_plan(view->copies.map, to);
    explain_auto_commit(view, to);
}
