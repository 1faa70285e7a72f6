#include "harness/scenario/name_set.h"

#include "engine/base/text.h"

#include <stdio.h>

uint32_t host_set_count(const struct host_set *set) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < HOST_SET_WORDS; i++)
        count += (uint32_t)__builtin_popcountll(set->words[i]);
    return count;
}

uint32_t scenario_client_count(const struct scenario *scenario) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++)
        count += scenario->groups[i].count;
    return count;
}

uint32_t scenario_sentinel_client(const struct scenario *scenario) {
    for (uint32_t i = 0, client = 0; i < scenario->group_count;
         client += scenario->groups[i++].count) {
        enum discovery_habit habit = scenario->groups[i].discovery;
        if (habit != DISCOVERY_NONE && habit != DISCOVERY_CLUSTER)
            return client;
    }
    return UINT32_MAX;
}

uint32_t scenario_host_count(const struct scenario *scenario) {
    return scenario->cluster.node_count + scenario_client_count(scenario) + 2 +
           scenario_has_archivist(scenario) + (scenario_has_mover(scenario) ? 2 : 0) +
           scenario_has_readers(scenario) + scenario_has_joiners(scenario) +
           (scenario_has_administrators(scenario) ? ADMINISTRATORS : 0) + 1;
}

uint32_t scenario_first_administrator(const struct scenario *scenario) {
    return scenario_host_count(scenario) - 1 - ADMINISTRATORS;
}

/* Whether one of its faults has the trait, or may draw one that has. */
static bool has_fault_that(const struct scenario *scenario, enum fault_trait trait) {
    uint64_t kinds = 0;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (fault_has(scenario->faults[i].kind, trait))
            return true;
        kinds |= scenario->faults[i].kinds;
    }
    for (; kinds != 0; kinds &= kinds - 1) {
        if (fault_has((enum fault_kind)__builtin_ctzll(kinds), trait))
            return true;
    }
    return false;
}

bool scenario_has_archivist(const struct scenario *scenario) {
    return has_fault_that(scenario, NEEDS_ARCHIVIST);
}

bool scenario_has_mover(const struct scenario *scenario) {
    return has_fault_that(scenario, NEEDS_MOVER);
}

bool scenario_has_readers(const struct scenario *scenario) {
    return has_fault_that(scenario, NEEDS_READERS);
}

bool scenario_has_joiners(const struct scenario *scenario) {
    return has_fault_that(scenario, NEEDS_JOINERS);
}

bool scenario_has_secret(const struct scenario *scenario) {
    return has_fault_that(scenario, NEEDS_SECRET);
}

bool scenario_has_administrators(const struct scenario *scenario) {
    return has_fault_that(scenario, NEEDS_ADMINISTRATOR) ||
           scenario->cluster.founder_count < scenario->cluster.node_count;
}

void scenario_host_name(const struct scenario *scenario, uint32_t host,
                        char name[2 * SCENARIO_NAME_MAX]) {
    if (host < scenario->cluster.node_count) {
        snprintf(name, 2 * SCENARIO_NAME_MAX, "%s", scenario->cluster.nodes[host].name);
        return;
    }
    host -= scenario->cluster.node_count;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (host < scenario->groups[i].count) {
            snprintf(name, 2 * SCENARIO_NAME_MAX, "%s%u", scenario->groups[i].name, host + 1);
            return;
        }
        host -= scenario->groups[i].count;
    }
    static const char *const LAST[] = {
        "inspector",       "visitor", "archivist",      "mover",          "impostor",
        "stalled_readers", "joiners", "administrator1", "administrator2", "operator_tools"};
    host += host >= 2 && !scenario_has_archivist(scenario);
    host += host >= 3 && !scenario_has_mover(scenario) ? 2 : 0;
    host += host >= 5 && !scenario_has_readers(scenario);
    host += host >= 6 && !scenario_has_joiners(scenario);
    host += host >= 7 && !scenario_has_administrators(scenario) ? ADMINISTRATORS : 0;
    snprintf(name, 2 * SCENARIO_NAME_MAX, "%s", LAST[host]);
}

void name_set_shuffle(const struct scenario *scenario, struct prng *prng,
                      uint32_t order[SCENARIO_NODES_MAX]) {
    uint32_t count = scenario->cluster.node_count;
    for (uint32_t i = 0; i < count; i++)
        order[i] = i;
    for (uint32_t i = count; i > 1; i--) {
        uint32_t other = prng_below(prng, i);
        uint32_t held = order[i - 1];
        order[i - 1] = order[other];
        order[other] = held;
    }
}

static bool find_node(const struct scenario *scenario, struct bytes name, uint32_t *node) {
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        if (bytes_equal(bytes_of_text(scenario->cluster.nodes[i].name), name)) {
            *node = i;
            return true;
        }
    }
    return false;
}

static bool add_run(const struct scenario *scenario, struct bytes term, struct host_set *set) {
    for (size_t at = 1; at + 3 < term.size; at++) {
        uint32_t first, last;
        if (term.data[at] != '.' || term.data[at + 1] != '.')
            continue;
        if (!find_node(scenario, bytes_slice(term, 0, at), &first) ||
            !find_node(scenario, bytes_slice(term, at + 2, term.size - at - 2), &last))
            return false;
        for (uint32_t i = first; i <= last; i++)
            host_set_add(set, i);
        return first <= last;
    }
    return false;
}

static bool add_place(const struct scenario *scenario, struct bytes name, bool rack,
                      struct host_set *set) {
    bool found = false;
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        const struct scenario_node *node = &scenario->cluster.nodes[i];
        if (bytes_equal(bytes_of_text(rack ? node->rack : node->datacentre), name)) {
            host_set_add(set, i);
            found = true;
        }
    }
    return found && name.size > 0;
}

static bool add_random(const struct scenario *scenario, uint64_t count, struct prng *prng,
                       struct host_set *set) {
    uint32_t order[SCENARIO_NODES_MAX];
    if (count == 0 || count > scenario->cluster.node_count)
        return false;
    name_set_shuffle(scenario, prng, order);
    for (uint32_t i = 0; i < count; i++)
        host_set_add(set, order[i]);
    return true;
}

/* Rounded, so that the three are every node once. */
static bool add_third(const struct scenario *scenario, uint64_t third, struct host_set *set) {
    if (third < 1 || third > 3)
        return false;
    uint32_t count = scenario->cluster.node_count;
    uint32_t end = (uint32_t)(2 * third * count + 3) / 6;
    for (uint32_t i = (uint32_t)(2 * (third - 1) * count + 3) / 6; i < end; i++)
        host_set_add(set, i);
    return true;
}

static bool add_clients(const struct scenario *scenario, struct bytes term, struct host_set *set) {
    uint32_t host = scenario->cluster.node_count;
    bool found = false;
    for (uint32_t i = 0; i < scenario->group_count && !scenario->groups[i].audits; i++) {
        const struct client_group *group = &scenario->groups[i];
        if (group->program.runs_last)
            break;
        bool whole = bytes_equal(term, bytes_of_text("clients")) ||
                     bytes_equal(term, bytes_of_text(group->name));
        for (uint32_t j = 0; j < group->count; j++, host++) {
            char name[2 * SCENARIO_NAME_MAX];
            scenario_host_name(scenario, host, name);
            if (whole || bytes_equal(term, bytes_of_text(name))) {
                host_set_add(set, host);
                found = true;
            }
        }
    }
    return found || bytes_equal(term, bytes_of_text("clients"));
}

static bool add_region(const struct scenario *scenario, struct bytes name, struct host_set *set) {
    for (uint32_t i = 0; i < scenario_client_count(scenario); i++) {
        const char *datacentre = scenario_datacentre_of(scenario, i);
        if (datacentre != NULL && bytes_equal(bytes_of_text(datacentre), name))
            host_set_add(set, scenario->cluster.node_count + i);
    }
    return add_place(scenario, name, false, set);
}

/* A node or a group of clients that has this name comes first. */
static bool add_marked(struct bytes term, struct host_set *set) {
    uint32_t host = bytes_equal(term, bytes_of_text("marked"))   ? HOST_MARKED
                    : bytes_equal(term, bytes_of_text("sender")) ? HOST_SENDER
                    : bytes_equal(term, bytes_of_text("master")) ? HOST_MASTER
                                                                 : 0;
    if (host != 0)
        host_set_add(set, host);
    return host != 0;
}

static bool add_term(const struct scenario *scenario, struct bytes term, struct prng *prng,
                     const uint32_t *order, struct host_set *set) {
    static const char DATACENTRE[] = "datacentre:", RACK[] = "rack:", RANDOM[] = "random:",
                      PICK[] = "pick:", THIRD[] = "third:", REGION[] = "region:";
    uint32_t node;
    uint64_t number;
    if (bytes_equal(term, bytes_of_text("all"))) {
        for (uint32_t i = 0; i < scenario->cluster.node_count; i++)
            host_set_add(set, i);
        return true;
    }
    if (bytes_equal(term, bytes_of_text("rest"))) {
        set->rest = true;
        return true;
    }
    if (find_node(scenario, term, &node)) {
        host_set_add(set, node);
        return true;
    }
    if (bytes_start_with(term, bytes_of_text(DATACENTRE)) ||
        bytes_start_with(term, bytes_of_text("datacenter:")))
        return add_place(scenario,
                         bytes_slice(term, strlen(DATACENTRE), term.size - strlen(DATACENTRE)),
                         false, set);
    if (bytes_start_with(term, bytes_of_text(REGION)))
        return add_region(scenario, bytes_slice(term, strlen(REGION), term.size - strlen(REGION)),
                          set);
    if (bytes_start_with(term, bytes_of_text(RACK)))
        return add_place(scenario, bytes_slice(term, strlen(RACK), term.size - strlen(RACK)), true,
                         set);
    if (bytes_equal(term, bytes_of_text("random")))
        return add_random(scenario, 1, prng, set);
    if (bytes_start_with(term, bytes_of_text(RANDOM)))
        return text_parse_u64(bytes_slice(term, strlen(RANDOM), term.size - strlen(RANDOM)),
                              &number) &&
               add_random(scenario, number, prng, set);
    if (bytes_start_with(term, bytes_of_text(PICK))) {
        if (!text_parse_u64(bytes_slice(term, strlen(PICK), term.size - strlen(PICK)), &number) ||
            number == 0 || number > scenario->cluster.node_count)
            return false;
        host_set_add(set, order[number - 1]);
        return true;
    }
    if (bytes_start_with(term, bytes_of_text(THIRD)))
        return text_parse_u64(bytes_slice(term, strlen(THIRD), term.size - strlen(THIRD)),
                              &number) &&
               add_third(scenario, number, set);
    return add_run(scenario, term, set) || add_clients(scenario, term, set) ||
           add_marked(term, set);
}

bool name_set_has_term(const char *text, const char *word) {
    for (; *text != 0; text += strspn(text, " ,\t\n")) {
        if (strcspn(text, " ,\t\n:") == strlen(word) && strncmp(text, word, strlen(word)) == 0)
            return true;
        text += strcspn(text, " ,\t\n");
    }
    return false;
}

/* "2" and "node2" may mean the second node. 0: the term ends with no number. */
static uint64_t number_at_end(struct bytes term) {
    uint64_t number = 0;
    while (term.size > 0 && term.data[0] >= 'A')
        term = bytes_slice(term, 1, term.size - 1);
    return text_parse_u64(term, &number) ? number : 0;
}

void name_set_suggest(const struct scenario *scenario, struct bytes term, char *to, size_t size) {
    const struct scenario_cluster *cluster = &scenario->cluster;
    struct host_set unused = {0};
    uint64_t number = number_at_end(term);
    bool is_rack = add_place(scenario, term, true, &unused);
    to[0] = 0;
    if (is_rack || add_place(scenario, term, false, &unused))
        (void)snprintf(to, size, "%s:%.*s", is_rack ? "rack" : "datacentre", (int)term.size,
                       (const char *)term.data);
    else if (number >= 1 && number <= cluster->node_count)
        (void)snprintf(to, size, "%s", cluster->nodes[number - 1].name);
}

bool name_set_resolve(const struct scenario *scenario, const char *text, struct prng *prng,
                      const uint32_t *order, struct host_set *set, struct bytes *unknown) {
    *set = (struct host_set){0};
    uint32_t terms = 0;
    while (*text != 0) {
        size_t size = strcspn(text, " ,\t\n");
        if (size > 0) {
            struct bytes term = bytes_of(text, size);
            terms++;
            if (!add_term(scenario, term, prng, order, set)) {
                if (unknown != NULL)
                    *unknown = term;
                return false;
            }
        }
        text += size + (text[size] != 0);
    }
    return terms > 0;
}
