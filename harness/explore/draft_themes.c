/* Which themes a draft has, and what follows from them for its settings and its faults. */
#include "harness/explore/draft.h"
#include "harness/scenario/scenario_words.h"

#include <stdio.h>

static bool has(const struct draft *draft, uint32_t theme) {
    return (draft->themes >> theme & 1) != 0;
}

bool draft_wants(const struct draft *draft, unsigned traits) {
    for (uint32_t i = 0; i < THEME_COUNT; i++) {
        if (has(draft, i) && (THEMES[i].traits & traits) != 0)
            return true;
    }
    return (draft->traits & traits) != 0;
}

const char *draft_theme_text(const struct draft *draft, size_t member, const char *otherwise) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < THEME_COUNT; i++) {
        const char *text;
        memcpy(&text, (const char *)&THEMES[i] + member, sizeof text);
        if (has(draft, i) && text != NULL && draft_one_in(draft, ++count))
            otherwise = text;
    }
    return otherwise;
}

const char *draft_theme_history(const struct draft *draft) {
    const char *drawn = NULL;
    uint32_t themes = 0;
    for (uint32_t i = 0; i < THEME_COUNT; i++) {
        uint32_t count = 0;
        while (count < THEME_HISTORIES_MAX && THEMES[i].histories[count] != NULL)
            count++;
        if (has(draft, i) && count > 0 && draft_one_in(draft, ++themes))
            drawn = THEMES[i].histories[draft_below(draft, count)];
    }
    return drawn;
}

/* --- settings --------------------------------------------------------------------------------- */

static void apply_setting(const struct draft *draft, const struct theme_setting *setting) {
    enum { ENTRIES_MAX = 8 };
    char path[128];
    size_t size = strcspn(setting->path, "+");
    if (setting->path[size] == 0) {
        draft_set(draft, draft->tree, setting->path, setting->alternatives);
        return;
    }
    (void)snprintf(path, sizeof path, "%.*s", (int)size, setting->path);
    if (tree_count(draft->tree, path) < ENTRIES_MAX)
        (void)draft_add_entry(draft, path, setting->alternatives);
}

void draft_apply_settings(const struct draft *draft,
                          const struct theme_setting settings[THEME_SETTINGS_MAX]) {
    for (uint32_t i = 0; i < THEME_SETTINGS_MAX && settings[i].path != NULL; i++)
        apply_setting(draft, &settings[i]);
}

void draft_apply_themes(struct draft *draft) {
    for (uint32_t i = 0; i < THEME_COUNT; i++) {
        if (has(draft, i))
            draft_apply_settings(draft, THEMES[i].settings);
    }
}

void draft_apply_theme(struct draft *draft) {
    draft_apply_settings(draft, THEMES[draft_below(draft, THEME_COUNT)].settings);
}

/* --- kinds of faults -------------------------------------------------------------------------- */

enum fault_kind draft_kind_of_word(struct bytes word) {
    uint32_t kind = 0;
    while (kind < FAULT_KINDS && !bytes_equal(word, bytes_of_text(FAULT_WORDS[kind])))
        kind++;
    return (enum fault_kind)kind;
}

static void add_weights(struct draft *draft, const char *words) {
    for (; words != NULL && *words != 0; words += strspn(words, " ")) {
        size_t size = strcspn(words, " ");
        enum fault_kind kind = draft_kind_of_word(bytes_of(words, size));
        CHECK(kind < FAULT_KINDS);
        draft->kind_weights[kind]++;
        words += size;
    }
}

/* The kinds of its themes, and those that it has already. Some drafts take all kinds, so that a new
 * one is searched before a theme names it. Then a quarter of them is left out. */
static void choose_kinds(struct draft *draft) {
    enum { FAULTS_PER_AUDIT = 8 };
    const struct tree *faults = tree_find(draft->tree, "faults");
    bool takes_all = draft_one_in(draft, 6);
    uint32_t sum = 0;
    for (uint32_t i = 0; i < THEME_COUNT; i++)
        add_weights(draft, has(draft, i) ? THEMES[i].kinds : NULL);
    for (uint32_t i = 0; faults != NULL && i < faults->count; i++)
        add_weights(draft, tree_text(faults->children[i], "kind"));
    for (uint32_t kind = 0; kind < FAULT_KINDS; kind++) {
        bool is_in = !fault_has((enum fault_kind)kind, NEVER_SEARCHED) && !draft_one_in(draft, 4);
        draft->kind_weights[kind] = is_in ? draft->kind_weights[kind] + takes_all : 0;
        sum += kind == FAULT_AUDIT ? 0 : draft->kind_weights[kind];
    }
    if (sum == 0)
        add_weights(draft, "crash partition");
    draft->kind_weights[FAULT_AUDIT] = sum / FAULTS_PER_AUDIT;
}

enum fault_kind draft_kind(const struct draft *draft) {
    uint32_t sum = 0, kind = 0;
    for (uint32_t i = 0; i < FAULT_KINDS; i++)
        sum += draft->kind_weights[i];
    for (uint32_t lot = draft_below(draft, sum); lot >= draft->kind_weights[kind]; kind++)
        lot -= draft->kind_weights[kind];
    return (enum fault_kind)kind;
}

void draft_choose_themes(struct draft *draft) {
    static const uint64_t GAPS_MAX[] = {0, 0, 400 * MILLISECOND, 400 * MILLISECOND,
                                        50 * MILLISECOND};
    for (uint32_t i = 0; i < THEME_COUNT; i++)
        draft->themes |= (uint64_t)(draft_below(draft, 100) < THEMES[i].percent) << i;
    draft->gap_max = GAPS_MAX[draft_below(draft, sizeof GAPS_MAX / sizeof GAPS_MAX[0])];
    if (draft->gap_max == 0 && draft_wants(draft, THEME_BURSTS))
        draft->gap_max = 300 * MILLISECOND;
    choose_kinds(draft);
}
