#include "engine/node/peers/settings_drift.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/node/core/core.h"
#include "engine/node/core/setting_list.h"
#include "engine/node/peers/peers.h"

enum { NAMES_SHOWN_MAX = 8 };
static const char OTHER_SECRET[] = " (not the same)";

/* --- telling and hearing ---------------------------------------------------------------------- */

void settings_drift_configure(struct node *node, struct bytes own) {
    buffer_clear(&node->peers->drift.own);
    buffer_append(&node->peers->drift.own, own);
    node->peers->drift.configured_size = own.size;
    settings_drift_renew(node);
}

void settings_drift_renew(struct node *node) {
    struct settings_drift *drift = &node->peers->drift;
    drift->own.size = drift->configured_size;
    if (drift->own.size > 0 && node->config.omits_scripts && node->peers->protocol.founded != 0)
        setting_list_add(&drift->own, "scripts",
                         bytes_of_text(node->config.runs_scripts ? "true" : "false"));
    for (uint32_t member = 0; members_next(node, &member); member++)
        node->peers->members[member]->settings.told_on = (struct link_id){0};
}

void settings_drift_deinit(struct settings_drift *drift) {
    buffer_deinit(&drift->own);
    for (uint32_t i = 0; i < DRIFT_JOINERS_MAX; i++) {
        buffer_deinit(&drift->joiners[i].name);
        buffer_deinit(&drift->joiners[i].lines);
    }
}

static struct bytes own_list(const struct node *node) {
    return buffer_bytes(&node->peers->drift.own);
}

void settings_drift_tell(struct node *node) {
    struct peer_message message = {.kind = PEER_SETTINGS, .payload = own_list(node)};
    if (message.payload.size == 0)
        return;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct peer *peer = node->peers->members[member];
        if (peer->dialled != NULL && peer->dialled->id.value != peer->settings.told_on.value &&
            peer_send(node, member, &message))
            peer->settings.told_on = peer->dialled->id;
    }
}

bool settings_drift_hear(struct node *node, uint32_t member, struct link_id link,
                         struct bytes list) {
    if (!setting_list_is_valid(list))
        return false;
    struct member_settings *settings = &node->peers->members[member]->settings;
    settings->heard_on = link;
    buffer_clear(&settings->list);
    buffer_append(&settings->list, list);
    return true;
}

/* --- comparing -------------------------------------------------------------------------------- */

/* Empty when it is not known. */
static struct bytes list_of(const struct node *node, uint32_t member) {
    const struct peer *peer = node->peers->members[member];
    if (is_self(node, member))
        return own_list(node);
    if (peer->accepted == NULL || peer->accepted->id.value != peer->settings.heard_on.value)
        return (struct bytes){0};
    return buffer_bytes(&peer->settings.list);
}

static bool is_of_keyspace(const struct listed_setting *setting) {
    return bytes_start_with(setting->name, bytes_of_text(SETTING_LIST_KEYSPACES));
}

/* From its first change on, the map decides about keyspaces, whatever the files say. */
static bool member_differs(const struct node *node, uint32_t member,
                           const struct listed_setting *own) {
    struct bytes list = list_of(node, member);
    struct listed_setting other;
    return (node->map <= 1 || !is_of_keyspace(own)) && !bytes_equal(list, own_list(node)) &&
           setting_list_find(list, own->name, &other) && !listed_settings_are_equal(own, &other);
}

bool settings_drift_next(const struct node *node, uint32_t member, size_t *position,
                         struct bytes *name) {
    struct reader from = reader_of(own_list(node));
    (void)reader_take(&from, *position);
    for (struct listed_setting own; setting_list_next(&from, &own);) {
        if (!member_differs(node, member, &own))
            continue;
        *position = own_list(node).size - from.left;
        *name = own.name;
        return true;
    }
    return false;
}

static bool next_of_any(const struct node *node, struct reader *from, struct listed_setting *own) {
    while (setting_list_next(from, own)) {
        for (uint32_t member = 0; members_next(node, &member); member++) {
            if (member_differs(node, member, own))
                return true;
        }
    }
    return false;
}

void settings_drift_append_names(const struct node *node, struct buffer *to) {
    struct reader from = reader_of(own_list(node));
    struct listed_setting own;
    for (uint32_t count = 0; next_of_any(node, &from, &own); count++) {
        text_append(to, count > 0 ? "," : "");
        buffer_append(to, own.name);
    }
}

/* --- for people ------------------------------------------------------------------------------- */

struct holder {
    struct bytes name;
    struct listed_setting setting;
    bool is_named;
};

struct holders {
    struct holder *items;
    uint32_t count, capacity;
};

/* In the order of their names. */
static struct holders find_holders(const struct node *node, struct bytes setting) {
    struct holders holders = {0};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct holder one = {.name = node->members[member].name};
        if (!setting_list_find(list_of(node, member), setting, &one.setting))
            continue;
        uint32_t at = holders.count;
        *LIST_ADD(&holders) = one;
        for (; at > 0 && bytes_compare(holders.items[at - 1].name, one.name) > 0; at--)
            holders.items[at] = holders.items[at - 1];
        holders.items[at] = one;
    }
    return holders;
}

/* "cluster on n1, n2": those from `first` on that have its value. */
static void append_group(struct buffer *to, struct holders holders, uint32_t first) {
    const struct listed_setting *setting = &holders.items[first].setting;
    bool looks_alike = false;
    for (uint32_t i = 0; i < first; i++)
        looks_alike |= bytes_equal(holders.items[i].setting.value, setting->value);
    buffer_append(to, setting->value);
    text_append(to, looks_alike ? OTHER_SECRET : "");
    uint32_t count = 0;
    for (uint32_t i = first; i < holders.count; i++) {
        struct holder *one = &holders.items[i];
        if (one->is_named || !listed_settings_are_equal(setting, &one->setting))
            continue;
        one->is_named = true;
        if (count++ >= NAMES_SHOWN_MAX)
            continue;
        text_append(to, count == 1 ? " on " : ", ");
        text_append_quoted(to, one->name, MAP_NAME_MAX);
    }
    if (count > NAMES_SHOWN_MAX) {
        text_append(to, " and ");
        text_append_u64(to, count - NAMES_SHOWN_MAX);
        text_append(to, " more");
    }
}

static void append_groups(struct buffer *to, struct holders holders) {
    for (uint32_t i = 0; i < holders.count; i++) {
        if (holders.items[i].is_named)
            continue;
        text_append(to, i == 0 ? ": " : "; ");
        append_group(to, holders, i);
    }
    text_append(to, "\n");
}

void settings_drift_explain(const struct node *node, struct buffer *lines) {
    struct reader from = reader_of(own_list(node));
    for (struct listed_setting own; next_of_any(node, &from, &own);) {
        struct holders holders = find_holders(node, own.name);
        text_append(lines, "members differ in ");
        buffer_append(lines, own.name);
        append_groups(lines, holders);
        LIST_DEINIT(&holders);
    }
    for (uint32_t i = 0; i < DRIFT_JOINERS_MAX; i++) {
        const struct joiner_settings *joiner = &node->peers->drift.joiners[i];
        if (instant_before(node->now, joiner->until))
            buffer_append(lines, buffer_bytes(&joiner->lines));
    }
}

/* --- nodes that wait to join ------------------------------------------------------------------ */

/* Its own place, or else that of the one which was heard longest ago. */
static struct joiner_settings *place_of_joiner(struct node *node, struct bytes name) {
    struct joiner_settings *joiners = node->peers->drift.joiners, *oldest = joiners;
    for (uint32_t i = 0; i < DRIFT_JOINERS_MAX; i++) {
        if (bytes_equal(buffer_bytes(&joiners[i].name), name))
            return &joiners[i];
        if (instant_before(joiners[i].until, oldest->until))
            oldest = &joiners[i];
    }
    buffer_clear(&oldest->name);
    buffer_append(&oldest->name, name);
    return oldest;
}

void settings_drift_meet_joiner(struct node *node, struct bytes name, struct bytes list,
                                struct buffer *lines) {
    struct joiner_settings *joiner = place_of_joiner(node, name);
    joiner->until = instant_after(node->now, duration_of_seconds(DRIFT_JOINER_SECONDS));
    buffer_clear(&joiner->lines);
    struct reader from = reader_of(own_list(node));
    for (struct listed_setting own, other; setting_list_next(&from, &own);) {
        if (is_of_keyspace(&own) || !setting_list_find(list, own.name, &other) ||
            listed_settings_are_equal(&own, &other))
            continue;
        struct holder both[] = {{node->config.name, own, false}, {name, other, false}};
        text_append_quoted(&joiner->lines, name, MAP_NAME_MAX);
        text_append(&joiner->lines, " would differ in ");
        buffer_append(&joiner->lines, own.name);
        append_groups(&joiner->lines, (struct holders){both, 2, 2});
    }
    buffer_append(lines, buffer_bytes(&joiner->lines));
}
