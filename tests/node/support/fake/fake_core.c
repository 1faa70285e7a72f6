#include "tests/node/support/fake/fake_core_parts.h"

#include "engine/base/hash.h"
#include "engine/cluster/peer_message.h"
#include "engine/data/slot.h"
#include "engine/node/client/failover/sentinel.h"
#include "engine/node/client/metrics/metric_values.h"
#include "engine/node/client/session/session.h"
#include "engine/node/client/session/session_node.h"
#include "engine/node/coordinator/quorum/reach.h"
#include "engine/node/core/placement.h"
#include "engine/node/listing/key_page.h"
#include "engine/node/peers/clock_skew.h"
#include "engine/node/peers/lone_clock.h"
#include "engine/node/peers/member_health.h"
#include "engine/node/peers/settings_drift.h"
#include "engine/node/repair/acceptance.h"
#include "engine/node/repair/filling.h"
#include "engine/node/repair/healing.h"
#include "engine/node/repair/losses.h"
#include "engine/node/replica/gc/horizon_progress.h"
#include "engine/node/replica/loss/loss.h"
#include "engine/node/replica/loss/set_aside.h"
#include "engine/node/replica/readiness.h"
#include "engine/node/replica/scrub/scrub.h"
#include "engine/node/shape/address_book.h"
#include "engine/node/shape/auto_commit.h"
#include "engine/node/shape/moves.h"

#include <stdio.h>
#include <stdlib.h>

/* --- life ------------------------------------------------------------------------------------- */

static void make_members(struct node *node, uint32_t count) {
    uint64_t ids[FAKE_MEMBERS_MAX];
    for (uint32_t i = 0; i < count; i++) {
        (void)snprintf(node->names[i], sizeof node->names[i], "n%u", i + 1);
        (void)snprintf(node->addresses[i], sizeof node->addresses[i], "10.0.0.%u:7000", i + 1);
    }
    /* In the order of their ids, as the ring wants them. */
    for (uint32_t i = 0; i < count; i++) {
        struct bytes name = bytes_of_text(node->names[i]);
        uint64_t id = hash64(name);
        uint32_t place = i;
        for (; place > 0 && ids[place - 1] > id; place--) {
            ids[place] = ids[place - 1];
            node->members[place] = node->members[place - 1];
        }
        ids[place] = id;
        node->members[place] = (struct member_config){
            .name = name, .client_address = bytes_of_text(node->addresses[i]), .weight = 1};
    }
    struct ring_member ring_members[FAKE_MEMBERS_MAX];
    for (uint32_t i = 0; i < count; i++)
        ring_members[i] = (struct ring_member){.id = ids[i], .weight = 1, .host = ids[i]};
    ring_build(&node->ring, ring_members, count, 64, 64, 3);
    node->membership = membership_create(&(struct membership_options){
        .member_count = count,
        .member_ids = ids,
        .self = node_self(node),
        .gossip_interval = duration_of_seconds(1),
        .suspect_after_min = duration_of_seconds(2),
        .dead_after = duration_of_seconds(10),
        .seed = 1,
    });
}

static uint64_t or_usual(uint64_t given, uint64_t usual) {
    return given != 0 ? given : usual;
}

struct node *fake_core_create(const struct fake_options *options) {
    struct node *node = calloc(1, sizeof *node);
    CHECK(node != NULL);
    uint32_t members = (uint32_t)or_usual(options->member_count, 1);
    CHECK(members <= FAKE_MEMBERS_MAX);
    node->keyspace = (struct keyspace_config){
        .n = 3, .r = 2, .w = 2, .sloppy = true, .siblings = options->siblings};
    node->lone = node->keyspace;
    node->lone.n = node->lone.r = node->lone.w = 1;
    node->lone.siblings = KEYSPACE_WINNER;
    node->config = (struct node_config){
        .name = bytes_of_text("n1"),
        .password = bytes_of_text(options->password == NULL ? "" : options->password),
        .member_count = members,
        .keyspaces = &node->keyspace,
        .keyspace_count = 1,
        .partition_count = 64,
        .databases = 1,
        .key_bytes_max = or_usual(options->key_bytes_max, 4096),
        .value_bytes_max = or_usual(options->value_bytes_max, 1 << 20),
        .clients_max = FAKE_LINKS_MAX,
        .requests_max = 1000,
        .runs_scripts = options->runs_scripts,
        .script_steps_max = 100000,
        .pipeline_max = (uint32_t)or_usual(options->pipeline_max, 32),
        .client_output_bytes_max = or_usual(options->client_output_bytes_max, 1 << 20),
        .slowlog_after = duration_of_seconds(1),
        .slowlog_max = 4,
        .client_patience = duration_of_seconds(30),
        .store = store_config_default(),
    };
    users_init(&node->users, &node->config);
    node->config.store.tally_count = STORE_TALLIES_PER_PAGE;
    node->store = store_create(&node->config.store);
    make_members(node, members);
    fake_core_set_time(node, 100, 1700000000123);
    node->started_at = node->now;
    budget_init(&node->budget, or_usual(options->memory_bytes_max, (uint64_t)256 << 20));
    return node;
}

void fake_core_destroy(struct node *node) {
    for (uint64_t i = 1; i < FAKE_LINKS_MAX; i++)
        fake_core_disconnect(node, i);
    while (node->waiting_count > 0)
        fake_core_finish(node, 0);
    for (uint32_t i = 0; i < node->entry_count; i++) {
        buffer_deinit(&node->entries[i].key);
        buffer_deinit(&node->entries[i].object);
    }
    free(node->entries);
    free(node->waiting);
    users_deinit(&node->users);
    ring_deinit(&node->ring);
    membership_destroy(node->membership);
    store_destroy(node->store);
    budget_deinit(&node->budget);
    command_stats_deinit(&node->stats);
    script_cache_deinit(&node->scripts);
    key_runner_deinit(&node->runner);
    free(node);
}

struct session *fake_core_connect(struct node *node, uint64_t link) {
    CHECK(link > 0 && link < FAKE_LINKS_MAX && node->links[link].session == NULL);
    node->links[link].session =
        session_create(node, (struct link_id){link}, bytes_of_text("10.9.9.9:1234"));
    return node->links[link].session;
}

void fake_core_disconnect(struct node *node, uint64_t link) {
    if (node->links[link].session != NULL)
        session_destroy(node->links[link].session);
    buffer_deinit(&node->links[link].output);
    buffer_deinit(&node->links[link].taken);
    node->links[link] = (struct fake_link){0};
}

struct bytes fake_core_output(struct node *node, uint64_t link) {
    struct fake_link *from = &node->links[link];
    struct buffer empty = from->taken;
    from->taken = from->output;
    from->output = empty;
    buffer_clear(&from->output);
    return buffer_bytes(&from->taken);
}

bool fake_core_is_closed(const struct node *node, uint64_t link) {
    return node->links[link].closed;
}

void fake_core_set_time(struct node *node, uint64_t seconds, uint64_t wall_milliseconds) {
    node->now.nanoseconds = seconds * 1000000000;
    node->wall.milliseconds = wall_milliseconds;
}

/* --- what the node lends its sessions --------------------------------------------------------- */

struct buffer *node_output(struct node *node, struct link_id link) {
    return node->links[link.value].closed ? NULL : &node->links[link.value].output;
}

void node_close_link(struct node *node, struct link_id link, enum close_reason reason) {
    (void)reason;
    node->links[link.value].closed = true;
}

struct master_share *node_master_share(struct node *node) {
    return &node->master_share;
}

struct command_stats *node_command_stats(struct node *node) {
    return &node->stats;
}

const struct host_report *node_host_report(const struct node *node) {
    (void)node;
    return NULL;
}

struct budget *node_budget(struct node *node) {
    return &node->budget;
}

bool node_admits_all(const struct node *node) {
    (void)node;
    return false;
}

void node_note_impatience(struct node *node, const struct admission_place *place) {
    (void)node, (void)place;
}

enum turn node_ask_turn(struct node *node, struct admission_place *place,
                        const struct admission_wish *wish, struct busy_cause *cause) {
    (void)node, (void)place, (void)wish, (void)cause;
    return TURN_NOW;
}

void node_give_up_turn(struct node *node, struct admission_place *place) {
    (void)node, (void)place;
}

void node_drop_link(struct node *node, struct link_id link, enum close_reason reason) {
    node_close_link(node, link, reason);
}

uint64_t node_count_closed(const struct node *node, enum close_reason reason) {
    (void)node, (void)reason;
    return 0;
}

void node_set_session_timer(struct node *node, struct link_id link, struct instant due) {
    (void)node, (void)link, (void)due;
}

void node_ask_slice(struct node *node, struct link_id link) {
    (void)node, (void)link;
}

bool node_outwaits_store(const struct node *node) {
    (void)node;
    return false;
}

size_t node_prefetch_requests(struct node *node, uint8_t database, struct bytes input) {
    (void)node;
    (void)database;
    return input.size;
}

uint64_t node_request_milliseconds(const struct node *node) {
    (void)node;
    return 1000;
}

void node_count_sharers(struct node *node, uint32_t writes, uint32_t reads) {
    (void)node;
    (void)writes;
    (void)reads;
}

void node_count_memory_refusal(struct node *node) {
    (void)node;
}

void node_tell_of_long_pipeline(struct node *node, struct bytes remote, const char *setting) {
    (void)node, (void)remote, (void)setting;
}

bool node_client_is_within_limit(struct node *node, struct link_id link) {
    (void)node, (void)link;
    return true;
}

void node_make_room_for_operator(struct node *node) {
    (void)node;
}

void node_count_refused_client(struct node *node) {
    (void)node;
}

void node_client_is_known(struct node *node, struct link_id link, bool is_known) {
    (void)node;
    (void)link;
    (void)is_known;
}

const struct users *node_users(const struct node *node) {
    return &node->users;
}

bool node_delays_login(struct node *node, struct link_id link) {
    (void)node, (void)link;
    return false;
}

void node_login_failed(struct node *node, struct bytes remote, struct bytes name) {
    (void)node, (void)remote, (void)name;
}

void node_log_administration(struct node *node, const struct administration *command) {
    (void)node, (void)command;
}

void node_log_lack(struct node *node, const struct lack *lack) {
    (void)node, (void)lack;
}

uint32_t sentinel_master(struct session *session, struct bytes name) {
    (void)name;
    return node_self(session->node);
}

uint32_t sentinel_role(struct session *session) {
    return node_self(session->node);
}

bool sentinel_delays_answer(struct session *session) {
    (void)session;
    return false;
}

bool node_is_cut_off(struct node *node) {
    (void)node;
    return false;
}

bool node_refuses_key(struct node *node, struct bytes key, bool writes) {
    (void)node, (void)key, (void)writes;
    return false;
}

bool member_health_is_minority(const struct node *node) {
    (void)node;
    return false;
}

enum health member_health(const struct node *node, uint32_t member) {
    (void)node, (void)member;
    return HEALTH_SOUND;
}

enum health member_health_when_cut_off(const struct node *node, uint32_t member, bool answers) {
    (void)answers;
    return member_health(node, member);
}

bool sentinel_is_up(const struct node *node, uint32_t member) {
    return member == node_self(node);
}

void node_look_for_stuck_clients(struct node *node) {
    (void)node;
}

void node_tell_of_web_page(struct node *node, struct bytes remote) {
    (void)remote;
    node->web_pages++;
}

uint64_t node_listed_keys(const struct node *node) {
    return node->entry_count;
}

uint32_t fake_core_web_pages(const struct node *node) {
    return node->web_pages;
}

const struct node_config *node_configuration(const struct node *node) {
    return &node->config;
}

struct instant node_now(const struct node *node) {
    return node->now;
}

const struct seals *node_seals(const struct node *node) {
    static const struct seals SEALS = {.known = {{{1, 2}}}, .count = 1};
    (void)node;
    return &SEALS;
}

struct script_cache *node_scripts(struct node *node) {
    return &node->scripts;
}

struct key_runner *node_runner(struct node *node) {
    node->runner.terms = (struct runner_terms){.runs_scripts = node->config.runs_scripts,
                                               .value_bytes_max = node->config.value_bytes_max,
                                               .script_steps_max = node->config.script_steps_max,
                                               .now = node->now,
                                               .wall = node->wall};
    return &node->runner;
}

struct wall_time node_wall(const struct node *node) {
    return node->wall;
}

struct instant node_started_at(const struct node *node) {
    return node->started_at;
}

struct session *node_next_session(const struct node *node, struct link_id *link) {
    while (++link->value < FAKE_LINKS_MAX) {
        if (node->links[link->value].session != NULL)
            return node->links[link->value].session;
    }
    return NULL;
}

void node_reach(struct node *node, struct node_reach *reach) {
    (void)node;
    *reach = (struct node_reach){.slots_whole = SLOT_COUNT};
}

bool node_is_ready(struct node *node, struct buffer *why_not) {
    (void)node, (void)why_not;
    return true;
}

enum node_phase node_phase(const struct node *node) {
    (void)node;
    return NODE_SERVING;
}

const struct ring *node_ring(const struct node *node) {
    return &node->ring;
}

const struct ring *node_ring_of(const struct node *node, struct bytes key) {
    (void)key;
    return &node->ring;
}

const struct store *node_store(const struct node *node) {
    return node->store;
}

const struct membership *node_membership(const struct node *node) {
    return node->membership;
}

const struct member_config *node_member(const struct node *node, uint32_t index) {
    CHECK(index < node->config.member_count);
    return &node->members[index];
}

bool members_next(const struct node *node, uint32_t *member) {
    return *member < node->config.member_count;
}

uint32_t members_at(const struct node *node, uint32_t place) {
    (void)node;
    return place;
}

uint32_t members_count(const struct node *node) {
    return node->config.member_count;
}

void address_book_correct(struct node *node, uint32_t member, struct addresses wanted) {
    (void)node, (void)member, (void)wanted;
}

uint32_t node_self(const struct node *node) {
    for (uint32_t i = 0; i < node->config.member_count; i++) {
        if (bytes_equal(node->members[i].name, node->config.name))
            return i;
    }
    CHECK_UNREACHABLE("the node is a member");
}

const struct keyspace_config *node_keyspace_of(const struct node *node, struct bytes key) {
    return bytes_start_with(key, bytes_of_text("lone:")) ? &node->lone : &node->keyspace;
}

const struct keyspace_config *node_keyspace_at(const struct node *node, struct key_scope scope) {
    return node_keyspace_of(node, scope.prefix);
}

const struct keyspace_config *node_weaker_keyspace_of(const struct node *node, struct bytes key) {
    return node_keyspace_of(node, key);
}

struct placement placement_of(const struct node *node, struct bytes key) {
    static struct keyspace keyspace = {.key_class = 2};
    static const uint16_t LIST[] = {0};
    keyspace.config = *node_keyspace_of(node, key);
    return (struct placement){&keyspace, LIST, .list_size = 1, .n = 1, .was = 1, .will = 1};
}

bool node_copy(const struct node *node, uint16_t partition, uint32_t key_class,
               struct node_copy *copy) {
    (void)node;
    *copy = (struct node_copy){.is_held = true, .is_counted = partition != 1, .digest = 0xabc};
    return key_class == 2;
}

struct node_neighbour node_neighbour(struct node *node, uint32_t member) {
    return (struct node_neighbour){.is_reached = member == node_self(node), .hints = member};
}

void node_figures(const struct node *node, struct node_figures *figures) {
    *figures = (struct node_figures){.reads = node->operations, .clients = 1, .actor = FAKE_ACTOR};
}

struct filling_progress filling_progress(const struct node *node) {
    (void)node;
    return (struct filling_progress){0};
}

bool clock_skew_offset(struct node *node, uint32_t member, int64_t *milliseconds) {
    (void)node, (void)member, (void)milliseconds;
    return false;
}

void lone_clock_explain(struct node *node, struct buffer *to) {
    (void)node, (void)to;
}

void clock_skew_explain(struct node *node, struct buffer *to) {
    (void)node;
    (void)to;
}

void settings_drift_meet_joiner(struct node *node, struct bytes name, struct bytes list,
                                struct buffer *lines) {
    (void)node, (void)name, (void)list, (void)lines;
}

/* NOLINTNEXTLINE(readability-non-const-parameter): the engine's declaration. */
bool settings_drift_next(const struct node *node, uint32_t member, size_t *position,
                         struct bytes *name) {
    (void)node, (void)member, (void)position, (void)name;
    return false;
}

void settings_drift_append_names(const struct node *node, struct buffer *to) {
    (void)node, (void)to;
}

void settings_drift_explain(const struct node *node, struct buffer *lines) {
    (void)node, (void)lines;
}

uint32_t node_cluster_version(const struct node *node) {
    (void)node;
    return PEER_PROTOCOL_VERSION;
}

uint64_t node_map_version(const struct node *node) {
    (void)node;
    return 0;
}

void acceptance_describe(const struct node *node, struct buffer *to) {
    (void)node, (void)to;
}

enum accept_answer losses_accept(struct node *node, struct bytes description, uint32_t keyspaces) {
    (void)node, (void)description, (void)keyspaces;
    return ACCEPT_COVERS_ALL;
}

enum store_status set_aside_get(struct node *node, uint64_t number, struct bytes *entry) {
    (void)node, (void)number, (void)entry;
    return STORE_ABSENT;
}

void set_aside_drop(struct node *node, struct bytes patterns) {
    (void)node, (void)patterns;
}

struct keyspace_losses loss_of_member(const struct node *node, uint32_t member,
                                      uint16_t partition) {
    (void)node, (void)member, (void)partition;
    return (struct keyspace_losses){0};
}

bool loss_covers_key(const struct node *node, const struct placement *place, struct bytes key) {
    (void)node, (void)place, (void)key;
    return false;
}

void scrub_all(struct node *node) {
    (void)node;
}

bool only_copy_blocks_move(const struct node *node) {
    (void)node;
    return false;
}

void readiness_explain(struct node *node, struct buffer *to) {
    (void)node;
    (void)to;
}

bool node_awaits_mark(const struct node *node) {
    (void)node;
    return false;
}

bool first_placement_is_lost(const struct node *node) {
    (void)node;
    return false;
}

bool node_knows_seals(const struct node *node) {
    (void)node;
    return true;
}

void readiness_explain_duty(struct node *node, enum trust_duty duty, struct buffer *to) {
    (void)duty;
    readiness_explain(node, to);
}

void readiness_explain_need(struct node *node, uint32_t member, struct buffer *to) {
    (void)member;
    readiness_explain(node, to);
}

bool auto_commit_hear_joiner(struct node *node, struct bytes name) {
    (void)node, (void)name;
    return false;
}

void auto_commit_explain(struct node *node, struct buffer *to) {
    (void)node, (void)to;
}

void moves_explain(const struct node *node, struct buffer *to) {
    (void)node;
    (void)to;
}

/* The real ones read the scheduler, which this node does not have. */
void metric_write_backlogs(struct metric_writer *out, struct metric_sources *from) {
    (void)from;
    metric_number(out, 0);
}

void metric_write_background_work(struct metric_writer *out, struct metric_sources *from) {
    (void)from;
    metric_number(out, 0);
}

void metric_write_largest_backlog(struct metric_writer *out, struct metric_sources *from) {
    (void)from;
    metric_number(out, 0);
}

void metric_write_bulk_rate(struct metric_writer *out, struct metric_sources *from) {
    (void)from;
    metric_number(out, 0);
}

void metric_write_writes_delayed(struct metric_writer *out, struct metric_sources *from) {
    (void)from;
    metric_number(out, 0);
}

void metric_write_values_shed(struct metric_writer *out, struct metric_sources *from) {
    (void)from;
    metric_number(out, 0);
}

uint64_t expiry_removed(const struct node *node) {
    (void)node;
    return 0;
}

uint64_t expiry_lag_milliseconds(const struct node *node) {
    (void)node;
    return 0;
}

void expiry_explain(struct node *node, struct buffer *to) {
    (void)node;
    (void)to;
}

void horizon_explain(struct node *node, struct buffer *to) {
    (void)node;
    (void)to;
}
