#include "harness/sweep/known_failures.h"

#include "engine/base/text.h"
#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_words.h"

#include <stdio.h>

void known_failures_deinit(struct known_failures *known) {
    for (uint32_t i = 0; i < known->count; i++)
        scenario_source_close(known->items[i].source);
    LIST_DEINIT(known);
}

static bool has_failure(const struct signature *signature, struct bytes wanted) {
    struct bytes failure;
    for (const char *at = signature->failures; signature_next(&at, &failure);) {
        if (bytes_equal(failure, wanted))
            return true;
    }
    return false;
}

static bool applies_to(const struct signature *entry, const struct signature *run) {
    if (entry->scenario[0] != 0 && strcmp(entry->scenario, run->scenario) == 0)
        return true;
    if (entry->scenario[0] == 0 && entry->faults[0] == 0) /* an assertion, wherever it fails */
        return true;
    if (entry->faults[0] == 0 || run->faults[0] == 0 || run->is_claim)
        return false;
    if (entry->scenario[0] != 0 && signature_is_assertion(entry)) /* from a known scenario */
        return true;
    for (const char *const *kind = FAULT_WORDS; *kind != NULL; kind++) {
        if (name_set_has_term(entry->faults, *kind) && !name_set_has_term(run->faults, *kind))
            return false;
    }
    return name_set_has_term(entry->faults, "none") == name_set_has_term(run->faults, "none");
}

bool known_failures_can_cover(const struct run_report *report) {
    return run_report_property(report) != NULL && (!report->crashed || report->engine_checked) &&
           signature_is_whole(&report->result.signature);
}

/* Kinds of faults say little about a cause, so such an entry can hide a new loss of data. */
static void warn_if_unsafe(struct known_failure *entry, const struct run_report *report,
                           const struct signature *run) {
    bool is_by_faults =
        entry->signature.faults[0] != 0 &&
        (run->scenario[0] == 0 || strcmp(entry->signature.scenario, run->scenario) != 0);
    if (is_by_faults && !entry->is_matched && !report->crashed &&
        oracle_class(report->result.violation.oracle) == CLASS_SAFETY)
        (void)fprintf(stderr,
                      "dunlin-sim: warning: %s accepts a failure of safety by its kinds of "
                      "faults alone, and may hide another cause\n",
                      entry->place);
}

bool known_failures_match(struct known_failures *known, const struct run_report *report) {
    if (!known_failures_can_cover(report))
        return false;
    struct signature run = run_report_signature(report);
    struct bytes failure;
    bool are_all_covered = true;
    for (const char *at = run.failures; signature_next(&at, &failure);) {
        bool is_covered = false;
        for (uint32_t i = 0; i < known->count; i++) {
            struct known_failure *entry = &known->items[i];
            if (!has_failure(&entry->signature, failure) || !applies_to(&entry->signature, &run))
                continue;
            warn_if_unsafe(entry, report, &run);
            is_covered = entry->is_matched = true;
        }
        are_all_covered &= is_covered;
    }
    return are_all_covered;
}

static bool has_line(const struct known_failure *entry, const char *scenario, const char *line) {
    return strcmp(entry->signature.scenario, scenario) == 0 &&
           has_failure(&entry->signature, bytes_of_text(line));
}

bool known_failures_match_line(struct known_failures *known, const char *scenario,
                               const char *line) {
    bool is_covered = false;
    for (uint32_t i = 0; i < known->count; i++) {
        if (has_line(&known->items[i], scenario, line))
            is_covered = known->items[i].is_matched = true;
    }
    return is_covered;
}

bool known_failures_take_line(struct known_failures *known, const char *scenario,
                              const char *line) {
    for (uint32_t i = 0; i < known->count; i++) {
        if (!known->items[i].is_matched && has_line(&known->items[i], scenario, line)) {
            known->items[i].is_matched = true;
            return true;
        }
    }
    return false;
}

bool known_failures_need_faults(const struct known_failures *known,
                                const struct run_report *report) {
    struct signature run = run_report_signature(report);
    struct bytes first = bytes_of(run.failures, strcspn(run.failures, "\n"));
    for (uint32_t i = 0; i < known->count && !run.is_claim; i++) {
        const struct signature *entry = &known->items[i].signature;
        if (entry->faults[0] != 0 && has_failure(entry, first))
            return true;
    }
    return false;
}

/* An audit only looks, and the end of a fault may also be written as its `for`. */
void known_failures_name_faults(const struct tree *scenario, struct signature *signature) {
    struct buffer kinds = {0};
    for (const char *const *kind = FAULT_WORDS; *kind != NULL; kind++) {
        if (tree_has_entry(scenario, "faults", "kind", *kind) &&
            !name_set_has_term("audit heal restart resume", *kind))
            append_format(&kinds, "%s%s", kinds.size == 0 ? "" : ", ", *kind);
    }
    text_append(&kinds, kinds.size == 0 ? "none" : "");
    (void)snprintf(signature->faults, sizeof signature->faults, "%.*s", (int)kinds.size,
                   (const char *)kinds.data);
    buffer_deinit(&kinds);
}

void known_failures_append_entries(const struct run_report *report, struct buffer *to) {
    if (!known_failures_can_cover(report))
        return;
    struct signature run = run_report_signature(report);
    struct bytes failure;
    for (const char *at = run.failures; signature_next(&at, &failure);) {
        text_append(to, "  - {");
        if (run.scenario[0] != 0) {
            text_append(to, "scenario: ");
            append_yaml_text(to, run.scenario);
            text_append(to, ", ");
        } else if (!signature_is_assertion(&run)) {
            append_format(to, "faults: [%s], ", run.faults);
        }
        text_append(to, "failure: ");
        append_json_bytes(to, failure);
        text_append(to, "}\n");
    }
}

void known_failures_append_unmatched(const struct known_failures *known, struct buffer *to) {
    const char *heading = "No run matched these known failures:\n";
    for (uint32_t i = 0; i < known->count; i++) {
        if (known->items[i].is_matched)
            continue;
        append_format(to, "%s      %s\n", heading, known->items[i].place);
        heading = "";
    }
}
