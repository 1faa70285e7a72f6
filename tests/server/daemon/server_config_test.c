/* What a node's file says wrongly is refused with its line, its key and what may stand there. */
#include "server/daemon/config/server_config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <cmocka.h>

/* Loads a file of this text; the sentence is empty when it was taken. */
static struct buffer load_with(const char *text, const struct server_overrides *overrides,
                               struct server_config *config) {
    char path[] = "/tmp/dunlin-config-XXXXXX";
    struct buffer problem = {0};
    int file = mkstemp(path);
    assert_true(file >= 0);
    assert_int_equal(write(file, text, strlen(text)), strlen(text));
    close(file);
    bool loaded = server_config_load(config, path, overrides, &problem);
    unlink(path);
    assert_int_equal(loaded, problem.size == 0);
    buffer_put_u8(&problem, 0);
    return problem;
}

static struct buffer load(const char *text, struct server_config *config) {
    return load_with(text, &(struct server_overrides){0}, config);
}

/* `expected` follows the file's name. */
static void expect_refusal(const char *text, const char *expected) {
    struct server_config config;
    struct buffer problem = load(text, &config);
    const char *behind_path = strchr((const char *)problem.data, ':');
    assert_non_null(behind_path);
    assert_string_equal(behind_path, expected);
    buffer_deinit(&problem);
}

static void a_file_fills_what_it_names(void **state) {
    (void)state;
    struct server_config config;
    struct buffer problem = load("node: n2\n"
                                 "partitions: 64\n"
                                 "members:\n"
                                 "  - {name: n1, address: '127.0.0.1:8000'}\n"
                                 "  - {name: n2, address: '127.0.0.1:8001'}\n"
                                 "keyspaces:\n"
                                 "  - {name: one, prefix: 'one:', n: 1}\n"
                                 "store: {log_spares: 4, sync: always}\n"
                                 "timing: {request_timeout: 3s}\n"
                                 "limits: {value: 64KiB}\n",
                                 &config);
    assert_string_equal((const char *)problem.data, "");
    assert_int_equal(config.node.partition_count, 64);
    assert_int_equal(config.node.member_count, 2);
    assert_int_equal(config.node.keyspace_count, 2);
    assert_int_equal(config.node.keyspaces[0].w, 1);
    assert_int_equal(config.node.keyspaces[1].w, 2);
    assert_int_equal(config.node.store.log_spares, 4);
    assert_int_equal(config.node.store.sync, STORE_SYNC_ALWAYS);
    assert_int_equal(config.node.request_timeout.nanoseconds, 3000000000);
    assert_int_equal(config.node.value_bytes_max, 65536);
    buffer_deinit(&problem);
    server_config_deinit(&config);
}

static uint64_t limit_of_hints(const char *text) {
    struct server_config config;
    struct buffer problem = load(text, &config);
    assert_string_equal((const char *)problem.data, "");
    uint64_t limit = config.node.hint_bytes_max;
    buffer_deinit(&problem);
    server_config_deinit(&config);
    return limit;
}

static void hints_get_a_share_of_the_disk(void **state) {
    (void)state;
    struct statvfs disk;
    assert_int_equal(statvfs("/tmp", &disk), 0);
    uint64_t share = (uint64_t)disk.f_blocks * disk.f_frsize / 50 >> 30;
    assert_int_equal(limit_of_hints("directory: /tmp/not/made/yet\n") >> 30, share < 1    ? 1
                                                                             : share > 16 ? 16
                                                                                          : share);
    assert_int_equal(limit_of_hints("directory: /proc/of/no/size\n"), 1 << 30);
    assert_int_equal(limit_of_hints("limits: {hints: 0}\n"), 0);
}

static void expect_text(struct bytes found, const char *expected) {
    assert_int_equal(found.size, strlen(expected));
    assert_memory_equal(found.data, expected, found.size);
}

static void a_member_is_what_the_file_says_of_it(void **state) {
    (void)state;
    struct server_config config;
    struct buffer problem = load("node: n1\nmembers:\n"
                                 "  - {name: n1, address: 'a:1'}\n"
                                 "  - {name: n2, address: 'b:2', client_address: 'c:3', host: h,\n"
                                 "     rack: r, datacentre: d, weight: 7}\n",
                                 &config);
    assert_string_equal((const char *)problem.data, "");
    static const struct {
        const char *name, *address, *client_address, *host, *rack, *datacentre;
        uint32_t weight;
    } EXPECTED[] = {{"n1", "a:1", "a:1", "", "", "", 1}, {"n2", "b:2", "c:3", "h", "r", "d", 7}};
    for (uint32_t i = 0; i < 2; i++) {
        const struct member_config *member = &config.node.members[i];
        expect_text(member->name, EXPECTED[i].name);
        expect_text(member->address, EXPECTED[i].address);
        expect_text(member->client_address, EXPECTED[i].client_address);
        expect_text(member->host, EXPECTED[i].host);
        expect_text(member->rack, EXPECTED[i].rack);
        expect_text(member->datacentre, EXPECTED[i].datacentre);
        assert_int_equal(member->weight, EXPECTED[i].weight);
    }
    buffer_deinit(&problem);
    server_config_deinit(&config);
}

/* Each flag, over a file that says otherwise. */
static void a_flag_counts_more_than_the_file(void **state) {
    (void)state;
    static const char FILE_TEXT[] =
        "node: n1\ndirectory: d1\nlisten: '127.0.0.1:1'\nlisten_peers: '127.0.0.1:2'\n"
        "password: p1\nlog_level: error\nstore: {sync: always, sync_interval: 5s}\n";
    const struct server_overrides all = {.node = "n2",
                                         .directory = "d2",
                                         .listen = "127.0.0.1:3",
                                         .listen_peers = "127.0.0.1:4",
                                         .password = "p2",
                                         .general = {.log_level = "detail"},
                                         .store = {.sync = "never", .sync_interval = "7s"}};
    for (int i = 0; i < 2; i++) {
        struct server_config config;
        struct buffer problem =
            load_with(FILE_TEXT, i == 0 ? &(struct server_overrides){0} : &all, &config);
        assert_string_equal((const char *)problem.data, "");
        expect_text(config.node.name, i == 0 ? "n1" : "n2");
        assert_string_equal(config.directory, i == 0 ? "/tmp/d1" : "d2");
        assert_string_equal(config.listen, i == 0 ? "127.0.0.1:1" : "127.0.0.1:3");
        assert_string_equal(config.listen_peers, i == 0 ? "127.0.0.1:2" : "127.0.0.1:4");
        expect_text(config.node.password, i == 0 ? "p1" : "p2");
        assert_int_equal(config.node.note_level, i == 0 ? NOTE_ERROR : NOTE_DETAIL);
        assert_int_equal(config.node.store.sync, i == 0 ? STORE_SYNC_ALWAYS : STORE_SYNC_NEVER);
        assert_int_equal(config.node.store.sync_interval.nanoseconds,
                         duration_of_seconds(i == 0 ? 5 : 7).nanoseconds);
        buffer_deinit(&problem);
        server_config_deinit(&config);
    }
}

/* Beside a memory that the file names, a limit is taken or refused, never changed. */
static void only_limits_that_are_left_out_are_made_to_fit_a_small_memory(void **state) {
    (void)state;
    struct server_config config;
    struct buffer problem = load("limits: {value: 256KiB, memory: 32MiB}\n", &config);
    assert_string_equal((const char *)problem.data, "");
    assert_int_equal(config.node.clients_max, 8 << 10);
    assert_int_equal(config.node.client_output_bytes_max, 8 << 20);
    assert_int_equal(config.node.peer_output_bytes_max, 8 << 20);
    buffer_deinit(&problem);
    server_config_deinit(&config);
    static const char *const TOO_MUCH[] = {"client_output: 9MiB", "peer_output: 9MiB",
                                           "clients: 9000"};
    for (size_t i = 0; i < sizeof TOO_MUCH / sizeof *TOO_MUCH; i++) {
        char text[100];
        snprintf(text, sizeof text, "limits: {value: 256KiB, memory: 32MiB, %s}\n", TOO_MUCH[i]);
        problem = load(text, &config);
        assert_non_null(strstr((const char *)problem.data, "a quarter of limits.memory"));
        buffer_deinit(&problem);
    }
}

static void a_switch_may_be_written_in_any_case(void **state) {
    (void)state;
    struct server_config config;
    struct buffer problem = load(
        "read_repair: FALSE\nkeyspaces: [{strict: True}]\nstore: {log_allocate: No}\n", &config);
    assert_string_equal((const char *)problem.data, "");
    assert_false(config.node.read_repair || config.node.store.log_allocates);
    assert_true(config.node.keyspaces[0].strict);
    buffer_deinit(&problem);
    server_config_deinit(&config);
}

static void limits_beyond_the_default_memory_are_adapted_with_a_warning(void **state) {
    (void)state;
    struct server_config config;
    struct buffer problem =
        load("limits: {client_output: 512MiB, peer_output: 1GiB, clients: 1000000, value: 16MiB}\n",
             &config);
    assert_string_equal((const char *)problem.data, "");
    uint64_t quarter = config.node.memory_bytes_max / 4;
    assert_int_equal(config.node.value_bytes_max, 16 << 20);
    assert_int_equal(config.node.client_output_bytes_max, quarter);
    assert_int_equal(config.node.peer_output_bytes_max, quarter);
    assert_int_equal(config.node.clients_max, quarter >> 10);
    buffer_put_u8(&config.warnings, 0);
    assert_non_null(strstr((const char *)config.warnings.data, "limits.clients: 1000000 does not"));
    buffer_deinit(&problem);
    server_config_deinit(&config);
}

static void buffers_that_are_left_out_follow_the_largest_value(void **state) {
    (void)state;
    struct server_config config;
    const struct server_overrides small = {.sizes = {.memory = 128 << 20}};
    struct buffer problem = load_with("limits: {value: 16MiB}\n", &small, &config);
    assert_string_equal((const char *)problem.data, "");
    buffer_deinit(&problem);
    assert_int_equal(config.node.client_output_bytes_max, 64 << 20);
    assert_int_equal(config.node.peer_output_bytes_max, 64 << 20);
    buffer_put_u8(&config.warnings, 0);
    assert_non_null(strstr((const char *)config.warnings.data, "limits.memory: raised to 256MiB"));
    assert_null(strstr((const char *)config.warnings.data, "peer_output"));
    server_config_deinit(&config);
}

static void a_file_is_read_as_people_type_it(void **state) {
    (void)state;
    struct server_config config;
    struct buffer problem = load("node: a\nvnodes: 1_000\n"
                                 "members:\n"
                                 "  - &first {name: a, address: 'h:1', rack: r, weight: 010}\n"
                                 "  - {<<: *first, name: b, weight: 2}\n"
                                 "store: {compression: [none, lz4, zstd], cache: 64MB}\n"
                                 "timing: {dead_after: 1m 30 s}\n"
                                 "limits:\n  # value: 64KiB\n---\n",
                                 &config);
    assert_string_equal((const char *)problem.data, "");
    assert_int_equal(config.node.vnodes, 1000);
    assert_int_equal(config.node.members[0].weight, 10);
    assert_int_equal(config.node.members[1].weight, 2);
    expect_text(config.node.members[1].name, "b");
    expect_text(config.node.members[1].rack, "r");
    assert_int_equal(config.node.store.compression[0], COMPRESSION_NONE);
    assert_int_equal(config.node.store.compression[STORE_LEVELS - 1], COMPRESSION_ZSTD);
    assert_int_equal(config.node.store.cache_bytes, 64000000);
    assert_int_equal(config.node.dead_after.nanoseconds, duration_of_seconds(90).nanoseconds);
    buffer_deinit(&problem);
    server_config_deinit(&config);
    expect_refusal("members: [{name: a, address: 'h:1', weight: 1.5}]\n",
                   ":1: members[0].weight: '1.5' is not a whole number" SETTING_NUMBER_HINT);
    expect_refusal("members:\n  - name: a\n", ":2: members[0]: needs the key address");
}

static void a_password_is_never_lost_by_accident(void **state) {
    (void)state;
    static const char *const LOST[] = {"#Xy7pQ",  "''",     "&Xy7pQ", "!Xy7pQ",
                                       "!Xy 7pQ", "*Xy7pQ", "[Xy7pQ]"};
    struct server_config config;
    for (size_t i = 0; i < sizeof LOST / sizeof *LOST; i++) {
        char text[100];
        snprintf(text, sizeof text, "password: %s\n", LOST[i]);
        struct buffer problem = load(text, &config);
        assert_non_null(strstr((const char *)problem.data, "quote"));
        assert_null(strstr((const char *)problem.data, "Xy7pQ"));
        buffer_deinit(&problem);
    }
    struct buffer problem =
        load_with("password: '#Xy7pQ'\n", &(struct server_overrides){.password = ""}, &config);
    expect_text(config.node.password, "#Xy7pQ");
    buffer_deinit(&problem);
    server_config_deinit(&config);
}

static void what_is_wrong_is_named_with_its_line(void **state) {
    (void)state;
    expect_refusal("node: n1\nstore:\n  filter_bits_per_key: 65\n",
                   ":3: store.filter_bits_per_key: 65 is not from 0 to 64");
    expect_refusal("store:\n  log_spars: 1\n",
                   ":2: store.log_spars: unknown key: did you mean log_spares?");
    expect_refusal("timing:\n  dead_after: soon\n",
                   ":2: timing.dead_after: 'soon' is not a duration: write for instance 250us, "
                   "20ms, 1.5s, 2m");
    expect_refusal("keyspaces:\n  - {name: a}\n  - {name: b, prefix: b, r: 4}\n",
                   ":3: keyspaces[1].r: 4 is not from 1 to 3");
    expect_refusal("", ":1: the file is empty");
}

static void what_is_wrong_only_together_has_a_line_too(void **state) {
    (void)state;
    expect_refusal("node: a\nmembers:\n  - {name: a, address: 'h:1'}\n  - {name: a, address: "
                   "'h:2'}\n",
                   ":4: members[1]: member a: the name is given twice");
    expect_refusal("limits:\n  value: 8MiB\n  memory: 64MiB\n",
                   ":3: limits.memory: must be at least 16 times limits.value, for a request may "
                   "have four such values and a quarter of the memory");
}

/* The password guards both ports, and however an address is written. */
static void no_port_beyond_loopback_is_opened_without_a_password(void **state) {
    (void)state;
    static const char *const PORTS[] = {"listen", "listen_peers"};
    static const struct {
        const char *address;
        bool is_loopback;
    } ADDRESSES[] = {
        {"127.0.0.1:7999", true},    {"127.8.9.10:7999", true}, {"localhost:7999", true},
        {"'[::1]:7999'", true},      {"0.0.0.0:7999", false},   {"128.0.0.1:7999", false},
        {"192.168.0.7:7999", false}, {"'[::]:7999'", false},    {"'[2001:db8::1]:7999'", false},
        {"db.example:7999", false},
    };
    static const char *const PASSWORDS[] = {"", "password: secret\n"};
    for (size_t i = 0; i < 2 * 2 * sizeof ADDRESSES / sizeof *ADDRESSES; i++) {
        const char *port = PORTS[i % 2], *password = PASSWORDS[i / 2 % 2];
        struct server_config config;
        char text[100];
        snprintf(text, sizeof text, "%s%s: %s\n", password, port, ADDRESSES[i / 4].address);
        struct buffer problem = load(text, &config);
        bool is_taken = problem.size == 1;
        if (is_taken != (*password != 0 || ADDRESSES[i / 4].is_loopback))
            fail_msg("%s for:\n%s", is_taken ? "taken" : (const char *)problem.data, text);
        if (is_taken)
            server_config_deinit(&config);
        else
            assert_non_null(strstr((const char *)problem.data, "no password is set"));
        buffer_deinit(&problem);
    }
}

static void null_is_no_text_and_leaves_a_key_out(void **state) {
    (void)state;
    struct server_config config;
    struct buffer problem =
        load("cluster: NULL\nlisten_metrics: ~\nredirects: null\npassword: 'null'\n"
             "peer_secret: !!str null\nmembers:\n"
             "  - &first {name: n1, address: 'a:1', rack: r, host: nULL}\n"
             "  - {<<: *first, name: n2, rack: Null, host: ~, weight: ~}\n",
             &config);
    assert_string_equal((const char *)problem.data, "");
    expect_text(config.node.cluster, "dunlin");
    assert_null(config.listen_metrics);
    expect_text(config.node.password, "null");
    expect_text(config.node.peer_secret, "null");
    expect_text(config.node.members[0].host, "nULL");
    assert_int_equal(config.node.members[1].rack.size + config.node.members[1].host.size, 0);
    assert_int_equal(config.node.members[1].weight, 1);
    buffer_deinit(&problem);
    server_config_deinit(&config);
}

static void null_is_refused_where_a_default_would_harm_or_there_is_none(void **state) {
    (void)state;
    static const char *const FILES[][2] = {
        {"password: null", "password"},
        {"second_password: null", "second_password"},
        {"peer_secret: null", "peer_secret"},
        {"password_file: null", "password_file"},
        {"second_peer_secret_env: null", "second_peer_secret_env"},
        {"cluster: &none null\npassword: *none", "password"},
        {"users: [{name: a, password: null, allow: []}]", "users[0].password"},
        {"users: [{name: a, password_sha256: null, allow: []}]", "users[0].password_sha256"},
        {"users: [{name: null, password: b, allow: []}]", "users[0].name"},
        {"users: [{name: a, password: b, keys: [null], allow: []}]", "users[0].keys[0]"},
        {"users: [{name: a, password: b, allow: null}]", "users[0].allow"},
        {"tls: {certificate: null, key: null, authority: null}", "tls.certificate"},
        {"directory: null", "directory"},
        {"keyspaces: [{n: {null: 3}}]", "keyspaces[0].n"},
    };
    for (size_t i = 0; i < sizeof FILES / sizeof FILES[0]; i++) {
        char expected[128];
        (void)snprintf(expected, sizeof expected,
                       ":1: %s: needs a value, and YAML takes null for none", FILES[i][1]);
        expect_refusal(FILES[i][0], expected);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_file_fills_what_it_names),
        cmocka_unit_test(hints_get_a_share_of_the_disk),
        cmocka_unit_test(a_member_is_what_the_file_says_of_it),
        cmocka_unit_test(a_flag_counts_more_than_the_file),
        cmocka_unit_test(only_limits_that_are_left_out_are_made_to_fit_a_small_memory),
        cmocka_unit_test(a_switch_may_be_written_in_any_case),
        cmocka_unit_test(limits_beyond_the_default_memory_are_adapted_with_a_warning),
        cmocka_unit_test(buffers_that_are_left_out_follow_the_largest_value),
        cmocka_unit_test(a_file_is_read_as_people_type_it),
        cmocka_unit_test(a_password_is_never_lost_by_accident),
        cmocka_unit_test(what_is_wrong_is_named_with_its_line),
        cmocka_unit_test(what_is_wrong_only_together_has_a_line_too),
        cmocka_unit_test(no_port_beyond_loopback_is_opened_without_a_password),
        cmocka_unit_test(null_is_no_text_and_leaves_a_key_out),
        cmocka_unit_test(null_is_refused_where_a_default_would_harm_or_there_is_none),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
