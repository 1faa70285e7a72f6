/* Operations that are written out, and what a run must reach for its verdict to mean anything. */
#include "engine/base/text.h"
#include "harness/scenario/expected_reply.h"
#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_units.h"
#include "harness/scenario/scenario_words.h"
#include "harness/tables/figures.h"

#include <stdlib.h>

enum { VALUE_MIN = 16, MILLISECOND = 1000000 };

/* The one host that a text names; UINT32_MAX, and a problem, when it is not one of these. */
static uint32_t find_host(struct loader *loader, const char *key, const char *text, uint32_t first,
                          uint32_t end) {
    struct prng prng;
    uint32_t order[SCENARIO_NODES_MAX], found = UINT32_MAX;
    struct host_set set = {0};
    prng_init(&prng, 1, 1);
    name_set_shuffle(loader->scenario, &prng, order);
    bool named = name_set_resolve(loader->scenario, text, &prng, order, &set, NULL);
    for (uint32_t i = first; named && i < end; i++)
        found = host_set_has(&set, i) ? i : found;
    if (found == UINT32_MAX || host_set_count(&set) != 1)
        LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_UNDEFINED), key, "'%.80s' names no single %s", text,
                         first == 0 ? "node" : "client");
    return found;
}

const struct client_group *scenario_group_of(const struct scenario *scenario, uint32_t client) {
    const struct client_group *group = scenario->groups;
    while (client >= group->count)
        client -= group++->count;
    return group;
}

#define LISTED_ACTION(enumerator, word, ...) ", " #word
static const char LISTED_ACTIONS[] = CLIENT_ACTIONS(LISTED_ACTION);

static void load_key(struct loader *loader, const struct operation_file *file,
                     struct scenario_operation *to) {
    char *const *keys = file->keys;
    const struct client_group *group = scenario_group_of(loader->scenario, to->client);
    size_t prefix = strlen(group->key_prefix);
    uint32_t given = 0;
    for (uint32_t i = 0; i < ACTION_COUNT; i++) {
        if (keys[i] == NULL)
            continue;
        uint64_t number;
        given++;
        to->action = (enum client_action)i;
        if (strncmp(keys[i], group->key_prefix, prefix) != 0 ||
            !text_parse_u64(bytes_of_text(keys[i] + prefix), &number) || number >= group->keys)
            loader_refuse(loader, ACTION_WORDS[i],
                          "'%.80s' is none of the keys %s0 to %s%u of its client", keys[i],
                          group->key_prefix, group->key_prefix, group->keys - 1);
        else
            to->key = (uint32_t)number;
    }
    if (given != 1)
        loader_refuse(loader, "", "needs one of%s", LISTED_ACTIONS + 1);
}

void loader_ttl(struct loader *loader, const char *text, struct value_range *milliseconds) {
    struct value_range range = {0};
    loader_lifetime_range(loader, "ttl", text, &range);
    if (text != NULL && range.low < MILLISECOND)
        loader_refuse(loader, "ttl", "is below 1ms; leave it out for values that do not expire");
    *milliseconds = (struct value_range){range.low / MILLISECOND, range.high / MILLISECOND};
}

static void check_term(struct loader *loader, const char *key, const void *given,
                       enum client_action action, unsigned traits) {
    if (given != NULL && !action_is(action, traits))
        loader_refuse(loader, key, "does not go with %s", ACTION_WORDS[action]);
}

/* After the action is known. */
static void load_terms(struct loader *loader, const struct operation_file *file,
                       struct scenario_operation *to) {
    const struct client_group *group = scenario_group_of(loader->scenario, to->client);
    struct value_range ttl;
    loader_ttl(loader, file->ttl, &ttl);
    to->ttl = ttl.low;
    if (ttl.low != ttl.high)
        loader_refuse(loader, "ttl", "is a range; an operation takes one duration");
    check_term(loader, "ttl", file->ttl, to->action, ACTION_TTL);
    to->ttl_form = (enum ttl_form)loader_choice(loader, "ttl_form", file->ttl_form, TTL_FORM_WORDS,
                                                group->ttl_form);
    check_term(loader, "ttl_form", file->ttl_form, to->action, ACTION_TTL_FORM);
    to->expire_if = (enum expire_if)loader_choice(loader, "expire_if", file->expire_if,
                                                  EXPIRE_IF_WORDS, group->expire_if);
    check_term(loader, "expire_if", file->expire_if, to->action, ACTION_EXPIRE_IF);
    loader_number(loader, "by", file->by, 1, SCENARIO_BY_MAX, &to->by);
    check_term(loader, "by", file->by, to->action, ACTION_ADDS);
    to->reply = file->reply;
    if (file->reply != NULL && !expected_reply_is_valid(file->reply))
        loader_refuse(loader, "reply",
                      "'%.80s' is none of ok, no, nil, value, error, a code such as UNAVAILABLE, "
                      "a number, or a range such as 3..5",
                      file->reply);
}

bool scenario_has_updates(const struct scenario *scenario) {
    bool has = false;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        has |= scenario->groups[i].ttl.high != 0 || scenario->groups[i].stores_counters;
        for (uint32_t action = ACTION_FIRST_OF_TYPES; action < ACTION_COUNT; action++)
            has |= scenario->groups[i].mix[action] != 0;
    }
    for (uint32_t i = 0; i < scenario->operation_count && !has; i++)
        has = scenario->operations[i].action >= ACTION_FIRST_OF_TYPES ||
              scenario->operations[i].ttl != 0;
    return has;
}

bool scenario_has_conditional_writes(const struct scenario *scenario) {
    bool has = scenario->spelling != SPELLING_COMMANDS;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        for (uint32_t action = ACTION_FIRST_OF_TYPES; action < ACTION_COUNT; action++)
            has |= scenario->groups[i].mix[action] != 0 && action_is(action, ACTION_CONDITIONAL);
    }
    for (uint32_t i = 0; i < scenario->operation_count && !has; i++)
        has = action_is(scenario->operations[i].action, ACTION_CONDITIONAL);
    return has;
}

static void load_operation(struct loader *loader, const struct operation_file *file,
                           struct scenario_operation *to) {
    const struct scenario *scenario = loader->scenario;
    uint32_t nodes = scenario->cluster.node_count;
    uint64_t size = 0;
    to->node = SCENARIO_OWN_NODE;
    if ((file->at == NULL && file->when == NULL) || file->client == NULL) {
        loader_refuse(loader, "", "needs at and client, or when and client");
        return;
    }
    loader_duration(loader, "at", file->at, &to->at);
    loader_trigger(loader, file->when, &to->when);
    if (to->when.command != NULL)
        loader_refuse(loader, "when.command", "only a fault can wait for a command");
    uint32_t host =
        find_host(loader, "client", file->client, nodes, nodes + scenario_client_count(scenario));
    if (file->node != NULL && to->when.is_set && strcmp(file->node, "marked") == 0)
        to->node = SCENARIO_MARKED_NODE;
    else if (file->node != NULL)
        to->node = find_host(loader, "node", file->node, 0, nodes);
    loader_size(loader, "size", file->size, &size);
    if (file->size != NULL && (size < VALUE_MIN || size > scenario->cluster.node.value_bytes_max))
        loader_refuse(loader, "size", "is not from %d bytes to cluster.limits.value", VALUE_MIN);
    if (loader->failed)
        return;
    to->client = host - nodes;
    if (scenario_group_of(scenario, to->client)->distribution == KEYS_FRESH)
        loader_refuse(loader, "client", "draws its own operations, because its keys are fresh");
    else if (scenario_group_of(scenario, to->client)->draws)
        loader_refuse(loader, "client", "draws its own operations, because its group has `draws`");
    if (scenario_group_of(scenario, to->client)->preloads)
        loader_refuse(loader, "client", "draws its own operations, because it preloads");
    to->value_size = (uint32_t)size;
    load_key(loader, file, to);
    load_terms(loader, file, to);
}

static void load_reaches(struct loader *loader, const struct scenario_file *file) {
    struct scenario *scenario = loader->scenario;
    loader_enter(loader, "%s", "");
    if (file->reaches_count > SCENARIO_LIMITS_MAX) {
        loader_refuse(loader, "reaches", "has more than %d entries", SCENARIO_LIMITS_MAX);
        return;
    }
    for (uint32_t i = 0; i < file->reaches_count; i++) {
        const struct limit_file *from = &file->reaches[i];
        enum figure figure;
        loader_enter(loader, "reaches[%u]", i);
        if (from->figure == NULL || from->at_least == NULL || from->at_most != NULL ||
            from->clients != NULL)
            loader_refuse(loader, "", "needs figure and at_least, and nothing else");
        else if (!figure_find(from->figure, &figure))
            loader_refuse(loader, "figure", "there is no metric '%.80s'", from->figure);
        else
            scenario->reaches[scenario->reach_count++] = (struct figure_limit){
                .figure = from->figure,
                .has_least = true,
                .least = loader_bound(loader, "at_least", from->at_least, from->figure)};
    }
}

void scenario_load_operations(struct loader *loader, const struct scenario_file *file) {
    struct scenario *scenario = loader->scenario;
    load_reaches(loader, file);
    scenario->operations = calloc(file->operations_count + 1, sizeof *scenario->operations);
    CHECK(scenario->operations != NULL);
    scenario->operation_count = file->operations_count;
    for (uint32_t i = 0; i < scenario->group_count && file->operations_count > 0; i++) {
        loader_enter(loader, "clients[%u]", i);
        if (scenario->groups[i].reads_after && !scenario->groups[i].draws)
            loader_refuse(loader, "read_after",
                          "goes with operations that clients draw; here they "
                          "are written out");
    }
    for (uint32_t i = 0; i < file->operations_count && !loader->failed; i++) {
        loader_enter(loader, "operations[%u]", i);
        load_operation(loader, &file->operations[i], &scenario->operations[i]);
    }
}
