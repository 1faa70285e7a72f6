/* effect: everything that a node can ask of its host.
 *
 * - Effects, and the bytes that they point to, live until the node's next step. A host that
 *   performs an effect later copies it.
 * - Sends on one link and writes to one file keep their order. All other effects of a step are
 *   unordered, and any of them may fail.
 * - When an effect must wait for another, the node emits it in the step that receives the other's
 *   ticket.
 *
 *     effects_send(effects, link, bytes);
 *     effects_write(effects, ticket, file, offset, bytes);
 */
#ifndef DUNLIN_BASE_EFFECT_H
#define DUNLIN_BASE_EFFECT_H

#include "engine/base/arena.h"
#include "engine/base/event.h"

/* Each names the fields that it uses. */
enum effect_kind {
    /* link: an odd number that the node chose; bytes: the address "host:port" of a peer */
    EFFECT_CONNECT,
    /* link, bytes */
    EFFECT_SEND,
    /* link. What was sent before is still delivered, unless the effect `drops` it.
     * EVENT_LINK_CLOSED does not follow. */
    EFFECT_CLOSE,
    /* ticket, file, offset, bytes. Creates the file when it is not there. */
    EFFECT_WRITE,
    /* ticket, file, size. Creates the file when it is not there, and takes the space up to `size`,
     * so that a write below it needs none. Bytes that were never written read as zero. */
    EFFECT_ALLOCATE,
    /* ticket, file, offset, size */
    EFFECT_READ,
    /* ticket, file. The file's bytes, its length and its space become durable. */
    EFFECT_SYNC,
    /* ticket, file.checkpoint. All names in that directory that were made, moved or removed so far
     * become durable, and so does the directory's own name. */
    EFFECT_SYNC_DIRECTORY,
    /* ticket, file, to. Replaces a file that has the new name. At every moment, also after a
     * crash, the file has at least one of its two names. */
    EFFECT_RENAME,
    /* ticket, file, to. Gives the same bytes a further name, which no file may have. */
    EFFECT_LINK,
    /* ticket, file */
    EFFECT_REMOVE,
    /* ticket, file.checkpoint. Lists the files of that directory whose name file_parse() knows; for
     * the live directory (0) also those of all checkpoints. */
    EFFECT_LIST,
    /* level, bytes: one sentence for people, without a newline; fields */
    EFFECT_NOTE,
    /* bytes: why. The node is finished: the host gives it no further event. */
    EFFECT_HALT,
    /* ticket, job, offset: about how many bytes it works on. See job.h. It cannot fail. Only for a
     * host that has said that it takes jobs. */
    EFFECT_JOB,
};

enum note_level {
    NOTE_NONE = 0,
    NOTE_ERROR,
    NOTE_WARNING,
    NOTE_INFO,
    NOTE_DETAIL,
    /* For tools, no sentence: the entries that the node has just given to its store. Of each its
     * name and its value, a length before either; a removed one has an empty value. Of a partition
     * that is removed as a whole, the name is what its entries' names begin with. */
    NOTE_ENTRY,
};

/* A fact of a note's sentence, for programs that read the log. */
struct note_field {
    const char *name; /* a constant; null ends a list */
    struct bytes text;
    uint64_t number;
    bool is_number;
};

struct job;

struct effect {
    enum effect_kind kind;
    struct link_id link;
    struct file_id file;
    struct file_id to; /* of a rename or a link: the new name */
    uint64_t ticket;
    uint64_t offset; /* bytes from the start of the file */
    union {
        uint64_t size;                   /* bytes to read, or to take space for */
        const struct note_field *fields; /* of a note; may be null */
        struct job *job;
    };
    struct bytes bytes;
    enum note_level level;
    bool drops; /* of a close */
    bool is_uncached; /* of a read: the disk itself must answer */
};

/* The zero value is an empty list. */
struct effects {
    struct effect *items;
    size_t count;
    size_t capacity;
    struct arena arena; /* for bytes that must live until the next step */
};

void effects_deinit(struct effects *effects);
void effects_clear(struct effects *effects);

/* Each appends one effect and borrows its bytes. The caller keeps them until the next step, or
 * copies them into effects->arena first. */
void effects_connect(struct effects *effects, struct link_id link, struct bytes address);
void effects_send(struct effects *effects, struct link_id link, struct bytes bytes);
void effects_close(struct effects *effects, struct link_id link);
void effects_drop(struct effects *effects, struct link_id link);
void effects_write(struct effects *effects, uint64_t ticket, struct file_id file, uint64_t offset,
                   struct bytes bytes);
void effects_allocate(struct effects *effects, uint64_t ticket, struct file_id file, uint64_t size);
void effects_read(struct effects *effects, uint64_t ticket, struct file_id file, uint64_t offset,
                  uint64_t size);
void effects_sync(struct effects *effects, uint64_t ticket, struct file_id file);
/* Syncs the live directory, or that of a checkpoint. */
void effects_sync_directory(struct effects *effects, uint64_t ticket);
void effects_sync_checkpoint(struct effects *effects, uint64_t ticket, uint32_t checkpoint);
void effects_rename(struct effects *effects, uint64_t ticket, struct file_id file,
                    struct file_id to);
void effects_link(struct effects *effects, uint64_t ticket, struct file_id file, struct file_id to);
void effects_remove(struct effects *effects, uint64_t ticket, struct file_id file);
/* Lists all files, or those of a checkpoint. */
void effects_list(struct effects *effects, uint64_t ticket);
void effects_list_checkpoint(struct effects *effects, uint64_t ticket, uint32_t checkpoint);
void effects_note(struct effects *effects, enum note_level level, struct bytes sentence);
/* Unlike the others, this copies the sentence and the fields. */
void effects_note_fields(struct effects *effects, enum note_level level, struct bytes sentence,
                         const struct note_field *fields);
void effects_job(struct effects *effects, uint64_t ticket, struct job *job, uint64_t bytes);
void effects_halt(struct effects *effects, struct bytes why);

#endif
