/* The first lines of `dunlin cluster status` name the failures that come first, whatever they harm:
 * for all small numbers of failures that two keyspaces may stand. */
#include "server/tools/cluster/status/status_screen.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

enum { NODES = 5, KEYSPACES = 2, FAILURES = 4 /* 0 to 3 */, CASES = 4096 /* 4^(2 * LOSSES) */ };

static struct copies_member members[NODES];
static const char *const NAMES[KEYSPACES] = {"carts", "logs"};

/* What nodes have told of the members: their names. */
static redisReply *make_members(void) {
    static char texts[NODES][2][8];
    static redisReply words[NODES][2], rows[NODES], list;
    static redisReply *row_items[NODES][2], *list_items[NODES];
    for (size_t i = 0; i < NODES; i++) {
        strcpy(texts[i][0], "name");
        snprintf(texts[i][1], sizeof texts[i][1], "n%zu", i + 1);
        for (size_t j = 0; j < 2; j++) {
            words[i][j] = (redisReply){
                .type = REDIS_REPLY_STRING, .str = texts[i][j], .len = strlen(texts[i][j])};
            row_items[i][j] = &words[i][j];
        }
        rows[i] = (redisReply){.type = REDIS_REPLY_ARRAY, .elements = 2, .element = row_items[i]};
        list_items[i] = &rows[i];
    }
    list = (redisReply){.type = REDIS_REPLY_ARRAY, .elements = NODES, .element = list_items};
    return &list;
}

static void fill(struct cluster_view *view, uint32_t number) {
    static struct node_view nodes[NODES];
    static uint32_t by_name[NODES];
    for (uint32_t i = 0; i < NODES; i++)
        by_name[i] = i;
    *view = (struct cluster_view){.node_count = NODES,
                                  .nodes = nodes,
                                  .by_name = by_name,
                                  .partition_count = 4,
                                  .keyspace_count = KEYSPACES,
                                  .lists = {.members = make_members()},
                                  .copies = {.members = members}};
    for (uint32_t i = 0; i < KEYSPACES * LOSSES; i++, number /= FAILURES) {
        struct keyspace_verdict *keyspace = &view->keyspaces[i / LOSSES];
        keyspace->config.name = bytes_of_text(NAMES[i / LOSSES]);
        keyspace->now[FAILS_NODE][i % LOSSES] =
            (struct tolerance){.failures = number % FAILURES, .partitions = 1, .units = {0, 1, 2}};
    }
}

static void print(const struct cluster_view *view, char *text, size_t size) {
    FILE *file = fmemopen(text, size, "w");
    assert_non_null(file);
    status_verdict_print(&(struct screen){.file = file}, view);
    fclose(file);
}

static void expect(const char *text, const char *words, bool are_there) {
    if ((strstr(text, words) != NULL) != are_there)
        fail_msg("'%s' is %s in:\n%s", words, are_there ? "not" : "wrongly", text);
}

/* The first keyspace of those that the fewest failures harm. */
static const struct keyspace_verdict *find_first(const struct cluster_view *view,
                                                 uint32_t *fewest) {
    const struct keyspace_verdict *first = NULL;
    for (uint32_t i = 0; i < KEYSPACES * LOSSES; i++) {
        uint32_t failures = view->keyspaces[i / LOSSES].now[FAILS_NODE][i % LOSSES].failures;
        if (first != NULL && failures >= *fewest)
            continue;
        first = &view->keyspaces[i / LOSSES];
        *fewest = failures;
    }
    return first;
}

static void it_names_what_the_fewest_failures_do(void **state) {
    (void)state;
    static const char *const MAY_FAIL[FAILURES] = {
        "% of its keys", "No other node may fail: the loss of n1 ",
        "One more node may fail. The loss of n1 and n2 ",
        "2 more nodes may fail. The loss of n1, n2 and n3 "};
    static const char *const HARMS[2][LOSSES] = {{"Reads of ", "Writes of ", "No complete copy "},
                                                 {"reads", "writes", "lose "}};
    for (uint32_t number = 0; number < CASES; number++) {
        struct cluster_view view;
        char text[1000];
        uint32_t fewest = 0;
        fill(&view, number);
        print(&view, text, sizeof text);
        const struct keyspace_verdict *first = find_first(&view, &fewest);
        expect(text, MAY_FAIL[fewest], true);
        expect(text, (const char *)first->config.name.data, true);
        for (uint32_t loss = 0; loss < LOSSES; loss++) {
            bool is_named = first->now[FAILS_NODE][loss].failures == fewest;
            for (uint32_t i = 0; i < KEYSPACES; i++)
                is_named |= view.keyspaces[i].now[FAILS_NODE][loss].failures == 0;
            expect(text, HARMS[fewest > 0][loss], is_named);
        }
    }
}

/* Three nodes of one host. The first two vote on map 8, and the third answers `last`. */
static void expect_warning_of_votes(const char *last, bool warns) {
    char voter[] = "\nmap_version:8\nmap_voters:5\nmap_voter:1\n", other[sizeof voter];
    (void)snprintf(other, sizeof other, "%s", last);
    redisReply replies[] = {{.str = voter}, {.str = other}};
    struct node_info infos[2] = {0};
    for (int i = 0; i < 2; i++)
        assert_true(node_info_take(&infos[i], &replies[i]));
    struct node_answer answers[] = {{.info = infos[0]}, {.info = infos[0]}, {.info = infos[1]}};
    struct node_view nodes[] = {{.answers = true}, {.answers = true}, {.answers = true}};
    struct cluster_view view = {.node_count = 3,
                                .nodes = nodes,
                                .by_name = (uint32_t[]){0, 1, 2},
                                .answers = answers,
                                .lists = {.info = infos[0], .members = make_members()},
                                .copies = {.members = members}};
    char text[1000];
    FILE *file = fmemopen(text, sizeof text, "w");
    assert_non_null(file);
    status_hosts_print(&(struct screen){.file = file}, &view);
    assert_int_equal(fclose(file), 0);
    expect(text, "without its votes", warns);
}

static void the_votes_of_a_host_are_those_on_one_map(void **state) {
    (void)state;
    expect_warning_of_votes((char[]){"\nmap_version:8\nmap_voters:5\nmap_voter:1\n"}, true);
    expect_warning_of_votes((char[]){"\nmap_version:7\nmap_voters:3\nmap_voter:0\n"}, false);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(it_names_what_the_fewest_failures_do),
                                       cmocka_unit_test(the_votes_of_a_host_are_those_on_one_map)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
