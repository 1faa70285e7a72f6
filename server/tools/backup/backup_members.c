#include "server/tools/backup/backup_members.h"

#include "engine/base/hash.h"
#include "server/tools/backup/backup_index.h"
#include "server/tools/backup/transfer.h"

enum { LOSSES_MAX = 2 };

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

void backup_members_connect(struct backup_members *members) {
    struct member_links *links = &members->links;
    for (struct member_link *link = links->items; link < links->items + links->count; link++) {
        if (link->is_absent)
            continue;
        if (count_losses(members, link) >= LOSSES_MAX) {
            (void)transfer_say("%s keeps going down, and is left out", link->name);
        } else if (!member_links_connect(links, link)) {
            (void)member_link_complain(link);
        } else if (is_loading(link)) {
            (void)transfer_say("%s is starting or stopping", link->name);
            member_link_close(link);
        }
    }
}

static bool still_serves(const struct member_links *links, struct member_link *link) {
    char before[BACKUP_ID_SIZE] = "", now[BACKUP_ID_SIZE] = "";
    (void)info_text(link->info, "run_id", before, sizeof before);
    member_link_close(link);
    return member_links_connect(links, link) && !is_loading(link) &&
           info_text(link->info, "run_id", now, sizeof now) && strcmp(before, now) == 0;
}

bool backup_members_regroup(struct backup_members *members) {
    struct member_links *links = &members->links;
    uint32_t lost_before = members->lost.count;
    bool has_any = false;
    for (struct member_link *link = links->items; link < links->items + links->count; link++) {
        if (link->info != NULL && !still_serves(links, link)) {
            (void)transfer_say("%s went down during the backup", link->name);
            *LIST_ADD(&members->lost) = hash64(bytes_of_text(link->name));
        }
        has_any |= link->info != NULL;
    }
    if (members->lost.count == lost_before || !has_any || !member_links_reopen(links))
        return false;
    (void)transfer_say("going on with the members that answer");
    backup_members_connect(members);
    return true;
}

void backup_members_close(struct backup_members *members) {
    member_links_close(&members->links);
    LIST_DEINIT(&members->lost);
}
