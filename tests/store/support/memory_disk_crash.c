/* What is left of a disk after a crash, and copies of a disk. */
#include "tests/store/support/memory_disk_parts.h"

static void settle_content(struct memory_content *content, const struct crash_choices *choices) {
    const struct buffer *current = &content->current;
    struct buffer *durable = &content->durable;
    size_t before = durable->size;
    size_t size = before;
    size_t longest = current->size > before ? current->size : before;
    memory_disk_resize(durable, longest);
    for (size_t at = 0; at < current->size; at += MEMORY_DISK_SECTOR) {
        size_t left = current->size - at;
        size_t sector = left < MEMORY_DISK_SECTOR ? left : MEMORY_DISK_SECTOR;
        if (!memory_disk_sector_differs(content, at, sector) || memory_disk_is_stuck(content, at))
            continue;
        size_t kept = choices->sector_keeps(choices->context, sector);
        memcpy(durable->data + at, current->data + at, kept);
        if (kept > 0 && at + kept > size)
            size = at + kept;
    }
    bool keeps = current->size > before && choices->length_keeps(choices->context);
    memory_disk_resize(durable, keeps ? longest : size);
    memory_disk_set(&content->current, buffer_bytes(durable));
    buffer_clear(&content->stuck);
}

/* The first entry of the same name, or of the same content: what happens to both is decided
 * there. */
static size_t first_of_name(const struct memory_disk *disk, size_t index) {
    size_t first = 0;
    while (!file_equal(disk->files[first].file, disk->files[index].file))
        first++;
    return first;
}

static size_t first_of_content(const struct memory_disk *disk, size_t index) {
    size_t first = 0;
    while (disk->files[first].content != disk->files[index].content)
        first++;
    return first;
}

/* Whether a name is gone from one place without having come to the other. */
static bool is_lost_on_the_way(const struct memory_disk *disk, size_t index,
                               const bool happened[MEMORY_DISK_FILES]) {
    const struct memory_file *file = &disk->files[index];
    if (file->named || file->moved_to.kind == 0 || !happened[first_of_name(disk, index)])
        return false;
    for (size_t i = 0; i < disk->file_count; i++) {
        if (file_equal(disk->files[i].file, file->moved_to))
            return !happened[first_of_name(disk, i)];
    }
    return false;
}

static bool name_is_pending(const struct memory_disk *disk, size_t first) {
    for (size_t i = first; i < disk->file_count; i++) {
        if (disk->files[i].named != disk->files[i].name_durable &&
            file_equal(disk->files[i].file, disk->files[first].file))
            return true;
    }
    return false;
}

static void settle_names(struct memory_disk *disk, const struct crash_choices *choices) {
    bool happened[MEMORY_DISK_FILES] = {0}; /* by the first entry of a name */
    for (size_t i = 0; i < disk->file_count; i++) {
        if (first_of_name(disk, i) == i && name_is_pending(disk, i))
            happened[i] = choices->name_happens(choices->context);
    }
    /* Each turn takes one name back, which may take back another. */
    for (size_t i = 0; i < disk->file_count;) {
        if (is_lost_on_the_way(disk, i, happened)) {
            happened[first_of_name(disk, i)] = false;
            i = 0;
        } else {
            i++;
        }
    }
    for (size_t i = 0; i < disk->file_count; i++) {
        struct memory_file *file = &disk->files[i];
        file->named = happened[first_of_name(disk, i)] ? file->named : file->name_durable;
        file->name_durable = file->named;
        file->moved_to = (struct file_id){0};
    }
}

void memory_disk_crash_by(struct memory_disk *disk, const struct crash_choices *choices) {
    disk->queued = 0;
    settle_names(disk, choices);
    for (size_t i = 0; i < disk->file_count; i++) {
        if (first_of_content(disk, i) == i)
            settle_content(disk->files[i].content, choices);
    }
    memory_disk_forget_gone(disk);
}

struct drawn_choices {
    struct prng *prng;
    enum crash_outcome outcome;
};

static bool draw_half(void *context) {
    const struct drawn_choices *drawn = context;
    return drawn->outcome == CRASH_KEEPS ||
           (drawn->outcome == CRASH_TEARS && prng_chance(drawn->prng, 1, 2));
}

/* Lost, kept, or torn in the middle. */
static size_t draw_sector(void *context, size_t size) {
    const struct drawn_choices *drawn = context;
    if (drawn->outcome != CRASH_TEARS)
        return drawn->outcome == CRASH_KEEPS ? size : 0;
    switch (prng_below(drawn->prng, 3)) {
    case 0:
        return 0;
    case 1:
        return size;
    default:
        return prng_below(drawn->prng, (uint32_t)size);
    }
}

void memory_disk_crash(struct memory_disk *disk, enum crash_outcome outcome) {
    struct disk_done done;
    while (outcome == CRASH_TEARS && disk->queued > 0 && prng_chance(&disk->prng, 1, 2))
        memory_disk_perform(disk, &done);
    disk->queued = 0;
    if (outcome == CRASH_KILLS)
        return;
    struct drawn_choices drawn = {.prng = &disk->prng, .outcome = outcome};
    memory_disk_crash_by(disk, &(struct crash_choices){&drawn, draw_half, draw_sector, draw_half});
}

void memory_disk_forget(struct memory_disk *disk) {
    for (size_t i = 0; i < disk->file_count; i++)
        memory_disk_release(disk->files[i].content);
    disk->file_count = disk->queued = 0;
}

void memory_disk_clone(struct memory_disk *disk, const struct memory_disk *from) {
    memory_disk_forget(disk);
    for (size_t i = 0; i < from->file_count; i++) {
        size_t first = first_of_content(from, i);
        struct memory_file *file = memory_disk_add_name(
            disk, from->files[i].file, first < i ? disk->files[first].content : NULL);
        file->named = from->files[i].named;
        file->name_durable = from->files[i].name_durable;
        file->moved_to = from->files[i].moved_to;
        if (first < i)
            continue;
        memory_disk_set(&file->content->current, buffer_bytes(&from->files[i].content->current));
        memory_disk_set(&file->content->durable, buffer_bytes(&from->files[i].content->durable));
        memory_disk_set(&file->content->stuck, buffer_bytes(&from->files[i].content->stuck));
    }
}

void memory_disk_copy(struct memory_disk *disk, const struct memory_disk *from) {
    memory_disk_deinit(disk);
    memory_disk_init(disk, 1);
    struct memory_content *copies[MEMORY_DISK_FILES] = {0};
    for (size_t i = 0; i < from->file_count; i++) {
        if (!from->files[i].named)
            continue;
        size_t first = first_of_content(from, i);
        struct memory_file *file = memory_disk_add_name(disk, from->files[i].file, copies[first]);
        copies[first] = file->content;
        memory_disk_set(&file->content->current, buffer_bytes(&from->files[i].content->current));
        memory_disk_set(&file->content->durable, buffer_bytes(&from->files[i].content->current));
        file->name_durable = true;
    }
}

void memory_disk_restore(struct memory_disk *disk, const struct memory_disk *from,
                         uint32_t checkpoint) {
    memory_disk_copy(disk, from);
    for (size_t i = 0; i < disk->file_count; i++) {
        struct memory_file *file = &disk->files[i];
        file->named = file->name_durable = file->file.checkpoint == checkpoint;
        file->file.checkpoint = 0;
    }
    memory_disk_forget_gone(disk);
}
