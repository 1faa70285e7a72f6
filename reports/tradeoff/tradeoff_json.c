/* tradeoff.json: the answer, and then all that it was chosen from. The page has the same object. */
#include "harness/scenario/scenario_words.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "reports/tradeoff/tradeoff_words.h"
#include "server/text/json_values.h"

#define MILLISECOND 1e6
/* So many that the page compares figures as this program does. */
enum { DIGITS = 9, CURVE_DIGITS = 3 };

static json_t *json_of_interval(struct interval figure, double unit) {
    if (!interval_is_known(figure))
        return json_null();
    return JSON_OBJECT_OF({"value", json_of_decimal(figure.value / unit, DIGITS)},
                          {"low", json_of_decimal(figure.low / unit, DIGITS)},
                          {"high", json_of_decimal(figure.high / unit, DIGITS)});
}

/* Frees the text. */
static json_t *json_of_buffer(struct buffer *text) {
    json_t *value = json_of_bytes(buffer_bytes(text));
    buffer_deinit(text);
    return value;
}

static json_t *json_of_words(row_writer *write, const struct tradeoff *tradeoff,
                             const struct tradeoff_row *row) {
    struct buffer text = {0};
    write(tradeoff, row, &text);
    return json_of_buffer(&text);
}

/* --- curves ----------------------------------------------------------------------------------- */

static void add_point(json_t *curve, double at, struct interval figure, double unit) {
    const double numbers[] = {at, figure.value / unit, figure.low / unit, figure.high / unit};
    if (!interval_is_known(figure) || figure.requests == 0)
        return;
    json_t *point = json_array();
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++)
        json_add(point, json_of_decimal(numbers[i], CURVE_DIGITS));
    json_add(curve, point);
}

static json_t *curves_of_fault(const struct fitted_fault *fault, const struct tradeoff_row *row) {
    json_t *answers = json_array(), *stale_reads = json_array();
    for (uint32_t moment = 0; moment < MOMENTS; moment++) {
        struct interval answered, stale;
        tradeoff_shares_at(row, fault->during, moment, &answered, &stale);
        add_point(answers, tradeoff_second_of(fault, moment), answered, 1);
        add_point(stale_reads, tradeoff_second_of(fault, moment), stale, 1);
    }
    return JSON_OBJECT_OF({"answered", answers}, {"stale", stale_reads});
}

static json_t *curves_of(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    json_t *fresh = json_array(), *reads = json_array(), *writes = json_array();
    json_t *during = json_object();
    for (uint32_t age = 0; age < AGES; age++)
        add_point(fresh, tradeoff_age_middle(age) / MILLISECOND, tradeoff_freshness(row, age), 1);
    for (int i = 0; i < PERCENTILES; i++) {
        add_point(reads, i, row->reads[i], MILLISECOND);
        add_point(writes, i, row->writes[i], MILLISECOND);
    }
    for (enum during fault = DURING_NODE_DOWN; fault < DURING_COUNT; fault++) {
        if (tradeoff->faults[fault].exists)
            json_set(during, DURING_WORDS[fault], curves_of_fault(&tradeoff->faults[fault], row));
    }
    return JSON_OBJECT_OF({"fresh", fresh}, {"reads", reads}, {"writes", writes},
                          {"during", during});
}

/* --- rows ------------------------------------------------------------------------------------- */

static json_t *json_of_guarantees(uint32_t guarantees) {
    json_t *names = json_array();
    for (uint32_t i = 0; i < GUARANTEE_COUNT; i++) {
        if ((guarantees >> i & 1) != 0)
            json_add(names, json_of_text(GUARANTEE_WORDS[i]));
    }
    return names;
}

static json_t *json_of_results(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    json_t *results = json_array();
    for (uint32_t i = 0; i < tradeoff->need.count; i++) {
        struct buffer reached = {0};
        bool is_measured = tradeoff->need.items[i].kind != CLAUSE_GUARANTEE;
        tradeoff_append_reached(tradeoff, row, i, &reached);
        json_add(
            results,
            JSON_OBJECT_OF(
                {"verdict", json_of_text(VERDICT_WORDS[tradeoff_verdict(tradeoff, row, i)])},
                {"figure", json_of_interval(interval_if(is_measured, row->clauses.items[i]), 1)},
                {"text", json_of_buffer(&reached)}));
    }
    return results;
}

static json_t *json_of_during(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    json_t *all = json_object();
    for (enum during during = DURING_NODE_DOWN; during < DURING_COUNT; during++) {
        const struct fault_figures *figures = &row->during[during];
        if (tradeoff->faults[during].exists)
            json_set(all, DURING_WORDS[during],
                     JSON_OBJECT_OF({"answered", json_of_interval(figures->answered, 1)},
                                    {"reads", json_of_interval(figures->by_kind[A_READ], 1)},
                                    {"writes", json_of_interval(figures->by_kind[A_WRITE], 1)},
                                    {"stale", json_of_interval(figures->stale, 1)}));
    }
    return all;
}

static json_t *json_of_quorum(uint8_t number, enum quorum_place place) {
    if (place == QUORUM_ANYWHERE)
        return json_of_count(number);
    return json_of_text(place == QUORUM_LOCAL ? "local" : "each");
}

static json_t *json_of_setting(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    const struct tradeoff_setting *setting = &row->setting;
    return JSON_OBJECT_OF(
        {"setting", json_of_words(tradeoff_append_full_name, tradeoff, row)},
        {"n", json_of_count(setting->n)}, {"r", json_of_quorum(setting->r, setting->r_place)},
        {"w", json_of_quorum(setting->w, setting->w_place)},
        {"mode", json_of_text(MODE_TEXTS[row->mode])}, {"in_use", json_boolean(row->is_in_use)},
        {"config", json_of_words(tradeoff_append_config, tradeoff, row)},
        {"command", json_of_words(tradeoff_append_command, tradeoff, row)},
        {"guarantees", json_of_guarantees(row->guarantees)},
        {"refuses",
         row->refusal.command == NULL ? json_null() : json_of_text(row->refusal.command)},
        {"results", json_of_results(tradeoff, row)});
}

static json_t *json_of_row(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    return json_extend(
        json_of_setting(tradeoff, row),
        JSON_FIELDS(
            {"name", json_of_words(tradeoff_append_name, tradeoff, row)},
            {"read_median_ms", json_of_interval(row->reads[AT_500], MILLISECOND)},
            {"write_median_ms", json_of_interval(row->writes[AT_500], MILLISECOND)},
            {"read_ms", json_of_interval(row->reads[tradeoff->lead], MILLISECOND)},
            {"write_ms", json_of_interval(row->writes[tradeoff->lead], MILLISECOND)},
            {"fresh_after_ms", json_of_interval(row->fresh_after, MILLISECOND)},
            {"bytes_per_request", json_of_decimal(traffic_per_request(row->traffic), 0)},
            {"during", json_of_during(tradeoff, row)},
            {"beaten_by", row->beaten_by == NULL
                              ? json_null()
                              : json_of_words(tradeoff_append_name, tradeoff, row->beaten_by)}));
}

/* What only the page needs of a row. */
static void add_for_page(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                         json_t *to) {
    json_t *costs = json_array(), *nearness = json_object();
    for (enum guarantee i = 0; i < GUARANTEE_COUNT; i++)
        json_set(nearness, GUARANTEE_WORDS[i],
                 json_of_decimal(guarantees_nearness(row->guarantees, i), DIGITS));
    for (uint32_t i = 0; i < CRITERIA; i++)
        json_add(costs, json_of_interval(tradeoff_cost(tradeoff, row, i), 1));
    (void)json_extend(
        to,
        JSON_FIELDS({"costs", costs}, {"nearness", nearness}, {"curves", curves_of(tradeoff, row)},
                    {"guaranteed", json_of_words(tradeoff_append_guarantees, tradeoff, row)},
                    {"measured", json_of_words(tradeoff_append_measured, tradeoff, row)},
                    {"cost", json_of_words(tradeoff_append_cost, tradeoff, row)},
                    {"steps", json_of_words(tradeoff_append_steps, tradeoff, row)},
                    {"compared", json_of_words(tradeoff_append_beaten, tradeoff, row)}));
}

/* --- the whole -------------------------------------------------------------------------------- */

static json_t *json_of_answer(const struct tradeoff *tradeoff) {
    const struct tradeoff_answer *answer = &tradeoff->answer;
    json_t *nearest = json_array();
    struct buffer refusals = {0};
    tradeoff_append_refusals(tradeoff, &refusals);
    for (uint32_t i = 0; !answer->fits && i < answer->count; i++)
        json_add(nearest, json_of_setting(tradeoff, answer->rows[i]));
    return JSON_OBJECT_OF(
        {"fits", json_boolean(answer->fits)}, {"certain", json_boolean(answer->is_certain)},
        {"choice", answer->fits ? json_of_setting(tradeoff, answer->rows[0]) : json_null()},
        {"nearest", nearest}, {"ruled_out", json_of_buffer(&refusals)});
}

static json_t *json_of_need(const struct need *need) {
    json_t *clauses = json_array();
    for (const struct clause *clause = need->items; clause < need->items + need->count; clause++)
        json_add(clauses,
                 JSON_OBJECT_OF({"text", json_of_bytes(buffer_bytes(&clause->text))},
                                {"guarantee", clause->kind == CLAUSE_GUARANTEE
                                                  ? json_of_text(GUARANTEE_WORDS[clause->index])
                                                  : json_null()},
                                {"limit", json_of_decimal(clause->limit, 6)},
                                {"at_most", json_boolean(clause->is_most)},
                                {"bounds_node_down", json_boolean(clause->bounds_node_down)}));
    return clauses;
}

static json_t *json_of_faults(const struct tradeoff *tradeoff) {
    json_t *faults = json_object();
    for (enum during during = DURING_NODE_DOWN; during < DURING_COUNT; during++) {
        const struct fitted_fault *fault = &tradeoff->faults[during];
        if (!fault->exists)
            continue;
        json_t *periods = json_array();
        struct fault_band band;
        for (uint32_t i = 0; topology_band(tradeoff->scenario, fault, i, &band); i++)
            json_add(periods, JSON_OBJECT_OF({"from", json_of_decimal(band.from, CURVE_DIGITS)},
                                             {"until", json_of_decimal(band.until, CURVE_DIGITS)}));
        json_set(
            faults, DURING_WORDS[during],
            JSON_OBJECT_OF({"text", json_of_text((const char *)fault->about.data)},
                           {"clients_on_both_sides", json_boolean(fault->has_two_sides)},
                           {"seconds", json_of_decimal((double)fault->duration.nanoseconds / 1e9,
                                                       CURVE_DIGITS)},
                           {"periods", periods}));
    }
    return faults;
}

/* What the page's reader can choose from, and the criteria that break ties. */
static json_t *json_of_choices(const struct tradeoff *tradeoff) {
    uint32_t relevant = need_relevant_guarantees(tradeoff->scenario, tradeoff->faults);
    json_t *guarantees = json_object(), *costs = json_object();
    for (uint32_t i = 0; i < GUARANTEE_COUNT; i++) {
        if ((relevant >> i & 1) != 0)
            json_set(guarantees, GUARANTEE_WORDS[i], json_of_text(GUARANTEE_SENTENCES[i]));
    }
    for (enum cost cost = 0; cost < COST_COUNT; cost++) {
        json_t *criteria = json_array(), *ties = json_array();
        uint32_t order[CRITERIA_TRIED];
        tradeoff_order_criteria(cost, order);
        for (uint32_t i = 0; i < CRITERIA_TRIED; i++)
            json_add(i < CRITERIA_OF_COST ? criteria : ties, json_of_count(order[i]));
        json_set(costs, COST_WORDS[cost],
                 JSON_OBJECT_OF({"text", json_of_text(COST_TEXTS[cost])}, {"criteria", criteria},
                                {"ties", ties}));
    }
    return JSON_OBJECT_OF({"guarantees", guarantees}, {"costs", costs},
                          {"node_down", json_of_count(TIE_NODE_DOWN)});
}

void tradeoff_append_json(const struct tradeoff *tradeoff, bool is_for_page, struct buffer *to) {
    json_t *rows = json_array();
    struct buffer keyspace = {0};
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        json_t *row = json_of_row(tradeoff, &tradeoff->rows[i]);
        if (is_for_page)
            add_for_page(tradeoff, &tradeoff->rows[i], row);
        json_add(rows, row);
    }
    tradeoff_append_keyspace_name(tradeoff_subject(tradeoff->scenario), &keyspace);
    json_t *all = JSON_OBJECT_OF(
        {"answer", json_of_answer(tradeoff)}, {"keyspace", json_of_buffer(&keyspace)},
        {"need", json_of_need(&tradeoff->need)},
        {"minimise", json_of_text(COST_WORDS[tradeoff->scenario->tradeoff.minimise])},
        {"finished", json_boolean(tradeoff->runs_done == tradeoff->runs_planned)},
        {"percentile", json_of_decimal(tradeoff_lead_percent(tradeoff), 1)},
        {"faults", json_of_faults(tradeoff)}, {"settings", rows});
    if (is_for_page)
        json_set(all, "choices", json_of_choices(tradeoff));
    json_append_line(to, all);
}
