/* The program itself, called as people and build servers call it: through a shell. */
#include "engine/base/bytes.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

enum { PATH_SIZE = 256, COMMAND_SIZE = 1024, TEXT_SIZE = 1 << 16 };

static char directory[] = "/tmp/dunlin-run-XXXXXX";
static char text[TEXT_SIZE]; /* what the last command said */

/* Runs it in the test's directory, and returns the exit code, or 128 and the signal. */
static int shell(const char *command) {
    char whole[COMMAND_SIZE], folder[PATH_SIZE];
    ssize_t size = readlink("/proc/self/exe", folder, sizeof folder - 1);
    assert_true(size > 0);
    folder[size] = 0;
    *strrchr(folder, '/') = 0;
    snprintf(whole, sizeof whole, "cd %s; PATH=%s:$PATH; { %s; } 2>&1", directory, folder, command);
    FILE *stream = popen(whole, "r");
    assert_non_null(stream);
    text[fread(text, 1, sizeof text - 1, stream)] = 0;
    int status = pclose(stream);
    return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

static void assert_said(const char *words) {
    if (strstr(text, words) == NULL)
        fail_msg("'%s' is missing in:\n%s", words, text);
}

static void write_scenario(const char *file, const char *name, const char *more) {
    char path[PATH_SIZE];
    snprintf(path, sizeof path, "%s/%s", directory, file);
    FILE *stream = fopen(path, "w");
    assert_non_null(stream);
    fprintf(stream, "name: %s\nduration: 1s\nclients: [{rate: 20, keys: 3}]\n%s", name, more);
    assert_int_equal(fclose(stream), 0);
}

static int begin(void **state) {
    (void)state;
    if (mkdtemp(directory) == NULL)
        return -1;
    write_scenario("good.yaml", "good", "");
    write_scenario("it's bad.yaml", "bad",
                   "expect: {figures: [{figure: writes, at_least: 999}]}\n");
    return 0;
}

static int end(void **state) {
    (void)state;
    char command[COMMAND_SIZE];
    snprintf(command, sizeof command, "rm -r %s", directory);
    return system(command);
}

static void the_replay_line_works_when_it_is_pasted(void **state) {
    (void)state;
    assert_int_equal(shell("dunlin-sim run \"it's bad.yaml\" good.yaml --seeds 1..4"), 1);
    assert_said("figures: 4 failures (bad 4)");
    char *line = strstr(text, "replay    ");
    assert_non_null(line);
    char command[COMMAND_SIZE];
    snprintf(command, sizeof command, "%.*s", (int)strcspn(line + 10, "\n"), line + 10);
    assert_int_equal(shell(command), 1);
    assert_said("FAIL  bad ");
}

/* Who asks for a part gets that, and not what concerns the failure. */
static void a_part_of_a_failed_run_is_told_alone(void **state) {
    (void)state;
    static const struct {
        const char *part, *wanted, *other; /* extended regular expressions, for each line */
    } CASES[] = {{"--node n2", "n2 > takes clients", "^.{14} (harness|n1|n3) >"},
                 {"--from 5ms", "n2 > takes clients", "^.  *0[.]00[0-4]"},
                 {"--key k1", "k1", "takes clients|k2"},
                 {"--messages", "sends n. \"", "^$"}};
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        char command[COMMAND_SIZE];
        snprintf(command, sizeof command,
                 "dunlin-sim replay \"it's bad.yaml\" %s | sed '/^$/,$d' >part; "
                 "grep -qE '%s' part && ! grep -E '%s' part",
                 CASES[i].part, CASES[i].wanted, CASES[i].other);
        if (shell(command) != 0)
            fail_msg("%s: %s", CASES[i].part, text);
    }
}

static void results_are_json_lines_and_junit(void **state) {
    (void)state;
    assert_int_equal(shell("dunlin-sim run *.yaml --seeds 1..3 --out o --junit j.xml --quiet"), 1);
    assert_int_equal(shell("wc -l < o/results.jsonl; grep -c '<testcase' j.xml; tail -n 1 j.xml"),
                     0);
    assert_string_equal(text, "6\n6\n</testsuite>\n");
    assert_int_equal(shell("grep 'tests=\"6\" failures=\"3\" errors=\"0\" skipped=\"0\"' j.xml"),
                     0);
    assert_int_equal(shell("dunlin-sim run good.yaml --jsonl 2>/dev/null"), 0);
    assert_int_equal(text[0], '{');
    assert_int_equal(strchr(text, '\n')[1], 0);
    assert_int_equal(shell("ls o/bad-seed*/page.html"), 0);
}

static void the_first_failure_ends_a_run_that_shall_fail_fast(void **state) {
    (void)state;
    assert_int_equal(shell("dunlin-sim run *.yaml --seeds 1..100000 --fail-fast"), 1);
    assert_said("1 passed, 1 failed, 199998 not run");
}

static void an_interrupted_run_leaves_a_summary_and_whole_files(void **state) {
    (void)state;
    /* The runs under way get the signal too, as from a terminal. */
    assert_int_equal(shell("mkfifo lines; env --default-signal=INT setsid dunlin-sim run good.yaml "
                           "--seeds 1..1000000 --junit j.xml --out i > lines & "
                           "{ read line; kill -s INT -- -$!; cat; } < lines; wait $!"),
                     128 + SIGINT);
    assert_said(" passed, 0 failed, 99");
    assert_int_equal(shell("tail -n 1 j.xml; tail -c 3 i/results.jsonl"), 0);
    assert_string_equal(text, "</testsuite>\n}}\n");
}

static void merged_shards_say_what_one_run_says(void **state) {
    (void)state;
    char whole[TEXT_SIZE];
    assert_int_equal(
        shell("dunlin-sim run *.yaml --seeds 1..5 | sed '/^figures\\|because\\|passed/!d'"), 0);
    memcpy(whole, text, sizeof whole);
    assert_int_equal(
        shell("for i in 1 2 3; do dunlin-sim run *.yaml --seeds 1..5 --shard $i/3 --out s; done"),
        1);
    assert_int_equal(
        shell("dunlin-sim merge s --junit j.xml | sed '/^figures\\|because\\|passed/!d'"), 0);
    assert_string_equal(text, whole);
    assert_said("5 passed, 5 failed\n");
    assert_int_equal(shell("grep -c '<testcase' j.xml"), 0);
    assert_string_equal(text, "10\n");
}

static void a_pass_says_what_was_lost_in_every_form(void **state) {
    (void)state;
    assert_int_equal(shell("mkdir lossy"), 0);
    write_scenario("lossy/lossy.yaml", "lossy",
                   "faults: [{at: 990ms, kind: disk_wipe, nodes: all},\n"
                   "         {at: 1ms, kind: partition, groups: [all, rest]}]\n");
    assert_int_equal(shell("dunlin-sim run lossy/lossy.yaml --seeds 1..2 --out l --junit l.xml | "
                           "tee l.txt; dunlin-sim merge l | cmp - l.txt"),
                     0);
    assert_said("acknowledged writes lost (faults destroyed the disks that held them); ");
    assert_said("1 fault did nothing (faults[1], partition: it parts nobody)]");
    assert_said("; 2 faults did nothing\n2 passed, 0 failed\n");
    assert_int_equal(shell("grep -cE '^pass .* requests failed .*  [0-9a-f]{16}$' l.txt; "
                           "grep -c '<system-out>[1-9].* writes lost (faults' l.xml; "
                           "grep -c '\"caveats\": \"[1-9].*\"writes_lost\": [1-9]' l/*.jsonl; "
                           "dunlin-sim merge l --jsonl 2>/dev/null | cmp - l/results.jsonl"),
                     0);
    assert_string_equal(text, "2\n2\n2\n");
}

static void merge_names_shards_that_are_missing_or_cut_off(void **state) {
    (void)state;
    assert_int_equal(shell("for i in 1 2 4; do "
                           "dunlin-sim run good.yaml --seeds 1..8 --shard $i/4 --out m; done; "
                           "sed -i '$s/.....$//' m/shard-2-of-4/results.jsonl"),
                     0);
    assert_int_equal(shell("dunlin-sim merge m"), 5);
    assert_said("5 passed, 0 failed, 1 not run\n");
    assert_said("shard 2 of 4 is not complete: 1 of 2 runs (m/shard-2-of-4)\n");
    assert_said("shard 3 of 4 is missing\n");
    assert_int_equal(shell("dunlin-sim run good.yaml --seeds 1..9 --shard 3/4 --out m >/dev/null; "
                           "dunlin-sim merge m"),
                     2);
    assert_said("different sweeps");
}

static void what_cannot_work_is_named_before_the_work_begins(void **state) {
    (void)state;
    static const struct {
        const char *command, *says;
    } MISTAKES[] = {
        {"dunlin-sim run good.yaml --seeds 9..3", "the range ends before it begins"},
        {"dunlin-sim run good.yaml --seeds 3..x", "--seeds a range, for instance"},
        {"dunlin-sim run good.yaml --junit no/such/file.xml", "cannot write no/such/file.xml"},
        {"dunlin-sim run good.yaml --out good.yaml", "Not a directory"},
        {"dunlin-sim run good.yaml --shard 4/3", "--shard takes a shard and their number"},
        {"dunlin-sim run good.yaml good.yaml", "good.yaml is given twice"},
        {"cp good.yaml twin; dunlin-sim run good.yaml twin", "are both called good"},
        {"dunlin-sim run missing.yaml", "missing.yaml:1: No such file"},
        {"dunlin-sim merge .", "no results of a sweep"},
    };
    for (size_t i = 0; i < sizeof MISTAKES / sizeof MISTAKES[0]; i++) {
        assert_int_equal(shell(MISTAKES[i].command), 2);
        assert_said(MISTAKES[i].says);
        assert_null(strstr(text, "passed"));
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_replay_line_works_when_it_is_pasted),
        cmocka_unit_test(a_part_of_a_failed_run_is_told_alone),
        cmocka_unit_test(results_are_json_lines_and_junit),
        cmocka_unit_test(the_first_failure_ends_a_run_that_shall_fail_fast),
        cmocka_unit_test(an_interrupted_run_leaves_a_summary_and_whole_files),
        cmocka_unit_test(merged_shards_say_what_one_run_says),
        cmocka_unit_test(a_pass_says_what_was_lost_in_every_form),
        cmocka_unit_test(merge_names_shards_that_are_missing_or_cut_off),
        cmocka_unit_test(what_cannot_work_is_named_before_the_work_begins),
    };
    return cmocka_run_group_tests(tests, begin, end);
}
