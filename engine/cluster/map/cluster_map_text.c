#include "engine/cluster/map/cluster_map_text.h"

#include "engine/base/text.h"

static void append_figure(struct buffer *to, const char *what, uint32_t figure) {
    text_append(to, what);
    text_append_u64(to, figure);
}

static void append_quorum(struct buffer *to, const char *what, uint32_t figure,
                          enum quorum_place place) {
    text_append(to, what);
    if (place == QUORUM_ANYWHERE)
        text_append_u64(to, figure);
    else
        text_append(to, place == QUORUM_LOCAL ? "local" : "each");
}

void map_describe_keyspace(const struct keyspace_config *keyspace, struct buffer *to) {
    text_append_quoted(to, keyspace->name, MAP_TEXT_MAX);
    text_append(to, ": n ");
    if (keyspace->centres.count > 0)
        centres_append(to, &keyspace->centres);
    else
        text_append_u64(to, keyspace->n);
    append_quorum(to, ", r ", keyspace->r, keyspace->r_place);
    append_quorum(to, ", w ", keyspace->w, keyspace->w_place);
    if (!keyspace->dw_is_w)
        append_figure(to, ", dw ", keyspace->dw);
    if (keyspace->pr > 0)
        append_figure(to, ", pr ", keyspace->pr);
    if (keyspace->pw > 0)
        append_figure(to, ", pw ", keyspace->pw);
    text_append(to, keyspace->sloppy ? "" : ", not sloppy");
    text_append(to, keyspace->strict ? ", strict" : "");
    text_append(to, keyspace->siblings == KEYSPACE_ERROR ? ", siblings are errors" : "");
    for (uint32_t i = 0; i < KEYSPACE_ADDED; i++) {
        const struct setting_row *row = keyspace_added_row(i);
        if (!keyspace_sets_added(keyspace, i))
            continue;
        text_append(to, ", ");
        text_append(to, row->key);
        text_append(to, " ");
        setting_append_value(to, row, keyspace);
    }
}

static void append_part(struct buffer *to, const char *what, struct bytes value) {
    if (value.size == 0)
        return;
    text_append(to, what);
    text_append_quoted(to, value, MAP_TEXT_MAX);
}

void map_describe_place(const struct map_member *member, struct buffer *to) {
    append_part(to, ", host ", member->host);
    append_part(to, ", rack ", member->rack);
    append_part(to, ", data centre ", member->datacentre);
}

static void append_newcomer(struct buffer *to, const struct map_member *member) {
    append_part(to, "", member->name);
    append_part(to, ": peers at ", member->address);
    append_part(to, ", clients at ", member->client_address);
    text_append(to, ", weight ");
    text_append_u64(to, member->weight);
    map_describe_place(member, to);
}

void map_describe_change(const struct map_change *change, struct buffer *to) {
    static const char *const VERBS[] = {[MAP_ADD] = "add ",         [MAP_REMOVE] = "remove ",
                                        [MAP_REPLACE] = "replace ", [MAP_WEIGHT] = "weight of ",
                                        [MAP_PLACE] = "place of ",  [MAP_KEYSPACE] = "keyspace ",
                                        [MAP_GIVE_UP] = "give up "};
    text_append(to, VERBS[change->kind]);
    if (change->kind == MAP_KEYSPACE) {
        map_describe_keyspace(&change->keyspace, to);
    } else if (change->kind != MAP_ADD) {
        append_part(to, "", change->name);
    }
    if (change->kind == MAP_REPLACE)
        text_append(to, " by ");
    if (change->kind == MAP_ADD || change->kind == MAP_REPLACE)
        append_newcomer(to, &change->member);
    if (change->kind == MAP_PLACE)
        map_describe_place(&change->member, to);
    if (change->kind == MAP_WEIGHT) {
        text_append(to, ": ");
        text_append_u64(to, change->member.weight);
    }
}
