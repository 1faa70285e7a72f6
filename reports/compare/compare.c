/* The variants, and what they are called. */
#include "reports/compare/compare.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <stdlib.h>

static const struct column_words COLUMNS[COLUMN_COUNT] = {
    {"read_p50_ms", {"read", "p50"}},       {"read_p99_ms", {"read", "p99"}},
    {"read_p999_ms", {"read", "p99.9"}},    {"write_p50_ms", {"write", "p50"}},
    {"write_p99_ms", {"write", "p99"}},     {"write_p999_ms", {"write", "p99.9"}},
    {"answered", {"requests", "answered"}}, {"stale", {"reads", "stale"}},
    {"processor_busy", {"CPU", "busy"}},    {"disk_busy", {"disk", "busy"}},
    {"network_busy", {"network", "busy"}}};

struct column_words compare_words(const struct compare *compare, enum compare_column column) {
    if (column < COLUMN_COUNT)
        return COLUMNS[column];
    if (column == compare_throughput(compare))
        return (struct column_words){"answers_per_second", {"answers", "a second"}};
    const char *name = figure_name(compare->metrics[column - COLUMN_COUNT]);
    return (struct column_words){name, {"mean", name}};
}

const char *compare_add_metric(struct compare *compare, const char *name) {
    enum figure metric;
    if (!figure_find(name, &metric))
        return "a metric of the simulator, for instance hints_stored";
    for (uint32_t i = 0; i < compare->metric_count; i++) {
        if (compare->metrics[i] == metric)
            return "each metric once";
    }
    if (compare->metric_count == COMPARE_METRICS_MAX)
        return "eight metrics at most";
    compare->metrics[compare->metric_count++] = metric;
    return NULL;
}

/* Up to the first comma outside brackets and double quotes. */
static int size_of_value(const char *text) {
    int size = 0, depth = 0;
    for (bool is_quoted = false; text[size] != 0; size++) {
        is_quoted ^= text[size] == '"';
        if (is_quoted)
            continue;
        depth += (strchr("[{", text[size]) != NULL) - (strchr("]}", text[size]) != NULL);
        if (depth == 0 && text[size] == ',')
            break;
    }
    return size;
}

static const char *add_value(struct compare_axis *axis, const char *value, int size) {
    char **added = LIST_ADD(&axis->overrides);
    int made = asprintf(added, "%s=%.*s", axis->key, size, value);
    CHECK(made > 0);
    for (char **other = axis->overrides.items; other < added; other++) {
        if (strcmp(*other, *added) == 0)
            return "each value once";
    }
    if (size == 3 && value[-1] == ',' && value[0] == '0' && strspn(value, "0123456789") == 3)
        return "numbers without commas, such as 10000";
    return size == 0 ? "no empty value" : NULL;
}

const char *compare_add_axis(struct compare *compare, const char *text) {
    const char *before = strchr(text, '='), *wrong = NULL;
    if (before == NULL || before == text)
        return "a key and its values, for instance cluster.nodes=3,6,12";
    struct compare_axis *axis = LIST_ADD(&compare->axes);
    *axis = (struct compare_axis){.key = strndup(text, (size_t)(before - text))};
    CHECK(axis->key != NULL);
    for (const struct compare_axis *other = compare->axes.items; other < axis; other++) {
        if (strcmp(other->key, axis->key) == 0)
            return "each key once";
    }
    for (; *before != 0 && wrong == NULL; before += 1 + size_of_value(before + 1))
        wrong = add_value(axis, before + 1, size_of_value(before + 1));
    return wrong;
}

uint32_t compare_stride(const struct compare *compare, uint32_t axis) {
    uint32_t stride = 1;
    while (++axis < compare->axes.count)
        stride *= compare->axes.items[axis].overrides.count;
    return stride;
}

static bool add_variant(struct compare *compare, const char *path, struct buffer *problem) {
    uint32_t place = compare->variants.count;
    struct variant *variant = LIST_ADD(&compare->variants);
    *variant = (struct variant){
        .of_seed = memory_allocate_zeroed(compare->runs, sizeof *variant->of_seed)};
    for (enum compare_column column = 0; column < COLUMNS_MAX; column++)
        variant->figures[column] = interval_if(false, (struct interval){0});
    for (uint32_t i = 0; i < compare->fixed.count; i++)
        *LIST_ADD(&variant->overrides) = compare->fixed.items[i];
    for (uint32_t i = 0; i < compare->axes.count; i++) {
        const struct compare_axis *axis = &compare->axes.items[i];
        *LIST_ADD(&variant->overrides) =
            axis->overrides.items[place / compare_stride(compare, i) % axis->overrides.count];
    }
    variant->source = scenario_source_open_with(path, &variant->overrides, problem);
    struct scenario *scenario =
        variant->source == NULL
            ? NULL
            : scenario_source_draw(variant->source, compare->first_seed, problem);
    if (scenario == NULL)
        return false;
    variant->has_objectives = scenario->expect.objective_count + scenario->expect.limit_count > 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        if (!client_group_is_load(group))
            continue;
        variant->rate += (double)group->rate_millis / 1000 * group->count;
        compare->has_throughput |= group->rate_millis == 0 && scenario->operation_count == 0;
    }
    scenario_destroy(scenario);
    return true;
}

bool compare_open(struct compare *compare, char *const *paths, uint32_t count,
                  struct buffer *problem) {
    double each = 1;
    for (uint32_t i = 0; i < compare->axes.count; i++)
        each *= compare->axes.items[i].overrides.count;
    if (each * count > COMPARE_VARIANTS_MAX) {
        append_format(problem,
                      "dunlin-sim: these are %.0f combinations, and %d are the most: vary fewer "
                      "keys or values",
                      each * count, COMPARE_VARIANTS_MAX);
        return false;
    }
    compare->file_count = count;
    for (uint32_t i = 0; i < count * (uint32_t)each; i++) {
        if (!add_variant(compare, paths[i / (uint32_t)each], problem))
            return false;
    }
    return true;
}

void compare_deinit(struct compare *compare) {
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        memory_release(compare->variants.items[i].of_seed);
        scenario_source_close(compare->variants.items[i].source);
        LIST_DEINIT(&compare->variants.items[i].overrides);
    }
    for (uint32_t i = 0; i < compare->axes.count; i++) {
        struct compare_axis *axis = &compare->axes.items[i];
        for (uint32_t j = 0; j < axis->overrides.count; j++)
            free(axis->overrides.items[j]);
        LIST_DEINIT(&axis->overrides);
        free(axis->key);
    }
    LIST_DEINIT(&compare->variants);
    LIST_DEINIT(&compare->axes);
    LIST_DEINIT(&compare->fixed);
}

const char *compare_value(const struct compare *compare, const struct variant *variant,
                          uint32_t axis) {
    return strchr(variant->overrides.items[compare->fixed.count + axis], '=') + 1;
}

void compare_append_name(const struct compare *compare, const struct variant *variant,
                         uint32_t left_out, struct buffer *to) {
    size_t from = to->size;
    if (compare->file_count > 1)
        append_one_line(to, bytes_of_text(scenario_source_path(variant->source)));
    for (uint32_t i = 0; i < compare->axes.count; i++) {
        if (i == left_out)
            continue;
        text_append(to, to->size > from ? " " : "");
        append_one_line(to, bytes_of_text(variant->overrides.items[compare->fixed.count + i]));
    }
}

char *compare_name(const struct compare *compare, const struct variant *variant) {
    struct buffer text = {0};
    compare_append_name(compare, variant, COMPARE_NO_AXIS, &text);
    char *name = text.size > 0 ? strndup((const char *)text.data, text.size)
                               : strdup(scenario_source_name(variant->source));
    CHECK(name != NULL);
    buffer_deinit(&text);
    return name;
}

uint32_t compare_rate_axis(const struct compare *compare) {
    uint32_t found = COMPARE_NO_AXIS;
    for (uint32_t i = 0; i < compare->axes.count; i++) {
        const char *last = strrchr(compare->axes.items[i].key, '.');
        found = last != NULL && strcmp(last, ".rate") == 0 ? i : found;
    }
    return found;
}

uint32_t compare_count_runs(const struct compare *compare) {
    uint32_t runs = 0;
    for (uint32_t i = 0; i < compare->variants.count; i++)
        runs += compare->variants.items[i].runs;
    return runs;
}

struct extremes compare_extremes(const struct compare *compare, enum compare_column column) {
    struct extremes found = {0};
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        const struct variant *variant = &compare->variants.items[i];
        double value = variant->figures[column].value;
        if (isnan(value))
            continue;
        if (found.lowest == NULL || value < found.lowest->figures[column].value)
            found.lowest = variant;
        if (found.highest == NULL || value > found.highest->figures[column].value)
            found.highest = variant;
    }
    return found;
}
