#include "reports/play/play_run.h"

#include "engine/base/quantity.h"
#include "engine/base/text.h"
#include "harness/base/exit_code.h"
#include "harness/base/release_stamp.h"
#include "harness/explain/explained_run.h"
#include "harness/explain/page.h"
#include "harness/explain/story.h"
#include "harness/scenario/scenario_node_file.h"
#include "harness/scenario/scenario_source.h"
#include "harness/scenario/yaml_tree.h"
#include "server/text/json_values.h"
#include "server/text/quoting.h"

#include <inttypes.h>

enum { OPERATIONS_MAX = 10000, STORIES_MAX = 16 };

struct play_request {
    struct bytes scenario;
    uint64_t seed;
    struct page_wish focus;
    int told; /* the first harm that gets its story; -1: none */
    int reformats, is_hash_only;
};

static json_t *json_of_time(uint64_t nanoseconds) {
    return nanoseconds == NOT_YET ? json_null() : json_of_decimal((double)nanoseconds / 1000, 3);
}

/* NOLINTNEXTLINE(misc-no-recursion): the loader has bounded the depth */
static json_t *json_of_tree(const struct tree *tree) {
    if (tree->kind == TREE_TEXT)
        return json_of_text(tree->text);
    json_t *parent = tree->kind == TREE_LIST ? json_array() : json_object();
    for (uint32_t i = 0; i < tree->count; i++) {
        if (tree->kind == TREE_LIST)
            json_add(parent, json_of_tree(tree->children[i]));
        else
            json_set(parent, tree->children[i]->key, json_of_tree(tree->children[i]));
    }
    return parent;
}

static json_t *json_of_operation(const struct history *history,
                                 const struct logged_operation *operation) {
    static const char *const ENDS[] = {[OPERATION_UNDER_WAY] = "in doubt",
                                       [OPERATION_DONE] = "done",
                                       [OPERATION_FAILED] = "failed",
                                       [OPERATION_IN_DOUBT] = "in doubt"};
    const struct write_record *write = &history->writes[operation->write];
    json_t *values = json_array();
    for (uint32_t i = 0; i < operation->id_count; i++)
        json_add(values, json_integer(history->log->ids[operation->ids_from + i]));
    return JSON_OBJECT_OF(
        {"at", json_of_time(operation->begun)}, {"until", json_of_time(operation->ended)},
        {"client", json_integer(history->scenario->cluster.node_count + operation->client)},
        {"node", json_integer(operation->node)}, {"key", json_integer(operation->key)},
        {"command", json_of_text(history_command(history, operation))},
        {"write", json_integer(operation->write)}, {"values", values},
        {"end", json_of_text(write->is_declined ? "declined" : ENDS[operation->end])},
        {"why", json_of_text(operation->why != NULL ? operation->why : "")},
        {"reply", json_of_text(operation->reply != NULL ? operation->reply : "")},
        {"endsWrite", json_boolean(operation->ends_attempt && operation->request == REQUEST_WRITE)},
        {"isStale", json_boolean(operation->is_stale)});
}

/* A heavy load has too many operations, so those around the focus are taken. */
static json_t *json_of_operations(const struct history *history, uint64_t focus) {
    const struct operation_log *log = history->log;
    uint32_t first = 0;
    while (first + OPERATIONS_MAX < log->count &&
           log->operations[first + OPERATIONS_MAX / 2].begun < focus)
        first++;
    json_t *operations = json_array();
    for (uint32_t i = first; i < log->count && i < first + OPERATIONS_MAX; i++) {
        if (!history->writes[log->operations[i].write].is_stored)
            json_add(operations, json_of_operation(history, &log->operations[i]));
    }
    return operations;
}

static const char *kind_of_harm(const struct history *history, const struct witness *harm) {
    return harm->finding != NULL                  ? "stale read"
           : harm->figure == FIGURE_COUNT         ? "write that lost to a clock"
           : history->writes[harm->write].deletes ? "lost delete"
                                                  : "lost write";
}

static uint32_t key_of_harm(const struct history *history, const struct witness *harm) {
    return harm->finding != NULL ? harm->key : history->writes[harm->write].key;
}

static json_t *json_of_harm(const struct history *history, const struct harms *harms,
                            const struct witness *harm) {
    uint32_t client = history->scenario->cluster.node_count + history->client_owner[harm->client];
    struct buffer cause = {0};
    harms_append_cause(harms, harm, &cause);
    json_t *json = JSON_OBJECT_OF(
        {"kind", json_of_text(kind_of_harm(history, harm))},
        {"at", json_of_time(harms_time(history, harm))}, {"client", json_integer(client)},
        {"key", json_integer(key_of_harm(history, harm))}, {"write", json_integer(harm->write)},
        {"isByClock", json_boolean(harms->winners[harm->write] != 0)},
        {"isByFallback", json_boolean(harms->winners[harm->write] == 0 && harm->loss == NULL &&
                                      harm->gap == GAP_FALLBACK)},
        {"cause", json_of_bytes(buffer_bytes(&cause))});
    buffer_deinit(&cause);
    return json;
}

/* Each story costs a pass over the whole run, so only the first harms from `told` on get one. */
static json_t *json_of_harms(const struct recording *recording, int told) {
    struct harms harms = harms_of(recording->history);
    struct buffer story = {0};
    json_t *all = json_array();
    for (uint32_t i = 0; i < harms.all.count; i++) {
        json_t *harm = json_of_harm(recording->history, &harms, &harms.all.items[i]);
        if (told >= 0 && i >= (uint32_t)told && i - (uint32_t)told < STORIES_MAX) {
            buffer_clear(&story);
            story_append_harm(recording, &harms, i, &story);
            json_set(harm, "story", json_of_bytes(buffer_bytes(&story)));
        }
        json_add(all, harm);
    }
    buffer_deinit(&story);
    harms_deinit(&harms);
    return all;
}

/* The data centre of each client of a group, or an empty text. */
static json_t *json_of_client_centres(const struct client_group *group) {
    json_t *centres = json_array();
    for (uint32_t i = 0; i < group->count; i++)
        json_add(centres, json_of_text(group->datacentre_count == 0
                                           ? ""
                                           : group->datacentres[i % group->datacentre_count]));
    return centres;
}

/* What the loader has made of the file, so that the page needs no defaults and parses no units. */
static json_t *json_of_plan(const struct history *history, const struct tree *tree) {
    const struct scenario *scenario = history->scenario;
    json_t *groups = json_array(), *times = json_array(), *centres = json_array();
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        if (!group->audits)
            json_add(groups,
                     JSON_OBJECT_OF({"name", json_of_text(group->name)},
                                    {"centres", json_of_client_centres(group)},
                                    {"draws", json_boolean(scenario_draws_for(scenario, group))},
                                    {"start", json_of_time(group->start.nanoseconds)},
                                    {"prefix", json_of_text(group->key_prefix)},
                                    {"database", json_integer(group->database)},
                                    {"firstKey", json_integer(history->group_key_first[i])},
                                    {"keys", json_integer(group->keys)}));
    }
    for (uint32_t i = 0; i < scenario->operation_count; i++)
        json_add(times, json_of_time(scenario->operations[i].at.nanoseconds));
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++)
        json_add(centres, json_of_text(scenario->cluster.nodes[i].datacentre));
    const char *text = tree_text(tree, "duration");
    struct duration written;
    if (!quantity_parse_duration(bytes_of_text(text != NULL ? text : "30s"), &written))
        written = scenario->duration;
    return JSON_OBJECT_OF(
        {"groups", groups}, {"times", times}, {"centres", centres},
        {"duration", json_of_time(scenario->duration.nanoseconds)},
        {"shift", json_of_time(scenario->duration.nanoseconds - written.nanoseconds)});
}

static json_t *json_of_hash(uint64_t hash) {
    return json_sprintf("%016" PRIx64, hash);
}

static void append_answer(const struct play_request *request, const struct recording *recording,
                          struct buffer *to) {
    struct tree *tree = tree_read_scenario(buffer_bytes(&recording->scenario->text));
    struct release_stamp stamp = release_stamp_own();
    struct buffer text = {0}, release = {0}, failure = {0};
    if (request->reformats)
        tree_write(tree, &text);
    else
        buffer_append(&text, request->scenario);
    release_stamp_append(&stamp, &release);
    if (recording->result.status == RUN_FAILED || recording->result.status == RUN_NOT_CONVERGED)
        story_append_failure(recording, &failure);
    json_t *answer =
        JSON_OBJECT_OF({"hash", json_of_hash(recording->result.hash)},
                       {"release", json_of_bytes(buffer_bytes(&release))},
                       {"text", json_of_bytes(buffer_bytes(&text))}, {"tree", json_of_tree(tree)},
                       {"plan", json_of_plan(recording->history, tree)},
                       {"operations", json_of_operations(recording->history, request->focus.at)},
                       {"harms", json_of_harms(recording, request->told)},
                       {"failure", json_of_bytes(buffer_bytes(&failure))});
    json_append_open(to, answer, "data");
    page_append_data(recording, &request->focus, to);
    text_append(to, "}");
    buffer_deinit(&text);
    buffer_deinit(&release);
    buffer_deinit(&failure);
    tree_free(tree);
}

static void run_for_page(struct play_request *request, const struct scenario *scenario,
                         struct buffer *to) {
    struct explained_run explained;
    explained_run_begin(&explained, scenario, request->seed);
    if (request->focus.key >= explained.recording.history->key_count)
        request->focus.key = KEY_NONE;
    recorder_observe(explained.recorder, request->focus.key, (struct instant){request->focus.at});
    explained_run_execute(&explained, INSTANT_NEVER);
    append_answer(request, &explained.recording, to);
    explained_run_end(&explained);
}

/* Recording costs several times as much as running, and a comparison of builds needs none. */
static void run_for_hash(struct play_request *request, const struct scenario *scenario,
                         struct buffer *to) {
    struct run_result result;
    struct run *run = run_create(scenario, request->seed);
    run_execute(run, INSTANT_NEVER, &result);
    json_append(to, JSON_OBJECT_OF({"hash", json_of_hash(result.hash)}));
    run_destroy(run);
}

/* `to` gets the answer, or else the loader's errors. */
static bool simulate(struct play_request *request, struct buffer *to) {
    scenario_forbid_node_files();
    struct scenario_source *source = scenario_source_of_bytes(request->scenario, "scenario", to);
    struct scenario *scenario = source ? scenario_source_draw(source, request->seed, to) : NULL;
    scenario_source_close(source);
    if (scenario == NULL)
        return false;
    (request->is_hash_only ? run_for_hash : run_for_page)(request, scenario, to);
    scenario_destroy(scenario);
    return true;
}

/* The request borrows from `json`. */
static bool read_request(json_t *json, struct play_request *request, struct buffer *problem) {
    const char *text = "", *seed = "";
    size_t size = 0;
    int key = 0;
    json_int_t at = 0;
    if (json_unpack(json, "{s:s%, s:s, s?i, s?I, s?i, s?b, s?b}", "scenario", &text, &size, "seed",
                    &seed, "key", &key, "at", &at, "told", &request->told, "reformats",
                    &request->reformats, "hashOnly", &request->is_hash_only) != 0)
        text_append(problem, "The request is no JSON with the texts `scenario` and `seed`.");
    else if (size > (size_t)PLAY_SCENARIO_KIBIBYTES_MAX << 10)
        append_format(problem, "The scenario is larger than %d KiB.", PLAY_SCENARIO_KIBIBYTES_MAX);
    else if (!text_parse_u64(bytes_of_text(seed), &request->seed))
        text_append(problem, "The seed must be a whole number from 0 to 2^64 - 1.");
    request->scenario = bytes_of(text, size);
    request->focus = (struct page_wish){.key = (uint32_t)key, .at = (uint64_t)at * 1000};
    return problem->size == 0;
}

int play_run(struct bytes request, FILE *answer) {
    json_t *json = json_loadb((const char *)request.data, request.size, JSON_ALLOW_NUL, NULL);
    struct play_request parsed = {.told = -1};
    struct buffer text = {0};
    bool has_run = read_request(json, &parsed, &text) && simulate(&parsed, &text);
    FILE *to = has_run ? answer : stderr;
    buffer_put_u8(&text, '\n');
    bool is_written = fwrite(text.data, 1, text.size, to) == text.size && fflush(to) == 0;
    buffer_deinit(&text);
    json_decref(json);
    return !is_written ? EXIT_PROGRAM_FAILED : has_run ? EXIT_PASSED : EXIT_USAGE;
}
