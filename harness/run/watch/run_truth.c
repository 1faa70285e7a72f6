/* Tells the ground truth what the simulator sees: the clocks, the accidents of disks, what a disk
 * holds after a fault, and the handshakes that the network delivers. It only looks, so the run and
 * its hash stay the same. */
#include "harness/run/watch/watchers.h"

#include "harness/judge/claims/decisions.h"
#include "harness/judge/oracles/oracle_repair.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/truth_meetings.h"
#include "harness/judge/truth/uptime.h"
#include "harness/run/cluster/survey.h"
#include "harness/run/watch/run_claims.h"
#include "sim/world_traffic.h"

/* --- disks ------------------------------------------------------------------------------------ */

struct disk_truth {
    struct disk_accidents accidents; /* at the last look */
    uint64_t last_damage;            /* that the node's store has reported */
    bool has_served;                 /* since the disk was read */
    bool may_recover_less;           /* than was read: the log or manifest was damaged since */
};

WATCHER_STATE(run_begin_truth, disks, run->scenario->cluster.node_count)

/* What the disk has damaged since the last look. */
static void note_accidents(struct run *run, uint32_t host) {
    struct disk_accidents *seen = &run->disks[host].accidents;
    struct disk_accidents all = world_disk_accidents(run->world, host);
    bool is_elsewhere = all.elsewhere != seen->elsewhere;
    if (is_elsewhere || all.in_tables != seen->in_tables)
        truth_note_accident(run->history, host, !is_elsewhere, world_now(run->world).nanoseconds);
    if (all.met != seen->met)
        uptime_note_damage(run->history->truth.uptime, host, world_now(run->world));
    run->disks[host].may_recover_less |= is_elsewhere && !run->disks[host].has_served;
    *seen = all;
}

static void note_found(void *context, struct instant at, uint32_t host, struct bytes name,
                       struct bytes value) {
    (void)at;
    claims_entry(context, host, name, value, 0);
}

static void note_unreadable(void *context, struct instant at, uint32_t host, struct bytes from,
                            struct bytes to) {
    (void)at;
    claims_doubt_range(context, host, from, to, false);
}

/* A node refuses the disk of another, so its own is read when that is back. */
void run_read_disk(struct run *run, uint32_t host) {
    struct claims *claims = run_following_claims(run);
    note_accidents(run, host);
    run->disks[host].last_damage = 0;
    run->disks[host].may_recover_less = false;
    if (claims == NULL || !injector_has_own_disk(run->injector, host))
        return;
    /* The power has failed before the former start could record what the page cache showed. */
    const struct disk_fate *fate = truth_fate_of(run->history, host);
    if (!run->disks[host].has_served && fate->has_lost_power && fate->may_lose_silently)
        ledger_review_receipts(run->history->ledger, host);
    claims_begin_reading(claims, host);
    if (run->nodes[host].steps > 0)
        survey_disk(run, host, claims, note_found);
    if (run->nodes[host].steps > 0 && truth_disk_is_harmed(run->history, host))
        survey_damage(run, host, claims, note_unreadable);
    claims_end_reading(claims, host);
    run->disks[host].has_served = false;
}

void run_read_hit_disks(struct run *run) {
    for (uint32_t host = 0; host < run->scenario->cluster.node_count; host++) {
        const struct disk_fate *fate = truth_fate_of(run->history, host);
        note_accidents(run, host);
        if (run->nodes[host].node == NULL && (fate->has_lost_power || fate->is_replaced))
            run_read_disk(run, host);
    }
}

/* A manifest is needed to find every other file, and one log segment to find the next. Segments
 * are renamed when they are used again, so their numbers do not count. */
static bool has_cause(const struct run *run, uint32_t host, const struct store_damage *damage) {
    const struct world *world = run->world;
    if (damage->kind != STORE_DAMAGE_BLOCK &&
        world_disk_has_spoilt(world, host, (struct file_id){.kind = FILE_MANIFEST}, 0))
        return true;
    if (damage->kind == STORE_DAMAGE_LOG)
        return world_disk_has_spoilt(world, host, (struct file_id){.kind = FILE_LOG}, 0);
    return world_disk_has_spoilt(world, host, damage->file, damage->offset);
}

static void report_intact(struct run *run, uint32_t host, const struct store_damage *damage) {
    char name[FILE_NAME_SIZE];
    file_name(damage->file, name);
    history_fail(run->history,
                 VIOLATION(ORACLE_LOST_WRITES, world_now(run->world), .node = named(host),
                           .rule = "a store gives up intact data"),
                 "%s gives up what %s holds at offset %llu, although no fault has harmed it",
                 run->scenario->cluster.nodes[host].name, name, (unsigned long long)damage->offset);
}

static void note_survivor(void *context, struct instant at, uint32_t host, struct bytes name,
                          struct bytes value) {
    (void)at;
    claims_survived(context, host, name, value);
}

/* The store names a range of keys. Of these, only the copies that the disk no longer shows are
 * destroyed. */
static void note_quarantine(struct run *run, struct claims *claims, uint32_t host) {
    struct disk_truth *disk = &run->disks[host];
    struct store_damage damage;
    if (!store_next_damage(node_store(run->nodes[host].node), disk->last_damage, &damage))
        return;
    claims_begin_damage(claims, host);
    do {
        disk->last_damage = damage.id;
        if (!has_cause(run, host, &damage))
            report_intact(run, host, &damage);
        claims_doubt_range(claims, host, damage.from, damage.to, false);
    } while (store_next_damage(node_store(run->nodes[host].node), disk->last_damage, &damage));
    survey_disk(run, host, claims, note_survivor);
    claims_end_damage(claims, host, false);
    truth_consensus_note_loss(run->history, host, world_now(run->world).nanoseconds);
}

/* The inspection reads every key, but no hint. So a node may not know yet that hints are gone. */
void run_note_unseen_damage(struct run *run) {
    struct claims *claims = run_following_claims(run);
    for (uint32_t host = 0; claims != NULL && host < run->scenario->cluster.node_count; host++) {
        if (run->nodes[host].node == NULL || !truth_disk_is_harmed(run->history, host) ||
            !injector_has_own_disk(run->injector, host) || !run_may_keep_hints(run, host))
            continue;
        claims_begin_damage(claims, host);
        survey_damage(run, host, claims, note_unreadable);
        survey_disk(run, host, claims, note_survivor);
        claims_end_damage(claims, host, false);
    }
}

/* Damage during a recovery may cut the log short without any sign. */
static void note_damage(struct run *run, uint32_t host) {
    struct disk_truth *disk = &run->disks[host];
    struct claims *claims = run_following_claims(run);
    note_accidents(run, host);
    bool may_be_silent = disk->may_recover_less;
    disk->may_recover_less = false;
    disk->has_served |= node_phase(run->nodes[host].node) == NODE_SERVING;
    if (claims == NULL || !injector_has_own_disk(run->injector, host))
        return;
    if (may_be_silent) {
        truth_meetings_note_doubt(run->history, host);
        claims_damaged(claims, host, (struct bytes){0}, (struct bytes){0}, true);
        truth_consensus_note_silent_loss(run->history, host, world_now(run->world).nanoseconds);
        ledger_review_receipts(run->history->ledger, host);
    }
    note_quarantine(run, claims, host);
}

/* --- a step ----------------------------------------------------------------------------------- */

static void note_greetings(struct run *run, uint32_t host) {
    struct wiretap *tap = &run->decisions->nodes[host].tap;
    for (uint32_t i = 0; i < tap->greetings.count; i++) {
        const struct tapped_greeting *heard = &tap->greetings.items[i];
        if (!heard->is_welcome)
            truth_note_floor(run->history,
                             &(struct floor_seen){heard->from, host, heard->opened_at, heard->map,
                                                  world_now(run->world).nanoseconds});
        uptime_note_greeting(run->history->truth.uptime, host, heard->from, heard->is_welcome);
    }
    tap->greetings.count = 0;
}

void run_note_truth(struct run *run, const struct watched_step *step) {
    uint64_t now = world_now(run->world).nanoseconds;
    truth_note_clock(run->history, step->host, step->event->wall, step->event->kind == EVENT_START,
                     now);
    note_greetings(run, step->host);
    note_damage(run, step->host);
    updates_note_step(run->history, step->host, step->event->wall, world_now(run->world));
}

/* --- repair ----------------------------------------------------------------------------------- */

/* Repair is promised once the faults have ended. */
void run_check_repair(struct run *run) {
    struct history *history = run->history;
    uint64_t loss = truth_last_loss(history);
    if (history->faults_active == 0 && run_following_claims(run) != NULL &&
        run->scenario->expect.modes[ORACLE_CONVERGENCE] == ORACLE_CHECKED)
        oracle_check_repair(history, claims_ledger(run_claims(run)),
                            run->last_action_at > loss ? run->last_action_at : loss,
                            world_now(run->world));
    if (run_following_claims(run) != NULL)
        oracle_check_collection(&run->collection, history, claims_ledger(run_claims(run)),
                                world_now(run->world));
    run->last_action_at = world_now(run->world).nanoseconds;
}
