#include "server/procedures/backup/backup_reading.h"

#include "engine/base/min_max.h"
#include "engine/data/backup_protocol.h"

#include <stdlib.h>

enum { CHUNKS_IN_FLIGHT = 8, RENEW_MILLISECONDS = BACKUP_LEASE_SECONDS * 1000 / 10 };

/* A member's second checkpoint waits for its first, perhaps for hours. `busy` is a pin with
 * requests under way, and may be null. */
static bool renew(struct tool *tool, struct backup_reading *reading,
                  const struct backup_pin *busy) {
    struct backup_attempt *attempt = reading->attempt;
    redisReply *reply;
    STEPS(uint32_t i; struct member_link * link;) {
        if (tool->now - reading->renewed < RENEW_MILLISECONDS)
            return true;
        reading->renewed = tool->now;
        for (my->i = reading->pin; my->i < attempt->pins.count; my->i++) {
            struct backup_pin *pin;
            pin = &attempt->pins.items[my->i];
            my->link = &pin->link;
            if (pin == busy || pin->member != backup_reading_pin(reading)->member ||
                my->link->node.link == NULL)
                continue;
            AWAIT(reply = tool_ask(tool, &my->link->node, "DBACKUP RENEW"));
            if (reply == NULL)
                return member_link_say_problem(tool, my->link);
            freeReplyObject(reply);
        }
    }
    return true;
}

/* The target may have worked for long, and only a wait sets the tool's clock. */
static bool renew_after_target(struct tool *tool, struct backup_reading *reading) {
    bool is_renewed;
    STEPS() {
        AWAIT(tool_pause(tool, 0));
        AWAIT(is_renewed = renew(tool, reading, NULL));
    }
    return is_renewed;
}

/* --- one file --------------------------------------------------------------------------------- */

static uint64_t chunk_size(const struct backup_reading *reading, uint64_t offset) {
    return min_u64(backup_reading_pin(reading)->files.items[reading->file].size - offset,
                   BACKUP_CHUNK_BYTES);
}

/* Without a target, the reply has only the chunk's hash. */
static bool take_chunk(const struct tool *tool, struct backup_reading *reading,
                       const struct backup_target *target, const redisReply *reply,
                       uint64_t offset) {
    const struct backup_pin *pin = backup_reading_pin(reading);
    char name[FILE_NAME_SIZE];
    file_base_name(pin->files.items[reading->file].file, name);
    if (reply == NULL)
        return tool_say(tool, "%s: %s: %s", pin->link.name, name, pin->link.node.problem.sentence);
    if (!reply_is_strings(reply, target != NULL ? 2 : 1))
        return tool_say(tool, "%s: unexpected reply to DBACKUP", pin->link.name);
    uint64_t hash = strtoull(reply->element[0]->str, NULL, 16);
    reading->checksum = backup_checksum_add(reading->checksum, hash);
    if (target == NULL)
        return true;
    struct bytes chunk = reply_bytes(reply->element[1]);
    if (chunk.size != chunk_size(reading, offset) || hash64(chunk) != hash)
        return tool_say(tool, "%s: %s was damaged in transit", pin->link.name, name);
    return target->write(target->context, reading, offset, chunk);
}

/* If a renewal fails, the next read does too. */
static void await_turn(struct tool *tool, struct backup_reading *reading) {
    bool is_renewed = true;
    VOID_STEPS() {
        while (is_renewed && reading->due > tool->now * 1000) {
            AWAIT(tool_pause(tool,
                             min_u64((reading->due + 999) / 1000 - tool->now, RENEW_MILLISECONDS)));
            AWAIT(is_renewed = renew(tool, reading, NULL));
        }
    }
}

/* Asks for the chunk at `offset` if that is still to do, and for those behind it as far as the
 * limit allows. Returns up to where the file has been asked for. */
static uint64_t ask_ahead(struct tool *tool, struct backup_reading *reading, const char *subcommand,
                          uint64_t offset, uint64_t asked) {
    enum { CREDIT_MICROSECONDS = 50000 };
    const struct file_entry *entry = &backup_reading_pin(reading)->files.items[reading->file];
    uint64_t now = tool->now * 1000;
    char name[FILE_NAME_SIZE];
    file_base_name(entry->file, name);
    for (;
         asked < entry->size && asked - offset < (uint64_t)CHUNKS_IN_FLIGHT * BACKUP_CHUNK_BYTES &&
         (asked == offset || reading->due <= now);
         asked += BACKUP_CHUNK_BYTES) {
        tool_append(tool, "DBACKUP %s %s %llu", subcommand, name, (unsigned long long)asked);
        if (reading->limit != 0)
            reading->due = max_u64(reading->due, now - CREDIT_MICROSECONDS) +
                           chunk_size(reading, asked) * 1000000 / reading->limit;
    }
    return asked;
}

/* Waits for the limit only if no reply is to come, because the node closes a connection whose
 * replies pile up. */
static bool read_file(struct tool *tool, struct backup_reading *reading,
                      const struct backup_target *target) {
    struct backup_pin *pin = backup_reading_pin(reading);
    redisReply *reply;
    bool goes_on = true;
    STEPS(uint64_t offset, asked;) {
        reading->checksum = 0;
        for (; goes_on && my->offset < pin->files.items[reading->file].size;
             my->offset += BACKUP_CHUNK_BYTES) {
            if (my->asked == my->offset)
                AWAIT(await_turn(tool, reading));
            my->asked =
                ask_ahead(tool, reading, target != NULL ? "READ" : "SUM", my->offset, my->asked);
            AWAIT(reply = tool_receive(tool, &pin->link.node));
            goes_on = take_chunk(tool, reading, target, reply, my->offset);
            freeReplyObject(reply);
            if (goes_on)
                AWAIT(goes_on = renew(tool, reading, pin));
        }
    }
    return goes_on;
}

bool backup_read_checksum(struct tool *tool, struct backup_reading *reading) {
    return read_file(tool, reading, NULL);
}

static bool fetch_file(struct tool *tool, struct backup_reading *reading,
                       const struct backup_target *target) {
    enum reuse reuse;
    bool goes_on;
    STEPS() {
        AWAIT(goes_on = renew_after_target(tool, reading));
        reuse = goes_on ? target->reuse(target->context, reading) : REUSE_FAILED;
        if (reuse != REUSE_NONE)
            return reuse == REUSE_DONE;
        if (!target->create(target->context, reading))
            return false;
        AWAIT(tool_pause(tool, 0)); /* The reuse may have renewed the leases by a later clock. */
        AWAIT(goes_on = read_file(tool, reading, target));
    }
    return target->close(target->context, reading, goes_on);
}

/* --- one pin ---------------------------------------------------------------------------------- */

static void tell_node(struct tool *tool, struct member_link *link, enum table_finding finding,
                      const char *name) {
    if (finding == TABLE_IS_LOST) {
        (void)tool_say(tool,
                       "warning: %s cannot open %s again: restart it, so that it fetches these "
                       "keys from other replicas",
                       link->name, name);
        return;
    }
    redisReply *reply;
    VOID_STEPS() {
        AWAIT(reply = tool_ask(tool, &link->node, "DBACKUP SCRUB %s", name));
    }
    if (reply != NULL)
        (void)tool_say(tool, "%s was told of the damage in its %s", link->name, name);
    else
        (void)tool_say(tool, "warning: %s was not told of the damage in its %s: %s", link->name,
                       name, link->node.problem.sentence);
    freeReplyObject(reply);
}

bool backup_read_pin(struct tool *tool, struct backup_reading *reading,
                     const struct backup_target *target) {
    struct backup_pin *pin = backup_reading_pin(reading);
    bool goes_on = true;
    STEPS(enum table_finding finding; char name[FILE_NAME_SIZE];) {
        for (reading->file = 0; goes_on && reading->file < pin->files.count; reading->file++)
            AWAIT(goes_on = fetch_file(tool, reading, target));
        while (goes_on && (my->finding = target->verify(target->context, reading, my->name)) !=
                              TABLES_ARE_VERIFIED) {
            if (my->finding != TABLE_IS_SOUND)
                AWAIT(tell_node(tool, &pin->link, my->finding, my->name));
            AWAIT(goes_on = renew_after_target(tool, reading));
        }
    }
    member_link_close(&pin->link);
    return target->seal(target->context, reading, goes_on);
}
