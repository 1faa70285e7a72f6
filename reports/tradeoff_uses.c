/* What to begin with for three common uses, as the measurements have it. */
#include "engine/base/text.h"
#include "reports/tradeoff_files.h"
#include "server/text/quoting.h"

struct use {
    const char *name, *matters, *with;
    const char *keyspace, *more; /* its settings before and after N, R and W */
    bool shows_at_once;          /* every read meets every write on some node */
    /* What must be as great as can be, before the time counts. */
    struct interval (*share)(const struct tradeoff_row *row);
    void (*tell)(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                 struct buffer *to);
};

static struct interval writes_taken(const struct tradeoff_row *row) {
    return row->in_faults[SLOPPY].by_kind[A_WRITE];
}

static struct interval nothing(const struct tradeoff_row *row) {
    (void)row;
    return (struct interval){0};
}

static struct interval strict_answers(const struct tradeoff_row *row) {
    return row->in_faults[STRICT].answered;
}

static void tell_faults(const struct tradeoff *tradeoff, struct interval share, const char *what,
                        struct buffer *to) {
    if (tradeoff->scenario->fault_count == 0)
        return;
    append_format(to, " While %s, ", tradeoff_faults_mean(tradeoff));
    tradeoff_append_share(to, share.value);
    text_append(to, what);
}

static void tell_cart(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                      struct buffer *to) {
    text_append(to, "99.9 % of writes take at most ");
    tradeoff_append_time(to, row->writes[AT_999].value);
    text_append(to, ".");
    tell_faults(tradeoff, row->in_faults[SLOPPY].by_kind[A_WRITE], " of writes are taken.", to);
}

static void tell_sessions(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          struct buffer *to) {
    text_append(to, "99.9 % of reads take at most ");
    tradeoff_append_time(to, row->reads[AT_999].value);
    text_append(to, ", and were measured to be fresh ");
    if (row->fresh_after.value > 0) {
        tradeoff_append_time(to, row->fresh_after.value);
        text_append(to, " after the write.");
    } else {
        text_append(to, "at once.");
    }
    tell_faults(tradeoff, row->in_faults[SLOPPY].answered, " of requests are answered.", to);
}

static void tell_orders(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                        struct buffer *to) {
    text_append(to, "Guaranteed: no answer is old.");
    tell_faults(tradeoff, row->in_faults[STRICT].answered,
                " of requests are answered, and the others refused.", to);
}

static const struct use USES[] = {
    {.name = "A shopping cart",
     .matters = "Every change is taken, and shows at once unless a fallback took part. Changes "
                "made at the same time are merged.",
     .with = ", with <code>DGET</code> and <code>DSET</code>",
     .keyspace = "name: carts, prefix: \"cart:\"",
     .more = "",
     .shows_at_once = true,
     .share = writes_taken,
     .tell = tell_cart},
    {.name = "Sessions",
     .matters = "Speed. A session that is old for a moment does no harm.",
     .with = "",
     .keyspace = "name: sessions, prefix: \"session:\"",
     .more = "",
     .share = nothing,
     .tell = tell_sessions},
    {.name = "An order book",
     .matters = "No read may miss an order: rather no answer than an old one.",
     .with = ", with <code>sloppy: false</code> and <code>strict: true</code>",
     .keyspace = "name: orders, prefix: \"order:\"",
     .more = ", sloppy: false, strict: true",
     .shows_at_once = true,
     .share = strict_answers,
     .tell = tell_orders},
};

/* An acknowledged write has two copies at least: else the loss of one disk could take it away. */
static bool suits(const struct use *use, const struct tradeoff_setting *setting) {
    return setting->w >= 2 && (!use->shows_at_once || tradeoff_setting_overlaps(setting));
}

/* The quickest of those whose share may be the greatest, as far as the intervals tell. */
const struct tradeoff_row *tradeoff_choose(const struct tradeoff *tradeoff, uint32_t use) {
    const struct tradeoff_row *best = NULL;
    struct interval greatest = {.value = -1};
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        struct interval share = USES[use].share(&tradeoff->rows[i]);
        if (suits(&USES[use], &tradeoff->rows[i].setting) && share.value > greatest.value)
            greatest = share;
    }
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        if (suits(&USES[use], &row->setting) && USES[use].share(row).value >= greatest.low &&
            (best == NULL || tradeoff_time_of(row) < tradeoff_time_of(best)))
            best = row;
    }
    return best;
}

static void append_rows(const struct tradeoff *tradeoff, struct buffer *to) {
    _Static_assert(sizeof USES / sizeof USES[0] == TRADEOFF_USES, "each use has its row");
    for (uint32_t i = 0; i < TRADEOFF_USES; i++) {
        const struct tradeoff_row *row = tradeoff_choose(tradeoff, i);
        append_format(to, "<tr><th>%s</th><td>%s</td><td>", USES[i].name, USES[i].matters);
        if (row == NULL) {
            text_append(to, "none of these settings</td><td></td></tr>\n");
            continue;
        }
        text_append(to, "<b>");
        tradeoff_append_name(tradeoff, row, to);
        append_format(to, "</b>%s</td><td>", USES[i].with);
        struct buffer sentence = {0};
        USES[i].tell(tradeoff, row, &sentence);
        append_xml_text(to, buffer_bytes(&sentence));
        buffer_deinit(&sentence);
        text_append(to, "</td></tr>\n");
    }
}

static void append_keyspaces(const struct tradeoff *tradeoff, struct buffer *to) {
    text_append(to, "keyspaces:\n  - {name: default, prefix: \"\"}\n");
    for (uint32_t i = 0; i < TRADEOFF_USES; i++) {
        const struct tradeoff_row *row = tradeoff_choose(tradeoff, i);
        if (row != NULL)
            append_format(to, "  - {%s, n: %u, r: %u, w: %u%s}\n", USES[i].keyspace, row->setting.n,
                          row->setting.r, row->setting.w, USES[i].more);
    }
}

void tradeoff_append_uses(const struct tradeoff *tradeoff, struct buffer *to) {
    text_append(to, "<div class=\"wide\"><table id=\"uses\">\n<thead><tr><th>You keep</th>"
                    "<th>What matters</th><th>Begin with</th><th>What you get</th></tr></thead>\n"
                    "<tbody>\n");
    append_rows(tradeoff, to);
    text_append(to, "</tbody></table></div>\n<p>In all three an acknowledged write is on two nodes "
                    "at least. In the file of every node:</p>\n<pre>");
    append_keyspaces(tradeoff, to);
    text_append(to, "</pre>\n");
}
