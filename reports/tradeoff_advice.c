/* What the measurements say about the keyspaces that the user has. */
#include "engine/base/text.h"
#include "reports/tradeoff_files.h"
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

static void tell_name(const struct subject *subject, struct buffer *to) {
    const struct keyspace_config *keyspace = subject->keyspace;
    append_one_line(to, keyspace->name);
    if (keyspace->prefix.size > 0) {
        text_append(to, " (");
        append_one_line(to, keyspace->prefix);
        text_append(to, "*)");
    }
}

static void tell_setting(const struct subject *subject, struct buffer *to) {
    append_format(to, "N=%u ", subject->setting.n);
    tradeoff_setting_append(&subject->setting, "=", " ", to);
    append_format(to, ", sloppy: %s.", subject->keyspace->sloppy ? "true" : "false");
}

static void tell_guarantee(const struct subject *subject, struct buffer *to) {
    const struct tradeoff_setting *setting = &subject->setting;
    if (is_guaranteed(subject))
        text_append(to, "Reads see every acknowledged write.");
    else if (tradeoff_setting_overlaps(setting))
        text_append(to, "Reads can be stale when a fallback takes part.");
    else
        text_append(to, "Reads can be stale, even without faults.");
    text_append(to, setting->w > 1 ? " An acknowledged write survives the loss of one disk."
                                   : " An acknowledged write can be lost with one disk.");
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
        text_append(to, " With clients on both sides of a partition, ");
        tradeoff_append_split(tradeoff, row, quorum, to);
        text_append(to, ".");
    }
}

static void tell_measured(const struct subject *subject, struct buffer *to) {
    if (subject->row == NULL)
        text_append(to, "This setting was not among those asked for.");
    else
        tell_figures(subject->tradeoff, subject->row, subject->keyspace->sloppy ? SLOPPY : STRICT,
                     to);
    if (subject->row == NULL || !subject->keyspace->strict || subject->keyspace->sloppy ||
        !tradeoff_setting_can_be_linearizable(&subject->setting))
        return;
    text_append(to, " With strict: true, 99.9 % of reads take at most ");
    tradeoff_append_time(to, subject->row->linearizable[A_READ][AT_999].value);
    text_append(to, ", of writes ");
    tradeoff_append_time(to, subject->row->linearizable[A_WRITE][AT_999].value);
    text_append(to, ".");
}

static bool adds_guarantee(const struct tradeoff_setting *own,
                           const struct tradeoff_setting *other) {
    return tradeoff_setting_overlaps(other) && other->n == own->n && other->w >= own->w &&
           other->dw >= own->dw;
}

/* The smallest change, or else the quickest of the settings that may answer most. */
const struct tradeoff_row *tradeoff_choose_guarantee(const struct tradeoff *tradeoff,
                                                     uint32_t keyspace) {
    struct subject subject = subject_of(tradeoff, keyspace);
    const struct tradeoff_row *best = NULL;
    struct interval most = {.value = -1};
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
        if (adds_guarantee(&subject.setting, &row->setting) &&
            row->in_faults[STRICT].answered.value >= most.low &&
            (best == NULL || tradeoff_time_of(row) < tradeoff_time_of(best)))
            best = row;
    }
    return best;
}

static void tell_advice(const struct subject *subject, struct buffer *to) {
    const struct tradeoff *tradeoff = subject->tradeoff;
    uint32_t keyspace = (uint32_t)(subject->keyspace - tradeoff->scenario->cluster.keyspaces);
    const struct tradeoff_row *fresh = tradeoff_choose_guarantee(tradeoff, keyspace);
    if (subject->row != NULL && subject->row->beaten_by != NULL) {
        tradeoff_append_name(tradeoff, subject->row->beaten_by, to);
        text_append(to, " is better in something and worse in nothing.");
    } else if (subject->row != NULL) {
        text_append(to, "No measured setting beats it.");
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

static const struct {
    const char *heading;
    void (*tell)(const struct subject *subject, struct buffer *to);
} COLUMNS[] = {{"Keyspace", tell_name},
               {"Setting", tell_setting},
               {"Guaranteed", tell_guarantee},
               {"Measured", tell_measured},
               {"Advice", tell_advice}};
enum { COLUMN_COUNT = sizeof COLUMNS / sizeof COLUMNS[0] };

void tradeoff_append_advice_table(const struct tradeoff *tradeoff, struct buffer *to) {
    struct buffer cell = {0};
    text_append(to, "<div class=\"wide\"><table id=\"uses\">\n<thead><tr>");
    for (uint32_t i = 0; i < COLUMN_COUNT; i++)
        append_format(to, "<th>%s</th>", COLUMNS[i].heading);
    text_append(to, "</tr></thead>\n<tbody>\n");
    for (uint32_t i = 0; i < tradeoff->scenario->cluster.node.keyspace_count; i++) {
        struct subject subject = subject_of(tradeoff, i);
        text_append(to, "<tr>");
        for (uint32_t j = 0; j < COLUMN_COUNT; j++) {
            buffer_clear(&cell);
            COLUMNS[j].tell(&subject, &cell);
            text_append(to, j == 0 ? "<th>" : "<td>");
            append_xml_text(to, buffer_bytes(&cell));
            text_append(to, j == 0 ? "</th>" : "</td>");
        }
        text_append(to, "</tr>\n");
    }
    text_append(to, "</tbody></table></div>\n");
    buffer_deinit(&cell);
}

void tradeoff_append_advice_lines(const struct tradeoff *tradeoff, struct buffer *to) {
    for (uint32_t i = 0; i < tradeoff->scenario->cluster.node.keyspace_count; i++) {
        struct subject subject = subject_of(tradeoff, i);
        for (uint32_t j = 0; j < COLUMN_COUNT; j++) {
            append_format(to, j == 0 ? "\n%s " : "\n  %s: ", COLUMNS[j].heading);
            COLUMNS[j].tell(&subject, to);
        }
        text_append(to, "\n");
    }
}
