/* What nodes say, and what `dunlin cluster status` makes of it. The nodes are threads of this test:
 * they say whatever a case wants, also what real ones say for a moment only. */
#include "server/procedures/view/cluster_view.h"
#include "server/tools/cluster/status/status_screen.h"
#include "tests/server/support/processes.h"

#include "engine/base/text.h"
#include "server/client/socket_driver.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <arpa/inet.h>
#include <cmocka.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { NODES = 4, PARTITIONS = 4, REPLICAS = 3, TEXT_SIZE = 4096, OUTPUT_SIZE = 1 << 16 };

/* Where an answer begins with a dash, the node refuses to say anything else. */
static const char SOUND[] = "serves_clients:yes\r\nstore_state:ok\r\n";
static const char REFUSAL[] = "-NOAUTH give the password first\r\n";

static struct fake {
    int listener;
    char address[32];
    bool is_down;
    const char *says; /* further lines of INFO, or a refusal */
    bool reaches[NODES];
    uint64_t hints[NODES];
    uint64_t r, w;
    int member_count; /* it knows so many of the first nodes */
} fakes[NODES];

/* --- what a node answers ---------------------------------------------------------------------- */

static void put_text(struct buffer *to, const char *text) {
    char size[32];
    snprintf(size, sizeof size, "$%zu\r\n", strlen(text));
    text_append(to, size);
    text_append(to, text);
    text_append(to, "\r\n");
}

static void put_count(struct buffer *to, char kind, uint64_t count) {
    char line[32];
    snprintf(line, sizeof line, "%c%llu\r\n", kind, (unsigned long long)count);
    text_append(to, line);
}

static void put_number(struct buffer *to, const char *name, uint64_t number) {
    put_text(to, name);
    put_count(to, ':', number);
}

static void put_info(struct buffer *to, const struct fake *fake) {
    char text[TEXT_SIZE];
    snprintf(text, sizeof text, "# node\r\nformat_peer_protocol:14\r\npartitions:%d\r\n%s",
             PARTITIONS, fake->says);
    put_text(to, text);
}

static void put_members(struct buffer *to, const struct fake *fake) {
    put_count(to, '*', (uint64_t)fake->member_count);
    for (int i = 0; i < fake->member_count; i++) {
        char name[] = {'n', (char)('1' + i), 0};
        put_count(to, '*', 10);
        put_text(to, "name");
        put_text(to, name);
        put_text(to, "host");
        put_text(to, name);
        put_text(to, "address");
        put_text(to, fakes[i].address);
        put_number(to, "reached", fake->reaches[i]);
        put_number(to, "hints", fake->hints[i]);
    }
}

static void put_keyspaces(struct buffer *to, const struct fake *fake) {
    put_count(to, '*', 1);
    put_count(to, '*', 10);
    put_text(to, "name");
    put_text(to, "default");
    put_number(to, "n", REPLICAS);
    put_number(to, "r", fake->r);
    put_number(to, "w", fake->w);
    put_number(to, "sloppy", 1);
}

static void put_preferences(struct buffer *to, uint64_t members) {
    put_count(to, '*', PARTITIONS);
    for (uint64_t partition = 0; partition < PARTITIONS; partition++) {
        put_count(to, '*', members);
        for (uint64_t i = 0; i < members; i++)
            put_count(to, ':', (partition + i) % members);
    }
}

/* It holds all partitions, and all copies are the same. */
static void put_copies(struct buffer *to) {
    put_count(to, '*', PARTITIONS);
    for (uint64_t partition = 0; partition < PARTITIONS; partition++) {
        put_count(to, '*', 4);
        put_count(to, ':', partition);
        put_count(to, ':', REPLICAS);
        put_count(to, ':', 1);
        put_text(to, "same");
    }
}

static void answer(const struct fake *fake, const char *question, struct buffer *to) {
    if (fake->says[0] == '-')
        text_append(to, fake->says);
    else if (strstr(question, "INFO") != NULL)
        put_info(to, fake);
    else if (strstr(question, "MEMBERS") != NULL)
        put_members(to, fake);
    else if (strstr(question, "KEYSPACES") != NULL)
        put_keyspaces(to, fake);
    else if (strstr(question, "PREFERENCES") != NULL)
        put_preferences(to, (uint64_t)fake->member_count);
    else
        put_copies(to);
}

/* Who asks waits for each answer, so questions come one by one. */
static void *serve(void *context) {
    const struct fake *fake = context;
    for (;;) {
        int client = accept(fake->listener, NULL, NULL);
        char question[TEXT_SIZE];
        ssize_t size;
        while (!fake->is_down && (size = read(client, question, sizeof question - 1)) > 0) {
            struct buffer text = {0};
            question[size] = 0;
            answer(fake, question, &text);
            assert_int_equal(write(client, text.data, text.size), text.size);
            buffer_deinit(&text);
        }
        close(client);
    }
    return NULL;
}

static int start_fakes(void **state) {
    (void)state;
    for (int i = 0; i < NODES; i++) {
        struct sockaddr_in address = {.sin_family = AF_INET,
                                      .sin_addr = {.s_addr = htonl(INADDR_LOOPBACK)}};
        socklen_t size = sizeof address;
        pthread_t thread;
        fakes[i].listener = socket(AF_INET, SOCK_STREAM, 0);
        assert_int_equal(bind(fakes[i].listener, (const struct sockaddr *)&address, size), 0);
        assert_int_equal(listen(fakes[i].listener, NODES), 0);
        assert_int_equal(getsockname(fakes[i].listener, (struct sockaddr *)&address, &size), 0);
        snprintf(fakes[i].address, sizeof fakes[i].address, "127.0.0.1:%d",
                 ntohs(address.sin_port));
        assert_int_equal(pthread_create(&thread, NULL, serve, &fakes[i]), 0);
        pthread_detach(thread);
    }
    return 0;
}

/* --- cases ------------------------------------------------------------------------------------ */

static void make_all_well(void) {
    for (int i = 0; i < NODES; i++) {
        fakes[i].is_down = false;
        fakes[i].says = SOUND;
        fakes[i].r = fakes[i].w = 2;
        fakes[i].member_count = NODES;
        for (int j = 0; j < NODES; j++) {
            fakes[i].reaches[j] = true;
            fakes[i].hints[j] = 0;
        }
    }
}

/* The last node is asked for the members. */
static void expect_states(const enum node_state wanted[NODES]) {
    struct cluster_view view;
    DRIVE_VOID(cluster_view_take(tool, &view, (const char *const[]){fakes[NODES - 1].address}, 1));
    assert_int_equal(view.node_count, NODES);
    for (int i = 0; i < NODES; i++) {
        if (view.nodes[i].state != wanted[i])
            fail_msg("n%d is '%s' and not '%s'", i + 1, node_state_name(view.nodes[i].state),
                     node_state_name(wanted[i]));
    }
    cluster_view_free(&view);
}

static void the_node_is_cut_off_that_does_not_reach_the_others_or_is_not_reached(void **state) {
    (void)state;
    enum { IS_DEAF = 1, IS_MUTE = 2, WAYS = 4 };
    for (int node = 0; node < NODES; node++) {
        for (int way = IS_DEAF; way < WAYS; way++) {
            enum node_state wanted[NODES] = {STATE_UP, STATE_UP, STATE_UP, STATE_UP};
            make_all_well();
            for (int i = 0; i < NODES; i++) {
                fakes[node].reaches[i] = i == node || (way & IS_DEAF) == 0;
                fakes[i].reaches[node] = i == node || (way & IS_MUTE) == 0;
            }
            wanted[node] = STATE_CUT_OFF;
            expect_states(wanted);
        }
    }
}

static void the_verdict_names_both_ends_of_a_missing_link(void **state) {
    (void)state;
    make_all_well();
    fakes[0].reaches[2] = false;
    struct cluster_view view;
    char said[4096] = {0};
    struct screen screen = {.file = fmemopen(said, sizeof said - 1, "w")};
    DRIVE_VOID(cluster_view_take(tool, &view, (const char *const[]){fakes[NODES - 1].address}, 1));
    status_verdict_print(&screen, &view);
    assert_int_equal(fclose(screen.file), 0);
    assert_non_null(strstr(said, "n1: has no link with n3\n"));
    cluster_view_free(&view);
}

static void each_state_is_told_by_its_name(void **state) {
    (void)state;
    static const struct {
        const char *says; /* null: it takes no connections */
        bool is_reached;
        enum node_state state;
    } CASES[] = {
        {SOUND, true, STATE_UP},
        {"serves_clients:yes\r\nstore_state:troubled\r\n", true, STATE_UP},
        {"serves_clients:yes\r\nstore_state:full\r\n", true, STATE_DISK_FULL},
        {"serves_clients:yes\r\nstore_state:failed\r\n", true, STATE_DISK_FAILS},
        {"serves_clients:yes\r\nstore_state:ok\r\nloading:1\r\n", true, STATE_STARTING},
        {"serves_clients:no\r\nstore_state:ok\r\nsettings_outvoted:1\r\n", true,
         STATE_OTHER_SETTINGS},
        {REFUSAL, true, STATE_REFUSES},
        {NULL, true, STATE_SILENT},
        {NULL, false, STATE_DOWN},
    };
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        make_all_well();
        fakes[1].is_down = CASES[i].says == NULL;
        fakes[1].says = CASES[i].says == NULL ? SOUND : CASES[i].says;
        for (int other = 0; other < NODES; other++)
            fakes[other].reaches[1] = CASES[i].is_reached;
        expect_states((const enum node_state[]){STATE_UP, CASES[i].state, STATE_UP, STATE_UP});
    }
}

/* n4 joins or leaves, and one node is a map ahead of the others, or behind them. */
static void nodes_that_learn_of_a_change_one_after_the_other_all_serve(void **state) {
    (void)state;
    static const char OLD[] = "serves_clients:yes\r\nstore_state:ok\r\nmap_version:4\r\n";
    static const char NEW[] = "serves_clients:yes\r\nstore_state:ok\r\nmap_version:5\r\n";
    for (int way = 0; way < 4; way++) {
        bool joins = way % 2 == 0, seed_is_ahead = way >= 2;
        make_all_well();
        for (int i = 0; i < NODES; i++) {
            bool is_ahead = (i == 0) == seed_is_ahead;
            fakes[i].says = is_ahead ? NEW : OLD;
            fakes[i].member_count = is_ahead == joins || i == NODES - 1 ? NODES : NODES - 1;
        }
        struct cluster_view view;
        DRIVE_VOID(cluster_view_take(tool, &view, (const char *const[]){fakes[0].address}, 1));
        assert_int_equal(view.node_count, joins ? NODES : NODES - 1);
        uint32_t up = 0;
        for (uint32_t i = 0; i < view.node_count; i++) {
            assert_int_not_equal(view.nodes[i].state, STATE_OTHER_SETTINGS);
            up += view.nodes[i].state == STATE_UP;
        }
        assert_true(up >= NODES - 1);
        cluster_view_free(&view);
    }
}

static void the_most_demanding_quorums_count_whichever_node_has_them(void **state) {
    (void)state;
    for (int node = 0; node < NODES; node++) {
        struct cluster_view view;
        make_all_well();
        fakes[node].r = 3;
        fakes[(node + 1) % NODES].w = 3;
        DRIVE_VOID(cluster_view_take(tool, &view, (const char *const[]){fakes[0].address}, 1));
        assert_int_equal(view.keyspaces[0].config.r, 3);
        assert_int_equal(view.keyspaces[0].config.w, 3);
        cluster_view_free(&view);
    }
}

/* No two of them are the same number, so that none is taken for another. */
static void each_figure_comes_under_its_name(void **state) {
    (void)state;
    static char output[OUTPUT_SIZE];
    make_all_well();
    fakes[1].says = "serves_clients:yes\r\nstore_state:ok\r\nuptime_in_seconds:11\r\n"
                    "connected_clients:12\r\nkeys_held:13\r\ntable_bytes:1400\r\n"
                    "memtable_bytes:15\r\nhints_pending:16\r\npartitions_not_held:2\r\n"
                    "filled_percent:22\r\nfilled_in_seconds:23\r\n"
                    "damages:18\r\ndamages_beyond_healing:19\r\n";
    fakes[0].hints[1] = 20;
    fakes[2].hints[1] = 1;
    char *status[] = {"dunlin", "cluster", "status", "--json", "--address", fakes[0].address, NULL};
    (void)run_program(status, output, sizeof output);
    static const char WANTED[] =
        "\"state\":\"up\",\"problem\":\"\",\"expiry_waits_for\":\"\",\"clock_warning\":\"\","
        "\"slow\":null,\"share\":0.25,\"bytes\":1415,\"keys\":13,"
        "\"clients\":12,\"uptime_seconds\":11,\"hints_kept\":16,\"hints_due\":21,"
        "\"partitions_to_fetch\":2,\"partitions_to_compare\":0,"
        "\"filled_percent\":22,\"filled_in_seconds\":23,\"damages\":18,"
        "\"damages_beyond_healing\":19,\"reads_wait_for\":\"\",";
    if (strstr(output, WANTED) == NULL)
        fail_msg("%s is not in\n%s", WANTED, output);
}

static void the_disk_that_is_full_first_says_how_long_all_last(void **state) {
    (void)state;
    static char output[OUTPUT_SIZE];
    make_all_well();
    char *status[] = {"dunlin", "cluster", "status", "--address", fakes[0].address, NULL, NULL};
    (void)run_program(status, output, sizeof output);
    assert_null(strstr(output, "the disks last"));
    fakes[1].says = "serves_clients:yes\r\nstore_state:ok\r\n"
                    "disk_growth_bytes:100\r\ndisk_lasts_seconds:9000000\r\n";
    fakes[2].says = "serves_clients:yes\r\nstore_state:ok\r\n"
                    "disk_growth_bytes:2048\r\ndisk_lasts_seconds:864000\r\n";
    (void)run_program(status, output, sizeof output);
    assert_non_null(strstr(output, "the disks last about 10 days: "));
    assert_non_null(strstr(output, " is full first, and grows by 2.0 KiB a second\n"));
    status[5] = "--json";
    (void)run_program(status, output, sizeof output);
    assert_non_null(strstr(output, "\"disk_growth_bytes\":100,\"disk_lasts_seconds\":9000000,"));
    assert_non_null(strstr(output, "\"disk_growth_bytes\":null,\"disk_lasts_seconds\":null,"));
    assert_non_null(strstr(output, "\"disks_last_seconds\":864000}"));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_node_is_cut_off_that_does_not_reach_the_others_or_is_not_reached),
        cmocka_unit_test(the_verdict_names_both_ends_of_a_missing_link),
        cmocka_unit_test(each_state_is_told_by_its_name),
        cmocka_unit_test(nodes_that_learn_of_a_change_one_after_the_other_all_serve),
        cmocka_unit_test(the_most_demanding_quorums_count_whichever_node_has_them),
        cmocka_unit_test(each_figure_comes_under_its_name),
        cmocka_unit_test(the_disk_that_is_full_first_says_how_long_all_last),
    };
    return cmocka_run_group_tests(tests, start_fakes, NULL);
}
