/* Clients that gave a write up, until their nodes hear of it.
 *
 *     client  -- SET ----> gives up, closes ........ (a partition) ........>  node hears it
 *                          |<-------------- the write is adrift ------------->|
 *
 * A flush goes on without its client. It has no link from then on, and is adrift until the node has
 * no flush left.
 */
#include "harness/judge/history.h"

#include "engine/base/min_max.h"
#include "harness/judge/truth/uptime.h"

#include <stdlib.h>

void history_note_departure(struct history *history, uint32_t id, uint32_t node,
                            struct link_id link) {
    if (history->departure_count == history->departure_capacity) {
        history->departure_capacity = 2 * history->departure_capacity + 16;
        history->departures =
            realloc(history->departures, history->departure_capacity * sizeof *history->departures);
        CHECK(history->departures != NULL);
    }
    history->departures[history->departure_count++] =
        (struct departure_record){.link = link, .node = node, .write = id};
    history->writes[id].adrift = true;
}

static void settle(struct history *history, uint32_t index, uint64_t ended) {
    struct write_record *write = &history->writes[history->departures[index].write];
    write->adrift = false;
    write->ended = ended;
    history->departures[index] = history->departures[--history->departure_count];
}

void history_note_link_closed(struct history *history, uint32_t node, struct link_id link,
                              struct instant now) {
    for (uint32_t i = history->departure_count; i-- > 0;) {
        struct departure_record *departure = &history->departures[i];
        if (departure->node != node || departure->link.value != link.value)
            continue;
        if (link.value != 0 && history->writes[departure->write].is_of_flush)
            departure->link = (struct link_id){0};
        else
            settle(history, i, now.nanoseconds);
    }
}

void history_note_woken(struct history *history, const struct world *world, uint32_t node,
                        struct duration paused_for) {
    if (paused_for.nanoseconds < history->scenario->cluster.node.request_timeout.nanoseconds)
        return;
    /* Until it was paused, the node could go on with the write. */
    uint64_t paused_at = world_now(world).nanoseconds - paused_for.nanoseconds;
    for (uint32_t i = history->departure_count; i-- > 0;) {
        const struct departure_record *departure = &history->departures[i];
        if (departure->node == node && !history->writes[departure->write].is_of_flush &&
            world_has_news_of_end(world, node, departure->link))
            settle(history, i, max_u64(paused_at, history->writes[departure->write].ended));
    }
}

void history_note_node_ended(struct history *history, uint32_t node, struct instant now) {
    uptime_set_node(history, node, CONDITION_ABSENT, now);
    for (uint32_t i = history->departure_count; i-- > 0;) {
        if (history->departures[i].node == node)
            settle(history, i, now.nanoseconds);
    }
}
