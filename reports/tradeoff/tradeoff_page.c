/* The page: its script draws the views from the JSON, and readers without scripts get the text. */
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "reports/plot.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

#include <inttypes.h>

/* tradeoff.html and its scripts, by way of harness/CMakeLists.txt. */
extern const char TRADEOFF_PAGE[], TRADEOFF_SCRIPT[];

enum { RUNS_FEW = 3 };

/* 7,308,496 */
static void append_count(struct buffer *to, uint64_t count) {
    if (count < 1000) {
        append_format(to, "%" PRIu64, count);
        return;
    }
    append_count(to, count / 1000);
    append_format(to, ",%03" PRIu64, count % 1000);
}

static void append_about(const struct tradeoff *tradeoff, struct buffer *to) {
    uint64_t operations = 0;
    uint32_t fewest = UINT32_MAX, most = 0;
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        operations += row->operations;
        fewest = i < tradeoff->setting_count ? min_u32(fewest, row->runs) : fewest;
        most = max_u32(most, row->runs);
    }
    append_format(to, "%u simulated nodes, ", tradeoff->scenario->cluster.node_count);
    append_count(to, operations);
    text_append(to, " requests in ");
    if (fewest < most)
        append_format(to, "%u to ", fewest);
    append_format(to, "%u run%s for each setting", most, most == 1 ? "" : "s");
    if (tradeoff->runs_done < tradeoff->runs_planned)
        append_format(
            to, ". <b>This page is unfinished</b>: it has %" PRIu64 " of %" PRIu64 " simulations",
            tradeoff->runs_done, tradeoff->runs_planned);
    else if (most < RUNS_FEW)
        text_append(to, ". <b>So few runs give rough figures</b>: leave out <code>--seeds</code>");
}

/* In JSON, a "<" can only be in a string, where it might end the script. */
static void append_data(const struct tradeoff *tradeoff, struct buffer *to) {
    struct buffer json = {0};
    tradeoff_append_json(tradeoff, true, &json);
    for (size_t i = 0; i < json.size; i++) {
        if (json.data[i] == '<')
            text_append(to, "\\u003c");
        else
            buffer_put_u8(to, json.data[i]);
    }
    buffer_deinit(&json);
}

/* Uses the picture that is already in the directory. */
static bool write_page(const struct tradeoff *tradeoff, const char *directory) {
    enum { TITLE, ABOUT, ASSUMED, TEXT, CHOICE, DATA, SCRIPT, PARTS };
    static const char *const NAMES[PARTS] = {"TITLE",  "ABOUT", "ASSUMED", "TEXT",
                                             "CHOICE", "DATA",  "SCRIPT"};
    struct buffer parts[PARTS] = {0}, page = {0}, text = {0};
    append_xml_text(&parts[TITLE], bytes_of_text(tradeoff->scenario->name));
    append_about(tradeoff, &parts[ABOUT]);
    tradeoff_append_assumed(tradeoff->scenario, &text);
    append_xml_text(&parts[ASSUMED], buffer_bytes(&text));
    buffer_clear(&text);
    tradeoff_append_answer(tradeoff, &text);
    tradeoff_append_text_table(tradeoff, &text);
    append_xml_text(&parts[TEXT], buffer_bytes(&text));
    plot_append_picture(directory, "choice", &parts[CHOICE]);
    append_data(tradeoff, &parts[DATA]);
    text_append(&parts[SCRIPT], TRADEOFF_SCRIPT);
    template_fill_parts(TRADEOFF_PAGE, NAMES, parts, PARTS, &page);
    bool good = tradeoff_write_file(directory, "page.html", &page);
    buffer_deinit(&page);
    buffer_deinit(&text);
    return good;
}

bool tradeoff_write(const struct tradeoff *tradeoff, const char *directory) {
    if (!tradeoff_write_tables(tradeoff, directory))
        return false;
    bool is_drawn = tradeoff_draw(tradeoff, directory);
    return write_page(tradeoff, directory) && is_drawn;
}
