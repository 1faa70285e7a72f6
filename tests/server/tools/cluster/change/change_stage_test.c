/* Operators plan in many small steps. Whatever their order, the committed map has what was said
 * last of each member and of the keyspace, and all that was not mentioned stays as it was. */
#include "server/procedures/change/change_stage.h"

#include "engine/base/hash.h"
#include "engine/base/prng.h"
#include "engine/cluster/map/cluster_map_change.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { FOUNDERS = 4, MEMBERS = 6, STEPS = 12, PLANS = 200, TEXT_SIZE = 24 };

/* What a member is to be; the founders are there, and a newcomer is there once it was added. */
struct wanted {
    bool is_there, leaves;
    char host[TEXT_SIZE], rack[TEXT_SIZE], datacentre[TEXT_SIZE];
    uint32_t weight;
};

/* Of the only keyspace. */
struct promises {
    uint8_t dw, pr, pw;
    bool is_strict;
};

static const char *const NAMES[MEMBERS] = {"n0", "n1", "n2", "n3", "n4", "n5"};

static struct cluster_map *found(struct wanted wanted[MEMBERS]) {
    struct map_member members[FOUNDERS];
    for (int i = 0; i < FOUNDERS; i++) {
        struct bytes name = bytes_of_text(NAMES[i]);
        wanted[i] = (struct wanted){.is_there = true, .weight = 1 + (uint32_t)i};
        snprintf(wanted[i].host, TEXT_SIZE, "%s", NAMES[i]);
        snprintf(wanted[i].rack, TEXT_SIZE, "rack%d", i);
        snprintf(wanted[i].datacentre, TEXT_SIZE, "centre%d", i);
        members[i] = (struct map_member){.name = name,
                                         .address = name,
                                         .client_address = name,
                                         .rack = bytes_of_text(wanted[i].rack),
                                         .datacentre = bytes_of_text(wanted[i].datacentre),
                                         .weight = wanted[i].weight};
    }
    struct keyspace_config keyspace = {.name = bytes_of_text("default"), .n = 3, .r = 2, .w = 2};
    struct map_contents founding = {.protocol = 3,
                                    .members = members,
                                    .member_count = FOUNDERS,
                                    .keyspaces = &keyspace,
                                    .keyspace_count = 1,
                                    .partition_count = 16};
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_found(&founding, &problem);
    assert_non_null(map);
    return map;
}

/* Null, or a new text, which the member is to have then. Texts differ, so that no two members share
 * a host. */
static const char *draw_text(struct prng *prng, char text[TEXT_SIZE]) {
    if (prng_below(prng, 2) == 0)
        return NULL;
    snprintf(text, TEXT_SIZE, "t%llx", (unsigned long long)prng_below_u64(prng, UINT64_MAX));
    return text;
}

static void draw_place(struct prng *prng, struct change_request *request, struct wanted *wanted) {
    request->host = draw_text(prng, wanted->host);
    request->rack = draw_text(prng, wanted->rack);
    request->datacentre = draw_text(prng, wanted->datacentre);
}

/* The newcomer is like the founder in whose place it comes, but for its name and its machine. */
static void draw_replacement(struct prng *prng, struct change_request *request,
                             struct wanted wanted[MEMBERS]) {
    int old = (int)prng_below(prng, FOUNDERS);
    struct wanted *about = &wanted[MEMBERS - 1];
    *about = wanted[old];
    wanted[old].leaves = true;
    snprintf(about->host, TEXT_SIZE, "%s", NAMES[MEMBERS - 1]);
    *request = (struct change_request){.kind = MAP_REPLACE,
                                       .name = NAMES[old],
                                       .newcomer = NAMES[MEMBERS - 1],
                                       .peers = NAMES[MEMBERS - 1],
                                       .clients = NAMES[MEMBERS - 1]};
    draw_place(prng, request, about);
    if (prng_below(prng, 2) == 0)
        request->weight = about->weight = 1 + (uint32_t)prng_below(prng, 9);
}

static void draw_request(struct prng *prng, struct change_request *request,
                         struct wanted wanted[MEMBERS]) {
    int member = (int)prng_below(prng, MEMBERS);
    while (wanted[member].leaves)
        member = (int)prng_below(prng, MEMBERS);
    struct wanted *about = &wanted[member];
    *request = (struct change_request){.name = NAMES[member]};
    if (!about->is_there) {
        *about = (struct wanted){.is_there = true, .weight = 1};
        snprintf(about->host, TEXT_SIZE, "%s", NAMES[member]);
        request->kind = MAP_ADD;
        request->peers = request->clients = NAMES[member];
        draw_place(prng, request, about);
    } else if (prng_below(prng, 3) == 0) {
        request->kind = MAP_WEIGHT;
        request->weight = about->weight = 1 + (uint32_t)prng_below(prng, 9);
    } else {
        request->kind = MAP_PLACE;
        draw_place(prng, request, about);
    }
}

enum { SETTINGS_MAX = 4 };

static void draw_keyspace(struct prng *prng, struct change_request *request,
                          char *settings[SETTINGS_MAX], struct promises *promises) {
    static char words[SETTINGS_MAX][TEXT_SIZE];
    uint8_t *const numbers[] = {&promises->dw, &promises->pr, &promises->pw};
    static const char *const KEYS[] = {"dw", "pr", "pw"};
    *request = (struct change_request){.kind = MAP_KEYSPACE, .settings = settings};
    if (prng_below(prng, 2) == 0) {
        promises->is_strict = !promises->is_strict;
        settings[request->setting_count++] = promises->is_strict ? "strict=true" : "strict=false";
    }
    /* A strict keyspace syncs at least its w of 2, also if the command does not name dw. */
    uint8_t least[] = {promises->is_strict ? 2 : 0, 0, 0};
    promises->dw = promises->dw < least[0] ? least[0] : promises->dw;
    for (int i = 0; i < 3; i++) {
        if (prng_below(prng, 2) == 0)
            continue;
        *numbers[i] = (uint8_t)(least[i] + prng_below(prng, 4U - least[i]));
        snprintf(words[i], TEXT_SIZE, "%s=%u", KEYS[i], *numbers[i]);
        settings[request->setting_count++] = words[i];
    }
}

static struct cluster_map *step(struct cluster_map *map, struct cluster_map *next,
                                struct buffer *problem) {
    if (next == NULL && problem->size == 0)
        return map; /* it is so already */
    if (next == NULL)
        fail_msg("refused: %.*s", (int)problem->size, (const char *)problem->data);
    buffer_deinit(problem);
    cluster_map_destroy(map);
    return next;
}

static void expect(struct bytes found, const char *wanted) {
    assert_int_equal(found.size, strlen(wanted));
    assert_memory_equal(found.data, wanted, found.size);
}

static void check_members(const struct cluster_map *map, const struct wanted wanted[MEMBERS]) {
    for (int i = 0; i < MEMBERS; i++) {
        uint16_t place = cluster_map_find(map, hash64(bytes_of_text(NAMES[i])));
        assert_int_equal(place != MAP_MEMBER_NONE, wanted[i].is_there);
        if (!wanted[i].is_there)
            continue;
        const struct map_member *member = &cluster_map_contents(map)->members[place];
        assert_int_equal(map_member_leaves(member), wanted[i].leaves);
        expect(member->host, wanted[i].host);
        expect(member->rack, wanted[i].rack);
        expect(member->datacentre, wanted[i].datacentre);
        assert_int_equal(member->weight, wanted[i].weight);
    }
}

static void check_keyspace(const struct cluster_map *map, const struct promises *promises) {
    uint32_t count;
    const struct keyspace_config *keyspace =
        map_target_keyspaces(cluster_map_contents(map), &count);
    assert_int_equal(count, 1);
    assert_int_equal(keyspace->n, 3);
    assert_int_equal(keyspace->r, 2);
    assert_int_equal(keyspace->w, 2);
    assert_int_equal(keyspace->dw, promises->dw);
    assert_int_equal(keyspace->pr, promises->pr);
    assert_int_equal(keyspace->pw, promises->pw);
    assert_int_equal(keyspace->strict, promises->is_strict);
}

static void what_was_said_last_holds_and_the_rest_stays(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= PLANS; seed++) {
        struct wanted wanted[MEMBERS] = {0};
        struct promises promises = {0};
        struct cluster_map *map = found(wanted);
        struct buffer problem = {0};
        struct prng prng;
        prng_init(&prng, seed, 1);
        for (int i = 0; i < STEPS; i++) {
            struct change_request request;
            char *settings[SETTINGS_MAX];
            if (i == 0 && seed % 2 == 0)
                draw_replacement(&prng, &request, wanted);
            else if (prng_below(&prng, 4) == 0)
                draw_keyspace(&prng, &request, settings, &promises);
            else
                draw_request(&prng, &request, wanted);
            map = step(map, change_stage(map, &request, &problem), &problem);
            assert_null(change_stage(map, &request, &problem)); /* it is planned already */
            assert_int_equal(problem.size, 0);
        }
        map = step(map, cluster_map_commit(map, &problem), &problem);
        check_members(map, wanted);
        check_keyspace(map, &promises);
        cluster_map_destroy(map);
    }
}

/* n1 has weight 2, and stands in rack1 of centre1. */
static void a_replacement_that_has_planned_itself_inherits_what_nobody_has_stated(void **state) {
    (void)state;
    static const struct {
        struct change_request own, later, given; /* its settings, a plan for it, and `replace` */
        struct wanted wanted;
    } CASES[] = {
        {.wanted = {true, false, "n5", "rack1", "centre1", 2}},
        {.own = {.host = "h", .rack = "r", .weight = 5},
         .wanted = {true, false, "h", "r", "centre1", 5}},
        {.own = {.datacentre = "d", .weight = 5},
         .given = {.datacentre = "e", .weight = 1},
         .wanted = {true, false, "n5", "rack1", "e", 1}},
        {.later = {.rack = "r"}, .wanted = {true, false, "n5", "r", "centre1", 2}},
    };
    for (size_t i = 0; i < sizeof CASES / sizeof *CASES; i++) {
        struct wanted wanted[MEMBERS] = {0};
        struct cluster_map *map = found(wanted);
        struct buffer problem = {0};
        struct change_request own = CASES[i].own, later = CASES[i].later, given = CASES[i].given;
        own.kind = MAP_ADD;
        later.kind = MAP_PLACE;
        given.kind = MAP_REPLACE;
        own.name = own.peers = own.clients = later.name = given.newcomer = "n5";
        given.name = "n1";
        map = step(map, change_stage(map, &own, &problem), &problem);
        map = step(map, change_stage(map, &later, &problem), &problem);
        map = step(map, change_stage(map, &given, &problem), &problem);
        assert_null(change_stage(map, &given, &problem));
        assert_int_equal(problem.size, 0);
        map = step(map, cluster_map_commit(map, &problem), &problem);
        wanted[1].leaves = true;
        wanted[5] = CASES[i].wanted;
        check_members(map, wanted);
        cluster_map_destroy(map);
    }
}

static void only_its_replacement_may_have_an_address_of_a_member(void **state) {
    (void)state;
    static const struct {
        struct change_request request;
        bool is_planned;
    } CASES[] = {
        {{MAP_ADD, "n5", .peers = "n1", .clients = "n5"}, false},
        {{MAP_ADD, "n5", .peers = "n5", .clients = "n1"}, false},
        {{MAP_REPLACE, "n2", "n5", .peers = "n1", .clients = "n1"}, false},
        {{MAP_REPLACE, "n1", "n5", .peers = "n1", .clients = "n1"}, true},
    };
    struct cluster_map *map = found((struct wanted[MEMBERS]){0});
    for (size_t i = 0; i < sizeof CASES / sizeof *CASES; i++) {
        struct buffer problem = {0};
        struct cluster_map *next = change_stage(map, &CASES[i].request, &problem);
        assert_int_equal(next != NULL, CASES[i].is_planned);
        assert_int_equal(problem.size == 0, CASES[i].is_planned);
        cluster_map_destroy(next);
        buffer_deinit(&problem);
    }
    cluster_map_destroy(map);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_replacement_that_has_planned_itself_inherits_what_nobody_has_stated),
        cmocka_unit_test(only_its_replacement_may_have_an_address_of_a_member),
        cmocka_unit_test(what_was_said_last_holds_and_the_rest_stays),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
