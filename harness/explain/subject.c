#include "harness/explain/subject.h"

#include <ctype.h>
#include <stdlib.h>

bool subject_has(const struct subject *subject, uint32_t id) {
    for (uint32_t i = 0; i < subject->id_count; i++) {
        if (subject->ids[i] == id)
            return true;
    }
    return false;
}

bool subject_meets(const struct subject *subject, const struct recording *recording,
                   const struct fact *fact) {
    for (uint32_t i = 0; i < fact->id_count; i++) {
        if (subject_has(subject, recording->ids[fact->ids_from + i]))
            return true;
    }
    return false;
}

void subject_add(struct subject *subject, const struct history *history, uint32_t id) {
    if (id == 0 || id >= history->write_count || subject->id_count == SUBJECT_IDS_MAX ||
        subject_has(subject, id))
        return;
    const struct write_record *write = &history->writes[id];
    if (subject->id_count == 0 || write->begun < subject->since)
        subject->since = write->begun;
    subject->ids[subject->id_count++] = id;
    subject->key = write->key;
}

void subject_add_contexts(struct subject *subject, const struct history *history) {
    for (uint32_t i = 0, count = subject->id_count; i < count; i++) {
        const struct write_record *write = &history->writes[subject->ids[i]];
        uint32_t id = write->blind ? 0 : write->previous;
        while (id != 0 && history->writes[id].client != write->client)
            id = history->writes[id].previous;
        if (id != 0 && history->writes[id].begun >= subject->since)
            subject_add(subject, history, id);
    }
}

static uint32_t find_node(const struct scenario *scenario, struct bytes name) {
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        if (bytes_equal(name, bytes_of_text(scenario->cluster.nodes[i].name)))
            return i;
    }
    return HOST_NONE;
}

/* What nodes keep for others of the key when the run fails: the last that was told of each, since
 * the keeper started. */
static void add_hinted(struct subject *subject, const struct recording *recording) {
    bool is_known[SCENARIO_NODES_MAX][SCENARIO_NODES_MAX] = {0};
    for (uint32_t i = recording->count; i > 0; i--) {
        const struct fact *fact = &recording->facts[i - 1];
        if (fact->at > recording->result.violated_at)
            continue;
        if (fact->kind == FACT_UP)
            memset(is_known[fact->host], true, sizeof is_known[fact->host]);
        if (fact->kind != FACT_HINT || fact->key != subject->key || fact->other == HOST_NONE ||
            is_known[fact->host][fact->other])
            continue;
        is_known[fact->host][fact->other] = true;
        for (uint32_t j = 0; j < fact->id_count; j++)
            subject_add(subject, recording->history, recording->ids[fact->ids_from + j]);
    }
}

static bool is_elsewhere(const struct subject *subject, const struct recording *recording,
                         uint32_t key) {
    return subject->partition != 0 && key != KEY_NONE &&
           recording_partition(recording, key) != subject->partition;
}

bool subject_excludes(const struct subject *subject, const struct recording *recording,
                      const struct fact *fact) {
    return is_elsewhere(subject, recording, fact->key);
}

/* As facts have it. */
static uint32_t find_partition(const char *sentence) {
    static const char WORD[] = "partition ";
    for (const char *at = strstr(sentence, WORD); at != NULL; at = strstr(at + 1, WORD)) {
        if (isdigit((unsigned char)at[sizeof WORD - 1]))
            return (uint32_t)strtoul(at + sizeof WORD - 1, NULL, 10) + 1;
    }
    return 0;
}

/* Whatever the sentence names. Of a key alone, it is about the hints that are left. */
struct subject subject_of(const struct recording *recording) {
    struct subject subject = {.key = KEY_NONE, .node = HOST_NONE};
    uint32_t nodes = 0;
    const char *sentence = recording->result.sentence;
    subject.partition = find_partition(sentence);
    for (const char *at = strchr(sentence, '#'); at != NULL; at = strchr(at + 1, '#'))
        subject_add(&subject, recording->history, (uint32_t)strtoul(at + 1, NULL, 10));
    for (const char *word = sentence; *word != 0;) {
        size_t size = strcspn(word, " ,");
        size_t shown = size > 0 && ispunct((unsigned char)word[size - 1]) ? size - 1 : size;
        uint32_t node = find_node(recording->scenario, bytes_of(word, shown));
        if (shown > 0 && subject.key == KEY_NONE)
            subject.key = recording_find_key(recording, bytes_of(word, shown));
        if (subject.id_count == 0 && is_elsewhere(&subject, recording, subject.key))
            subject.key = KEY_NONE;
        nodes += node != HOST_NONE && node != subject.node;
        subject.node = node == HOST_NONE ? subject.node : node;
        word += size + strspn(word + size, " ,");
    }
    if (subject.partition == 0)
        subject.partition = recording_partition(recording, subject.key);
    if (nodes > 1)
        subject.node = HOST_NONE;
    if (subject.key != KEY_NONE && subject.id_count == 0)
        add_hinted(&subject, recording);
    return subject;
}
