/* Tells the oracles of decisions (decisions.h) what nodes hear and decide. */
#include "engine/cluster/agreement/agreement.h"
#include "harness/judge/claims/decisions.h"
#include "harness/judge/truth/uptime.h"
#include "harness/run/watch/run_claims.h"
#include "harness/run/watch/watchers.h"
#include "sim/world_traffic.h"

/* A proposal waits for its votes for this long, whatever request_timeout is. */
enum { PROPOSAL_SECONDS = 10 };

void run_begin_decisions(struct run *run) {
    run->decisions = watcher_allocate(run, 1, sizeof *run->decisions);
    run->decisions->history = run->history;
    run->decisions->claims = (struct claims *)run_claims(run);
    uint32_t count = run->scenario->cluster.node_count;
    run->decisions->nodes = watcher_allocate(run, count, sizeof *run->decisions->nodes);
    for (uint32_t i = 0; i < count; i++)
        run->decisions->nodes[i].session_maps = watcher_allocate(run, count, sizeof(uint64_t));
}

void run_forget_decisions(struct run *run) {
    struct decisions *decisions = run->decisions;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        wiretap_clear(&decisions->nodes[i].tap);
        repeated_work_deinit(&decisions->nodes[i].work);
        cluster_map_destroy(decisions->nodes[i].present);
        cluster_map_destroy(decisions->nodes[i].proposed);
    }
    LIST_DEINIT(&decisions->chosen);
    ballots_deinit(&decisions->ballots);
}

void run_decisions_note_start(struct run *run, uint32_t host) {
    struct wiretap *tap = &run->decisions->nodes[host].tap;
    wiretap_clear(tap);
    tap->work = &run->decisions->nodes[host].work;
    repeated_work_deinit(tap->work);
    repeated_work_init(tap->work, claims_ledger(run_claims(run)), host);
    tap->patience = run->nodes[host].config.request_timeout.nanoseconds +
                    duration_of_seconds(PROPOSAL_SECONDS).nanoseconds;
}

static void close_link(struct run *run, uint32_t host, struct link_id id) {
    struct wiretap *tap = &run->decisions->nodes[host].tap;
    const struct tapped_link *link = wiretap_link(tap, id);
    if (link == NULL)
        return;
    struct tapped_link closed = *link;
    wiretap_close(tap, id);
    if (closed.version != 0 && wiretap_version_of(tap, closed.peer) == 0)
        uptime_note_closed(run->history->truth.uptime, host, closed.peer);
}

static void hear_bytes(struct run *run, uint32_t host, const struct event *event) {
    struct wiretap *tap = &run->decisions->nodes[host].tap;
    bool has_frames = wiretap_hear(tap, event->link, event->bytes, world_now(run->world));
    const struct tapped_link *link = has_frames ? wiretap_link(tap, event->link) : NULL;
    if (link != NULL)
        run_note_message(run, host, link->peer);
    if (link != NULL && link->version != 0)
        uptime_note_answer(run->history->truth.uptime, host, link->peer, world_now(run->world));
}

void run_decisions_hear(struct run *run, uint32_t host, const struct event *event) {
    struct wiretap *tap = &run->decisions->nodes[host].tap;
    if (run->history->truth.is_unneeded)
        return;
    if (event->kind == EVENT_LINK_BYTES) {
        hear_bytes(run, host, event);
    } else if (event->kind == EVENT_LINK_OPENED || event->kind == EVENT_LINK_ACCEPTED) {
        uint32_t peer = world_host_beyond(run->world, host, event->link);
        if (peer < run->scenario->cluster.node_count)
            wiretap_open(tap, event->link, peer, event->kind == EVENT_LINK_OPENED,
                         world_now(run->world));
    } else if (event->kind == EVENT_LINK_CLOSED) {
        close_link(run, host, event->link);
    }
}

/* --- a step ----------------------------------------------------------------------------------- */

/* What is judged by the state at the end of a step may have been right earlier in it. */
struct step {
    struct decisions *decisions;
    uint32_t node;
    const struct cluster_map *map;
    bool has_new_map, was_doubted;
};

static void take_answer(const struct step *step, const struct mark_hit *hit) {
    struct decisions *decisions = step->decisions;
    struct decision decision = {.node = step->node, .key = hit->key, .request = hit->number};
    if (hit->mark == MARK_QUERY_ANSWERED || hit->mark == MARK_DELETE_HAS_READ)
        decisions_note_query(decisions, hit->key);
    if (hit->mark == MARK_REPLICA_ANSWERS)
        decisions_check_replica(decisions, &decision, hit->other, step->was_doubted);
    else if (hit->mark == MARK_REPLICA_LISTS)
        decisions_check_list(decisions, &decision, hit->partition, hit->value, step->was_doubted);
    else if (step->has_new_map)
        return;
    else if (hit->mark == MARK_READ_ANSWERED)
        decisions_check_read(decisions, &decision, (uint8_t)hit->other, (uint8_t)(hit->other >> 8),
                             hit->value);
    else if (hit->mark == MARK_QUERY_ANSWERED)
        decisions_check_query(decisions, &decision, (uint8_t)hit->other);
    else if (hit->mark == MARK_DELETE_HAS_READ)
        decisions_check_delete_read(decisions, &decision);
    else if (hit->mark == MARK_UPDATE_HAS_READ)
        decisions_check_update_read(decisions, &decision, hit->value);
    else if (hit->mark == MARK_UPDATE_ACKNOWLEDGED)
        decisions_check_update_write(decisions, &decision, hit->value);
    else if (hit->mark == MARK_PAGE_LISTED)
        decisions_check_page(decisions, &decision, hit->partition, (uint32_t)hit->other);
    else if (hit->mark == MARK_WRITE_MINTED)
        decisions_check_mint(decisions, &decision, (struct dot){hit->number, hit->other});
}

static void take_change(const struct step *step, const struct mark_hit *hit) {
    struct decisions *decisions = step->decisions;
    struct decider *decider = &decisions->nodes[step->node];
    if (hit->mark == MARK_STARTED_EMPTY || hit->mark == MARK_STARTED_FROM_CHECKPOINT) {
        decider->lacks_floor = true;
        memset(decider->tap.floors, FLOOR_UNTOLD, sizeof decider->tap.floors);
    } else if (hit->mark == MARK_WRITE_FLOOR_KNOWN) {
        decisions_check_floor(decisions, step->node, step->map);
    } else if (hit->mark == MARK_PROGRESS_GOSSIPED && hit->other > decider->told_map) {
        decider->told_map = hit->other;
    } else if (hit->mark == MARK_PAXOS_PROPOSAL_MADE) {
        decisions_check_proposal(decisions, step->node, hit->key, hit->value, hit->other);
    } else if (hit->mark == MARK_PAXOS_ACCEPT_SENT) {
        decisions_check_promises(decisions, step->node, hit->number, hit->other, hit->value);
    } else if (hit->mark == MARK_PAXOS_MAP_CHOSEN) {
        decisions_check_choice(decisions, step->node, hit->number, hit->value);
    } else if (hit->mark == MARK_CHANGE_CONFIRMED) {
        decisions_check_confirmation(decisions, step->node);
    } else if (hit->mark == MARK_SESSION_BEGUN) {
        decisions_note_session(decisions, step->node, hit->number);
    } else if (hit->mark == MARK_SESSION_COMPLETE && !step->has_new_map) {
        decisions_check_session(decisions, step->node, hit->number, hit->value, step->map);
    }
}

static bool doubts_partitions(const struct mark_log *log) {
    bool doubts = false;
    for (uint32_t i = 0; i < log->count; i++)
        doubts |= log->items[i].mark == MARK_PARTITION_OUT_OF_SYNC;
    return doubts;
}

static void take_step(struct run *run, uint32_t host, const struct mark_log *log) {
    const struct node *node = run->nodes[host].node;
    struct decider *decider = &run->decisions->nodes[host];
    uint64_t version = node_map_version(node);
    struct step step = {.decisions = run->decisions,
                        .node = host,
                        .map = version > 1 ? agreement_map(node_agreement(node)) : NULL,
                        .has_new_map = version != decider->map};
    step.was_doubted = step.has_new_map || doubts_partitions(log);
    decider->map = version;
    for (uint32_t i = 0; i < log->count; i++) {
        take_answer(&step, &log->items[i]);
        take_change(&step, &log->items[i]);
        if (run->history->truth.consensus != NULL)
            ballots_take(&run->decisions->ballots, run->decisions->claims, host, &log->items[i],
                         step.has_new_map);
    }
    if (step.has_new_map && run->history->truth.consensus != NULL)
        ballots_follow_map(&run->decisions->ballots, run->decisions->claims, host);
    if (step.has_new_map && step.map != NULL)
        decisions_check_adoption(run->decisions, host, step.map);
}

void run_check_decisions(struct run *run, const struct watched_step *step) {
    if (run_following_claims(run) != NULL)
        take_step(run, step->host, &run->mark_log);
    for (size_t i = 0; i < step->effects->count; i++) {
        if (step->effects->items[i].kind == EFFECT_CLOSE)
            close_link(run, step->host, step->effects->items[i].link);
    }
}
