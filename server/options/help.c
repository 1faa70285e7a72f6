#include "server/options/help.h"

#include "server/options/options.h"

enum { HELP_COLUMNS = 96 };

void help_add(struct help *help, enum help_kind kind, const char *term, const char *meaning) {
    CHECK(help->count < HELP_ITEMS_MAX);
    CHECK((meaning != NULL) == (kind == HELP_COMMAND || kind == HELP_OPTION));
    help->items[help->count++] = (struct help_item){kind, term, meaning};
}

/* Returns the last blank that fits, or null. A command in backticks stays whole, to be pasted. */
static const char *find_break(const char *text, int room) {
    const char *space = NULL;
    bool is_in_code = false;
    for (const char *at = text; *at != 0 && (at <= text + room || space == NULL); at++) {
        is_in_code ^= *at == '`';
        space = *at == ' ' && !is_in_code ? at : space;
    }
    return space;
}

static void print_item(const struct help_item *item, int width, FILE *stream) {
    const char *term = item->term, *text = item->meaning;
    int room = HELP_COLUMNS - width - 4;
    do {
        int size = (int)strlen(text);
        const char *space = size > room ? find_break(text, room) : NULL;
        size = space != NULL ? (int)(space - text) : size;
        (void)fprintf(stream, "  %-*s  %.*s\n", width, term, size, text);
        term = "";
        text += size + (space != NULL);
    } while (*text != 0);
}

void help_print(const struct help *help, FILE *stream) {
    const struct help_item *end = help->items + help->count;
    int width = 0, before = (int)strcspn(help->text, OPTIONS_HERE);
    for (const struct help_item *item = help->items; item < end; item++) {
        int size = item->meaning != NULL ? (int)strlen(item->term) : 0;
        width = size > width ? size : width;
    }
    const char *after = help->text + before + (help->text[before] != 0), *gap = "";
    (void)fprintf(stream, "%.*s", before, help->text);
    for (const struct help_item *item = help->items; item < end; item++) {
        if (item->kind == HELP_HIDDEN)
            continue;
        if (item->meaning != NULL)
            print_item(item, width, stream);
        else
            (void)fprintf(stream, "%s%s:\n", gap, item->term);
        gap = "\n";
    }
    /* Without any items, one empty line is enough. */
    (void)fputs(after + (width == 0 && *after == '\n'), stream);
}

/* Returns where it has stopped: after OPTIONS_HERE, or at the end. */
static const char *print_text_rows(const char *text) {
    while (*text != 0 && *text != OPTIONS_HERE[0]) {
        int size = (int)strcspn(text, "\n" OPTIONS_HERE);
        printf("text\t%.*s\n", size, text);
        text += size + (text[size] == '\n');
    }
    return text + (*text != 0);
}

void help_print_rows(const struct help *help) {
    static const char *const KINDS[] = {"heading", "shared", "command", "option", "hidden"};
    const char *after = print_text_rows(help->text);
    for (const struct help_item *item = help->items; item < help->items + help->count; item++)
        printf("%s\t%s\t%s\n", KINDS[item->kind], item->term,
               item->meaning != NULL ? item->meaning : "");
    print_text_rows(after);
}
