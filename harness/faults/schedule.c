#include "harness/faults/schedule.h"

#include "engine/base/list.h"
#include "engine/base/quantity.h"
#include "engine/base/text.h"
#include "harness/faults/schedule_internal.h"
#include "harness/tables/mark_names.h"

uint64_t planner_draw(struct planner *planner, struct value_range range) {
    return range.low == range.high ? range.low : prng_between(planner->prng, range.low, range.high);
}

struct host_set planner_hosts(struct planner *planner, const char *text) {
    struct host_set set;
    bool named = name_set_resolve(planner->scenario, text, planner->prng, planner->schedule->order,
                                  &set, NULL);
    CHECK(named);
    return set;
}

struct action *planner_add(struct planner *planner, const struct fault_instance *instance,
                           uint64_t at, enum action_kind kind) {
    struct schedule *schedule = planner->schedule;
    static struct action spare;
    if (schedule->count == SCHEDULE_ACTIONS_MAX) {
        schedule->cut_short = instance->fault;
        return &spare;
    }
    struct action *action = LIST_ADD(schedule);
    *action = (struct action){.at = at,
                              .order = schedule->count - 1,
                              .kind = kind,
                              .fault = instance->number,
                              .fault_kind = instance->kind,
                              .settings = instance->fault};
    return action;
}

struct fault_instance planner_begin(struct planner *planner, const struct scenario_fault *fault,
                                    uint64_t at, uint64_t lasting) {
    return (struct fault_instance){.fault = fault,
                                   .kind = fault->kind,
                                   .at = at,
                                   .until = lasting == 0 ? 0 : at + lasting,
                                   .number = planner->schedule->fault_count++};
}

static void sort_actions(struct schedule *schedule) {
    /* Insertion: lists are short and nearly in order. */
    for (uint32_t i = 1; i < schedule->count; i++) {
        struct action moved = schedule->items[i];
        uint32_t j = i;
        for (; j > 0 && (schedule->items[j - 1].at > moved.at ||
                         (schedule->items[j - 1].at == moved.at &&
                          schedule->items[j - 1].order > moved.order));
             j--)
            schedule->items[j] = schedule->items[j - 1];
        schedule->items[j] = moved;
    }
}

#define ACTION_TOLD(enumerator, function, undo, traits, told) [ACT_##enumerator] = told,
static const char *const SENTENCES[] = {PAIR_ACTIONS(ACTION_TOLD) NODE_ACTIONS(ACTION_TOLD)};

static void mark_ends(struct schedule *schedule) {
    for (uint32_t fault = 0; fault < schedule->fault_count; fault++) {
        struct action *first = NULL, *last = NULL;
        for (uint32_t i = 0; i < schedule->count; i++) {
            if (schedule->items[i].fault != fault)
                continue;
            first = first == NULL ? &schedule->items[i] : first;
            last = &schedule->items[i];
        }
        if (first != NULL)
            first->begins = true;
        /* Several actions at once may begin what nothing undoes. */
        if (last != NULL && (last->at != first->at || action_has(last->kind, AT_ONCE)))
            last->ends = true;
    }
}

static bool share_hosts(const struct host_set *left, const struct host_set *right) {
    uint64_t common = 0;
    for (uint32_t i = 0; i < HOST_SET_WORDS; i++)
        common |= left->words[i] & right->words[i];
    return common != 0;
}

static void become_wipe(struct schedule *schedule, uint32_t fault) {
    for (uint32_t i = 0; i < schedule->count; i++) {
        struct action *action = &schedule->items[i];
        if (action->fault != fault)
            continue;
        action->fault_kind = FAULT_DISK_WIPE;
        action->kind = action->kind == ACT_ROLLBACK ? ACT_WIPE : action->kind;
    }
}

/* A disk that was never copied gets nothing back: it is wiped. */
static void wipe_uncopied(struct schedule *schedule) {
    struct host_set copied = {0};
    for (uint32_t i = 0; i < schedule->count; i++) {
        const struct action *action = &schedule->items[i];
        for (uint32_t j = 0; j < HOST_SET_WORDS && action_has(action->kind, COPIES_DISK); j++)
            copied.words[j] |= action->from.words[j];
        if (action_has(action->kind, COPIES_DISK) &&
            (host_set_has(&action->from, HOST_MARKED) || host_set_has(&action->from, HOST_MASTER)))
            memset(copied.words, 0xff, sizeof copied.words);
        if (action->kind == ACT_ROLLBACK && action->fault_kind != FAULT_DISK_MIXUP &&
            !action->settings->when.is_set && !share_hosts(&copied, &action->from))
            become_wipe(schedule, action->fault);
    }
}

static void plan_fault(struct planner *planner, const struct scenario_fault *fault, uint64_t at,
                       uint64_t lasting) {
    if (fault->kind == FAULT_RANDOM) {
        uint64_t end = planner->scenario->duration.nanoseconds, until = at + lasting;
        planner_expand_random(planner, fault, at, until < end ? until : end);
        return;
    }
    struct fault_instance instance = planner_begin(planner, fault, at, lasting);
    planner_expand(planner, &instance);
    while (fault->every.low != 0 && planner->schedule->cut_short == NULL &&
           (at += planner_draw(planner, fault->every)) < planner->scenario->duration.nanoseconds) {
        instance = planner_begin(planner, fault, at, planner_draw(planner, fault->last));
        planner_expand(planner, &instance);
    }
}

static void plan(struct schedule *schedule, const struct scenario *scenario, struct prng *prng) {
    struct planner planner = {.schedule = schedule, .scenario = scenario, .prng = prng};
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct scenario_fault *fault = &scenario->faults[i];
        if (fault->when.command != NULL)
            continue;
        uint64_t at = planner_draw(&planner, fault->at);
        uint64_t lasting = planner_draw(&planner, fault->last);
        if (fault->when.is_set)
            *LIST_ADD(&schedule->waits) =
                mark_wait_begin(scenario, &fault->when, at, prng, schedule->order);
        plan_fault(&planner, fault, at, lasting);
    }
    sort_actions(schedule);
    wipe_uncopied(schedule);
    mark_ends(schedule);
    schedule_set_aside(schedule);
}

void schedule_make(struct schedule *schedule, const struct scenario *scenario, struct prng *prng) {
    name_set_shuffle(scenario, prng, schedule->order);
    plan(schedule, scenario, prng);
}

uint64_t schedule_add(struct schedule *schedule, const struct scenario *scenario,
                      const struct scenario_fault *fault, struct prng *prng, uint64_t at,
                      uint32_t node, uint32_t sender) {
    struct schedule drawn = {0};
    struct planner planner = {.schedule = &drawn, .scenario = scenario, .prng = prng};
    uint64_t lasting = planner_draw(&planner, fault->last);
    memcpy(drawn.order, schedule->order, sizeof drawn.order);
    plan_fault(&planner, fault, at, lasting);
    sort_actions(&drawn);
    mark_ends(&drawn);
    if (drawn.cut_short != NULL || schedule->count + drawn.count > SCHEDULE_ACTIONS_MAX)
        schedule->cut_short = fault;
    for (uint32_t i = 0; i < drawn.count && schedule->cut_short != fault; i++) {
        drawn.items[i].fault += schedule->fault_count;
        schedule_insert(schedule, drawn.items[i], node, sender);
    }
    schedule->fault_count += drawn.fault_count;
    schedule_deinit(&drawn);
    return lasting;
}

/* Whether this instance, or another one of a fault that comes only once, has begun by then. */
static bool has_begun(const struct schedule *schedule, const struct action *action, uint64_t now) {
    for (uint32_t i = 0; i < schedule->count && schedule->items[i].at <= now; i++) {
        const struct action *begun = &schedule->items[i];
        if (begun->fault == action->fault ||
            (begun->settings == action->settings && action->settings->kind != FAULT_RANDOM))
            return true;
    }
    return false;
}

void schedule_draw_anew(struct schedule *schedule, const struct scenario *scenario,
                        struct prng *prng, uint64_t now) {
    struct schedule drawn = {0}, old = *schedule;
    memcpy(drawn.order, old.order, sizeof drawn.order);
    plan(&drawn, scenario, prng);
    schedule->items = NULL;
    schedule->count = schedule->capacity = 0;
    schedule->fault_count += drawn.fault_count;
    for (uint32_t i = 0; i < old.count; i++) {
        if (has_begun(&old, &old.items[i], now) || old.items[i].settings->when.is_set)
            *LIST_ADD(schedule) = old.items[i];
    }
    for (uint32_t i = 0; i < drawn.count; i++) {
        struct action action = drawn.items[i];
        action.fault += old.fault_count;
        if (!has_begun(&old, &action, now) && !has_begun(&drawn, &drawn.items[i], now))
            *LIST_ADD(schedule) = action;
    }
    for (uint32_t i = 0; i < schedule->count; i++)
        schedule->items[i].order = i;
    sort_actions(schedule);
    schedule_deinit(&drawn);
    LIST_DEINIT(&old);
}

void schedule_deinit(struct schedule *schedule) {
    LIST_DEINIT(schedule);
    LIST_DEINIT(&schedule->waits);
    LIST_DEINIT(&schedule->waiting);
}

static void append_hosts(const struct host_set *set, const struct scenario *scenario,
                         struct buffer *to) {
    uint32_t count = scenario_host_count(scenario);
    bool first = true;
    for (uint32_t i = 0; i < count; i++) {
        if (!host_set_has(set, i))
            continue;
        char name[2 * SCENARIO_NAME_MAX];
        scenario_host_name(scenario, i, name);
        text_append(to, first ? "" : " ");
        text_append(to, name);
        first = false;
    }
    text_append(to, first ? "no node" : "");
}

/* What is special about a disk. */
static void describe_disk(const struct disk_settings *disk, struct buffer *to) {
    const struct {
        const char *what;
        uint64_t number;
    } parts[] = {
        {"capacity", disk->capacity},
        {"slow by a factor of", disk->slow_factor},
        {"read errors per million", disk->read_error_per_million},
        {"write errors per million", disk->write_error_per_million},
        {"sync errors per million", disk->sync_error_per_million},
        {"refusals per million", disk->refusal_per_million},
        {"bits rotting per million reads", disk->bit_rot_per_million},
        {"lost writes per million", disk->lost_write_per_million},
        {"misdirected writes per million", disk->misdirected_write_per_million},
    };
    const char *joint = ": ";
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i].number == 0)
            continue;
        text_append(to, joint);
        text_append(to, parts[i].what);
        text_append(to, " ");
        text_append_u64(to, parts[i].number);
        joint = ", ";
    }
    if (!distribution_is_zero(&disk->rot_every)) {
        text_append(to, joint);
        text_append(to, "bits rotting by themselves");
    }
}

static void describe_trigger(const struct action *action, const struct scenario *scenario,
                             struct buffer *to) {
    const struct scenario_trigger *when = &action->settings->when;
    bool is_delayed = when->delay.nanoseconds > 0;
    text_append(to, ", ");
    if (is_delayed)
        quantity_append_duration(to, when->delay);
    text_append(to, is_delayed ? " after " : "as ");
    text_append(to, scenario->cluster.nodes[action->marked].name);
    if (when->command != NULL) {
        text_append(to, when->is_at_request ? " is sent a command" : " answers a command");
        return;
    }
    text_append(to, is_delayed ? " reached " : " reaches ");
    text_append(to, mark_name((enum mark)when->mark));
}

void action_describe(const struct action *action, const struct scenario *scenario,
                     struct buffer *to) {
    static const char FROM[] = "{from}", TO[] = "{to}";
    for (const char *at = SENTENCES[action->kind]; *at != 0;) {
        if (strncmp(at, FROM, strlen(FROM)) == 0) {
            append_hosts(&action->from, scenario, to);
            at += strlen(FROM);
        } else if (strncmp(at, TO, strlen(TO)) == 0) {
            append_hosts(&action->to, scenario, to);
            at += strlen(TO);
        } else {
            buffer_put_u8(to, (uint8_t)*at++);
        }
    }
    if (action->kind == ACT_CLOCK_STEP) {
        text_append(to, " by ");
        text_append_i64(to, action->milliseconds);
        text_append(to, " ms");
    }
    if (action->kind == ACT_DISK)
        describe_disk(&action->settings->disk, to);
    if (action->kind == ACT_ROT) {
        text_append(to, ": ");
        text_append_u64(to, action->settings->bits);
        text_append(to, " bits");
    }
    if (action->begins && action->settings->when.is_set && action->settings->kind != FAULT_RANDOM)
        describe_trigger(action, scenario, to);
}
