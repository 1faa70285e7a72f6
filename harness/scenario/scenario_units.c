#include "harness/scenario/scenario_units.h"

#include "engine/base/decimal.h"
#include "engine/base/min_max.h"
#include "engine/base/quantity.h"
#include "engine/base/text.h"
#include "harness/scenario/choices/scenario_shares.h"
#include "harness/scenario/name_set.h"
#include "server/text/quoting.h"
#include "server/yaml/config_hints.h"

#include <stdarg.h>
#include <stdio.h>
#include <strings.h>

enum { MILLION = 1000000 };

void loader_enter(struct loader *loader, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(loader->base, sizeof loader->base, format, arguments);
    va_end(arguments);
}

void loader_refuse(struct loader *loader, const char *key, const char *format, ...) {
    char path[sizeof loader->problem->key], why[sizeof loader->problem->why];
    snprintf(path, sizeof path, "%s%s%.140s", loader->base,
             loader->base[0] != 0 && key[0] != 0 ? "." : "", key);
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(why, sizeof why, format, arguments);
    va_end(arguments);
    config_refuse(loader->problem, loader->text, path, "%s", why);
    loader->failed = true;
}

void loader_settings(struct loader *loader, const struct setting_table *table, const void *texts,
                     void *config) {
    struct setting_problem problem = {0};
    if (!settings_read(table, texts, config, &problem))
        loader_refuse_setting(loader, &problem);
}

void loader_refuse_setting(struct loader *loader, struct setting_problem *problem) {
    loader_refuse(loader, problem->key, "%.*s", (int)problem->why.size,
                  (const char *)problem->why.data);
    buffer_deinit(&problem->why);
}

static void refuse_text(struct loader *loader, const char *key, const char *text,
                        const char *what) {
    loader_refuse(loader, key, "'%.80s' is not %s", text, what);
}

static const char DURATION_WHAT[] = "a duration: write for instance 250us, 20ms, 1.5s, 2m";
static const char SIZE_WHAT[] = "a size: write for instance 512, 64KiB, 1MiB";

/* Over two years, and so far beyond the end of any run. Hundreds of such times add up without an
 * overflow, as a timeout does with its retries. */
static const uint64_t NANOSECONDS_MAX = UINT64_C(1) << 56;

void loader_duration(struct loader *loader, const char *key, const char *text,
                     struct duration *to) {
    if (text != NULL && !quantity_parse_duration(bytes_of_text(text), to))
        refuse_text(loader, key, text, DURATION_WHAT);
    else if (text != NULL)
        to->nanoseconds = min_u64(to->nanoseconds, NANOSECONDS_MAX);
}

void loader_size(struct loader *loader, const char *key, const char *text, uint64_t *to) {
    if (text != NULL && !quantity_parse_size(bytes_of_text(text), to))
        refuse_text(loader, key, text, SIZE_WHAT);
}

static void refuse_if(struct loader *loader, const char *key, const char *text, const char *why) {
    if (why != NULL)
        loader_refuse(loader, key, "'%.80s' %s", text, why);
}

void loader_chance(struct loader *loader, const char *key, const char *text,
                   uint32_t *per_million) {
    if (text != NULL)
        refuse_if(loader, key, text, shares_parse_chance(text, per_million));
}

uint64_t loader_bound(struct loader *loader, const char *key, const char *text,
                      const char *figure) {
    uint64_t bound = 0;
    if (text != NULL && figure != NULL)
        refuse_if(loader, key, text, shares_parse_bound(figure, text, &bound));
    return bound;
}

/* Cuts "a..b" into its ends; one value is both. */
static void split_range(const char *text, struct bytes *low, struct bytes *high) {
    const char *dots = strstr(text, "..");
    *low = dots == NULL ? bytes_of_text(text) : bytes_of(text, (size_t)(dots - text));
    *high = dots == NULL ? *low : bytes_of_text(dots + 2);
}

void loader_lifetime_range(struct loader *loader, const char *key, const char *text,
                           struct value_range *to) {
    if (text == NULL)
        return;
    struct bytes low, high;
    struct duration from, until;
    split_range(text, &low, &high);
    if (!quantity_parse_duration(low, &from) || !quantity_parse_duration(high, &until))
        refuse_text(loader, key, text,
                    "a duration or a range of them: write for instance 5s or 5s..9s");
    else if (from.nanoseconds > until.nanoseconds)
        loader_refuse(loader, key, "'%.80s' ends before it begins", text);
    else
        *to = (struct value_range){from.nanoseconds, until.nanoseconds};
}

void loader_duration_range(struct loader *loader, const char *key, const char *text,
                           struct value_range *to) {
    loader_lifetime_range(loader, key, text, to);
    *to =
        (struct value_range){min_u64(to->low, NANOSECONDS_MAX), min_u64(to->high, NANOSECONDS_MAX)};
}

void loader_size_range(struct loader *loader, const char *key, const char *text,
                       struct value_range *to) {
    if (text == NULL)
        return;
    struct bytes low, high;
    uint64_t from, until;
    split_range(text, &low, &high);
    if (!quantity_parse_size(low, &from) || !quantity_parse_size(high, &until))
        refuse_text(loader, key, text,
                    "a size or a range of them: write for instance 100 or 16..4KiB");
    else if (from > until)
        loader_refuse(loader, key, "'%.80s' ends before it begins", text);
    else
        *to = (struct value_range){from, until};
}

static bool parse_offset(struct bytes text, int64_t *milliseconds) {
    struct duration size;
    text = decimal_trim(text);
    bool negative = text.size > 0 && text.data[0] == '-';
    if (!quantity_parse_duration(negative ? bytes_slice(text, 1, text.size - 1) : text, &size) ||
        size.nanoseconds % MILLION != 0)
        return false;
    int64_t value = (int64_t)(size.nanoseconds / MILLION);
    *milliseconds = negative ? -value : value;
    return true;
}

void loader_offset(struct loader *loader, const char *key, const char *text,
                   int64_t *milliseconds) {
    if (text != NULL && !parse_offset(bytes_of_text(text), milliseconds))
        refuse_text(loader, key, text,
                    "an offset in whole milliseconds: write for instance 5s or -250ms");
}

void loader_offset_range(struct loader *loader, const char *key, const char *text,
                         struct value_range *milliseconds) {
    if (text == NULL)
        return;
    struct bytes low, high;
    int64_t from, until;
    split_range(text, &low, &high);
    if (!parse_offset(low, &from) || !parse_offset(high, &until))
        refuse_text(loader, key, text,
                    "an offset in whole milliseconds or a range of them: write for instance -5s or "
                    "-5s..5s");
    else if (from > until)
        loader_refuse(loader, key, "'%.80s' ends before it begins", text);
    else
        *milliseconds = (struct value_range){(uint64_t)from, (uint64_t)until};
}

void loader_number(struct loader *loader, const char *key, const uint32_t *number, uint32_t low,
                   uint32_t high, uint32_t *to) {
    if (number == NULL)
        return;
    if (*number < low || *number > high)
        loader_refuse(loader, key, "%u is not from %u to %u", *number, low, high);
    else
        *to = *number;
}

void loader_byte(struct loader *loader, const char *key, const uint32_t *number, uint32_t low,
                 uint32_t high, uint8_t *to) {
    uint32_t value = *to;
    loader_number(loader, key, number, low, high, &value);
    *to = (uint8_t)value;
}

static void refuse_word(struct loader *loader, const char *key, const char *text,
                        const char *const *names) {
    struct nearest_word nearest = {.written = text};
    struct buffer known = {0};
    for (unsigned i = 0; names[i] != NULL; i++) {
        config_consider_word(&nearest, names[i]);
        append_format(&known, "%s%s", i == 0 ? "" : ", ", names[i]);
    }
    if (nearest.word != NULL)
        append_format(&known, ": did you mean %s?", nearest.word);
    LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_UNKNOWN_WORD, text, nearest.word), key,
                     "'%.80s' is none of: %.*s", text, (int)known.size, (const char *)known.data);
    buffer_deinit(&known);
}

unsigned loader_choice(struct loader *loader, const char *key, const char *text,
                       const char *const *names, unsigned otherwise) {
    if (text == NULL)
        return otherwise;
    for (unsigned i = 0; names[i] != NULL; i++) {
        if (strcasecmp(names[i], text) == 0)
            return i;
    }
    refuse_word(loader, key, text, names);
    return otherwise;
}

static void refuse_term(struct loader *loader, const char *key, struct bytes term) {
    const struct scenario_cluster *cluster = &loader->scenario->cluster;
    char wrong[sizeof loader->problem->wrong], meant[sizeof loader->problem->suggested];
    struct buffer why = {0};
    (void)snprintf(wrong, sizeof wrong, "%.*s", (int)term.size, (const char *)term.data);
    name_set_suggest(loader->scenario, term, meant, sizeof meant);
    text_append_quoted(&why, term, 64);
    text_append(&why, "' names no node or client of this scenario: ");
    if (meant[0] != 0)
        append_format(&why, "did you mean %s?", meant);
    else
        append_format(&why, "its nodes are %s..%s", cluster->nodes[0].name,
                      cluster->nodes[cluster->node_count - 1].name);
    LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_UNDEFINED, wrong, meant), key, "'%.*s", (int)why.size,
                     (const char *)why.data);
    buffer_deinit(&why);
}

struct host_set loader_hosts(struct loader *loader, const char *key, const char *text) {
    if (text == NULL || loader->failed)
        return (struct host_set){0};
    struct prng prng;
    uint32_t order[SCENARIO_NODES_MAX];
    struct host_set set;
    struct bytes unknown = {0};
    prng_init(&prng, 1, 1);
    name_set_shuffle(loader->scenario, &prng, order);
    bool known = name_set_resolve(loader->scenario, text, &prng, order, &set, &unknown);
    if (unknown.size > 0)
        refuse_term(loader, key, unknown);
    else if (!known)
        loader_refuse(loader, key, "names no hosts");
    else if (host_set_has(&set, HOST_MARKED) && !loader->knows_marked)
        loader_refuse(loader, key,
                      "'marked' is the node that reaches a mark: it goes with `when`, in what a "
                      "fault strikes or an operation asks");
    else if (host_set_has(&set, HOST_SENDER) && !loader->knows_sender)
        loader_refuse(loader, key, "'sender' is a program: it goes with `when.command`");
    else if (host_set_has(&set, HOST_MASTER) && !loader->knows_master)
        loader_refuse(loader, key,
                      "'master' is the node that Sentinel names: it needs clients with a "
                      "`discovery` such as sentinel_events, and a fault after their start, other "
                      "than random, rolling_restart, disk_swap or replace");
    loader->scenario->strikes_master |= host_set_has(&set, HOST_MASTER);
    return known ? set : (struct host_set){0};
}

uint32_t loader_name_set(struct loader *loader, const char *key, const char *text) {
    struct host_set set = loader_hosts(loader, key, text);
    return host_set_count(&set);
}
