#include "server/tools/store/repair_report.h"

#include "server/tools/store/subcommand_store.h"

#include <inttypes.h>

void repair_report_init(struct repair_report *report, bool json) {
    *report = (struct repair_report){.json = json, .lost = json_array(), .aside = json_array()};
}

static void print_text(const char *name, const struct damage *damage) {
    struct store_options options = {0};
    printf("may be lost: by %s at offset %" PRIu64 ", ", name, damage->offset);
    if (damage->from.size == 0 && damage->to.size == 0) {
        puts("all keys");
        return;
    }
    fputs(damage->after ? "keys after " : "keys from ", stdout);
    store_print_key(buffer_bytes(&damage->from), &options);
    fputs(" to ", stdout);
    if (damage->to.size > 0)
        store_print_key(buffer_bytes(&damage->to), &options);
    else
        fputs("the end", stdout);
    putchar('\n');
}

void repair_report_lost(struct repair_report *report, const struct damage *damage) {
    char name[FILE_NAME_SIZE];
    file_name(damage->file, name);
    if (!report->json) {
        print_text(name, damage);
        return;
    }
    json_t *range =
        JSON_OBJECT_OF({"file", json_of_text(name)}, {"offset", json_of_count(damage->offset)},
                       {"after", json_boolean(damage->after)});
    json_set_data(range, "from", buffer_bytes(&damage->from));
    json_set_data(range, "to", buffer_bytes(&damage->to));
    json_add(report->lost, range);
}

void repair_report_aside(struct repair_report *report, struct file_id file, struct file_id kept) {
    char name[FILE_NAME_SIZE], other[FILE_NAME_SIZE];
    file_name(file, name);
    file_name(kept, other);
    if (!report->json) {
        printf("set aside: %s, kept as %s\n", name, other);
        return;
    }
    json_add(report->aside,
             JSON_OBJECT_OF({"file", json_of_text(name)}, {"kept", json_of_text(other)}));
}

void repair_report_say(const struct repair_report *report, const char *sentence) {
    if (!report->json)
        puts(sentence);
}

void repair_report_finish(struct repair_report *report, bool done) {
    json_t *all = JSON_OBJECT_OF({"lost", report->lost}, {"aside", report->aside},
                                 {"done", json_boolean(done)});
    (report->json ? json_print : json_decref)(all);
}
