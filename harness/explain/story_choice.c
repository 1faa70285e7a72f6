/* Which facts a story tells. */
#include "harness/explain/story_internal.h"

static bool is_of_node(const struct fact *fact, uint32_t node) {
    return node == HOST_NONE || fact->host == HOST_NONE || fact->host == node ||
           fact->other == node;
}

bool story_chooses(const struct story_options *options, const struct fact *fact) {
    bool is_of_key = options->key == KEY_NONE || fact->key == KEY_NONE || fact->key == options->key;
    return is_of_key && is_of_node(fact, options->node) && fact->at >= options->from &&
           fact->at <= options->until;
}

static bool is_about_subject(const struct teller *teller, const struct fact *fact) {
    const struct subject *subject = teller->options->subject;
    const struct recording *recording = teller->recording;
    if (subject == NULL || subject->id_count == 0 || subject_meets(subject, recording, fact))
        return true;
    /* Updates make no values, so nothing links them to the write whose value they change. */
    if (fact->key != KEY_NONE && recording->history->keys[fact->key].has_updates)
        return subject->counted == NULL || fact->at >= subject->since;
    if (fact->kind == FACT_HOLDS && teller->holds[fact->host] != NULL)
        return subject_meets(subject, recording, teller->holds[fact->host]);
    return fact->kind == FACT_READ && fact->until == subject->until;
}

static bool carries_write(const struct fact *fact) {
    return fact->id_count > 0 && strncmp(fact->text, "read", 4) != 0;
}

/* The replicas' answers show why the read went as it did. */
static bool serves_counted_read(const struct teller *teller, const struct fact *fact) {
    const struct fact *read = teller->counted_read;
    return read != NULL && fact->at >= read->at && fact->until <= read->until &&
           fact->other == read->other && strncmp(fact->text, "read", strlen("read")) == 0;
}

/* What a node says of itself counts for more when it has just lost something of the key. Of the one
 * that the verdict is about, the work on its files counts too. */
static bool tells_note(const struct teller *teller, const struct fact *fact) {
    const struct fact *held = teller->holds[fact->host];
    bool is_judged = teller->verdict != NULL && teller->verdict->node == fact->host;
    if (teller->options->key == KEY_NONE || teller->has_lost[fact->host])
        return fact->level <= NOTE_INFO;
    return fact->level <= NOTE_WARNING ||
           (fact->level == NOTE_DETAIL && is_judged && held != NULL && held->at < fact->at);
}

static bool is_of_program_key(const struct teller *teller, const struct fact *fact) {
    return fact->program_key != 0 && (fact->kind != FACT_MESSAGE || teller->options->messages) &&
           strcmp(teller->recording->program_keys.items[fact->program_key - 1],
                  teller->options->program_key) == 0;
}

bool story_tells(const struct teller *teller, const struct fact *fact) {
    const struct story_options *options = teller->options;
    uint64_t since = options->subject == NULL ? 0 : options->subject->since;
    bool is_of_key = options->key != KEY_NONE && fact->key == options->key;
    bool is_counted = options->subject != NULL && options->subject->counted != NULL;
    if (!is_of_node(fact, options->node))
        return false;
    if (fact == teller->judged)
        return true;
    if (options->program_key != NULL)
        return fact->kind == FACT_FAULT || is_of_program_key(teller, fact);
    if (fact->kind == FACT_NOTE && (fact->program != NULL || fact->program_key != 0))
        return fact->program != NULL && options->key == KEY_NONE && fact->at >= since;
    switch (fact->kind) {
    case FACT_FAULT:
        return true;
    case FACT_UP:
    case FACT_DOWN:
        return fact->at >= since;
    case FACT_NOTE:
        if (fact->claim != CLAIM_NONE) /* claim_choice_takes() has chosen it */
            return !is_counted || fact->at >= since;
        if (fact->partition != 0)
            return !is_counted && fact->at >= since && fact->partition == teller->partition;
        if (teller->verdict != NULL && subject_excludes(teller->verdict, teller->recording, fact))
            return false;
        if (fact->key != KEY_NONE && options->key != KEY_NONE)
            return is_of_key;
        return fact->at >= since && tells_note(teller, fact);
    case FACT_MESSAGE:
        if (options->messages)
            return is_of_key || options->key == KEY_NONE;
        return is_of_key && (serves_counted_read(teller, fact) ||
                             (carries_write(fact) && is_about_subject(teller, fact)));
    case FACT_READ:
    case FACT_WRITE:
    case FACT_HOLDS:
    case FACT_HINT:
        return is_of_key && is_about_subject(teller, fact);
    case FACT_TALK:
        return false;
    case FACT_KINDS:
        break;
    }
    CHECK_UNREACHABLE("a fact is of a known kind");
}

/* --- which of them count ---------------------------------------------------------------------- */

bool story_is_found(const struct teller *teller, const struct fact *fact) {
    const struct fact *started = teller->started[fact->host];
    return started != NULL && started->at == fact->at;
}

/* Whether a node holds some of the verdict's writes since then, or no longer. */
static bool changes_verdict(const struct teller *teller, const struct fact *fact) {
    const struct fact *before = teller->holds[fact->host];
    for (uint32_t i = 0; i < teller->verdict->id_count; i++) {
        uint32_t id = teller->verdict->ids[i];
        if (fact_has_id(teller->recording, fact, id) !=
            (before != NULL && fact_has_id(teller->recording, before, id)))
            return true;
    }
    return false;
}

bool story_is_about_verdict(const struct teller *teller, const struct fact *fact) {
    if (teller->verdict == NULL)
        return false;
    switch (fact->kind) {
    case FACT_HOLDS:
        return changes_verdict(teller, fact);
    case FACT_HINT:
        return !story_is_found(teller, fact) &&
               subject_meets(teller->verdict, teller->recording, fact);
    case FACT_READ:
    case FACT_WRITE:
        return subject_meets(teller->verdict, teller->recording, fact);
    case FACT_NOTE:
        /* Each update of a counter makes such a note on each replica. */
        if (fact->claim == CLAIM_BODY && teller->judged != NULL)
            return false;
        return fact->claim != CLAIM_NONE || teller->has_lost[fact->host];
    case FACT_MESSAGE:
        return serves_counted_read(teller, fact);
    case FACT_FAULT:
    case FACT_UP:
    case FACT_DOWN:
    case FACT_TALK:
    case FACT_KINDS:
        return false;
    }
    CHECK_UNREACHABLE("a fact is of a known kind");
}
