#include "engine/node/core/node_config.h"

#include "engine/base/text.h"
#include "engine/data/ring.h"
#include "engine/node/core/budget.h"
#include "engine/placement/key_places.h"

#define AS_NODE_ROW(...) SETTING_AS_ROW(node_config, __VA_ARGS__)
static const struct setting_row GENERAL[] = {GENERAL_SETTINGS(AS_NODE_ROW)};
static const struct setting_row TIMING[] = {TIMING_SETTINGS(AS_NODE_ROW)};
static const struct setting_row LIMITS[] = {LIMITS_SETTINGS(AS_NODE_ROW)};
const struct setting_table GENERAL_TABLE = SETTING_TABLE(GENERAL);
const struct setting_table TIMING_TABLE = SETTING_TABLE(TIMING);
const struct setting_table LIMITS_TABLE = SETTING_TABLE(LIMITS);

void node_config_default(struct node_config *config) {
    *config = (struct node_config){.store = store_config_default()};
    settings_reset(&GENERAL_TABLE, config);
    settings_reset(&TIMING_TABLE, config);
    settings_reset(&LIMITS_TABLE, config);
}

/* --- validation ------------------------------------------------------------------------------- */

static bool complain(struct buffer *problem, const char *sentence) {
    text_append(problem, sentence);
    return false;
}

/* "members[1]: member n2: the name is given twice" */
static bool complain_about_member(struct buffer *problem, const struct node_config *config,
                                  uint32_t index, const char *why) {
    text_append(problem, "members[");
    text_append_u64(problem, index);
    text_append(problem, "]: member ");
    text_append_quoted(problem, config->members[index].name, NODE_NAME_MAX);
    text_append(problem, ": ");
    return complain(problem, why);
}

static void tell_keyspace(struct buffer *problem, uint32_t index, const char *what) {
    text_append(problem, "keyspaces[");
    text_append_u64(problem, index);
    text_append(problem, "]");
    text_append(problem, what);
}

static struct bytes host_of(const struct member_config *member) {
    return member->host.size > 0 ? member->host : member->name;
}

/* In one data centre. */
static uint32_t count_hosts(const struct node_config *config, struct bytes centre) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < config->member_count; i++) {
        const struct member_config *member = &config->members[i];
        bool is_new = bytes_equal(member->datacentre, centre);
        for (uint32_t j = 0; j < i && is_new; j++)
            is_new = !bytes_equal(host_of(&config->members[j]), host_of(member));
        count += is_new;
    }
    return count;
}

/* Whether what was not read from a file keeps the bounds of its rows. */
static bool keeps_bounds(const struct setting_table *table, const void *config,
                         struct buffer *problem) {
    struct setting_problem found = {0};
    bool good = settings_are_valid(table, config, &found);
    if (!good) {
        complain(problem, found.key);
        text_append(problem, ": ");
        buffer_append(problem, buffer_bytes(&found.why));
    }
    buffer_deinit(&found.why);
    return good;
}

/* Whether the data centres of the keyspace have hosts enough. */
static bool centres_are_valid(const struct node_config *config, uint32_t index,
                              struct buffer *problem) {
    const struct centres *centres = &config->keyspaces[index].centres;
    for (uint32_t i = 0; i < centres->count; i++) {
        uint32_t hosts = count_hosts(config, centres->list[i].name);
        if (centres->list[i].n <= hosts)
            continue;
        tell_keyspace(problem, index, ".n: ");
        centres_complain(problem, &centres->list[i], hosts);
        return false;
    }
    return true;
}

static bool keyspaces_fit_together(const struct node_config *config, struct buffer *problem) {
    struct keyspace_config placed[NODE_KEYSPACES_MAX];
    uint32_t count = config->keyspace_count;
    if (key_places_count(config->keyspaces, count) > REPLICAS_MAX)
        return complain(problem, "keyspaces: " KEY_PLACES_TOO_MANY);
    memcpy(placed, config->keyspaces, count * sizeof *placed);
    key_places_found(placed, count);
    for (uint32_t i = 0; i < count; i++) {
        if (placed[i].key_class == KEYSPACE_CLASSES_MAX)
            return complain(problem, "keyspaces: together they may have at most 8 different n");
    }
    uint32_t odd = key_places_find_unnested(placed, count);
    if (odd == count || config->protocol_newest == 0 ||
        config->protocol_newest >= PROTOCOL_DEFAULTS)
        return true;
    tell_keyspace(problem, odd, ".");
    return complain(problem, CENTRES_DO_NOT_NEST);
}

/* Whether its keys would lie where they do without it. */
static bool can_be_left_out(const struct node_config *config,
                            const struct keyspace_config *keyspace) {
    bool can = keyspace->prefix.size > 0 && keyspace->database == SCOPE_ALL_DATABASES;
    for (uint32_t i = 0; i < config->keyspace_count; i++) {
        const struct keyspace_config *other = &config->keyspaces[i];
        can &= !bytes_start_with(keyspace->prefix, other->prefix) ||
               (other->n == keyspace->n && centres_equal(&other->centres, &keyspace->centres));
    }
    return can;
}

static bool keyspaces_are_valid(const struct node_config *config, struct buffer *problem) {
    bool has_default = false;
    if (config->keyspace_count < 1 || config->keyspace_count > NODE_KEYSPACES_MAX)
        return complain(problem, "keyspaces: there must be from 1 to 32");
    for (uint32_t i = 0; i < config->keyspace_count; i++) {
        const struct keyspace_config *keyspace = &config->keyspaces[i];
        has_default = has_default || keyspace_is_default(keyspace);
        if (!keeps_bounds(&KEYSPACE_TABLE, keyspace, problem) ||
            !centres_are_valid(config, i, problem))
            return false;
        if (keyspace->new_clusters_only && !can_be_left_out(config, keyspace)) {
            tell_keyspace(problem, i,
                          ": new_clusters_only needs a prefix, and the same n as the keyspaces "
                          "that enclose it. It cannot have a database");
            return false;
        }
        for (uint32_t j = 0; j < i; j++) {
            if (keyspace_compare(&config->keyspaces[j], keyspace) == 0)
                return complain(problem, "keyspaces: two have the same prefix");
        }
    }
    if (!has_default)
        return complain(problem, "keyspaces: one must have the empty prefix, for all other keys");
    return keyspaces_fit_together(config, problem);
}

/* A host stands in one place: copies could not be spread over places that burn together. */
static bool host_is_torn(const struct member_config *left, const struct member_config *right) {
    return bytes_equal(host_of(left), host_of(right)) &&
           !(bytes_equal(left->rack, right->rack) &&
             bytes_equal(left->datacentre, right->datacentre));
}

static bool members_are_valid(const struct node_config *config, struct buffer *problem) {
    bool found_self = false;
    if (config->member_count < 1 || config->member_count > RING_MEMBERS_MAX)
        return complain(problem, "members: there must be from 1 to 1024");
    for (uint32_t i = 0; i < config->member_count; i++) {
        const struct member_config *member = &config->members[i];
        if (member->name.size < 1 || member->name.size > NODE_NAME_MAX)
            return complain_about_member(problem, config, i, "a name has from 1 to 63 characters");
        if (member->weight < 1 || member->weight > RING_WEIGHT_MAX)
            return complain_about_member(problem, config, i, "weight must be from 1 to 64");
        if (config->member_count > 1 && member->address.size == 0)
            return complain_about_member(problem, config, i, "it needs an address");
        found_self = found_self || bytes_equal(member->name, config->name);
        for (uint32_t j = 0; j < i; j++) {
            if (bytes_equal(config->members[j].name, member->name))
                return complain_about_member(problem, config, i, "the name is given twice");
            if (host_is_torn(&config->members[j], member))
                return complain_about_member(
                    problem, config, i, "another one on its host has another rack or data centre");
        }
    }
    if (found_self)
        return true;
    text_append(problem, "node: ");
    text_append_quoted(problem, config->name, NODE_NAME_MAX);
    return complain(problem, " is not among the members");
}

/* Each quarter of the memory holds the greatest thing that comes into it. */
static bool memory_is_enough(const struct node_config *config, struct buffer *problem) {
    uint64_t part = config->memory_bytes_max / BUDGET_PARTS;
    if (4 * config->value_bytes_max > part)
        return complain(problem, "limits.memory: must be at least 16 times limits.value, for a "
                                 "request may have four such values and a quarter of the memory");
    if (config->client_output_bytes_max > part || config->peer_output_bytes_max > part)
        return complain(problem, "limits.client_output: neither this nor limits.peer_output may be "
                                 "more than a quarter of limits.memory");
    if ((uint64_t)config->clients_max * BUDGET_CLIENT_BYTES > part)
        return complain(problem, "limits.clients: each client needs 1 KiB of a quarter of "
                                 "limits.memory");
    return true;
}

bool node_config_is_valid(const struct node_config *config, struct buffer *problem) {
    if (config->cluster.size == 0 || config->cluster.size > 255)
        return complain(problem, "cluster: a name has from 1 to 255 characters");
    return user_configs_are_valid(config, problem) && members_are_valid(config, problem) &&
           keyspaces_are_valid(config, problem) && keeps_bounds(&GENERAL_TABLE, config, problem) &&
           keeps_bounds(&TIMING_TABLE, config, problem) &&
           keeps_bounds(&LIMITS_TABLE, config, problem) && memory_is_enough(config, problem);
}
