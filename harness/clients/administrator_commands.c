/* The program of an administrator's host. It picks a node, reads the map there, chooses the command
 * that an operator would type, and runs that command's own procedure. */
#include "harness/clients/administrator_internal.h"

#include "engine/base/hash.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/peer_message.h"
#include "harness/clients/simulated_connection.h"
#include "server/procedures/change/change_force.h"
#include "server/procedures/upgrade_run.h"
#include "sim/world_traffic.h"

enum { AGAIN_MILLISECONDS = 100, REPEAT_MILLISECONDS = 500 };

/* What one command line says, and the map that its command has read. */
struct command {
    struct change_options options;
    struct word_list words; /* names of nodes, settings of a keyspace, or addresses */
    char address[CLIENT_ADDRESS_SIZE];
};

static char *keep_text(struct command *command, const char *format, const char *text) {
    char word[CLIENT_ADDRESS_SIZE];
    (void)snprintf(word, sizeof word, format, text);
    return word_list_add(&command->words, bytes_of_text(word));
}

static const char *if_given(const char *text) {
    return text[0] != 0 ? text : NULL;
}

/* --- orders ----------------------------------------------------------------------------------- */

static void spell_newcomer(struct command *command, const struct scenario_node *node) {
    struct change_request *request = &command->options.request;
    request->peers = keep_text(command, "%s:8000", node->name);
    request->clients = keep_text(command, "%s:7000", node->name);
    request->host = if_given(node->host);
    request->rack = if_given(node->rack);
    request->datacentre = if_given(node->datacentre);
    request->weight = node->weight;
}

static void spell(const struct administrator *administrator, const struct order *order,
                  struct command *command) {
    const struct scenario_node *nodes = administrator->scenario->cluster.nodes;
    struct change_request *request = &command->options.request;
    *request = (struct change_request){.kind = order->kind, .name = nodes[order->node].name};
    command->options.now = !order->only_plans;
    if (order->kind == MAP_ADD || order->kind == MAP_REPLACE)
        spell_newcomer(command, &nodes[order->node]);
    if (order->kind == MAP_REPLACE) {
        request->name = nodes[order->replaced].name;
        request->newcomer = nodes[order->node].name;
    } else if (order->kind == MAP_WEIGHT) {
        request->weight = order->weight;
    } else if (order->kind == MAP_PLACE) {
        request->rack = order->rack;
    } else if (order->kind == MAP_KEYSPACE) {
        administrator_spell_keyspace(administrator, order, command->options.client.map,
                                     &command->words);
        request->name = command->words.items[0];
        request->settings = command->words.items + 1;
        request->setting_count = (int)command->words.count - 1;
    }
}

/* A member can go down, or back to the old program, just after the command has looked. The nodes
 * must then refuse by themselves, so this proposes once what the command has held back. */
static void propose_all_the_same(struct tool *tool, struct upgrade *upgrade) {
    VOID_STEPS(struct cluster_map * next; struct buffer problem;) {
        my->next = cluster_map_upgrade(upgrade->client.map, PEER_PROTOCOL_VERSION,
                                       upgrade->kept->names, upgrade->kept->count, &my->problem);
        if (my->next != NULL)
            AWAIT(freeReplyObject(tool_ask(tool, &upgrade->client.node, "DMAP PROPOSE %b",
                                           cluster_map_bytes(my->next).data,
                                           cluster_map_bytes(my->next).size)));
    }
    cluster_map_destroy(my->next);
    buffer_deinit(&my->problem);
}

/* `dunlin cluster upgrade`. While the members are not ready, the order waits for its next try. A
 * node's refusal ends it, because the command has repeated its proposal for long by then. */
static void raise_version(struct tool *tool, struct administrator *administrator,
                          struct command *command) {
    VOID_STEPS(struct upgrade upgrade; struct kept_keyspaces kept;) {
        my->kept.count = scenario_name_caches(administrator->scenario, my->kept.names);
        my->upgrade = (struct upgrade){.client = command->options.client, .kept = &my->kept};
        command->options.client = (struct change_client){0};
        administrator->map = (const struct cluster_map *const *)&my->upgrade.client.map;
        AWAIT(upgrade_run(tool, &my->upgrade, &command->options.common, false));
        if (my->upgrade.outcome == UPGRADE_NOT_READY || my->upgrade.outcome == UPGRADE_NEWEST)
            AWAIT(propose_all_the_same(tool, &my->upgrade));
    }
    if (my->upgrade.outcome == UPGRADE_FAILED)
        (void)tool_say(tool, "%s", my->upgrade.client.node.problem.sentence);
    bool is_refused =
        my->upgrade.outcome == UPGRADE_FAILED && client_is_refused(&my->upgrade.client.node, "ERR");
    if ((my->upgrade.outcome == UPGRADE_RAISED || is_refused) && !tool->is_killed)
        administrator_note_done(administrator, my->upgrade.client.map);
    upgrade_deinit(&my->upgrade);
}

/* A plan that has become impossible, or gives up a node that is back, would stand in the way for
 * ever. */
static bool must_cancel(const struct administrator *administrator, const struct cluster_map *map) {
    const struct scenario_cluster *cluster = &administrator->scenario->cluster;
    const struct map_contents *now = cluster_map_contents(map);
    struct buffer problem = {0};
    struct cluster_map *next = cluster_map_commit(map, &problem);
    bool must = next == NULL && cluster_map_may_commit(map);
    for (uint32_t i = 0; i < now->staged_count; i++) {
        for (uint32_t node = 0; now->staged[i].kind == MAP_GIVE_UP && node < cluster->node_count;
             node++)
            must |= bytes_equal(now->staged[i].name, bytes_of_text(cluster->nodes[node].name)) &&
                    !roll_has_lost(administrator->roll, node);
    }
    cluster_map_destroy(next);
    buffer_deinit(&problem);
    return must;
}

/* The command refuses a second keyspace of one name, and with `checks_strict: false` a scenario
 * asks for strict keyspaces that only release 0.9 has planned. The map allows both. */
static bool refuses_keyspace(const struct order *order, const struct cluster_map *map) {
    const struct keyspace_config *wish = &order->cluster->keyspaces[order->keyspace];
    struct setting_problem problem = {0};
    bool refuses = !keyspace_strict_is_sound(wish, &problem);
    buffer_deinit(&problem.why);
    uint32_t count;
    const struct keyspace_config *all = map_target_keyspaces(cluster_map_contents(map), &count);
    for (uint32_t i = 0; i < count; i++)
        refuses |= bytes_equal(all[i].name, wish->name) && keyspace_compare(&all[i], wish) != 0;
    return refuses;
}

/* No command plans such a keyspace, or a change that changes nothing. But a cluster may come to
 * commit one, so the order is planned as it stands, and then committed as any other. */
static bool has_no_command(const struct administrator *administrator, const struct order *order,
                           const struct cluster_map *map) {
    return (order->kind == MAP_KEYSPACE && refuses_keyspace(order, map)) ||
           (!order->was_typed && administrator_order_is_in_force(administrator, map));
}

static int plan_and_commit(struct tool *tool, const struct administrator *administrator,
                           struct change_options *options) {
    bool is_planned;
    int code = EXIT_FAILURE;
    STEPS() {
        AWAIT(is_planned = change_client_edit(tool, &options->client, administrator_stage_order,
                                              administrator));
        if (is_planned)
            AWAIT(code = change_run_commit(tool, options));
        else
            (void)tool_say(tool, "%s", options->client.node.problem.sentence);
    }
    return code;
}

/* First comes the plan that another administrator has left, or a command that broke off. */
static void carry_out(struct tool *tool, struct administrator *administrator,
                      struct command *command) {
    struct change_options *options = &command->options;
    int code;
    VOID_STEPS() {
        const struct order *order;
        order = administrator_next_order(administrator, options->client.map);
        if (order == NULL)
            return;
        if (order->upgrade_tries > 0) {
            AWAIT(raise_version(tool, administrator, command));
            return;
        }
        if (cluster_map_contents(options->client.map)->staged_count > 0 && !order->only_plans) {
            if (must_cancel(administrator, options->client.map))
                AWAIT(change_run_cancel(tool, options));
            else
                AWAIT(change_run_commit(tool, options));
            return;
        }
        if (has_no_command(administrator, order, options->client.map)) {
            AWAIT(code = plan_and_commit(tool, administrator, options));
        } else {
            spell(administrator, order, command);
            administrator->orders.items[administrator->done].was_typed = true;
            AWAIT(code = change_run_stage(tool, options));
        }
    }
    if (code == 0 && !tool->is_killed)
        administrator_note_done(administrator, options->client.map);
}

/* --- what comes before the orders ------------------------------------------------------------- */

/* `dunlin cluster give-up [NAME ...] --force --accept-loss` */
static void force(struct tool *tool, struct administrator *administrator, struct command *command) {
    const struct scenario_cluster *cluster = &administrator->scenario->cluster;
    struct change_options *options = &command->options;
    struct roll *roll = administrator->roll;
    VOID_STEPS() {
        roll_prepare_force(roll, options->client.map);
        for (uint32_t i = 0; i < cluster->node_count; i++) {
            struct bytes name = bytes_of_text(cluster->nodes[i].name);
            if (roll_is_forced_out(roll, i) &&
                cluster_map_find(options->client.map, hash64(name)) != MAP_MEMBER_NONE)
                word_list_add(&command->words, name);
        }
        if (roll_awaits_force(roll))
            options->heir = if_given(cluster->nodes[roll_heir(roll)].datacentre);
        AWAIT(change_force(tool, options, command->words.items, (int)command->words.count));
    }
    if (!tool->is_killed)
        roll_note_force_refusal(roll, simulated_tool_complaint(administrator->tool));
}

static bool wants_to_repeat(const struct administrator *administrator) {
    return instant_reached(administrator->now, administrator->repeat_at) &&
           administrator->view.has_lost_patience(administrator->view.context);
}

/* A plan that is under way gives dead leaving nodes up by its own commit. */
static void repeat_removal(struct tool *tool, struct administrator *administrator,
                           struct command *command) {
    VOID_STEPS() {
        administrator->repeat_at =
            instant_after(administrator->now, duration_of_milliseconds(REPEAT_MILLISECONDS));
        if (cluster_map_contents(command->options.client.map)->staged_count == 0)
            AWAIT(change_run_commit(tool, &command->options));
    }
}

static void run_command(struct tool *tool, void *context, uint32_t) {
    struct administrator *administrator = context;
    bool has_map;
    VOID_STEPS(struct command command;) {
        struct change_options *options;
        options = &my->command.options;
        tool_options_for(administrator->scenario, administrator->asked, my->command.address,
                         &options->common);
        options->client.access = &options->common.access;
        options->accepts_loss = true;
        if (administrator->scenario->cluster.has_patient_operator)
            options->verdict_time = duration_of_seconds(CHANGE_VERDICT_SECONDS);
        administrator->map = (const struct cluster_map *const *)&options->client.map;
        AWAIT(has_map = change_client_read(tool, &my->command.options.client));
        if (!has_map || tool->is_killed)
            (void)tool_say(tool, "%s", my->command.options.client.node.problem.sentence);
        else if (roll_is_stuck(administrator->roll))
            AWAIT(force(tool, administrator, &my->command));
        else if (wants_to_repeat(administrator))
            AWAIT(repeat_removal(tool, administrator, &my->command));
        else
            AWAIT(carry_out(tool, administrator, &my->command));
    }
    change_client_close(&my->command.options.client);
    word_list_deinit(&my->command.words);
}

/* --- the program ------------------------------------------------------------------------------ */

/* The oracles learn of a proposal from the link, and not from the procedure. */
void administrator_hear_exchange(void *context, const struct tool_exchange *exchange) {
    struct administrator *administrator = context;
    const struct administrator_view *view = &administrator->view;
    view->watch.hear(view->watch.context, exchange);
    if (exchange->has_ended || !tool_exchange_is(exchange, "DMAP", "PROPOSE"))
        return;
    struct buffer problem = {0};
    struct cluster_map *next = cluster_map_decode(exchange->words[2], &problem);
    CHECK(next != NULL);
    if (!roll_was_asked_for(administrator->roll, next))
        view->note_proposal(view->context, exchange->node, *administrator->map, next);
    roll_note_asked_for(administrator->roll, next);
    cluster_map_destroy(next);
}

bool administrator_is_killed(void *context, bool is_of_job) {
    const struct tool_watch *watch = &((struct administrator *)context)->view.watch;
    return watch->kills(watch->context, is_of_job);
}

bool administrator_finds_serving(void *context, uint32_t node) {
    const struct tool_watch *watch = &((struct administrator *)context)->view.watch;
    return watch->serves(watch->context, node);
}

/* An operator knows which machines are off, and does not ask one of them. */
static void begin_command(struct administrator *administrator) {
    administrator_put_losses_first(administrator);
    if (administrator_is_done(administrator) && !roll_is_stuck(administrator->roll) &&
        !wants_to_repeat(administrator))
        return;
    uint32_t node = prng_below(&administrator->prng, administrator->scenario->cluster.node_count);
    if (!world_host_has_power(administrator->world, node))
        return;
    administrator->asked = node;
    simulated_tool_start(administrator->tool, &(struct tool_command){.job = run_command,
                                                                     .context = administrator,
                                                                     .is_beside_node = true,
                                                                     .node = node});
}

static void step(void *instance, const struct event *event, struct effects *effects) {
    struct administrator *administrator = instance;
    bool is_time = event->kind == EVENT_TIMEOUT || event->kind == EVENT_START;
    uint32_t done = administrator->done;
    effects_clear(effects);
    administrator->now = event->now;
    if (!simulated_tool_is_running(administrator->tool)) {
        if (!is_time || instant_before(event->now, administrator->due))
            return;
        begin_command(administrator);
    }
    bool has_command = simulated_tool_is_running(administrator->tool);
    simulated_tool_step(administrator->tool, event, effects);
    if (simulated_tool_is_running(administrator->tool))
        return;
    struct bytes complaint = simulated_tool_complaint(administrator->tool);
    if (has_command && administrator->done == done && complaint.size > 0)
        administrator_hear(administrator, false, complaint);
    administrator->due = instant_after(event->now, duration_of_milliseconds(AGAIN_MILLISECONDS));
}

static struct instant deadline(const void *instance) {
    const struct administrator *administrator = instance;
    return simulated_tool_is_running(administrator->tool)
               ? simulated_tool_deadline(administrator->tool)
               : administrator->due;
}

struct program administrator_program(struct administrator *administrator) {
    return lasting_program(administrator, step, deadline);
}
