#include "harness/explain/claim_notes.h"

#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "harness/judge/ledger/generations.h"
#include "server/text/quoting.h"

/* --- recording -------------------------------------------------------------------------------- */

struct note {
    struct fact fact;
    const struct version *version; /* null: it is about no write */
    struct buffer text;
};

static void add_note(struct claim_watch *watch, struct note *note, enum claim_kind kind) {
    struct fact fact = note->fact;
    uint32_t write = note->version == NULL ? 0 : note->version->write;
    fact.until = NOT_YET;
    fact.kind = FACT_NOTE;
    fact.level = NOTE_DETAIL;
    fact.other = HOST_NONE;
    fact.key = note->version == NULL ? fact.key : note->version->key;
    fact.claim = kind;
    fact.text = recording_text(watch->recording, buffer_bytes(&note->text));
    recording_add_about(watch->recording, &fact, &write, write == 0 ? 0 : 1);
    buffer_deinit(&note->text);
}

/* Its sum and its deadline, if it has either. */
static void note_body(struct claim_watch *watch, struct note note, const struct copy *copy,
                      const struct version *version) {
    const struct history *history = claims_ledger(watch->claims)->history;
    const struct holding *held =
        version->generation == NULL ? NULL : generation_held_by(version->generation, copy);
    if (held == NULL || (held->tips.count == 0 && held->dating.deadline == 0))
        return;
    uint64_t sum = 0;
    for (uint32_t i = 0; i < held->tips.count; i++)
        sum += held->tips.items[i]->sum;
    text_append(&note.text, "stores ");
    generation_append(history, version->generation, &note.text);
    append_format(&note.text, " with sum %lld and ", (long long)sum);
    deadline_append(history, held->dating.deadline, &note.text);
    note.version = version;
    add_note(watch, &note, CLAIM_BODY);
}

static void note_stamps(struct claim_watch *watch, struct note *note, struct bytes name) {
    const struct ledger *ledger = claims_ledger(watch->claims);
    struct entry_key entry;
    uint32_t key;
    if (!entry_key_decode(name, &entry) || entry.space != ENTRY_DATA ||
        !ledger_find_key(ledger, entry.key, &key))
        return;
    const struct copy *copy = ledger_copy(ledger, key, note->fact.host, AS_DATA);
    for (uint32_t i = 0; copy != NULL && i < copy->siblings.count; i++) {
        struct held_sibling sibling = copy->siblings.items[i];
        note_body(watch, *note, copy, sibling.version);
        uint64_t id = (uint64_t)key << 32 | sibling.version->number;
        struct timestamp *told = id_map_get(&watch->stamps, id);
        if (told != NULL && !timestamp_is_later(sibling.at, *told))
            continue;
        text_append(&note->text, "gives ");
        claims_append_version(watch->claims, sibling.version, &note->text);
        text_append(&note->text, told == NULL ? " timestamp " : " the later timestamp ");
        claims_append_timestamp(watch->claims, sibling.at, &note->text);
        told = arena_allocate(&watch->memory, sizeof *told);
        *told = sibling.at;
        id_map_put(&watch->stamps, id, told);
        note->version = sibling.version;
        note->fact.stamp = sibling.at.value;
        add_note(watch, note, CLAIM_STAMP);
    }
}

static void note_version(struct claim_watch *watch, struct note *note, const struct mark_hit *hit) {
    const struct ledger *ledger = claims_ledger(watch->claims);
    uint32_t key;
    if (!ledger_find_key(ledger, hit->key, &key))
        return;
    note->version = ledger_version(ledger, key, (struct dot){hit->number, hit->other});
    if (note->version == NULL)
        return;
    bool counts = hit->mark == MARK_WRITE_ACKNOWLEDGED;
    if (counts)
        claims_tell_quorum(watch->claims, note->fact.host, note->version, &note->text);
    else
        claims_tell_discard(watch->claims, note->fact.host, note->version, &note->text);
    add_note(watch, note, counts ? CLAIM_QUORUM : CLAIM_DISCARD);
}

static void note_time(struct claim_watch *watch, struct note *note, enum claim_kind kind,
                      const char *words, uint64_t stamp) {
    text_append(&note->text, words);
    claims_append_timestamp(watch->claims, (struct timestamp){stamp}, &note->text);
    note->fact.stamp = stamp;
    add_note(watch, note, kind);
}

void claim_watch_hit(void *context, struct instant at, uint32_t host, const struct mark_hit *hit) {
    struct claim_watch *watch = context;
    const struct ledger *ledger = claims_ledger(watch->claims);
    struct note note = {.fact = {.at = at.nanoseconds, .host = host, .key = KEY_NONE}};
    if (hit->mark == MARK_ENTRY_STORED) {
        note_stamps(watch, &note, hit->key);
    } else if (hit->mark == MARK_WRITE_ACKNOWLEDGED ||
               hit->mark == MARK_VALUE_DISCARDED_AS_DELETED) {
        note_version(watch, &note, hit);
    } else if (hit->mark == MARK_PROGRESS_GOSSIPED && hit->number > watch->promises[host].value) {
        watch->promises[host].value = hit->number;
        note_time(watch, &note, CLAIM_PROMISE, "promises to bring no more writes up to timestamp ",
                  hit->number);
    } else if (hit->mark == MARK_GC_KNOWLEDGE_RAISED) {
        note_time(watch, &note, CLAIM_KNOWN, "knows all writes up to timestamp ", hit->number);
    } else if (hit->mark == MARK_GC_KNOWLEDGE_ADOPTED && ledger->first_keys[hit->partition] != 0) {
        note.fact.partition = hit->partition + 1;
        note_time(watch, &note, CLAIM_KNOWN, "learns from a session all writes up to timestamp ",
                  hit->number);
    } else if (hit->mark == MARK_WATERMARK_ADVANCED) {
        note_time(watch, &note, CLAIM_WATERMARK, "moves the GC watermark to ", hit->number);
    } else if (hit->mark == MARK_EXPIRED_REMOVED &&
               ledger_find_key(ledger, hit->key, &note.fact.key)) {
        text_append(&note.text, "removes what has expired before ");
        deadline_append(ledger->history, hit->number, &note.text);
        add_note(watch, &note, CLAIM_BODY);
    } else if (hit->mark == MARK_TOMBSTONE_COLLECTED &&
               ledger_find_key(ledger, hit->key, &note.fact.key)) {
        note_time(watch, &note, CLAIM_COLLECTED, "removes a tombstone below the GC watermark ",
                  hit->number);
    }
}

void claim_watch_finish(struct claim_watch *watch, uint64_t violated_at) {
    const struct falsehood *falsehood = claims_falsehood(watch->claims);
    if (falsehood == NULL)
        return;
    struct note note = {.fact = {.at = violated_at, .host = falsehood->node, .key = KEY_NONE},
                        .version = falsehood->version};
    text_append(&note.text, "false: ");
    buffer_append(&note.text, buffer_bytes(&falsehood->truth));
    note.fact.turn = recording_text(watch->recording, buffer_bytes(&note.text));
    buffer_clear(&note.text);
    buffer_append(&note.text, buffer_bytes(&falsehood->claim));
    add_note(watch, &note, CLAIM_FALSE);
}

void claim_watch_deinit(struct claim_watch *watch) {
    id_map_deinit(&watch->stamps);
    arena_deinit(&watch->memory);
}

/* --- choosing --------------------------------------------------------------------------------- */

static bool is_about(const struct claim_choice *choice, const struct fact *fact) {
    const struct subject *subject = choice->subject;
    return choice->key != KEY_NONE && fact->key == choice->key &&
           (subject == NULL || subject->id_count == 0 || fact->claim == CLAIM_COLLECTED ||
            subject_meets(subject, choice->recording, fact));
}

/* Timestamps decide between two writes when one of them is a SET or a DEL. */
static bool is_ordered_by_time(const struct history *history, const struct subject *subject) {
    for (uint32_t i = 0; subject->id_count > 1 && i < subject->id_count; i++) {
        if (history->writes[subject->ids[i]].blind)
            return true;
    }
    return false;
}

void claim_choice_init(struct claim_choice *choice, const struct recording *recording, uint32_t key,
                       const struct subject *subject) {
    enum oracle oracle = recording->result.violation.oracle;
    *choice = (struct claim_choice){.recording = recording,
                                    .subject = subject,
                                    .key = key,
                                    .partition = recording_partition(recording, key)};
    choice->tells_gc =
        subject != NULL && (oracle == ORACLE_WATERMARK || oracle == ORACLE_RESURRECTED_DELETES);
    for (uint32_t i = 0; subject != NULL && i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        if (fact->claim == CLAIM_NONE || !is_about(choice, fact))
            continue;
        choice->tells_gc |= fact->claim == CLAIM_DISCARD;
        if (fact->claim == CLAIM_STAMP && choice->stamp_count < SUBJECT_IDS_MAX)
            choice->stamps[choice->stamp_count++] = fact->stamp;
    }
    choice->tells_stamps =
        subject == NULL || choice->tells_gc || is_ordered_by_time(recording->history, subject);
}

static bool passes_a_write(struct claim_choice *choice, const struct fact *fact) {
    uint64_t *before = &choice->passed[fact->host][fact->claim];
    bool passes = false;
    if (fact->partition != 0 && fact->partition != choice->partition)
        return false;
    for (uint32_t i = 0; i < choice->stamp_count; i++)
        passes |= *before < choice->stamps[i] && choice->stamps[i] <= fact->stamp;
    *before = fact->stamp;
    return passes;
}

bool claim_choice_takes(struct claim_choice *choice, const struct fact *fact) {
    switch (fact->claim) {
    case CLAIM_FALSE:
        return true;
    case CLAIM_BODY:
        return choice->key != KEY_NONE && fact->key == choice->key;
    case CLAIM_QUORUM:
    case CLAIM_DISCARD:
        return is_about(choice, fact);
    case CLAIM_STAMP:
        return choice->tells_stamps && is_about(choice, fact);
    case CLAIM_COLLECTED:
        return (choice->tells_gc || choice->subject == NULL) && is_about(choice, fact);
    case CLAIM_PROMISE:
    case CLAIM_KNOWN:
    case CLAIM_WATERMARK:
        return choice->tells_gc && passes_a_write(choice, fact);
    case CLAIM_NONE:
    case CLAIM_KINDS:
        break;
    }
    return false;
}
