#include "engine/node/peers/dial_back.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

enum finding { FINDS_NOTHING_YET, FINDS_IT, FINDS_ANOTHER, FINDS_NOBODY };

/* Only an answer or a failure that came after the HELLO counts against it: the member may have been
 * restarted just before. */
static enum finding find(const struct node *node, const struct dial_back *check) {
    const struct peer *peer = node->peers->members[check->member];
    if (peer->acquaintance.is_met && peer->acquaintance.process == check->process)
        return FINDS_IT;
    if (peer->acquaintance.answers != check->answers)
        return FINDS_ANOTHER;
    bool has_failed = peer->phase == PEER_AWAY && peer->dials != check->dials;
    return has_failed || node->phase != NODE_SERVING ? FINDS_NOBODY : FINDS_NOTHING_YET;
}

static void log_refusal(struct node *node, const struct node_link *link, enum finding finding,
                        struct bytes claimed_address) {
    const struct member_config *member = &node->members[link->dial_back.member];
    bool is_copy = finding == FINDS_ANOTHER;
    if (node->phase != NODE_SERVING ||
        !peer_may_warn(node, link->dial_back.member, is_copy ? WARNING_COPY : WARNING_NOT_THERE))
        return;
    struct buffer line = {0};
    text_append(&line, "it dials from ");
    text_append_quoted(&line, buffer_bytes(&link->remote), MAP_TEXT_MAX);
    text_append(&line, " as ");
    text_append_quoted(&line, member->name, NODE_NAME_MAX);
    text_append(&line, is_copy ? ", but another process answers at " : ", but is not found at ");
    text_append_quoted(&line, member->address, MAP_TEXT_MAX);
    if (!is_copy) {
        bool is_elsewhere =
            claimed_address.size > 0 && !bytes_equal(claimed_address, member->address);
        text_append(&line, ". If it has moved and is no copy, correct `members` in this node's "
                           "file, or run `dunlin cluster address ");
        text_append_quoted(&line, member->name, NODE_NAME_MAX);
        text_append(&line, "=");
        buffer_append(&line, is_elsewhere ? claimed_address : bytes_of_text("HOST:PORT"));
        text_append(&line, "`");
    }
    narrate_bytes(node, NOTE_WARNING,
                  is_copy ? "refuses a copy of a member" : "refuses a node at another address",
                  buffer_bytes(&line));
    buffer_deinit(&line);
}

/* A link that looks ready may lead to a process that has lost its power: a question finds out. */
static void begin(struct node *node, struct node_link *link) {
    struct peer *peer = node->peers->members[link->dial_back.member];
    struct unknown_peers *unknown = &node->peers->unknown;
    uint32_t place = unknown->count;
    while (place > 0 && unknown->waiting[place - 1].link != link->id.value)
        place--;
    CHECK(place > 0);
    unknown->waiting[place - 1].awaits = (uint16_t)peer->member;
    peer_dial_back(node, link);
    if (peer->phase == PEER_READY)
        introduction_send(node, peer->dialled);
}

enum dial_back_verdict dial_back_check(struct node *node, struct node_link *link, uint32_t member,
                                       const struct introduction *introduction) {
    const struct peer *peer = node->peers->members[member];
    bool is_new = !link->dial_back.is_waiting;
    if (is_new)
        link->dial_back = (struct dial_back){.member = member,
                                             .process = introduction->process,
                                             .answers = peer->acquaintance.answers,
                                             .dials = peer->dials,
                                             .since = node->now};
    enum finding finding = find(node, &link->dial_back);
    link->dial_back.is_waiting = finding == FINDS_NOTHING_YET;
    if (finding == FINDS_IT)
        return DIAL_BACK_MET;
    if (finding != FINDS_NOTHING_YET) {
        log_refusal(node, link, finding, introduction->address);
        return DIAL_BACK_FAILED;
    }
    if (is_new)
        begin(node, link);
    return DIAL_BACK_WAITS;
}

/* Where packets vanish, the dialler gives up before this node's own dial fails. */
static void log_silence(struct node *node, const struct node_link *link) {
    struct duration half = {peer_greeting_time(node).nanoseconds / 2};
    if (instant_reached(node->now, instant_after(link->dial_back.since, half)))
        log_refusal(node, link, FINDS_NOBODY, (struct bytes){0});
}

void dial_back_wake(struct node *node, uint32_t member) {
    struct unknown_peers *unknown = &node->peers->unknown;
    for (uint32_t i = 0; i < unknown->count; i++) {
        if (member == MEMBER_NONE || unknown->waiting[i].awaits == member)
            unknown->has_news = unknown->waiting[i].has_news = true;
    }
    if (unknown->has_news)
        module_wake(node, MODULE_DIAL_BACK);
}

static struct node_link *waiting_link(const struct node *node, const struct unknown_peer *entry) {
    struct node_link *link = link_find(node, (struct link_id){entry->link});
    return link != NULL && link->dial_back.is_waiting ? link : NULL;
}

struct node_link *dial_back_next_decided(struct node *node) {
    struct unknown_peers *unknown = &node->peers->unknown;
    for (uint32_t i = 0; unknown->has_news && i < unknown->count; i++) {
        if (!unknown->waiting[i].has_news)
            continue;
        unknown->waiting[i].has_news = false;
        struct node_link *link = waiting_link(node, &unknown->waiting[i]);
        if (link == NULL)
            continue;
        uint32_t member = link->dial_back.member;
        if (!is_member(node, member)) {
            link_close(node, link, CLOSE_PEER_UNIDENTIFIED);
            continue;
        }
        if (find(node, &link->dial_back) != FINDS_NOTHING_YET)
            return link;
        if (node->peers->members[member]->phase == PEER_AWAY)
            peer_dial_back(node, link);
        log_silence(node, link);
    }
    unknown->has_news = false;
    return NULL;
}

void dial_back_check_wake_ups(const struct node *node) {
    const struct unknown_peers *unknown = &node->peers->unknown;
    for (uint32_t i = 0; node->phase == NODE_SERVING && i < unknown->count; i++) {
        const struct node_link *link = waiting_link(node, &unknown->waiting[i]);
        if (link != NULL && !unknown->waiting[i].has_news)
            CHECK(is_member(node, link->dial_back.member) &&
                  node->peers->members[link->dial_back.member]->phase != PEER_AWAY &&
                  find(node, &link->dial_back) == FINDS_NOTHING_YET);
    }
}
