/* The cluster that a suite runs on. */
#include "harness/suite/suite.h"

#include "harness/scenario/scenario_node_file.h"
#include "harness/scenario/scenario_programs.h"
#include "server/yaml/config_reader.h"

/* Tests with tight timing expect a server that answers as fast as a local Redis. */
static const char LIKE_ONE_REDIS[] =
    "name: test\n"
    "network: {link: {latency: 50us}}\n"
    "disk: {sync_latency: 10us}\n"
    "cluster:\n"
    "  nodes: 1\n"
    "  redis_mode: standalone\n"
    "  keyspace: {n: 1, r: 1, w: 1, linearizable: true, atomicity: best_effort}\n";

static struct scenario *load_given(const struct suite_options *options, struct buffer *problem) {
    const char *path = options->file, *config = options->config;
    struct config_problem found = {0};
    struct buffer file = {0};
    if (path != NULL && !config_read_text(path, SCENARIO_MEBIBYTES_MAX, &file, &found)) {
        config_problem_append(&found, path, problem);
        buffer_deinit(&file);
        return NULL;
    }
    struct bytes text = buffer_bytes(&file);
    if (path != NULL && config == NULL && scenario_is_node_file(text))
        config = path;
    if (path == NULL || path == config)
        text = bytes_of_text(config != NULL ? "name: test\n" : LIKE_ONE_REDIS);
    struct scenario_source *source =
        scenario_source_on(text, path != NULL ? path : "test", config, NULL, problem);
    struct scenario *scenario =
        source != NULL ? scenario_source_draw(source, options->seed, problem) : NULL;
    scenario_source_close(source);
    buffer_deinit(&file);
    return scenario;
}

/* The suite must be the only client, and the probe's fault the only fault. */
static struct scenario *with_suite_alone(const struct scenario *given, const char *start_time,
                                         struct buffer *problem) {
    static const char *const DROPPED[] = {"faults", "operations", "expect", "reaches"};
    struct tree *tree = tree_read_scenario(buffer_bytes(&given->text));
    struct tree *clients = tree_find(tree, "clients");
    struct buffer text = {0};
    for (size_t i = 0; i < sizeof DROPPED / sizeof DROPPED[0]; i++)
        tree_set(tree, DROPPED[i], NULL);
    for (uint32_t i = clients->count; i > 0; i--) {
        const char *name = tree_text(clients->children[i - 1], "name");
        if (name == NULL || strcmp(name, "app") != 0)
            tree_remove(clients, i - 1);
    }
    tree_set(clients->children[0], "count", "1");
    tree_set(tree, "duration", "6h");
    tree_set(tree, "expect.activity", "off");
    if (start_time != NULL)
        tree_set(tree, "start_time", start_time);
    tree_write(tree, &text);
    struct scenario *scenario = scenario_load_bytes(buffer_bytes(&text), given->path, problem);
    buffer_deinit(&text);
    tree_free(tree);
    return scenario;
}

struct scenario *suite_scenario_load(const struct suite_options *options) {
    struct buffer problem = {0};
    struct scenario *given = load_given(options, &problem);
    struct scenario *scenario =
        given != NULL ? with_suite_alone(given, options->start_time, &problem) : NULL;
    if (scenario == NULL)
        (void)fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    scenario_destroy(given);
    buffer_deinit(&problem);
    return scenario;
}
