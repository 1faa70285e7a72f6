#include "engine/store/live/trouble.h"

#include "engine/base/disk_status.h"
#include "engine/base/mark.h"
#include "engine/base/text.h"
#include "engine/store/live/live.h"

static const char *const GOOD_NEWS[TROUBLE_KINDS] = {
    [TROUBLE_LOG] = "the log can be written again",
    [TROUBLE_FLUSH] = "the flush can be written again",
    [TROUBLE_COMPACTION] = "the compaction can be written again",
    [TROUBLE_MANIFEST] = "the manifest can be written again",
    [TROUBLE_SEGMENT] = "the log's next segment can be written again",
    [TROUBLE_RECOVERY] = "the directory can be read again",
    [TROUBLE_CHECKPOINT] = "the checkpoint could be removed",
    [TROUBLE_ASIDE] = "the damaged file could be set aside",
    [TROUBLE_READ] = "tables can be read again",
};

void trouble_init(struct troubles *troubles) {
    *troubles = (struct troubles){0};
    for (uint32_t kind = 0; kind < TROUBLE_KINDS; kind++)
        troubles->of[kind].retry_at = INSTANT_NEVER;
}

void trouble_deinit(struct troubles *troubles) {
    buffer_deinit(&troubles->sentence);
}

void trouble_describe(struct buffer *to, const char *verb, struct file_id file,
                      enum disk_status status) {
    char name[FILE_NAME_SIZE] = "the directory";
    if (file.kind != 0)
        file_name(file, name);
    text_append(to, "cannot ");
    text_append(to, verb);
    text_append(to, " ");
    text_append(to, name);
    text_append(to, ": ");
    text_append(to, disk_status_reason(status));
}

static struct duration delay_after(const struct troubles *troubles, enum trouble_kind kind) {
    const struct trouble *trouble = &troubles->of[kind];
    bool holds_writes_up = trouble->full && kind != TROUBLE_COMPACTION;
    uint64_t most =
        holds_writes_up ? TROUBLE_FULL_DELAY_MILLISECONDS_MAX : TROUBLE_DELAY_MILLISECONDS_MAX;
    uint64_t delay = TROUBLE_DELAY_MILLISECONDS_MIN;
    for (uint32_t i = 1; i < trouble->failures && delay < most; i++)
        delay *= 2;
    return duration_of_milliseconds(delay < most ? delay : most);
}

/* Not at each attempt, because a disk may be full for days. */
static bool is_worth_telling(const struct trouble *trouble) {
    return !trouble->full || (trouble->failures & (trouble->failures - 1)) == 0;
}

bool trouble_may_pass(const struct store *store, enum disk_status status) {
    return (status == DISK_NO_DESCRIPTOR || status == DISK_NO_MEMORY) &&
           store->live->unreadable.patience == STORE_GIVES_UP_WHEN_TOLD;
}

/* Tables that fail leave everything as it was; without a log or a manifest nothing more can be
 * promised. */
static bool gives_up(const struct store *store, enum trouble_kind kind, enum disk_status status) {
    const struct trouble *trouble = &store->live->troubles.of[kind];
    if (trouble->failures <= TROUBLE_ATTEMPTS_MAX || kind == TROUBLE_SEGMENT ||
        kind == TROUBLE_RECOVERY || kind == TROUBLE_CHECKPOINT || kind == TROUBLE_ASIDE)
        return false;
    if (store->live->closing != CLOSE_NOT_ASKED)
        return true;
    bool is_vital = kind == TROUBLE_LOG || kind == TROUBLE_MANIFEST ||
                    (kind == TROUBLE_FLUSH && store->log->abandoned);
    return is_vital && !trouble->full && !trouble_may_pass(store, status);
}

/* A store that lacks only space starts all the same, and serves reads. */
static bool ends_start(const struct store *store, enum disk_status status) {
    return !store->live->started && status != DISK_FULL && disk_status_is_refusal(status);
}

void trouble_note(struct store *store, enum trouble_kind kind, const char *verb,
                  struct file_id file, enum disk_status status, struct effects *effects) {
    struct troubles *troubles = &store->live->troubles;
    struct trouble *trouble = &troubles->of[kind];
    troubles->count++;
    /* Attempts that failed for want of space do not count as errors. */
    if (trouble->full != (status == DISK_FULL))
        trouble->failures = 0;
    trouble->full = status == DISK_FULL;
    MARK_IF(store, trouble->full, DISK_FOUND_FULL);
    if (trouble->full)
        live_give_spares_back(store);
    /* One attempt can fail in several operations, such as the syncs of a flush's two tables. */
    if (trouble->failures == 0 || !trouble_waits(troubles, kind)) {
        trouble->failures++;
        trouble->retry_at = instant_after(store->now, delay_after(troubles, kind));
    }
    buffer_clear(&troubles->sentence);
    trouble_describe(&troubles->sentence, verb, file, status);
    if (ends_start(store, status) || gives_up(store, kind, status)) {
        live_fail(store, buffer_bytes(&troubles->sentence));
        return;
    }
    if (is_worth_telling(trouble))
        effects_note(effects, NOTE_WARNING,
                     arena_copy(&effects->arena, buffer_bytes(&troubles->sentence)));
}

void trouble_forget(struct store *store, enum trouble_kind kind) {
    store->live->troubles.of[kind] = (struct trouble){.retry_at = INSTANT_NEVER};
    if (!trouble_is_any(&store->live->troubles))
        buffer_clear(&store->live->troubles.sentence);
}

void trouble_over(struct store *store, enum trouble_kind kind, struct effects *effects) {
    if (store->live->troubles.of[kind].failures == 0)
        return;
    trouble_forget(store, kind);
    effects_note(effects, NOTE_INFO, bytes_of_text(GOOD_NEWS[kind]));
}

/* This operation is not tried again. */
static void settle(struct store *store, uint32_t *failures, bool well, struct effects *effects) {
    struct troubles *troubles = &store->live->troubles;
    if (*failures == 0)
        return;
    *failures = 0;
    CHECK(troubles->reads_asked_again > 0);
    if (--troubles->reads_asked_again > 0)
        return;
    if (well)
        trouble_over(store, TROUBLE_RECOVERY, effects);
    else
        trouble_forget(store, TROUBLE_RECOVERY);
}

bool trouble_asks_again(struct store *store, uint32_t *failures, const char *verb,
                        struct file_id file, enum disk_status status, struct effects *effects) {
    if (disk_status_is_refusal(status)) {
        live_fail_disk(store, verb, file, status);
        return true;
    }
    bool is_patient = store->live->unreadable.patience == STORE_GIVES_UP_WHEN_TOLD;
    if (status != DISK_ERROR || (*failures >= TROUBLE_ATTEMPTS_MAX && !is_patient)) {
        settle(store, failures, status == DISK_OK, effects);
        return false;
    }
    if ((*failures)++ == 0)
        store->live->troubles.reads_asked_again++;
    trouble_note(store, TROUBLE_RECOVERY, verb, file, status, effects);
    if (*failures == TROUBLE_ATTEMPTS_MAX + 1)
        effects_note(effects, NOTE_ERROR, bytes_of_text(STORE_START_WAITS));
    return true;
}

void trouble_hurry(struct troubles *troubles, enum trouble_kind kind) {
    troubles->of[kind].retry_at = INSTANT_NEVER;
}

/* This and the deadline are asked for in every step, and most stores never have trouble. */
void trouble_pass_time(struct troubles *troubles, struct instant now) {
    if (troubles->count == 0)
        return;
    for (uint32_t kind = 0; kind < TROUBLE_KINDS; kind++) {
        if (instant_reached(now, troubles->of[kind].retry_at))
            troubles->of[kind].retry_at = INSTANT_NEVER;
    }
}

bool trouble_refuses_writes(const struct troubles *troubles) {
    return trouble_is_full(troubles, TROUBLE_LOG) || trouble_is_full(troubles, TROUBLE_FLUSH) ||
           trouble_is_full(troubles, TROUBLE_MANIFEST);
}

bool trouble_is_any(const struct troubles *troubles) {
    if (troubles->count == 0)
        return false;
    for (uint32_t kind = 0; kind < TROUBLE_KINDS; kind++) {
        if (troubles->of[kind].failures > 0)
            return true;
    }
    return false;
}

struct instant trouble_deadline(const struct troubles *troubles) {
    struct instant due = INSTANT_NEVER;
    if (troubles->count == 0)
        return due;
    for (uint32_t kind = 0; kind < TROUBLE_KINDS; kind++)
        due = instant_earlier(due, troubles->of[kind].retry_at);
    return due;
}
