/* The cluster of a draft: its nodes, keyspaces and settings. A setting of the node that has no row
 * here is drawn around its default, so a new one is searched without new code. */
#include "engine/base/quantity.h"
#include "harness/explore/draft.h"

#include <stdio.h>

enum { PREFIX_SIZE = 128 };

struct knob {
    const char *path;
    uint32_t rarity; /* a new scenario sets it once in so many times */
    const char *alternatives;
};

/* Short intervals are the rule, because they make short runs. Each has rare values that invert the
 * usual order of time scales, or that slow a repair down so that it hides no other error. */
static const struct knob KNOBS[] = {
    {"cluster.partitions", 1, "1|1|2|4|4|8|8|16"},
    {"cluster.vnodes", 1, "1|4|4|16"},
    {"cluster.placement", 3, "ring|balanced"},
    {"cluster.request_timeout", 1, "200ms..400ms|200ms..400ms|200ms..400ms|50ms..3s"},
    {"cluster.gossip_interval", 1, "50ms..200ms|100ms..200ms|100ms..200ms|100ms..500ms"},
    {"cluster.suspect_after", 1, "200ms..400ms|200ms..400ms|200ms..800ms|200ms..3s"},
    {"cluster.dead_after", 1, "200ms..800ms|200ms..3s"},
    {"cluster.reconnect_after", 2, "20ms..640ms"},
    {"cluster.hedge_after", 1, "1ms..8ms|1ms..16ms|1ms..16ms|8ms..128ms|~|0"},
    {"cluster.handoff_interval", 1, "100ms..400ms|100ms..800ms|100ms..800ms|1s..8s"},
    {"cluster.anti_entropy_interval", 1,
     "200ms..400ms|200ms..400ms|200ms..800ms|200ms..800ms|100ms..200ms|1s..4s|2s..16s"},
    {"cluster.anti_entropy_interval", 16, "0"},
    {"cluster.handoff_interval", 32, "0"},
    {"cluster.read_repair", 1, "true|false"},
    {"cluster.scan", 1, "cluster|cluster|cluster|~"},
    {"cluster.dbsize", 2, "cluster"},
    {"cluster.ask_all", 4, "true|~"},
    {"cluster.restart_after_halt", 1, "100ms..1600ms"},
    {"cluster.patient_operator", 2, "true"},
    {"cluster.store.sync", 1, "always|always|interval|interval|never"},
    {"cluster.store.sync_interval", 1, "20ms..1280ms"},
    {"cluster.store.log_segment", 1, "16KiB|16KiB|64KiB"},
    {"cluster.store.memtable", 3, "2KiB|8KiB|16KiB|~"},
    {"cluster.store.table", 3, "8KiB|32KiB"},
    {"cluster.store.block", 6, "512|1KiB"},
    {"cluster.store.cache", 6, "16KiB|128KiB"},
    {"cluster.store.compaction_rate", 24, "64KiB|1MiB|~"},
    {"cluster.limits.row_cache", 3, "0|5|30|100"},
    {"cluster.limits.hints", 16, "256|4KiB|~"},
    {"cluster.limits.requests", 32, "8|16|~"},
    {"cluster.limits.repair_rate", 16, "64KiB|1MiB|~"},
    {"cluster.clock", 12, "{offset: 1s, drift_per_million: 500}|{offset: -5s}|~"},
    {"network.connection_timeout", 1, "300ms..5s|300ms..5s|5s..80s"},
    {"network.link.latency", 2,
     "{low: 100us..1600us}|{low: 10us, high: 1ms..16ms}|{low: 1ms..16ms}|{low: 10ms..40ms}|"
     "{kind: pareto, low: 100us..2ms, high: 500ms}"},
    {"network.link.segment", 32, "256|4KiB|~"},
    {"disk.sync_latency", 3, "{low: 1ms..4ms}|{low: 5ms..40ms}|{low: 500us, high: 2ms..64ms}"},
    {"disk.write_latency", 6, "{low: 1ms..4ms}|{low: 10us, high: 1ms..16ms}"},
    {"disk.read_latency", 8, "{low: 1ms..4ms}|{low: 50us, high: 1ms..64ms}"},
    {"disk.unsynced", 2, "lost|lost|drawn"},
    {"disk.sector", 8, "64|4KiB"},
    {"disk.after_sync_error", 4, "forgets|shows"},
    {"expect.sample_every", 4, "20ms..160ms"},
};
enum { KNOB_COUNT = sizeof KNOBS / sizeof KNOBS[0] };

/* --- settings without a knob ------------------------------------------------------------------ */

static bool has_knob(const char *path) {
    for (uint32_t i = 0; i < KNOB_COUNT; i++) {
        if (strcmp(KNOBS[i].path, path) == 0)
            return true;
    }
    return false;
}

/* One of "none, lz4" or "false=no, true=yes". */
static void set_word(const struct draft *draft, const char *path, const char *words) {
    char alternatives[256];
    size_t size = 0;
    for (; *words != 0 && size < sizeof alternatives / 2; words += strspn(words, ", ")) {
        size += (size_t)snprintf(alternatives + size, sizeof alternatives - size, "%s%.*s",
                                 size == 0 ? "" : "|", (int)strcspn(words, "=,"), words);
        words += strcspn(words, ",");
    }
    draft_set(draft, draft->tree, path, alternatives);
}

/* From an eighth of the default to eight times as much. */
static uint64_t near_default(const struct draft *draft, const struct setting_row *row,
                             uint64_t usual) {
    uint64_t value = usual << draft_below(draft, 4) >> draft_below(draft, 4);
    return value < row->least ? row->least : value > row->most ? row->most : value;
}

/* No client of a storm asks a Sentinel for a name, and fewer `databases` would only refuse
 * clients. */
static bool is_worth_drawing(const struct setting_row *row) {
    return !shrink_says("databases sentinel_names", row->key);
}

static const struct setting_row *draw_row(const struct draft *draft,
                                          const struct setting_table *table) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < table->count; i++)
        count += is_worth_drawing(&table->rows[i]);
    const struct setting_row *row = table->rows;
    for (uint32_t left = draft_below(draft, count); left > 0 || !is_worth_drawing(row); row++)
        left -= is_worth_drawing(row);
    return row;
}

static void change_row(const struct draft *draft, const char *prefix,
                       const struct setting_row *row) {
    char path[128];
    struct duration time;
    uint64_t size;
    (void)snprintf(path, sizeof path, "%s.%s", prefix, row->key);
    if (has_knob(path) || row->kind == SETTING_IS_TEXT)
        return;
    if (row->kind == SETTING_IS_CHOICE || row->kind == SETTING_IS_LIST)
        set_word(draft, path, row->words);
    else if (row->kind == SETTING_IS_DURATION &&
             quantity_parse_duration(bytes_of_text(row->value), &time))
        tree_set_nanoseconds(draft->tree, path, near_default(draft, row, time.nanoseconds));
    else if (quantity_parse_size(bytes_of_text(row->value), &size))
        tree_set_number(draft->tree, path, near_default(draft, row, size));
}

static void change_unlisted_setting(const struct draft *draft) {
    static const struct {
        const char *prefix;
        const struct setting_table *table;
    } TABLES[] = {{"cluster", &GENERAL_TABLE},
                  {"cluster", &TIMING_TABLE},
                  {"cluster.store", &STORE_TABLE},
                  {"cluster.limits", &LIMITS_TABLE}};
    uint32_t table = draft_below(draft, sizeof TABLES / sizeof TABLES[0]);
    change_row(draft, TABLES[table].prefix, draw_row(draft, TABLES[table].table));
}

/* --- keyspaces -------------------------------------------------------------------------------- */

bool draft_has_datacentres(const struct draft *draft) {
    return tree_has_entry(draft->tree, "cluster.node_settings", "datacentre", "east") &&
           tree_has_entry(draft->tree, "cluster.node_settings", "datacentre", "west");
}

static bool has_third_datacentre(const struct draft *draft) {
    return tree_has_entry(draft->tree, "cluster.node_settings", "datacentre", "north");
}

/* Half of the keyspaces live in one data centre or use the third, so that many do not nest. */
static void draw_centres(const struct draft *draft, struct tree *keyspace, const char *in_both) {
    const char *apart = has_third_datacentre(draft)
                            ? "{east: 2}|{west: 2}|{east: 2, west: 2, north: 1}|"
                              "{east: 1, west: 1, north: 1}|{west: 2, north: 1}"
                            : "{east: 2}|{west: 2}|{east: 1, west: 2}";
    draft_set(draft, keyspace, "n", draft_one_in(draft, 2) ? apart : in_both);
}

/* Oracles demand most of quorums that overlap, so most do. A change of the keyspace mostly keeps
 * that, because the weakest promise of a run holds for all of it. */
static bool wants_overlap(const struct draft *draft) {
    const char *sloppy = tree_text(draft->tree, "cluster.keyspace.sloppy");
    if (sloppy == NULL && draft_wants(draft, THEME_STRICT))
        return true;
    if (sloppy == NULL && draft_wants(draft, THEME_SLOPPY))
        return false;
    if (sloppy == NULL && draft_wants(draft, THEME_OVERLAP))
        return !draft_one_in(draft, 6);
    if (sloppy == NULL || draft_one_in(draft, 4))
        return draft_one_in(draft, 2);
    return strcmp(sloppy, "false") == 0;
}

/* A fault may also turn it on or off. */
static bool draws_linearizable(const struct draft *draft, struct tree *keyspace, uint32_t n) {
    bool is_wanted = draft_wants(draft, THEME_CONSENSUS);
    bool is_linearizable = is_wanted && !draft_one_in(draft, 8);
    if (is_wanted)
        tree_set(keyspace, "linearizable", is_linearizable ? "true" : "false");
    if (!is_linearizable)
        return false;
    tree_set_number(keyspace, "n", n < 3 && !draft_one_in(draft, 4) ? 3 : n);
    draft_set(draft, keyspace, "atomicity", "best_effort|best_effort|~");
    if (draft_has_datacentres(draft))
        draw_centres(draft, keyspace, "{east: 2, west: 1}|{east: 2, west: 2}|3");
    return true;
}

static void draw_keyspace(const struct draft *draft, struct tree *keyspace) {
    uint32_t nodes = shrink_node_count(draft->tree);
    static const uint32_t REPLICAS[] = {1, 2, 2, 2, 3, 3, 3, 3, 3, 4};
    uint32_t n = REPLICAS[draft_below(draft, sizeof REPLICAS / sizeof REPLICAS[0])];
    n = n < nodes ? n : nodes;
    if (draws_linearizable(draft, keyspace, n))
        return;
    bool overlaps = wants_overlap(draft);
    bool is_strict = overlaps && (draft_wants(draft, THEME_STRICT) || draft_one_in(draft, 4));
    bool is_majority = !draft_one_in(draft, is_strict ? 5 : 2);
    uint32_t least_w = is_strict ? n / 2 + 1 : 1;
    uint32_t w = is_majority ? n / 2 + 1 : least_w + draft_below(draft, n - least_w + 1);
    uint32_t r = overlaps ? n - w + 1 : 1 + draft_below(draft, n);
    tree_set_number(keyspace, "n", n);
    tree_set_number(keyspace, "r", r);
    tree_set_number(keyspace, "w", w);
    draft_set(draft, keyspace, "dw",
              is_strict                           ? "~|w"
              : draft_wants(draft, THEME_DURABLE) ? "~|~|w|1|0"
                                                  : "~|~|1|0|0");
    tree_set_number(keyspace, "pr", draft_one_in(draft, 8) ? 1 + draft_below(draft, r) : 0);
    tree_set_number(keyspace, "pw", draft_one_in(draft, 8) ? 1 + draft_below(draft, w) : 0);
    draft_set(draft, keyspace, "sloppy", overlaps ? "false" : "true|true|false");
    tree_set(keyspace, "strict", is_strict ? "true" : "false");
    if (draft->has_updates && !draft_one_in(draft, 6))
        tree_set(keyspace, "atomicity", "best_effort");
    draft_set(draft, keyspace, "siblings", "~|~|~|~|winner|error");
    if (!draft_has_datacentres(draft) || draft_one_in(draft, 4))
        return;
    draw_centres(draft, keyspace,
                 nodes - has_third_datacentre(draft) < 5
                     ? "{east: 1, west: 1}|{east: 2, west: 1}|{east: 2, west: 2}"
                     : "{east: 2, west: 2}|{east: 1, west: 3}|{east: 2, west: 3}");
    draft_set(draft, keyspace, "r", "local|local|each|all|2");
    draft_set(draft, keyspace, "w", "local|each|each|all|2");
    if (is_strict && strcmp(tree_text(keyspace, "r"), "local") != 0) {
        draft_set(draft, keyspace, "r", "each|all");
        draft_set(draft, keyspace, "w", "each|all");
    } else if (is_strict) {
        draft_set(draft, keyspace, "w", "local|each|each|all");
    }
    tree_set(keyspace, "pr", "0");
    tree_set(keyspace, "pw", "0");
}

/* The default keyspace, or a second one. A new second one takes about half of the clients' keys. */
static void draw_keyspace_in(const struct draft *draft, struct tree *parent, bool is_second) {
    struct tree *keyspace = tree_new(TREE_MAPPING, NULL, NULL);
    const struct tree *known = draft_pick(draft, draft->tree, "cluster.keyspaces");
    if (is_second) {
        char prefix[PREFIX_SIZE];
        const char *keys = tree_text(tree_find(draft->tree, "clients")->children[0], "key_prefix");
        (void)snprintf(prefix, sizeof prefix, "%s1", keys == NULL ? "k" : keys);
        tree_set(keyspace, "name", known == NULL ? "second" : tree_text(known, "name"));
        tree_set(keyspace, "prefix", known == NULL ? prefix : tree_text(known, "prefix"));
        tree_set(keyspace, "database", known == NULL ? NULL : tree_text(known, "database"));
    }
    draw_keyspace(draft, keyspace);
    if (!is_second) {
        draft_put(parent, "cluster.keyspace", keyspace);
        return;
    }
    tree_set(parent, "cluster.keyspaces", NULL);
    tree_append(draft_list(parent, "cluster.keyspaces"), keyspace);
}

void draft_change_keyspace(struct draft *draft) {
    draw_keyspace_in(draft, draft->tree, draft_one_in(draft, 4));
}

void draft_fault_cluster(const struct draft *draft, struct tree *fault, enum fault_kind kind) {
    bool has_second = tree_count(draft->tree, "cluster.keyspaces") > 0;
    if (kind == FAULT_KEYSPACES)
        draw_keyspace_in(draft, fault, draft_one_in(draft, has_second ? 2 : 5));
    else
        draft_set(draft, fault, "cluster",
                  "{store: {sync: always, memtable: 8KiB, compression: none}}|"
                  "{anti_entropy_interval: 200ms..800ms, read_repair: false}|"
                  "{request_timeout: 200ms..1600ms}");
}

/* --- single nodes, links and clients ---------------------------------------------------------- */

static struct tree *add_node_settings(const struct draft *draft, const char *nodes) {
    struct tree *settings = tree_new(TREE_MAPPING, NULL, NULL);
    tree_set(settings, "nodes", nodes);
    tree_append(draft_list(draft->tree, "cluster.node_settings"), settings);
    return settings;
}

static void single_out_node(const struct draft *draft) {
    static const struct knob ODDITIES[] = {
        {"clock.offset", 1, "-2s|2s|-2m|2m|-25h|25h|-400 days|400 days"},
        {"clock.offset", 1, "-20ms|20ms|-300ms|300ms"},
        {"disk.sync_latency", 1, "{low: 5ms..80ms}"},
        {"step_cost", 1, "{low: 5us, high: 100us..2ms}"},
        {"weight", 1, "2|4|8"},
        {"rack", 1, "r1|r2"},
    };
    enum { SETTINGS_MAX = 6 };
    const struct knob *oddity = &ODDITIES[draft_below(draft, sizeof ODDITIES / sizeof *ODDITIES)];
    struct node_name node = shrink_node_name(draft->tree, draft_node(draft));
    if (tree_count(draft->tree, "cluster.node_settings") < SETTINGS_MAX)
        draft_set(draft, add_node_settings(draft, node.text), oddity->path, oddity->alternatives);
}

/* Messages of some kinds overtake others. */
static void delay_messages(const struct draft *draft) {
    struct tree *delay = tree_new(TREE_MAPPING, NULL, NULL);
    draft_set(draft, delay, "kinds",
              "write|read|put|put_reply|write_reply|write read_reply|"
              "put put_reply write write_reply read read_reply");
    draft_set(draft, delay, "latency",
              "{low: 10us, high: 2ms..16ms}|{kind: exponential, mean: 1ms..64ms}|"
              "{kind: pareto, low: 1ms, high: 5s, shape_hundredths: 100}");
    tree_set(draft->tree, "network.link.messages", NULL);
    tree_append(draft_list(draft->tree, "network.link.messages"), delay);
}

static void draw_client_habits(const struct draft *draft, struct tree *group) {
    draft_set(draft, group, "context", "fresh|fresh|last|last|none");
    draft_set(draft, group, "timeout", "~|~|~|~|5ms..320ms|1s..8s");
    draft_set(draft, group, "half_close", "~|~|~|~|~|~|~|~|~|true");
    draft_set(draft, group, "retries", "~|~|~|~|~|~|~|2");
    draft_set(draft, group, "request",
              draft_one_in(draft, 12) ? "{r: 1}|{w: 1}|{r: 2, w: 2}|{dw: 1}|{pr: 1, pw: 1}" : "~");
}

void draft_change_setting(struct draft *draft) {
    const struct knob *knob = &KNOBS[draft_below(draft, KNOB_COUNT)];
    struct tree *group = draft_pick(draft, draft->tree, "clients");
    uint32_t lot = draft_below(draft, 16);
    if (lot < 2)
        single_out_node(draft);
    else if (lot == 2)
        delay_messages(draft);
    else if (lot == 3)
        change_unlisted_setting(draft);
    else if (lot == 4 && group != NULL)
        draw_client_habits(draft, group);
    else
        draft_set(draft, draft->tree, knob->path, knob->alternatives);
}

/* The names of keys decide where they lie in rings and trees, so each scenario has its own. */
static void add_clients(const struct draft *draft) {
    const char prefix[] = {(char)('a' + draft_below(draft, 26)),
                           (char)('a' + draft_below(draft, 26)), ':', 0};
    const char *keys = draft_one_in(draft, 4) ? "200" : "20";
    for (uint32_t i = 0; i < 2; i++) {
        struct tree *group = tree_new(TREE_MAPPING, NULL, NULL);
        tree_set(group, "name", i == 0 ? "a" : "b");
        tree_set(group, "count", "6");
        tree_set(group, "key_prefix", prefix);
        tree_set(group, "keys", keys);
        draw_client_habits(draft, group);
        tree_append(draft_list(draft->tree, "clients"), group);
    }
}

bool draft_has_flow(const struct tree *tree) {
    return tree_has_entry(tree, "clients", "distribution", "fresh");
}

/* Each node gets a client, which mostly stays with it, so both sides of a partition take writes.
 * The keys begin like those of the other clients, and in a second keyspace like its prefix. */
void draft_add_flow(struct draft *draft) {
    if (draft_has_flow(draft->tree) || draft_one_in(draft, 8))
        return;
    const struct tree *second = draft_pick(draft, draft->tree, "cluster.keyspaces");
    const char *known = second != NULL && draft_one_in(draft, 2)
                            ? tree_text(second, "prefix")
                            : tree_text(draft_pick_group(draft), "key_prefix");
    char prefix[PREFIX_SIZE];
    (void)snprintf(prefix, sizeof prefix, "%sf", known == NULL ? "k" : known);
    struct tree *flow =
        draft_add_entry(draft, "clients", DRAFT_THEME_TEXT(draft, flow, "{mix: {set: 4, get: 1}}"));
    tree_set(flow, "name", "flow");
    tree_set_number(flow, "count", shrink_node_count(draft->tree));
    draft_set(draft, flow, "failover", "false|false|true");
    tree_set(flow, "distribution", "fresh");
    tree_set(flow, "key_prefix", prefix);
    tree_set(flow, "value_size", "16");
    if (tree_text(flow, "keys") == NULL)
        draft_set(draft, flow, "keys", "60|100|100|200");
    draft_set(draft, flow, "after_changes", "2ms..128ms");
    draft_set(draft, flow, "think_time.low", "400ms..3s");
}

static void add_datacentres(const struct draft *draft) {
    tree_set(add_node_settings(draft, "all"), "datacentre", "west");
    tree_set(add_node_settings(draft, "n1 n3"), "datacentre", "east");
    if (shrink_node_count(draft->tree) >= 5 && !draft_one_in(draft, 3))
        tree_set(add_node_settings(draft, "n5"), "datacentre", "north");
    if (draft_one_in(draft, 3))
        return;
    struct tree *distance = tree_read(bytes_of_text("{from: east, to: west}"));
    draft_set(draft, distance, "link.latency", "{low: 2ms..40ms}|{low: 2ms, high: 8ms..64ms}");
    tree_append(draft_list(draft->tree, "network.datacentres"), distance);
}

static void add_nodes(const struct draft *draft) {
    bool has_centres = draft_wants(draft, THEME_DATACENTRES), has_racks = draft_one_in(draft, 12);
    draft_set(draft, draft->tree, "cluster.nodes",
              has_centres || has_racks ? "4|4|5|6" : "2|3|3|3|3|3|4|4|4|4|5");
    if (has_centres) {
        add_datacentres(draft);
    } else if (has_racks) {
        tree_set(add_node_settings(draft, "all"), "rack", "r1");
        tree_set(add_node_settings(draft, "n2"), "rack", "r2");
        draft_set(draft, add_node_settings(draft, "n1 n3"), "host", "h1|~|~");
    }
}

void draft_cluster(struct draft *draft) {
    tree_set(draft->tree, "cluster.forms_first", "false");
    add_nodes(draft);
    add_clients(draft);
    draw_keyspace_in(draft, draft->tree, false);
    if (draft_wants(draft, THEME_TWO_KEYSPACES) ||
        draft_one_in(draft, draft_has_datacentres(draft) ? 2 : 12))
        draw_keyspace_in(draft, draft->tree, true);
    for (uint32_t i = 0; i < KNOB_COUNT; i++) {
        if (draft_one_in(draft, KNOBS[i].rarity))
            draft_set(draft, draft->tree, KNOBS[i].path, KNOBS[i].alternatives);
    }
    if (draft_one_in(draft, 4))
        single_out_node(draft);
    if (draft_one_in(draft, 6))
        delay_messages(draft);
    if (draft_one_in(draft, 3))
        change_unlisted_setting(draft);
    draft_apply_themes(draft);
    draft->focus = draft_node(draft);
}
