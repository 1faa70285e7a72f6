#include "engine/base/decimal.h"
#include "engine/base/text.h"
#include "harness/scenario/choices/scenario_shares.h"
#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_names.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/scenario/scenario_units.h"
#include "harness/scenario/scenario_words.h"
#include "server/text/quoting.h"

#include <stdio.h>

enum { RETRIES_MAX = 100, RATE_MAX = 1000000, VALUE_MIN = 16 };
enum { VALUE_DEFAULT = 100 };

/* "100", "0.5" or "1/10" operations a second, of the whole group; kept as operations of one client
 * in 1,000 seconds. */
static uint64_t load_rate(struct loader *loader, const char *key, const char *text,
                          uint32_t count) {
    struct fraction rate;
    if (text == NULL)
        return 0;
    if (!fraction_parse(bytes_of_text(text), &rate) || rate.part == 0 ||
        rate.part / rate.whole > RATE_MAX || rate.part > UINT64_MAX / 1000) {
        loader_refuse(
            loader, key,
            "'%.80s' is not operations a second, up to %d: write for instance 100, 0.5 or 1/10",
            text, RATE_MAX);
        return 0;
    }
    uint64_t millis = rate.part * 1000 / rate.whole / count;
    if (millis == 0)
        loader_refuse(loader, key, "is below one operation of each client in 1,000 seconds");
    return millis;
}

static void load_ramp(struct loader *loader, const struct client_file *file,
                      struct client_group *group) {
    group->ramp_millis = load_rate(loader, "ramp_to", file->ramp_to, group->count);
    if (file->ramp_to != NULL &&
        (file->rate == NULL || group->gaps == GAPS_EVEN || group->preloads))
        loader_refuse(loader, "ramp_to", "needs a rate with random gaps");
}

static void load_mix(struct loader *loader, const struct mix_file *file,
                     struct client_group *group) {
#define MIX_NAME(enumerator, word, ...) "mix." #word,
    static const char *const NAMES[ACTION_COUNT] = {CLIENT_ACTIONS(MIX_NAME)};
    if (file == NULL) {
        group->mix[ACTION_READ] = 1;
        group->mix[ACTION_PUT] = 1;
        return;
    }
    const char *weights[ACTION_COUNT];
    memcpy(weights, file->weights, sizeof weights);
    uint32_t sum = 0, wrong;
    const char *why = shares_parse_weights(weights, ACTION_COUNT, group->mix, &wrong);
    if (why != NULL)
        loader_refuse(loader, NAMES[wrong], "'%.80s' %s", weights[wrong], why);
    for (uint32_t i = 0; i < ACTION_COUNT; i++)
        sum += group->mix[i];
    if (sum == 0)
        loader_refuse(loader, "mix", "every weight is 0");
}

static void load_request(struct loader *loader, const struct request_file *file,
                         struct client_group *group) {
    if (file == NULL)
        return;
    loader_byte(loader, "request.r", file->r, 1, NODE_REPLICAS_MAX, &group->r);
    loader_byte(loader, "request.w", file->w, 1, NODE_REPLICAS_MAX, &group->w);
    loader_byte(loader, "request.dw", file->dw, 0, NODE_REPLICAS_MAX, &group->dw);
    loader_byte(loader, "request.pr", file->pr, 0, NODE_REPLICAS_MAX, &group->pr);
    loader_byte(loader, "request.pw", file->pw, 0, NODE_REPLICAS_MAX, &group->pw);
}

static void load_sizes(struct loader *loader, const struct client_file *file,
                       struct client_group *group) {
    loader_size_range(loader, "value_size", file->value_size, &group->value_size);
    if (group->value_size.low < VALUE_MIN)
        loader_refuse(loader, "value_size", "is below %d bytes: a value carries its id", VALUE_MIN);
    if (group->value_size.high > loader->scenario->cluster.node.value_bytes_max)
        loader_refuse(loader, "value_size", "is above cluster.limits.value");
    unsigned values = loader_choice(loader, "values", file->values, VALUE_WORDS, VALUES_REPEATING);
    group->has_random_values = values == VALUES_RANDOM;
    group->stores_counters = values == VALUES_COUNTERS;
    loader_number(loader, "keys", file->keys, 1, SCENARIO_KEYS_MAX, &group->keys);
    const char *fault = scenario_fault_of_key_prefix(bytes_of_text(group->key_prefix));
    if (fault != NULL)
        loader_refuse(loader, "key_prefix", "%s", fault);
}

static void load_when(struct loader *loader, const struct client_file *file,
                      struct client_group *group) {
    loader_duration(loader, "start", file->start, &group->start);
    loader_duration(loader, "stop", file->stop, &group->stop);
    if (group->stop.nanoseconds != 0 && group->stop.nanoseconds <= group->start.nanoseconds)
        loader_refuse(loader, "stop", "does not lie after start");
    /* The final inspection takes a write that comes after it for lost. */
    if (group->stop.nanoseconds > loader->scenario->duration.nanoseconds)
        group->stop.nanoseconds = 0;
    loader_duration(loader, "timeout", file->timeout, &group->timeout);
    if (group->timeout.nanoseconds == 0)
        loader_refuse(loader, "timeout", "is 0");
    group->rate_millis = load_rate(loader, "rate", file->rate, group->count);
    loader_distribution(loader, "think_time", file->think_time, &group->think_time);
    if (file->rate != NULL && file->think_time != NULL)
        loader_refuse(loader, "think_time", "goes with a closed loop; there is a rate");
    loader_duration(loader, "after_changes", file->after_changes, &group->after_changes);
    if (file->rate != NULL && file->after_changes != NULL)
        loader_refuse(loader, "after_changes", "goes with a closed loop; there is a rate");
    group->gaps =
        (enum gap_choice)loader_choice(loader, "gaps", file->gaps, GAP_WORDS, GAPS_RANDOM);
    if (file->rate == NULL && file->gaps != NULL)
        loader_refuse(loader, "gaps", "goes with a rate; in a closed loop there is think_time");
}

/* After the count and `draws`. */
static void load_in_flight(struct loader *loader, const struct client_file *file,
                           struct client_group *group) {
    bool is_listed = loader->scenario->file->operations_count > 0 && !group->draws;
    uint32_t most = SCENARIO_POOL_MAX / group->count, in_flight = 0;
    loader_number(loader, "in_flight", file->in_flight, 1, SCENARIO_POOL_MAX, &in_flight);
    if (in_flight > most)
        loader_refuse(loader, "in_flight", "times count is above %d", SCENARIO_POOL_MAX);
    if (in_flight != 0 && file->rate == NULL && !is_listed)
        loader_refuse(loader, "in_flight", "goes with a rate; in a closed loop raise count");
    group->pool_size = in_flight == 0 && file->rate != NULL && !is_listed ? most : in_flight;
}

static void add_datacentre(struct client_group *group, const char *name) {
    for (uint32_t i = 0; i < group->datacentre_count; i++) {
        if (strcmp(group->datacentres[i], name) == 0)
            return;
    }
    if (name[0] != 0 && group->datacentre_count < SCENARIO_CLIENTS_MAX)
        group->datacentres[group->datacentre_count++] = name;
}

/* Before the count. A group that names no data centre has clients in those of all its nodes. */
static void load_datacentre(struct loader *loader, const struct client_file *file,
                            struct client_group *group) {
    const struct scenario_cluster *cluster = &loader->scenario->cluster;
    const char *name = file->datacentre;
    struct host_set nodes = loader_hosts(loader, "nodes", name == NULL ? group->nodes : "all");
    group->datacentres = scenario_keep(loader->scenario, cluster->node_count, sizeof name);
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        const char *datacentre = cluster->nodes[i].datacentre;
        if (host_set_has(&nodes, i) && (name == NULL || strcmp(datacentre, name) == 0))
            add_datacentre(group, datacentre);
    }
    if (name != NULL && group->datacentre_count == 0)
        LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_UNDEFINED), "datacentre",
                         "no node stands in this data centre");
    if (group->datacentre_count > 1 && file->program == NULL)
        group->count = group->datacentre_count;
}

/* After the mix. */
static void load_read_after(struct loader *loader, const struct client_file *file,
                            struct client_group *group) {
    group->reads_after = file->read_after != NULL;
    loader_distribution(loader, "read_after", file->read_after, &group->read_after);
    uint32_t writes = 0;
    for (enum client_action action = 0; action < ACTION_COUNT; action++)
        writes += action_is(action, ACTION_WRITES) ? group->mix[action] : 0;
    if (group->reads_after && writes == 0)
        loader_refuse(loader, "read_after", "follows a write, and the mix has none");
}

/* Last, because it changes defaults: it goes on until each key is written. */
static void load_preload(struct loader *loader, const struct client_file *file,
                         struct client_group *group) {
    group->preloads = file->preload != NULL && *file->preload;
    if (!group->preloads)
        return;
    if (file->in_flight != NULL || file->distribution != NULL || file->mix != NULL)
        loader_refuse(
            loader, "preload",
            "is one SET of each key, in order: it takes no in_flight, distribution or mix");
    memset(group->mix, 0, sizeof group->mix);
    group->mix[ACTION_SET] = 1;
    group->retries = file->retries != NULL ? group->retries : RETRIES_MAX;
    if (file->think_time == NULL)
        group->think_time.low = 0;
}

/* After the rest of the group. */
static uint32_t load_keys_per_command(struct loader *loader, const char *key, const uint32_t *given,
                                      const struct client_group *group, enum client_action action) {
    uint32_t count = 1;
    loader_number(loader, key, given, 1, SCENARIO_COMMAND_KEYS_MAX, &count);
    if (count == 1)
        return count;
    if (count > group->keys)
        loader_refuse(loader, key, "is above the group's %u keys", group->keys);
    if (group->preloads || group->application != APPLICATION_NONE || group->is_pipelined ||
        group->discovery == DISCOVERY_CLUSTER || loader->scenario->spelling != SPELLING_COMMANDS)
        loader_refuse(
            loader, key,
            "does not go with preload, application, pipelined, spelling or discovery: cluster");
    if (action == ACTION_SET && group->ttl.high != 0)
        loader_refuse(loader, key, "does not go with ttl, because MSET takes none");
    if (group->mix[action] == 0 && !group->reads_after &&
        loader->scenario->file->operations_count == 0)
        append_format(&loader->scenario->warnings, "%s.%s: has no effect without `%s` in the mix\n",
                      loader->base, key, ACTION_WORDS[action]);
    return count;
}

/* Groups without a name are called client, client_b, client_c, ... */
static void load_group(struct loader *loader, const struct client_file *file,
                       uint32_t unnamed_before, struct client_group *group) {
    char unnamed[16];
    const char *name = file->name != NULL ? file->name : unnamed;
    snprintf(unnamed, sizeof unnamed, unnamed_before == 0 ? "client" : "client_%c",
             (char)('a' + unnamed_before));
    if (strlen(name) == 0 || strlen(name) > SCENARIO_NAME_MAX - 4 ||
        name[strspn(name, "abcdefghijklmnopqrstuvwxyz_-")] != 0)
        loader_refuse(loader, "name", "is not 1 to %d lower-case letters", SCENARIO_NAME_MAX - 4);
    else
        snprintf(group->name, sizeof group->name, "%s", name);
    group->count = 1;
    group->nodes = file->nodes != NULL ? file->nodes : "all";
    group->key_prefix = file->key_prefix != NULL ? file->key_prefix : "k";
    group->keys = SCENARIO_KEYS_DEFAULT;
    group->value_size = (struct value_range){VALUE_DEFAULT, VALUE_DEFAULT};
    group->half_closes = file->half_close != NULL && *file->half_close;
    group->is_pipelined = file->pipelined != NULL && *file->pipelined;
    group->failover = file->failover == NULL || *file->failover;
    group->timeout.nanoseconds = loader->scenario->cluster.node.request_timeout.nanoseconds * 2;
    group->think_time = (struct distribution){.kind = DISTRIBUTION_CONSTANT, .low = 10000000};
    load_datacentre(loader, file, group);
    loader_number(loader, "count", file->count, 1, SCENARIO_CLIENTS_MAX, &group->count);
    uint32_t database = 0;
    loader_number(loader, "database", file->database, 0, DATABASES_MAX - 1, &database);
    group->database = (uint8_t)database;
    loader_number(loader, "retries", file->retries, 0, RETRIES_MAX, &group->retries);
    group->choice = (enum node_choice)loader_choice(loader, "node", file->node, NODE_CHOICE_WORDS,
                                                    CHOICE_STICKY);
    group->discovery = (enum discovery_habit)loader_choice(loader, "discovery", file->discovery,
                                                           DISCOVERY_WORDS, DISCOVERY_NONE);
    group->distribution = (enum key_distribution)loader_choice(
        loader, "distribution", file->distribution, KEY_DISTRIBUTION_WORDS, KEYS_UNIFORM);
    group->context = (enum context_policy)loader_choice(loader, "context", file->context,
                                                        CONTEXT_WORDS, CONTEXT_FRESH);
    group->draws = group->distribution == KEYS_FRESH || (file->draws != NULL && *file->draws);
    if (file->draws != NULL && loader->scenario->file->operations_count == 0)
        append_format(&loader->scenario->warnings, "%s.draws: has no effect without `operations`\n",
                      loader->base);
    load_when(loader, file, group);
    load_in_flight(loader, file, group);
    load_sizes(loader, file, group);
    loader_ttl(loader, file->ttl, &group->ttl);
    group->ttl_form =
        (enum ttl_form)loader_choice(loader, "ttl_form", file->ttl_form, TTL_FORM_WORDS, TTL_PX);
    group->expire_if = (enum expire_if)loader_choice(loader, "expire_if", file->expire_if,
                                                     EXPIRE_IF_WORDS, EXPIRE_ALWAYS);
    load_mix(loader, file->mix, group);
    scenario_load_application(loader, file, group);
    load_read_after(loader, file, group);
    load_request(loader, file->request, group);
    load_preload(loader, file, group);
    load_ramp(loader, file, group);
    group->keys_per_get =
        load_keys_per_command(loader, "keys_per_get", file->keys_per_get, group, ACTION_GET);
    group->keys_per_set =
        load_keys_per_command(loader, "keys_per_set", file->keys_per_set, group, ACTION_SET);
    scenario_load_stored(loader, file, group);
    scenario_load_program(loader, file, group);
}

static void check_databases(struct loader *loader) {
    const struct scenario_cluster *cluster = &loader->scenario->cluster;
    for (uint32_t i = 1; i < cluster->node.keyspace_count && !loader->failed; i++) {
        enum scope_database database = cluster->keyspaces[i].database;
        loader_enter(loader, "cluster.keyspaces[%u]", i - 1);
        if (database >= SCOPE_DATABASE_0 + cluster->node.databases)
            loader_refuse(loader, "database", "is not offered: raise cluster.databases");
    }
}

/* More replicas than there are: such requests would be refused. */
static void check_requests(struct loader *loader) {
    const struct scenario *scenario = loader->scenario;
    const struct scenario_cluster *cluster = &scenario->cluster;
    check_databases(loader);
    for (uint32_t i = 0; i < scenario->group_count && !loader->failed; i++) {
        const struct client_group *group = &scenario->groups[i];
        uint32_t replicas =
            scenario_replicas_of(cluster, scenario_keyspace_at(cluster, scenario_scope_of(group)));
        loader_enter(loader, "clients[%u]", i);
        if (group->database >= cluster->node.databases)
            loader_refuse(loader, "database", "is not offered: raise cluster.databases");
        loader_enter(loader, "clients[%u].request", i);
        if (group->r > replicas || group->w > replicas || group->dw > replicas ||
            group->pr > replicas || group->pw > replicas)
            loader_refuse(loader, "", "asks for more replicas than the %u of its keys", replicas);
    }
}

/* Groups must not share a name, nor look like a node's. */
static void check_names(struct loader *loader) {
    const struct scenario *scenario = loader->scenario;
    static const char *const TAKEN[] = {"all", "rest", "random", "clients", "inspector", "harness"};
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        loader_enter(loader, "clients[%u]", i);
        for (size_t j = 0; j < sizeof TAKEN / sizeof TAKEN[0]; j++) {
            if (strcmp(TAKEN[j], scenario->groups[i].name) == 0)
                loader_refuse(loader, "name", "'%s' has a meaning of its own", TAKEN[j]);
        }
        if (strcmp(scenario->groups[i].name, "n") == 0)
            loader_refuse(loader, "name", "'n' is what nodes are called");
        for (uint32_t j = 0; j < i; j++) {
            if (strcmp(scenario->groups[i].name, scenario->groups[j].name) == 0)
                loader_refuse(loader, "name", "'%s' is taken by another group",
                              scenario->groups[i].name);
        }
    }
}

/* Sets of nodes may name nodes only. */
static void check_nodes(struct loader *loader) {
    struct scenario *scenario = loader->scenario;
    for (uint32_t i = 0; i < scenario->group_count && !loader->failed; i++) {
        loader_enter(loader, "clients[%u]", i);
        loader_name_set(loader, "nodes", scenario->groups[i].nodes);
        if (name_set_has_term(scenario->groups[i].nodes, "rest"))
            loader_refuse(loader, "nodes", "'rest' belongs into the groups of a partition");
    }
}

void scenario_add_last_program(struct loader *loader, const struct expect_file *expect) {
    struct scenario *scenario = loader->scenario;
    if (expect == NULL || (!expect->program && !expect->time && !expect->directory))
        return;
    struct client_file file = {.name = "audit",
                               .program = expect->program,
                               .program_count = expect->program_count,
                               .time = expect->time,
                               .directory = expect->directory};
    loader_enter(loader, "expect");
    if (scenario->group_count == SCENARIO_GROUPS_MAX ||
        scenario_client_count(scenario) >= SCENARIO_CLIENTS_MAX)
        loader_refuse(loader, "program", "is one more client, and there is no room for it");
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (strcmp(scenario->groups[i].name, file.name) == 0)
            loader_refuse(loader, "program", "is called '%s', and that name is taken", file.name);
    }
    if (loader->failed)
        return;
    struct client_group *group = &scenario->groups[scenario->group_count];
    group->program.has_virtual_time =
        scenario_has_programs(scenario) && !scenario_has_wall_time(scenario);
    group->program.runs_last = true;
    load_group(loader, &file, 0, group);
    scenario->group_count++;
}

/* They get the first group's prefix, so that they bring no keys of their own. */
void scenario_add_auditors(struct loader *loader) {
    enum { AUDITORS = 4 };
    struct scenario *scenario = loader->scenario;
    struct client_group auditors = {.audits = true};
    struct client_file file = {.name = "auditor"};
    uint32_t mix[ACTION_COUNT + 1] = {[ACTION_GET] = 1};
    bool has_audit = false;
    for (uint32_t i = 0; i < scenario->fault_count && !loader->failed; i++) {
        if (scenario->faults[i].kind != FAULT_AUDIT)
            continue;
        loader_enter(loader, "faults[%u]", i);
        mix[scenario->faults[i].operation] = 1;
        has_audit = true;
    }
    if (!has_audit || scenario->group_count == 0 || loader->failed)
        return;
    bool is_taken = false;
    for (uint32_t i = 0; i < scenario->group_count; i++)
        is_taken |= strcmp(scenario->groups[i].name, file.name) == 0;
    if (is_taken || scenario->group_count == SCENARIO_GROUPS_MAX ||
        scenario_client_count(scenario) + AUDITORS > SCENARIO_CLIENTS_MAX) {
        loader_refuse(loader, "", "an audit adds the group '%s' of %d clients, and %s", file.name,
                      AUDITORS, is_taken ? "that name is taken" : "there is no room for them");
        return;
    }
    load_group(loader, &file, 0, &auditors);
    auditors.count = AUDITORS;
    auditors.key_prefix = scenario->groups[0].key_prefix;
    auditors.database = scenario->groups[0].database;
    auditors.keys = scenario->groups[0].keys;
    memcpy(auditors.mix, mix, sizeof auditors.mix);
    scenario->groups[scenario->group_count++] = auditors;
}

struct duration scenario_stop_of(const struct scenario *scenario,
                                 const struct client_group *group) {
    return group->stop.nanoseconds != 0 ? group->stop : scenario->duration;
}

const char *scenario_datacentre_of(const struct scenario *scenario, uint32_t client) {
    const struct client_group *group = scenario->groups;
    while (client >= group->count)
        client -= group++->count;
    return group->datacentre_count == 0 ? NULL
                                        : group->datacentres[client % group->datacentre_count];
}

struct value_range scenario_load_time(const struct scenario *scenario) {
    uint64_t end = scenario->duration.nanoseconds;
    struct value_range time = {end, 0};
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        uint64_t start = group->start.nanoseconds;
        uint64_t stop = scenario_stop_of(scenario, group).nanoseconds;
        if (!client_group_is_load(group))
            continue;
        time.low = start < time.low ? start : time.low;
        time.high = stop > time.high ? stop : time.high;
    }
    time.high = time.high < end ? time.high : end;
    return time.low < time.high ? time
                                : (struct value_range){scenario->world.free_until.nanoseconds, end};
}

void scenario_load_clients(struct loader *loader, const struct scenario_file *file) {
    struct scenario *scenario = loader->scenario;
    uint32_t unnamed = 0;
    for (uint32_t i = 0; i < file->clients_count && !loader->failed; i++) {
        loader_enter(loader, "clients[%u]", i);
        if (i == SCENARIO_GROUPS_MAX) {
            loader_refuse(loader, "", "there are more than %d groups", SCENARIO_GROUPS_MAX);
            return;
        }
        load_group(loader, &file->clients[i], unnamed, &scenario->groups[i]);
        unnamed += file->clients[i].name == NULL;
        scenario->group_count = i + 1;
        if (scenario_client_count(scenario) > SCENARIO_CLIENTS_MAX)
            loader_refuse(loader, "count", "all groups together have more than %d clients",
                          SCENARIO_CLIENTS_MAX);
    }
    check_names(loader);
    check_requests(loader);
    check_nodes(loader);
    scenario_check_applications(loader);
}
