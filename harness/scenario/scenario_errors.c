#include "harness/scenario/scenario_errors.h"

#include "engine/base/list.h"
#include "engine/base/text.h"
#include "harness/scenario/corrections.h"
#include "server/text/quoting.h"
#include "server/yaml/config_document.h"

#include <stdio.h>
#include <stdlib.h>

enum { CORRECTIONS_MAX = 200, REPEATS_MAX = 2, BYTES_LOADED_MAX = 4 << 20 };

/* What a line of advice replaces: a key at the top of the file, or one entry of its list. */
struct part {
    char section[SECTION_NAME_SIZE]; /* empty: none */
    int entry;                       /* its origin; 0: the whole section */
};

struct error {
    struct config_problem problem;
    int origin;
    uint32_t number;
    struct part part, other_part;
    bool is_shown; /* false: it may only follow from an earlier correction */
    bool spoils_advice;
    bool lists_kinds; /* Its sentence has all kinds of fault. */
};

struct review {
    yaml_document_t document;
    struct tree *written;
    struct corrected_file file;
    LIST_OF(struct error) errors;
    bool has_lost_definitions; /* of nodes, groups or the duration, to which other keys refer */
    bool loads;
};

static bool is_same_part(const struct part *left, const struct part *right) {
    return left->entry == right->entry && strcmp(left->section, right->section) == 0;
}

/* Not tree_find(), because a wrong key may have dots. */
static const struct tree *find_section(const struct tree *root, const char *key) {
    for (uint32_t i = 0; i < root->count; i++) {
        if (strcmp(root->children[i]->key, key) == 0)
            return root->children[i];
    }
    return NULL;
}

static const struct tree *find_part(const struct tree *root, const struct part *part) {
    const struct tree *section = find_section(root, part->section);
    for (uint32_t i = 0; section != NULL && part->entry != 0 && i < section->count; i++) {
        if (section->children[i]->origin == part->entry)
            return section->children[i];
    }
    return part->entry == 0 ? section : NULL;
}

static struct part part_of(const struct review *review, const struct mistake *mistake) {
    struct part part = {0};
    if (mistake->section == NULL)
        return part;
    (void)snprintf(part.section, sizeof part.section, "%s", mistake->section->key);
    if (mistake->entry != NULL && mistake->section->kind == TREE_LIST)
        part.entry = mistake->entry->origin;
    if (find_part(review->written, &part) == NULL)
        part.entry = 0;
    return part;
}

/* Names the value as the file does, wherever corrections have moved it. libyaml numbers nodes in
 * the order of the text, and a key directly before its value. */
static void place_in_file(struct review *review, struct error *error) {
    const struct tree *tree = review->written;
    struct buffer path = {0};
    while (tree->origin < error->origin && tree->count > 0) {
        uint32_t i = tree->count - 1;
        while (i > 0 && tree->children[i]->origin > error->origin)
            i--;
        tree = tree->children[i];
        if (tree->key == NULL)
            append_format(&path, "[%u]", i);
        else
            append_format(&path, "%s%s", path.size > 0 ? "." : "", tree->key);
    }
    bool is_at_key = tree->key != NULL && error->problem.kind == CONFIG_UNKNOWN_KEY;
    is_at_key |= tree->key != NULL && tree->kind != TREE_TEXT;
    int first = tree->origin - is_at_key;
    error->problem.line = yaml_document_get_node(&review->document, first)->start_mark.line + 1;
    /* The loader's own path also names a key that is missing. */
    if (error->number > 0 &&
        !bytes_start_with(bytes_of_text(error->problem.key), buffer_bytes(&path)))
        (void)snprintf(error->problem.key, sizeof error->problem.key, "%.*s", (int)path.size,
                       (const char *)path.data);
    buffer_deinit(&path);
}

static bool may_be_consequence(const struct review *review, const struct mistake *mistake) {
    enum config_kind kind = mistake->problem.kind;
    return (kind == CONFIG_UNDEFINED || kind == CONFIG_AFTER_THE_END) &&
           review->has_lost_definitions;
}

/* An entry may lack a key only because a wrong one was removed from it, and a value may be one that
 * an earlier correction has made up. */
static bool is_users_own(const struct review *review, const struct mistake *mistake,
                         const struct part *part) {
    bool is_entry = mistake_is_of_entry(mistake);
    for (uint32_t i = 0; i < review->errors.count; i++) {
        const struct error *earlier = &review->errors.items[i];
        if (is_same_part(&earlier->part, part) &&
            ((is_entry && earlier->origin >= mistake->node->origin) ||
             (earlier->spoils_advice && (mistake->problem.kind == CONFIG_FOREIGN_KEY ||
                                         earlier->origin == mistake->node->origin))))
            return false;
    }
    return mistake->node->origin != 0;
}

static uint32_t count_repeats(const struct review *review, const struct error *error) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < review->errors.count; i++) {
        const struct error *earlier = &review->errors.items[i];
        count += earlier->origin == error->origin && is_same_part(&earlier->part, &error->part) &&
                 strcmp(earlier->problem.why, error->problem.why) == 0;
    }
    return count;
}

static void explain(struct config_problem *problem, bool is_unknown_key, const char *explanation) {
    size_t kept = is_unknown_key ? 0 : strlen(problem->why);
    (void)snprintf(problem->why + kept, sizeof problem->why - kept, "%s%s",
                   is_unknown_key ? CONFIG_KEY_IS_UNKNOWN : "; ", explanation);
}

static bool correct(struct mistake *mistake) {
    return correct_common_guess(mistake) || correct_by_computing(mistake) ||
           correct_unknown_key(mistake) || correct_repeated_key(mistake) ||
           correct_missing_key(mistake) || correct_value(mistake);
}

/* What cannot be corrected is removed, so that the loader goes on. False if that is the root. */
static bool take_mistake(struct review *review, struct mistake *mistake) {
    struct error error = {.problem = mistake->problem,
                          .origin = mistake->node->origin,
                          .number = review->errors.count,
                          .part = part_of(review, mistake)};
    uint32_t repeats = count_repeats(review, &error);
    bool is_unknown_key = mistake_is_unknown_key(mistake);
    bool defines = mistake_is_at(mistake, "top cluster node_settings",
                                 "duration cluster clients config nodes names node_settings") ||
                   mistake_is_at(mistake, "clients", "name count");
    bool is_consequence = may_be_consequence(review, mistake);
    error.lists_kinds =
        error.problem.kind == CONFIG_UNKNOWN_WORD && mistake_is_at(mistake, "faults", "kind");
    error.is_shown = repeats == 0 && !is_consequence && is_users_own(review, mistake, &error.part);
    bool is_corrected = !is_consequence && repeats < REPEATS_MAX && correct(mistake);
    if (!is_corrected && mistake->parent != NULL)
        mistake_remove(mistake);
    /* A line that is offered for pasting must mean what the user meant. */
    error.spoils_advice = !is_corrected || mistake->is_arbitrary;
    review->has_lost_definitions |= defines && (!is_corrected || mistake->is_arbitrary);
    memcpy(error.other_part.section, mistake->other_section, SECTION_NAME_SIZE);
    if (mistake->explanation != NULL)
        explain(&error.problem, is_unknown_key, mistake->explanation);
    if (error.problem.kind == CONFIG_REPEATED_KEY) /* The loader has named a line of the copy. */
        (void)snprintf(error.problem.why, sizeof error.problem.why, CONFIG_PUT_BOTH_INTO "one");
    place_in_file(review, &error);
    *LIST_ADD(&review->errors) = error;
    return is_corrected || mistake->parent != NULL;
}

static void collect_errors(struct review *review) {
    struct mistake mistake;
    do {
        corrected_file_use_usual_keys(&review->file);
        review->loads = !corrected_file_find_mistake(&review->file, &mistake);
    } while (!review->loads && take_mistake(review, &mistake) &&
             review->errors.count < CORRECTIONS_MAX &&
             review->file.bytes_loaded < BYTES_LOADED_MAX);
}

static bool concerns(const struct error *error, const struct part *part) {
    return is_same_part(&error->part, part) || is_same_part(&error->other_part, part);
}

static int by_place(const void *first, const void *second) {
    const struct error *left = first, *right = second;
    return left->origin != right->origin ? left->origin - right->origin
                                         : (int)left->number - (int)right->number;
}

/* An error that is not shown stands with one that is, so that its advice appears there. */
static void order_errors(struct review *review) {
    struct error *errors = review->errors.items;
    for (uint32_t i = 1; i < review->errors.count; i++) {
        for (uint32_t j = 0; !errors[i].is_shown && j < i; j++) {
            if (j == 0 || concerns(&errors[j], &errors[i].part))
                errors[i].origin = errors[j].origin;
        }
    }
    qsort(errors, review->errors.count, sizeof *errors, by_place);
}

/* Once for each part, behind its last error. */
static bool is_advice_due(const struct review *review, uint32_t index, const struct part *part) {
    for (uint32_t i = 0; i < review->errors.count; i++) {
        const struct error *error = &review->errors.items[i];
        if (concerns(error, part) && (i > index || error->spoils_advice))
            return false;
    }
    return review->loads && part->section[0] != 0;
}

static bool has_dashes(struct review *review, const struct part *part) {
    const struct tree *list = find_section(review->written, part->section);
    return list != NULL &&
           yaml_document_get_node(&review->document, list->origin)->data.sequence.style ==
               YAML_BLOCK_SEQUENCE_STYLE;
}

static void append_advice(struct review *review, const struct part *part, struct buffer *to) {
    const struct tree *before = find_part(review->written, part);
    const struct tree *after = find_part(review->file.root, part);
    struct buffer old = {0}, new = {0};
    if (before != NULL)
        corrected_file_append_value(before, &old);
    if (after != NULL)
        corrected_file_append_value(after, &new);
    if (before != NULL && after == NULL) {
        append_format(to, "      remove    %s\n", part->entry == 0 ? part->section : "this entry");
    } else if (!bytes_equal(buffer_bytes(&old), buffer_bytes(&new))) {
        text_append(to, "      write     ");
        if (part->entry == 0)
            append_format(to, "%s: ", part->section);
        else if (has_dashes(review, part))
            text_append(to, "- ");
        buffer_append(to, buffer_bytes(&new));
        text_append(to, "\n");
    }
    buffer_deinit(&old);
    buffer_deinit(&new);
}

static void list_kinds_once(struct review *review) {
    bool are_listed = false;
    for (uint32_t i = 0; i < review->errors.count; i++) {
        struct error *error = &review->errors.items[i];
        if (!error->is_shown || !error->lists_kinds)
            continue;
        if (are_listed)
            (void)snprintf(error->problem.why, sizeof error->problem.why,
                           "'%s' is none of the kinds above", error->problem.wrong);
        are_listed = true;
    }
}

static void append_errors(struct review *review, struct buffer *to) {
    order_errors(review);
    list_kinds_once(review);
    for (uint32_t i = 0; i < review->errors.count; i++) {
        const struct error *error = &review->errors.items[i];
        if (error->is_shown) {
            config_problem_append(&error->problem, review->file.path, to);
            text_append(to, "\n");
        }
        if (is_advice_due(review, i, &error->part))
            append_advice(review, &error->part, to);
        if (!is_same_part(&error->part, &error->other_part) &&
            is_advice_due(review, i, &error->other_part))
            append_advice(review, &error->other_part, to);
    }
    if (!review->loads)
        append_format(to, "%s: there may be more errors\n", review->file.path);
    to->size--;
}

void scenario_errors_append(struct bytes text, const char *path, const char *node_file,
                            const struct config_problem *first, struct buffer *to) {
    struct review review = {.file = {.path = path, .node_file = node_file}};
    struct config_problem syntax = {0};
    if (config_document_load(text, &review.document, &syntax) && first->key[0] != 0)
        review.written = tree_of_document(&review.document);
    if (review.written != NULL) {
        review.file.root = tree_copy(review.written);
        collect_errors(&review);
    }
    if (review.written != NULL && review.errors.count > 0)
        append_errors(&review, to);
    else
        config_problem_append(first, path, to);
    LIST_DEINIT(&review.errors);
    tree_free(review.file.root);
    tree_free(review.written);
    yaml_document_delete(&review.document);
}
