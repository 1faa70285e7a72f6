#include "server/tools/backup/backup_members.h"

#include "engine/base/hash.h"
#include "server/client/at_once.h"
#include "server/tools/backup/backup_index.h"
#include "server/tools/backup/transfer.h"

enum { LOSSES_MAX = 2, FRUITLESS_ATTEMPTS_MAX = 3 };

static uint32_t count_losses(const struct backup_members *members, const struct member_link *link) {
    uint64_t id = hash64(bytes_of_text(link->name));
    uint32_t count = 0;
    for (uint32_t i = 0; i < members->lost.count; i++)
        count += members->lost.items[i] == id;
    return count;
}

/* A member that is starting or stopping counts as down. */
static bool is_loading(const struct member_link *link) {
    return info_number(link->info, "loading") != 0;
}

/* So does one that cannot pin its data. */
static bool cannot_flush(const struct member_link *link) {
    char text[4] = "";
    return info_text(link->info, "store_can_flush", text, sizeof text) && text[0] == '0';
}

static bool is_left_out(const struct backup_members *members, const struct member_link *link) {
    return count_losses(members, link) >= LOSSES_MAX;
}

static void connect_one(void *context, uint32_t index) {
    struct backup_members *members = context;
    struct member_link *link = &members->links.items[index];
    if (!link->is_absent && !is_left_out(members, link))
        (void)member_links_connect(&members->links, link);
}

void backup_members_connect(struct backup_members *members) {
    struct member_links *links = &members->links;
    at_once(links->count, connect_one, members);
    for (struct member_link *link = links->items; link < links->items + links->count; link++) {
        if (link->is_absent)
            continue;
        if (is_left_out(members, link)) {
            (void)transfer_say("%s keeps going down, and is left out", link->name);
        } else if (link->info == NULL) {
            (void)member_link_complain(link);
        } else if (is_loading(link)) {
            (void)transfer_say("%s is starting or stopping", link->name);
            member_link_close(link);
        } else if (cannot_flush(link)) {
            (void)transfer_say("%s cannot write to its disk, and is left out", link->name);
            member_link_close(link);
        }
    }
}

static bool still_serves(const struct member_links *links, struct member_link *link) {
    char before[BACKUP_ID_SIZE] = "", now[BACKUP_ID_SIZE] = "";
    (void)info_text(link->info, "run_id", before, sizeof before);
    member_link_close(link);
    return member_links_connect(links, link) && !is_loading(link) && !cannot_flush(link) &&
           info_text(link->info, "run_id", now, sizeof now) && strcmp(before, now) == 0;
}

struct roll_call {
    struct member_links *links;
    bool *went_down; /* by member */
};

static void call_one(void *context, uint32_t index) {
    const struct roll_call *call = context;
    struct member_link *link = &call->links->items[index];
    call->went_down[index] = link->info != NULL && !still_serves(call->links, link);
}

/* Returns how many have gone down or restarted. */
static uint32_t note_losses(struct backup_members *members) {
    struct member_links *links = &members->links;
    struct roll_call call = {links, memory_allocate_zeroed(links->count, sizeof(bool))};
    uint32_t before = members->lost.count;
    at_once(links->count, call_one, &call);
    for (uint32_t i = 0; i < links->count; i++) {
        if (!call.went_down[i])
            continue;
        (void)transfer_say("%s went down during the backup", links->items[i].name);
        *LIST_ADD(&members->lost) = hash64(bytes_of_text(links->items[i].name));
    }
    memory_release(call.went_down);
    return members->lost.count - before;
}

static bool is_worth_another_try(struct backup_members *members, struct backup_break broken) {
    if (!broken.is_cut)
        return false;
    bool got_further = broken.bytes_left > 0 &&
                       (members->least_left == 0 || broken.bytes_left < members->least_left);
    if (got_further)
        members->least_left = broken.bytes_left;
    members->fruitless = got_further ? 0 : members->fruitless + 1;
    return members->fruitless < FRUITLESS_ATTEMPTS_MAX;
}

bool backup_members_regroup(struct backup_members *members, struct backup_break broken) {
    struct member_links *links = &members->links;
    bool goes_on = note_losses(members) > 0 || is_worth_another_try(members, broken);
    bool has_any = false;
    for (uint32_t i = 0; i < links->count; i++)
        has_any |= links->items[i].info != NULL;
    if (!goes_on || !has_any || !member_links_reopen(links))
        return false;
    (void)transfer_say("going on with the members that answer");
    backup_members_connect(members);
    return true;
}

void backup_members_close(struct backup_members *members) {
    member_links_close(&members->links);
    LIST_DEINIT(&members->lost);
}
