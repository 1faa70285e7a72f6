#include "reports/tradeoff/tradeoff_words.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <ctype.h>
#include <math.h>

#define MILLISECOND 1e6

const char *const MODE_TEXTS[MODES] = {[MODE_SLOPPY] = "sloppy: true",
                                       [MODE_NOT_SLOPPY] = "sloppy: false",
                                       [MODE_STRICT] = "strict: true",
                                       [MODE_LINEARIZABLE] = "linearizable: true"};

/* --- names and numbers ------------------------------------------------------------------------ */

static bool compares_n(const struct tradeoff *tradeoff) {
    for (uint32_t i = 1; i < tradeoff->setting_count; i++) {
        if (tradeoff->rows[i].setting.n != tradeoff->rows[0].setting.n)
            return true;
    }
    return false;
}

void tradeoff_append_name(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          struct buffer *to) {
    if (compares_n(tradeoff))
        append_format(to, "N=%u ", row->setting.n);
    tradeoff_setting_append(&row->setting, to);
}

void tradeoff_append_full_name(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                               struct buffer *to) {
    if (!compares_n(tradeoff))
        append_format(to, "N=%u ", row->setting.n);
    tradeoff_append_name(tradeoff, row, to);
    append_format(to, ", %s", MODE_TEXTS[row->mode]);
}

void tradeoff_append_keyspace_name(const struct keyspace_config *keyspace, struct buffer *to) {
    append_one_line(to, keyspace->name);
    if (keyspace->prefix.size > 0) {
        text_append(to, " (");
        append_one_line(to, keyspace->prefix);
        text_append(to, "*)");
    }
    if (keyspace->database != SCOPE_ALL_DATABASES)
        append_format(to, " in database %d", (int)keyspace->database - SCOPE_DATABASE_0);
}

/* Three digits at most: the intervals are wider than a fourth would be. */
void tradeoff_append_time(struct buffer *to, double nanoseconds) {
    double time = nanoseconds / MILLISECOND;
    if (isnan(time))
        text_append(to, "unknown");
    else
        append_format(to, "%.*f ms", time < 0.995 ? 2 : time < 99.5 ? 1 : 0, time);
}

void tradeoff_append_staleness(struct buffer *to, double nanoseconds) {
    if (nanoseconds == 0)
        text_append(to, "at once");
    else
        tradeoff_append_time(to, nanoseconds);
}

/* Rounded down, so that 100 % means all. */
static void append_share_in(struct buffer *to, double share, double parts) {
    if (isnan(share))
        text_append(to, "unknown");
    else
        append_format(to, "%g %%", floor(share * parts + 1e-6) * 100 / parts);
}

void tradeoff_append_share(struct buffer *to, double share) {
    append_share_in(to, share, 1000);
}

/* A share gets as many digits as it takes to compare it with its limit. */
void tradeoff_append_reached(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                             uint32_t clause, struct buffer *to) {
    const struct clause *asked = &tradeoff->need.items[clause];
    struct interval figure = row->clauses.items[clause];
    const double numbers[] = {figure.value, figure.low, figure.high};
    static const char *const AFTER[] = {" (", " to ", ")"};
    size_t count = figure.low < figure.high ? 3 : 1;
    if (asked->kind == CLAUSE_COMMANDS && row->refusal.command != NULL)
        append_format(to, "%s refuses their %s", row->refusal.by, row->refusal.command);
    if (asked->trial == TRIALS)
        return;
    if (!interval_is_known(figure)) {
        text_append(to, "too few samples");
        return;
    }
    for (size_t i = 0; i < count; i++) {
        if (asked->kind == CLAUSE_BOUND)
            append_format(to, "%.0f", numbers[i]);
        else
            append_share_in(to, numbers[i], asked->limit > 0.999 ? 1e5 : 1e3);
        text_append(to, count > 1 ? AFTER[i] : "");
    }
}

/* --- guarantees ------------------------------------------------------------------------------- */

static void append_sentence(const char *sentence, size_t from, struct buffer *to) {
    append_format(to, "%s%c%s.", to->size > from ? " " : "", toupper(sentence[0]), sentence + 1);
}

/* Why these clients get more or less than the setting alone suggests. */
static void append_conditions(const struct scenario *scenario, const struct tradeoff_row *row,
                              uint32_t relevant, size_t from, struct buffer *to) {
    struct load_guarantees guarantees = load_guarantees_of(scenario, &row->keyspace);
    if ((guarantees.lost_by_request & relevant) != 0)
        append_sentence("the clients get less than the keyspace guarantees, because they ask for "
                        "quorums of their own (request)",
                        from, to);
    if (row->keyspace.sloppy && (row->guarantees & GUARANTEE_BIT(FRESH_LOCAL_READS)) != 0)
        append_sentence("with more nodes than replicas, fresh reads would need sloppy: false", from,
                        to);
}

void tradeoff_append_guarantees(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                                struct buffer *to) {
    static const char *const RISKS[GUARANTEE_COUNT] = {
        [GUARANTEE_OVERLAP] = "reads can be stale, even without faults",
        [GUARANTEE_SURVIVES_POWER_LOSS] = "a power loss can take an acknowledged write",
        [GUARANTEE_SURVIVES_DISK_LOSS] = "an acknowledged write can be lost with one disk",
        [GUARANTEE_SURVIVES_DATACENTRE_LOSS] =
            "an acknowledged write can be lost with one data centre"};
    uint32_t relevant = need_relevant_guarantees(tradeoff->scenario, tradeoff->faults);
    uint32_t told = row->guarantees & relevant & ~guarantees_implied(row->guarantees);
    size_t from = to->size;
    for (uint32_t i = 0; i < GUARANTEE_COUNT; i++) {
        if ((told >> i & 1) != 0)
            append_sentence(GUARANTEE_SENTENCES[i], from, to);
    }
    for (uint32_t i = 0; i < GUARANTEE_COUNT; i++) {
        bool is_local = i == GUARANTEE_OVERLAP && (row->guarantees & GUARANTEE_BIT(LOCAL_OVERLAP));
        if (RISKS[i] != NULL && ((relevant & ~row->guarantees) >> i & 1) != 0)
            append_sentence(
                is_local ? "reads can miss the writes of another data centre" : RISKS[i], from, to);
    }
    append_conditions(tradeoff->scenario, row, relevant, from, to);
}

static bool is_first_with_refusal(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    for (const struct tradeoff_row *other = tradeoff->rows; other < row; other++) {
        if (other->refusal.command != NULL && strcmp(other->refusal.by, row->refusal.by) == 0)
            return false;
    }
    return true;
}

void tradeoff_append_refusals(const struct tradeoff *tradeoff, struct buffer *to) {
    size_t from = to->size;
    for (const struct tradeoff_row *row = tradeoff->rows; row < tradeoff->rows + tradeoff->count;
         row++) {
        if (row->refusal.command != NULL && is_first_with_refusal(tradeoff, row))
            append_format(to, "%s%s refuses the clients' %s", to->size > from ? "; " : "",
                          row->refusal.by, row->refusal.command);
    }
}

/* --- measurements ----------------------------------------------------------------------------- */

/* Clients may send only reads or only writes, or too few of one kind. */
static void append_latency(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                           struct buffer *to) {
    static const char *const KINDS[] = {[A_READ] = "reads", [A_WRITE] = "writes"};
    const struct interval times[] = {[A_READ] = row->reads[tradeoff->lead],
                                     [A_WRITE] = row->writes[tradeoff->lead]};
    enum request_kind first = interval_is_known(times[A_READ]) ? A_READ : A_WRITE;
    enum request_kind other = first == A_READ ? A_WRITE : A_READ;
    if (!interval_is_known(times[first])) {
        text_append(to, "Latency is unknown (too few samples)");
        return;
    }
    append_format(to, "%g %% of %s take at most ", tradeoff_lead_percent(tradeoff), KINDS[first]);
    tradeoff_append_time(to, times[first].value);
    if (interval_is_known(times[other])) {
        append_format(to, ", of %s ", KINDS[other]);
        tradeoff_append_time(to, times[other].value);
    } else {
        append_format(to, " (%s %s were timed)", times[other].requests == 0 ? "no" : "too few",
                      KINDS[other]);
    }
}

static void append_calm(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                        struct buffer *to) {
    append_latency(tradeoff, row, to);
    if (!interval_is_known(row->fresh_after)) {
        text_append(to, "; how soon reads are fresh is unknown.");
    } else if (row->fresh_after.value > 0) {
        text_append(to, "; 99.9 % of reads are fresh ");
        tradeoff_append_time(to, row->fresh_after.value);
        text_append(to, " after the write.");
    } else {
        text_append(to, "; 99.9 % of reads are fresh at once.");
    }
}

/* If stale reads come close to the end of the run, later ones might have been stale too. */
static void append_last_stale(const struct fitted_fault *fault, uint64_t last, struct buffer *to) {
    uint64_t watched = fault->turns[0].last.high;
    if (last > watched - watched / 8)
        append_format(to, "more than %.0f s", floor((double)last / 1e9));
    else
        append_format(to, "%.1f s", ceil((double)last / 1e8) / 10);
}

static void append_fault(const struct fitted_fault *fault, const struct fault_figures *figures,
                         struct buffer *to) {
    append_format(to, " %s %s, ",
                  fault->has_two_sides ? "With clients on both sides while" : "While",
                  (const char *)fault->about.data);
    if (!interval_is_known(figures->answered)) {
        text_append(to, "there are too few samples.");
        return;
    }
    tradeoff_append_share(to, figures->answered.value);
    text_append(to, " of requests are answered");
    if (figures->stale.value > 0)
        append_format(to, ", and %g %% of reads are stale a second after a write",
                      ceil(figures->stale.value * 1000 - 1e-6) / 10);
    if (fault->during == DURING_PARTITION && figures->last_stale > 0) {
        text_append(to, "; reads stay stale for ");
        append_last_stale(fault, figures->last_stale, to);
        text_append(to, " after it heals");
    }
    text_append(to, ".");
}

void tradeoff_append_measured(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                              struct buffer *to) {
    append_calm(tradeoff, row, to);
    for (enum during during = DURING_NODE_DOWN; during < DURING_COUNT; during++) {
        if (tradeoff->faults[during].exists)
            append_fault(&tradeoff->faults[during], &row->during[during], to);
    }
}

void tradeoff_append_cost(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          struct buffer *to) {
    double bytes = traffic_per_request(row->traffic);
    (void)tradeoff;
    append_format(to, "%u times the data on disk, ", row->setting.n);
    if (bytes < 995)
        append_format(to, "%.0f B", round(bytes / 10) * 10);
    else
        append_format(to, "%.*f kB", bytes < 99500 ? 1 : 0, bytes / 1000);
    text_append(to, " of traffic per request.");
}

void tradeoff_append_beaten(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                            struct buffer *to) {
    if (row->beaten_by == NULL) {
        text_append(to, "No measured setting with this N and mode beats it.");
        return;
    }
    tradeoff_append_name(tradeoff, row->beaten_by, to);
    append_format(to, " %s, and is about as good or better in the rest.", row->beaten_in);
}
