/* What the measurements say about the keyspaces that the user has, and advice as text. */
#include "engine/base/text.h"
#include "harness/base/console.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

struct subject {
    const struct tradeoff *tradeoff;
    const struct keyspace_config *keyspace;
    struct tradeoff_setting setting;
    const struct tradeoff_row *row; /* null: its setting was not measured */
};

static struct subject subject_of(const struct tradeoff *tradeoff, uint32_t keyspace) {
    const struct scenario_cluster *cluster = &tradeoff->scenario->cluster;
    struct subject subject = {.tradeoff = tradeoff, .keyspace = &cluster->keyspaces[keyspace]};
    subject.setting = tradeoff_setting_of(cluster, subject.keyspace);
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        if (tradeoff_setting_equal(&tradeoff->rows[i].setting, &subject.setting))
            subject.row = &tradeoff->rows[i];
    }
    return subject;
}

static bool is_guaranteed(const struct subject *subject) {
    return !subject->keyspace->sloppy && tradeoff_setting_overlaps(&subject->setting);
}

static enum keyspace_kind kind_of(const struct subject *subject) {
    bool is_strict = subject->keyspace->strict && !subject->keyspace->sloppy &&
                     tradeoff_setting_can_be_linearizable(&subject->setting);
    return is_strict ? KEYSPACE_STRICT : KEYSPACE_PLAIN;
}

static void tell_name(const struct subject *subject, struct buffer *to) {
    const struct keyspace_config *keyspace = subject->keyspace;
    append_one_line(to, keyspace->name);
    if (keyspace->prefix.size > 0) {
        text_append(to, " (");
        append_one_line(to, keyspace->prefix);
        text_append(to, "*)");
    }
    if (keyspace->database != SCOPE_ALL_DATABASES)
        append_format(to, " in database %d", (int)keyspace->database - SCOPE_DATABASE_0);
}

static void tell_setting(const struct subject *subject, struct buffer *to) {
    append_format(to, "N=%u ", subject->setting.n);
    tradeoff_setting_append(&subject->setting, "=", " ", to);
    append_format(to, ", sloppy: %s", subject->keyspace->sloppy ? "true" : "false");
}

static void tell_guarantee(const struct subject *subject, struct buffer *to) {
    const struct tradeoff_setting *setting = &subject->setting;
    bool is_synced = tradeoff_setting_synced(setting) >= setting->w ||
                     subject->tradeoff->scenario->cluster.node.store.sync == STORE_SYNC_ALWAYS;
    if (is_guaranteed(subject))
        text_append(to, "Reads see every acknowledged write.");
    else if (tradeoff_setting_overlaps(setting))
        text_append(to, "Reads can be stale when a fallback takes part.");
    else if (!subject->keyspace->sloppy && setting->r_place != QUORUM_ANYWHERE &&
             setting->w_place != QUORUM_ANYWHERE)
        text_append(to, "Reads see the writes that their own data centre has acknowledged.");
    else
        text_append(to, "Reads can be stale, even without faults.");
    text_append(to, setting->w > 1 ? " An acknowledged write survives the loss of one disk."
                                   : " An acknowledged write can be lost with one disk.");
    if (!is_synced)
        text_append(to, " A power loss can take it, because dw is less than w.");
}

static void tell_figures(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                         enum quorum quorum, struct buffer *to) {
    tradeoff_append_latencies(row, to);
    text_append(to, ".");
    if (tradeoff->scenario->fault_count > 0) {
        append_format(to, " While %s, ", tradeoff_faults_mean(tradeoff));
        tradeoff_append_share(to, row->in_faults[quorum].answered.value);
        text_append(to, " of requests are answered.");
    }
    if (tradeoff_has_split(tradeoff)) {
        text_append(to, " With clients on both sides of a network partition, ");
        tradeoff_append_split(tradeoff, row, quorum, to);
        text_append(to, ".");
    }
}

static void tell_measured(const struct subject *subject, struct buffer *to) {
    if (subject->keyspace->linearizable && subject->row != NULL &&
        subject->row->consensus != NULL) {
        tell_figures(subject->tradeoff, subject->row->consensus, STRICT, to);
        return;
    }
    if (subject->row == NULL)
        text_append(to, "This setting was not among those asked for.");
    else
        tell_figures(subject->tradeoff, subject->row, subject->keyspace->sloppy ? SLOPPY : STRICT,
                     to);
    if (subject->row == NULL || kind_of(subject) != KEYSPACE_STRICT)
        return;
    append_format(to, " With strict: true, %g %% of reads take at most ",
                  tradeoff_lead_percent(subject->row));
    tradeoff_append_time(to, subject->row->linearizable[A_READ][subject->row->lead].value);
    text_append(to, ", of writes ");
    tradeoff_append_time(to, subject->row->linearizable[A_WRITE][subject->row->lead].value);
    text_append(to, ".");
}

static bool adds_guarantee(const struct tradeoff_setting *own,
                           const struct tradeoff_setting *other) {
    return tradeoff_setting_overlaps(other) && other->n == own->n && other->w >= own->w &&
           tradeoff_setting_synced(other) >= tradeoff_setting_synced(own);
}

/* `local` and `each` say what is meant, the default needs no setting. Smaller quorums follow. */
static int plainness_of(const struct tradeoff_row *row) {
    return tradeoff_setting_has_place(&row->setting) ? 2
           : row->is_default                         ? 1
                                                     : -row->setting.r - row->setting.w;
}

bool tradeoff_prefers(const struct tradeoff_row *row, const struct tradeoff_row *other,
                      bool is_strict) {
    struct interval time = tradeoff_time_of(row, is_strict),
                    others = tradeoff_time_of(other, is_strict);
    if (time.high < others.low || others.high < time.low)
        return time.value < others.value;
    return plainness_of(row) > plainness_of(other);
}

static bool is_known(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    return !isnan(tradeoff_time_of(row, false).value) &&
           (tradeoff->scenario->fault_count == 0 ||
            interval_is_known(row->in_faults[STRICT].answered));
}

/* The smallest change, or else the quickest of the settings that may answer most. */
static const struct tradeoff_row *choose_guarantee(const struct tradeoff *tradeoff,
                                                   uint32_t keyspace) {
    struct subject subject = subject_of(tradeoff, keyspace);
    const struct tradeoff_row *best = NULL;
    struct interval most = {.value = -1};
    CHECK(tradeoff->rows != NULL);
    if (subject.row != NULL && tradeoff_setting_overlaps(&subject.setting))
        return subject.row;
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        if (adds_guarantee(&subject.setting, &row->setting) &&
            row->in_faults[STRICT].answered.value > most.value)
            most = row->in_faults[STRICT].answered;
    }
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        if (adds_guarantee(&subject.setting, &row->setting) && is_known(tradeoff, row) &&
            !(row->in_faults[STRICT].answered.high < most.low) &&
            (best == NULL || tradeoff_prefers(row, best, false)))
            best = row;
    }
    return best;
}

static void tell_advice(const struct subject *subject, struct buffer *to) {
    const struct tradeoff *tradeoff = subject->tradeoff;
    uint32_t keyspace = (uint32_t)(subject->keyspace - tradeoff->scenario->cluster.keyspaces);
    const struct tradeoff_row *fresh = choose_guarantee(tradeoff, keyspace);
    if (subject->row != NULL && !is_known(tradeoff, subject->row)) {
        text_append(to, TRADEOFF_TOO_FEW);
        return;
    }
    if (subject->row != NULL && subject->row->beaten_by != NULL) {
        tradeoff_append_beaten(tradeoff, subject->row, to);
    } else if (subject->row != NULL) {
        text_append(to, "No measured setting with this N beats it.");
    } else {
        text_append(to, "Leave out --n, --r and --w to measure it.");
    }
    if (is_guaranteed(subject) || fresh == NULL)
        return;
    text_append(to, " If reads must be fresh, use ");
    tradeoff_append_name(tradeoff, fresh, to);
    text_append(to, " with sloppy: false. Then ");
    tell_figures(tradeoff, fresh, STRICT, to);
}

static void advise_on_keyspace(const struct tradeoff *tradeoff, uint32_t keyspace,
                               struct advice *advice) {
    struct subject subject = subject_of(tradeoff, keyspace);
    tell_name(&subject, &advice->subject);
    tell_setting(&subject, advice_add(advice, "Setting"));
    tell_guarantee(&subject, advice_add(advice, "Guaranteed"));
    tell_measured(&subject, advice_add(advice, "Measured"));
    if (subject.row != NULL) {
        struct buffer *cost = advice_add(advice, "Cost");
        tradeoff_append_cost(cost, subject.setting.n,
                             kind_of(&subject) == KEYSPACE_STRICT
                                 ? subject.row->linearizable_traffic
                                 : subject.row->traffic);
        text_append(cost, ".");
    }
    tell_advice(&subject, advice_add(advice, "Advice"));
}

void tradeoff_append_mark(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          enum keyspace_kind kind, struct buffer *to) {
    bool is_own = false, is_fresher = false;
    if (!tradeoff_has_keyspaces(tradeoff->scenario)) {
        tradeoff_append_uses_of(tradeoff, row, kind, to);
        return;
    }
    for (uint32_t i = 0; i < tradeoff->scenario->cluster.node.keyspace_count; i++) {
        struct subject subject = subject_of(tradeoff, i);
        is_own |= subject.row == row && kind_of(&subject) == kind;
        is_fresher |= kind == KEYSPACE_PLAIN && !is_guaranteed(&subject) &&
                      choose_guarantee(tradeoff, i) == row;
    }
    text_append(to, is_own ? "in use" : is_fresher ? "for fresh reads" : "");
}

/* --- as text ---------------------------------------------------------------------------------- */

struct buffer *advice_add(struct advice *advice, const char *heading) {
    CHECK(advice->count < ADVICE_PARTS_MAX);
    advice->headings[advice->count] = heading;
    return &advice->texts[advice->count++];
}

static void append_card(const struct advice *advice, struct buffer *to) {
    text_append(to, "<article><h3>");
    append_xml_text(to, buffer_bytes(&advice->subject));
    text_append(to, "</h3><dl>\n");
    for (uint32_t i = 0; i < advice->count; i++) {
        append_format(to, "<dt>%s</dt><dd>", advice->headings[i]);
        append_xml_text(to, buffer_bytes(&advice->texts[i]));
        text_append(to, "</dd>\n");
    }
    text_append(to, "</dl></article>\n");
}

static void append_lines(const struct advice *advice, const char *kind, struct buffer *to) {
    append_format(to, "\n%s", kind);
    buffer_append(to, buffer_bytes(&advice->subject));
    for (uint32_t i = 0; i < advice->count; i++) {
        append_format(to, console_is_pretty() ? "\n  %-10s  " : "\n  %s: ", advice->headings[i]);
        buffer_append(to, buffer_bytes(&advice->texts[i]));
    }
    text_append(to, "\n");
}

void tradeoff_append_advice(const struct tradeoff *tradeoff, enum advice_form form,
                            struct buffer *to) {
    bool is_own = tradeoff_has_keyspaces(tradeoff->scenario);
    uint32_t count = is_own ? tradeoff->scenario->cluster.node.keyspace_count : TRADEOFF_USES;
    for (uint32_t i = 0; i < count; i++) {
        struct advice advice = {0};
        if (is_own)
            advise_on_keyspace(tradeoff, i, &advice);
        else
            tradeoff_advise_on_use(tradeoff, i, &advice);
        if (form == ADVICE_HTML)
            append_card(&advice, to);
        else
            append_lines(&advice, is_own ? "Keyspace " : "", to);
        buffer_deinit(&advice.subject);
        for (uint32_t j = 0; j < advice.count; j++)
            buffer_deinit(&advice.texts[j]);
    }
    if (!is_own && form == ADVICE_HTML) {
        text_append(to, "<pre># In the file of every node:\n");
        tradeoff_append_keyspaces(tradeoff, to);
        text_append(to, "</pre>\n");
    }
}
