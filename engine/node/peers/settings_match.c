#include "engine/node/peers/settings_match.h"

#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

enum word { WORD_NONE, WORD_AGREES, WORD_DIFFERS };

void settings_match_init(struct node *node) {
    node->peers->settings_match = (struct settings_match){.differs_with = MEMBER_NONE};
    node->peers->settings_match.words = memory_allocate_zeroed(node->member_places, 1);
}

void settings_match_deinit(struct settings_match *match) {
    memory_release(match->words);
    buffer_deinit(&match->problem);
    buffer_deinit(&match->refusal);
    LIST_DEINIT(&match->removed);
    buffer_deinit(&match->map_told);
    first_placement_deinit(&match->first_placement);
    *match = (struct settings_match){0};
}

static void set_sentence(struct buffer *to, const char *before, struct bytes sentence) {
    buffer_clear(to);
    text_append(to, before);
    buffer_append(to, sentence);
    buffer_put_u8(to, 0);
}

struct bytes settings_match_problem(const struct node *node) {
    const struct buffer *problem = &node->peers->settings_match.problem;
    return problem->size == 0 ? (struct bytes){0} : bytes_of(problem->data, problem->size - 1);
}

const char *settings_match_refusal(const struct node *node) {
    const struct buffer *refusal = &node->peers->settings_match.refusal;
    return refusal->size == 0 ? NULL : (const char *)refusal->data;
}

/* This node counts for its own side. */
static void judge(struct node *node) {
    struct settings_match *match = &node->peers->settings_match;
    bool serves = match->differing == 0 || match->agreeing + 1 > match->differing;
    bool served = match->refusal.size == 0;
    if (serves && !served) {
        buffer_clear(&match->refusal);
        narrate(node, NOTE_WARNING, "serves again: it has the settings of most members");
    }
    if (serves)
        return;
    set_sentence(&match->refusal,
                 "this node has other settings than most members: ", settings_match_problem(node));
    if (served)
        narrate(node, NOTE_ERROR,
                "does not serve clients: no more members have its settings than have others");
}

/* One difference is told at a time, for as long as it lasts: the others are mostly the same one. */
static void set_problem(struct node *node, uint32_t member, struct bytes sentence) {
    struct settings_match *match = &node->peers->settings_match;
    bool is_known = match->is_detailed && match->differs_with != member;
    if (is_known || bytes_equal(settings_match_problem(node), sentence))
        return;
    match->differs_with = member;
    match->is_detailed = true;
    set_sentence(&match->problem, "", sentence);
    narrate_bytes(node, NOTE_ERROR, "finds other settings", sentence);
}

/* Until a member has told its settings, or when it cannot. */
static void tell_without_details(struct node *node, uint32_t member) {
    struct buffer line = {0};
    text_append_quoted(&line, node->members[member].name, NODE_NAME_MAX);
    text_append(&line, " has other settings than this node");
    set_sentence(&node->peers->settings_match.problem, "", buffer_bytes(&line));
    node->peers->settings_match.differs_with = member;
    buffer_deinit(&line);
}

static void choose_problem(struct node *node) {
    struct settings_match *match = &node->peers->settings_match;
    uint32_t with = match->differs_with;
    if (with != MEMBER_NONE && match->words[with] == WORD_DIFFERS)
        return;
    buffer_clear(&match->problem);
    match->differs_with = MEMBER_NONE;
    match->is_detailed = false;
    for (uint32_t i = 0; members_next(node, &i); i++) {
        if (match->words[i] == WORD_DIFFERS) {
            tell_without_details(node, i);
            return;
        }
    }
}

static void set_word(struct node *node, uint32_t member, enum word word) {
    struct settings_match *match = &node->peers->settings_match;
    if (match->words[member] == word)
        return;
    match->agreeing -= match->words[member] == WORD_AGREES;
    match->differing -= match->words[member] == WORD_DIFFERS;
    match->agreeing += word == WORD_AGREES;
    match->differing += word == WORD_DIFFERS;
    match->words[member] = (uint8_t)word;
    choose_problem(node);
    judge(node);
}

void settings_match_hears(struct node *node, uint32_t member, bool same) {
    set_word(node, member, same ? WORD_AGREES : WORD_DIFFERS);
}

void settings_match_know_removed(struct node *node, const uint64_t *ids, uint32_t count,
                                 struct bytes map) {
    struct settings_match *match = &node->peers->settings_match;
    buffer_clear(&match->map_told);
    buffer_append(&match->map_told, map);
    match->removed.count = 0;
    for (uint32_t i = 0; i < count; i++)
        *LIST_ADD(&match->removed) = ids[i];
}

bool settings_match_was_removed(const struct node *node, uint64_t id) {
    const struct settings_match *match = &node->peers->settings_match;
    uint32_t i = 0;
    while (i < match->removed.count && match->removed.items[i] != id)
        i++;
    return i < match->removed.count;
}

void settings_match_meets_unknown(struct node *node) {
    static const char WHY[] = "this node has lost the map of its cluster, and would find nothing: "
                              "start it with --join and the address of another node";
    /* A saved map wins over --join. */
    static const char OLD[] = "this node has an old map of its cluster, and cannot trust the one "
                              "of a peer. If that peer is of this cluster, start this node with an "
                              "empty directory, --join and the peer's address";
    struct settings_match *match = &node->peers->settings_match;
    if (members_count(node) > 1 || match->refusal.size > 0)
        return;
    const char *why = node->map > 1 || node->map_durable > 0 ? OLD : WHY;
    set_sentence(&match->refusal, why, (struct bytes){0});
    narrate(node, NOTE_ERROR, why);
}

void settings_match_add(struct node *node, uint32_t member) {
    struct settings_match *match = &node->peers->settings_match;
    match->words = memory_resize(match->words, member + 1);
    match->words[member] = WORD_NONE;
}

void settings_match_remove(struct node *node, uint32_t member) {
    set_word(node, member, WORD_NONE);
}

void settings_match_is_told(struct node *node, uint32_t member, struct bytes bytes) {
    struct layout layout;
    bool is_decoded = layout_decode(bytes, &layout);
    /* A founder of this very cluster has only missed the map that added this node. */
    if (is_decoded && node->map > 1 && layout_digest(&layout) == node->layout_digest) {
        member_health_expect(node, member,
                             (struct duration){2 * node->config.reconnect_after.nanoseconds +
                                               node->config.request_timeout.nanoseconds});
        layout_deinit(&layout);
        return;
    }
    settings_match_hears(node, member, false);
    if (!is_decoded)
        return;
    struct buffer line = {0};
    layout_tell_difference(&layout, node->members[member].name, &node->layout,
                           bytes_of_text("this node"), &line);
    if (line.size == 0) {
        text_append_quoted(&line, node->members[member].name, NODE_NAME_MAX);
        text_append(&line, " has other `keyspaces` in its file than this node");
    }
    set_problem(node, member, buffer_bytes(&line));
    buffer_deinit(&line);
    layout_deinit(&layout);
    judge(node);
}

void settings_match_check(const struct node *node) {
    const struct settings_match *match = &node->peers->settings_match;
    uint32_t agreeing = 0, differing = 0;
    for (uint32_t i = 0; members_next(node, &i); i++) {
        agreeing += match->words[i] == WORD_AGREES;
        differing += match->words[i] == WORD_DIFFERS;
    }
    CHECK(agreeing == match->agreeing && differing == match->differing);
    CHECK((differing > 0) == (match->problem.size > 0));
}
