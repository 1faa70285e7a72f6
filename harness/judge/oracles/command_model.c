#include "harness/judge/oracles/command_model.h"

#include "engine/base/min_max.h"

enum { AMOUNTS_TRIED_MAX = 12, WATCHERS = 64 };

static const struct shown UNSEEN = {.exists = true, .write = UINT32_MAX};
static const struct shown NEW_COUNTER = {.exists = true, .is_number = true};

/* --- writes in doubt -------------------------------------------------------------------------- */

/* For a command that changes the value or the deadline, whichever value it finds. */
static enum doubt kind_of(const struct ordered_command *command) {
    if (command->effect != LEAVES_VALUE)
        return DOUBT_DEADLINE;
    if (!command->left.exists)
        return DOUBT_DELETE;
    if (command->deadline_effect == CLEARS_DEADLINE)
        return DOUBT_VALUE;
    return command->need == NEEDS_VALUE ? DOUBT_LEASE : DOUBT_DATED_VALUE;
}

/* An increment that leaves the deadline alone counts only by its amount. */
static bool has_kind(const struct ordered_command *command) {
    return command->effect == LEAVES_VALUE || command->deadline_effect != KEEPS_DEADLINE;
}

void doubts_add(struct doubts *doubts, const struct ordered_command *command) {
    if (command->effect == LEAVES_VALUE && command->need == NEEDS_VALUE && command->found.exists)
        *LIST_ADD(&doubts->comparisons) = *command;
    else if (has_kind(command))
        doubts->begun[kind_of(command)]++;
    if (command->effect != ADDS_AMOUNT)
        return;
    doubts->begun[DOUBT_COUNTER]++;
    doubts->begun[command->amount < 0 ? DOUBT_DOWN : DOUBT_UP] +=
        (uint64_t)(command->amount < 0 ? -command->amount : command->amount);
    *LIST_ADD(&doubts->amounts) = command->amount;
}

/* Those that a situation has used may have been the ones that have lapsed. */
void doubts_lapse(struct doubts *doubts, const struct ordered_command *command,
                  struct situations *possible) {
    if (!has_kind(command))
        return;
    enum doubt kind = kind_of(command);
    doubts->lapsed[kind]++;
    for (uint32_t i = 0; i < possible->count; i++)
        possible->items[i].used[kind] =
            max_u64(possible->items[i].used[kind], doubts->lapsed[kind]);
}

void doubts_deinit(struct doubts *doubts) {
    LIST_DEINIT(&doubts->amounts);
    LIST_DEINIT(&doubts->comparisons);
}

static bool use(const struct doubts *doubts, struct key_situation *situation, enum doubt kind,
                uint64_t count) {
    situation->used[kind] += count;
    return situation->used[kind] <= doubts->begun[kind];
}

/* Among many amounts nearly any sum can be found, so there only its size counts. */
static bool is_sum_of_some(const struct doubts *doubts, int64_t wanted) {
    if (doubts->amounts.count > AMOUNTS_TRIED_MAX)
        return true;
    int64_t sum = 0;
    /* A Gray code: each subset differs from the last by one amount. */
    for (uint32_t i = 1; i < 1U << doubts->amounts.count && sum != wanted; i++) {
        uint32_t changed = (uint32_t)__builtin_ctz(i);
        int64_t amount = doubts->amounts.items[changed];
        sum += ((i ^ i >> 1) >> changed & 1) != 0 ? amount : -amount;
    }
    return sum == wanted;
}

/* --- one command ------------------------------------------------------------------------------ */

static uint64_t bit_of(const struct ordered_command *command) {
    return (uint64_t)1 << command->client % WATCHERS;
}

static bool has_value(const struct key_situation *situation,
                      const struct ordered_command *command) {
    const struct shown *value = &situation->value;
    switch (command->need) {
    case NEEDS_NOTHING:
        return true;
    case NEEDS_PRESENCE:
        return value->exists;
    case NEEDS_VALUE:
        return shown_equals(value, &command->found);
    case NEEDS_OTHER_VALUE:
        return !shown_equals(value, &command->found);
    case NEEDS_SUMMAND:
        return shown_equals(value->exists ? value : &NEW_COUNTER, &command->found);
    case NEEDS_TEXT:
        return value->exists && !value->is_number;
    case NEEDS_NO_CHANGE:
        return (situation->watchers & bit_of(command)) != 0;
    case NEEDS_IMPOSSIBLE:
        return false;
    }
    CHECK_UNREACHABLE("a command has one of the needs");
}

bool model_fits(const struct key_situation *situation, const struct ordered_command *command) {
    if (situation->dating == DATING_KNOWN && command->begun > situation->expiry.by)
        return false;
    enum deadline_need need = command->deadline_need;
    bool has_deadline = need == ANY_DEADLINE ||
                        (need == HAS_DEADLINE_IF_THERE && !situation->value.exists) ||
                        situation->dating != (need == LACKS_DEADLINE ? DATING_KNOWN : DATING_NONE);
    return has_deadline && has_value(situation, command);
}

static bool changes(const struct ordered_command *command) {
    return command->effect != KEEPS_VALUE || command->deadline_effect != KEEPS_DEADLINE;
}

static void set_dating(struct key_situation *situation, enum deadline_state dating) {
    situation->dating = dating;
    situation->expiry = (struct expiry_times){0};
    situation->watchers = 0;
}

static void set_value(struct key_situation *situation, struct shown value,
                      enum deadline_state dating) {
    situation->value = value;
    set_dating(situation, dating);
}

/* GETEX PERSIST, which is no change to a key without a deadline. */
static bool may_change_nothing(const struct key_situation *situation,
                               const struct ordered_command *command) {
    return command->effect == KEEPS_VALUE && command->deadline_effect == CLEARS_DEADLINE &&
           command->deadline_need != HAS_DEADLINE && situation->dating != DATING_KNOWN;
}

void model_apply(struct key_situation *situation, const struct ordered_command *command) {
    if (changes(command) && !may_change_nothing(situation, command))
        situation->watchers = 0;
    situation->watchers |= command->watches ? bit_of(command) : 0;
    if (command->effect == LEAVES_VALUE)
        situation->value = command->left;
    if (command->effect == ADDS_AMOUNT)
        situation->value = (struct shown){true, true, situation->value.write,
                                          situation->value.sum + command->amount};
    if (command->deadline_effect == CLEARS_DEADLINE || !situation->value.exists) {
        situation->dating = DATING_NONE;
        situation->expiry = (struct expiry_times){0};
    } else if (command->deadline_effect == SETS_DEADLINE) {
        situation->dating = DATING_KNOWN;
        situation->expiry = command->expiry;
    }
}

bool model_only_reads(const struct key_situation *situation,
                      const struct ordered_command *command) {
    return !changes(command) && !command->watches && model_fits(situation, command);
}

/* --- what may have come before it ------------------------------------------------------------- */

/* In this order any state can be reached that writes in doubt and expiry can lead to. */
enum silent_step {
    SILENT_FIRST_DEADLINE,
    SILENT_COMPARISON,
    SILENT_EXPIRING_VALUE,
    SILENT_EXPIRY,
    SILENT_DELETE,
    SILENT_VALUE,
    SILENT_DATED_VALUE,
    SILENT_LEASE,
    SILENT_COUNTER,
    SILENT_INCREMENTS,
    SILENT_LAST_DEADLINE,
    SILENT_STEPS,
};

static bool compare(const struct doubts *doubts, struct key_situation *situation, uint32_t index) {
    const struct ordered_command *command = &doubts->comparisons.items[index];
    if (!shown_equals(&situation->value, &command->found))
        return false;
    bool is_dated = command->left.exists && command->deadline_effect != CLEARS_DEADLINE;
    set_value(situation, command->left.exists ? UNSEEN : command->left,
              is_dated ? DATING_UNKNOWN : DATING_NONE);
    return true;
}

static bool add_what_is_missing(const struct doubts *doubts, struct key_situation *situation,
                                const struct ordered_command *command) {
    struct shown *value = &situation->value;
    if (!value->is_number || doubts->amounts.count == 0)
        return false;
    situation->watchers = 0;
    /* Any amount will do, and which it was shows later. */
    if (command->need == NEEDS_OTHER_VALUE)
        return true;
    int64_t missing = command->found.sum - value->sum;
    if (!command->found.is_number || command->found.write != value->write || missing == 0)
        return false;
    value->sum += missing;
    return use(doubts, situation, missing < 0 ? DOUBT_DOWN : DOUBT_UP,
               (uint64_t)(missing < 0 ? -missing : missing)) &&
           is_sum_of_some(doubts, missing);
}

/* False when that cannot happen. */
static bool take_step(const struct doubts *doubts, struct key_situation *situation,
                      const struct ordered_command *command, enum silent_step step,
                      uint32_t choice) {
    bool existed = situation->value.exists;
    switch (step) {
    case SILENT_FIRST_DEADLINE:
    case SILENT_LAST_DEADLINE:
        set_dating(situation, DATING_UNKNOWN);
        return existed && use(doubts, situation, DOUBT_DEADLINE, 1);
    case SILENT_COMPARISON:
        return compare(doubts, situation, choice);
    case SILENT_EXPIRY:
        existed = situation->dating != DATING_NONE && command->ended >= situation->expiry.from;
        set_value(situation, (struct shown){0}, DATING_NONE);
        return existed;
    case SILENT_DELETE:
        set_value(situation, (struct shown){0}, DATING_NONE);
        return existed && use(doubts, situation, DOUBT_DELETE, 1);
    case SILENT_VALUE:
        set_value(situation, UNSEEN, DATING_NONE);
        return use(doubts, situation, DOUBT_VALUE, 1);
    case SILENT_EXPIRING_VALUE:
    case SILENT_DATED_VALUE:
        set_value(situation, UNSEEN, DATING_UNKNOWN);
        return use(doubts, situation, DOUBT_DATED_VALUE, 1);
    case SILENT_LEASE:
        set_value(situation, UNSEEN, DATING_UNKNOWN);
        return !existed && use(doubts, situation, DOUBT_LEASE, 1);
    case SILENT_COUNTER:
        set_value(situation, NEW_COUNTER, DATING_NONE);
        return !existed && use(doubts, situation, DOUBT_COUNTER, 1);
    case SILENT_INCREMENTS:
        return add_what_is_missing(doubts, situation, command);
    case SILENT_STEPS:
        break;
    }
    CHECK_UNREACHABLE("a silent step is one of these");
}

/* No silent step brings a value that a reply has shown. */
static bool is_hopeless(const struct key_situation *situation,
                        const struct ordered_command *command) {
    bool names_write = command->need == NEEDS_VALUE || command->need == NEEDS_SUMMAND;
    return names_write && command->found.write != 0 &&
           command->found.write != situation->value.write;
}

/* If it fits, whatever else happens can as well come after it: unless it keeps the deadline of a
 * key that it does not need, or changes the deadline of whichever value is there. A comparison or
 * a lease in doubt may give the key that deadline, and fits only before the command's value. */
static bool run_if_it_fits(const struct doubts *doubts, const struct key_situation *situation,
                           const struct ordered_command *command, bool is_forced,
                           struct situations *results) {
    if (!is_forced && !model_fits(situation, command))
        return false;
    struct key_situation *result = LIST_ADD(results);
    *result = *situation;
    model_apply(result, command);
    /* A deadline in doubt that changed only after a WATCH would abort its EXEC. */
    if (command->watches && situation->dating == DATING_KNOWN)
        return false;
    if (command->effect == KEEPS_VALUE && command->deadline_effect != KEEPS_DEADLINE)
        return false;
    bool may_be_dated = situation->dating != DATING_NONE || doubts->comparisons.count > 0 ||
                        doubts->begun[DOUBT_LEASE] > situation->used[DOUBT_LEASE];
    return !may_be_dated || command->effect != LEAVES_VALUE ||
           command->deadline_effect != KEEPS_DEADLINE ||
           (command->need == NEEDS_SUMMAND && !shown_equals(&command->found, &NEW_COUNTER));
}

void model_run(const struct doubts *doubts, const struct key_situation *situation,
               const struct ordered_command *command, struct situations *results) {
    if (is_hopeless(situation, command) ||
        run_if_it_fits(doubts, situation, command, false, results))
        return;
    struct situations open = {0};
    *LIST_ADD(&open) = *situation;
    for (enum silent_step step = 0; step < SILENT_STEPS; step++) {
        uint32_t choices = step == SILENT_COMPARISON ? doubts->comparisons.count : 1;
        for (uint32_t i = 0, count = open.count; i < count * choices; i++) {
            struct key_situation next = open.items[i / choices];
            if (!take_step(doubts, &next, command, step, i % choices) ||
                is_hopeless(&next, command))
                continue;
            bool differs = step == SILENT_INCREMENTS && command->need == NEEDS_OTHER_VALUE;
            if (!run_if_it_fits(doubts, &next, command, differs, results))
                *LIST_ADD(&open) = next;
        }
    }
    LIST_DEINIT(&open);
}
