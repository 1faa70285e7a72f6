/* Carries the administrators' orders out with `dunlin cluster`, one command at a time. A command
 * that fails is tried again through the next node. Each leaves its output in a file of its own. */
#include "harness/real/real_internal.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "harness/judge/truth/truth_notes.h"

#include <stdarg.h>
#include <stdio.h>

enum { TOOL_SECONDS_MAX = 60, LOST_KEYS_SECONDS = 3 };

/* --- subcommands ------------------------------------------------------------------------------ */

void command_add(struct command_line *command, const char *format, ...) {
    char word[PATH_MAX];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(word, sizeof word, format, arguments);
    va_end(arguments);
    struct bytes kept = arena_copy(&command->texts, bytes_of(word, strlen(word) + 1));
    *LIST_ADD(&command->words) = (const char *)kept.data;
}

void command_begin(struct command_line *command, const struct real *real, ...) {
    va_list words;
    *command = (struct command_line){0};
    command_add(command, "%s", real->settings.program);
    va_start(words, real);
    for (const char *word; (word = va_arg(words, const char *)) != NULL;)
        command_add(command, "%s", word);
    va_end(words);
}

void command_add_address(struct command_line *command, const struct real_node *node) {
    char address[ADDRESS_SIZE];
    real_address(node->clients, address);
    command_add(command, "--address=%s", address);
    if (node->real->tls != NULL)
        command_add(command, "--tls-authority=ca.pem");
}

static const char *const *prepare(struct real *real, struct real_tool *tool,
                                  struct command_line *command) {
    const char *const *words = command->words.items;
    (void)snprintf(tool->log, sizeof tool->log, "%04u-%s-%s.out", ++real->tools_started, words[1],
                   words[2]);
    *LIST_ADD(&command->words) = NULL;
    return command->words.items;
}

static void command_deinit(struct command_line *command) {
    arena_deinit(&command->texts);
    LIST_DEINIT(&command->words);
}

void tool_start(struct real *real, struct real_tool *tool, struct command_line *command) {
    const char *const *words = prepare(real, tool, command);
    tool->began = real_world_now(real).nanoseconds;
    tool->process = process_start(real->directory, tool->log, words);
    command_deinit(command);
}

bool tool_run(struct real *real, struct real_tool *tool, struct command_line *command) {
    const char *const *words = prepare(real, tool, command);
    bool has_succeeded = process_run(real->directory, tool->log, words);
    command_deinit(command);
    return has_succeeded;
}

bool tool_has_ended(struct real *real, struct real_tool *tool, bool *has_succeeded) {
    uint64_t now = real_world_now(real).nanoseconds;
    int status = -1;
    if (tool->process == 0 ||
        (!process_has_ended(&tool->process, &status) &&
         now - tool->began < duration_of_seconds(TOOL_SECONDS_MAX).nanoseconds))
        return false;
    process_kill(&tool->process);
    tool->ended = real_now(real).nanoseconds;
    *has_succeeded = status == 0;
    return true;
}

void tool_read_end(const struct real *real, const struct real_tool *tool, char said[SAID_SIZE]) {
    char path[PATH_MAX], line[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s", real->directory, tool->log);
    FILE *file = fopen(path, "re");
    said[0] = 0;
    if (file == NULL)
        return;
    while (fgets(line, sizeof line, file) != NULL)
        (void)snprintf(said, SAID_SIZE, "%.*s", (int)strcspn(line, "\n"), line);
    (void)fclose(file);
}

/* --- orders ----------------------------------------------------------------------------------- */

static void add_newcomer(struct command_line *command, const struct real *real, uint32_t index) {
    const struct scenario_node *node = &real->scenario->cluster.nodes[index];
    char address[ADDRESS_SIZE];
    command_add(command, "%s", node->name);
    real_address(real->nodes[index].proxy, address);
    command_add(command, "--peers=%s", address);
    real_address(real->nodes[index].clients, address);
    command_add(command, "--clients=%s", address);
    command_add(command, "--weight=%u", node->weight);
    const char *const places[][2] = {
        {"host", node->host}, {"rack", node->rack}, {"datacentre", node->datacentre}};
    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        if (places[i][1][0] != 0)
            command_add(command, "--%s=%s", places[i][0], places[i][1]);
    }
}

static void add_keyspace(struct command_line *command, const struct real *real,
                         const struct order *order) {
    struct word_list words = {0};
    administrator_spell_keyspace(real->admin.ordered_by, order, real->map, &words);
    for (uint32_t i = 0; i < words.count; i++)
        command_add(command, "%s", words.items[i]);
    word_list_deinit(&words);
}

static void spell(struct command_line *command, const struct real *real,
                  const struct order *order) {
    static const char *const VERBS[] = {[MAP_ADD] = "add",           [MAP_REMOVE] = "remove",
                                        [MAP_REPLACE] = "replace",   [MAP_WEIGHT] = "weight",
                                        [MAP_KEYSPACE] = "keyspace", [MAP_GIVE_UP] = "give-up",
                                        [MAP_PLACE] = "place"};
    command_begin(command, real, "cluster",
                  order->upgrade_tries > 0 ? "upgrade" : VERBS[order->kind], NULL);
    if (order->upgrade_tries > 0) {
        struct bytes caches[NODE_KEYSPACES_MAX];
        uint32_t count = scenario_name_caches(real->run->scenario, caches);
        for (uint32_t i = 0; i < count; i++)
            command_add(command, "--keep-dw=%.*s", (int)caches[i].size,
                        (const char *)caches[i].data);
        return;
    }
    if (order->kind == MAP_REPLACE)
        command_add(command, "%s", real->nodes[order->replaced].name);
    if (order->kind == MAP_ADD || order->kind == MAP_REPLACE)
        add_newcomer(command, real, order->node);
    else if (order->kind == MAP_KEYSPACE)
        add_keyspace(command, real, order);
    else
        command_add(command, "%s", real->nodes[order->node].name);
    if (order->kind == MAP_WEIGHT)
        command_add(command, "%u", order->weight);
    if (order->kind == MAP_GIVE_UP)
        command_add(command, "--accept-loss");
    if (order->kind == MAP_PLACE)
        command_add(command, "--rack=%s", order->rack);
    command_add(command, "--now");
}

/* Whether most of those who decide on the next map have lost their disks since the last one. */
static bool map_is_stuck(const struct real *real) {
    const struct map_contents *map = cluster_map_contents(real->map);
    uint16_t voters[MAP_VOTERS_MAX];
    uint32_t count = cluster_map_voters(real->map, voters), lost = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct map_member *voter = &map->members[voters[i]];
        const struct node_report *report =
            &real->nodes[truth_node_of(real->run->history, voter->id)].report;
        lost += report->serves && report->life != voter->life;
    }
    return map->version > 1 && lost * 2 > count &&
           real_world_now(real).nanoseconds > real->run->workload_end.nanoseconds;
}

/* Gives up the members that `force_out` has destroyed. */
static void spell_force_out(struct command_line *command, const struct real *real) {
    const struct roll *roll = real->run->roll;
    const char *heir = real->scenario->cluster.nodes[roll_heir(roll)].datacentre;
    command_begin(command, real, "cluster", "give-up", "--force", "--accept-loss", NULL);
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++) {
        if (roll_is_forced_out(roll, i) &&
            cluster_map_find(real->map, truth_id_of(real->run->history, i)) != MAP_MEMBER_NONE)
            command_add(command, "%s", real->nodes[i].name);
    }
    if (heir[0] != 0)
        command_add(command, "--move-to=%s", heir);
}

/* False when there is nothing to do now. A plan is left by a command that broke off. */
static bool choose_command(struct real *real, struct command_line *command) {
    struct real_operator *admin = &real->admin;
    struct administrator *administrator = real->run->administrators[admin->turn % ADMINISTRATORS];
    admin->ordered_by = NULL;
    if (roll_awaits_force(real->run->roll)) {
        roll_keep_enough_hosts(real->run->roll, real->map);
        spell_force_out(command, real);
        return true;
    }
    if (map_is_stuck(real)) {
        command_begin(command, real, "cluster", "give-up", "--force", NULL);
        return true;
    }
    const struct order *order = administrator_next_order(administrator, real->map);
    if (order == NULL)
        return false;
    if (cluster_map_contents(real->map)->staged_count > 0 && order->upgrade_tries == 0) {
        struct buffer problem = {0};
        struct cluster_map *next = cluster_map_commit(real->map, &problem);
        command_begin(command, real, "cluster", next != NULL ? "commit" : "cancel", NULL);
        cluster_map_destroy(next);
        buffer_deinit(&problem);
        return true;
    }
    if (order->upgrade_tries == 0 && administrator_order_is_in_force(administrator, real->map)) {
        administrator_hear(administrator, true, (struct bytes){0});
        return false;
    }
    admin->ordered_by = administrator;
    spell(command, real, order);
    return true;
}

static const struct real_node *choose_node(struct real *real) {
    const struct real_node *chosen = NULL;
    for (uint32_t i = 0, count = 0; i < real->scenario->cluster.node_count; i++) {
        const struct real_node *node = &real->nodes[i];
        if (node->report.serves && !node->is_paused && run_has_node(real->run, i) &&
            prng_below(&real->prng, ++count) == 0)
            chosen = node;
    }
    return chosen;
}

void operator_tend(struct real *real) {
    struct real_operator *admin = &real->admin;
    struct history *history = real->run->history;
    struct command_line command;
    char said[SAID_SIZE];
    bool has_succeeded;
    if (tool_has_ended(real, &admin->tool, &has_succeeded) && admin->ordered_by != NULL) {
        tool_read_end(real, &admin->tool, said);
        administrator_hear(admin->ordered_by, has_succeeded, bytes_of_text(said));
    }
    const struct real_node *node = choose_node(real);
    if (admin->tool.process != 0 || real->map == NULL || node == NULL ||
        !reports_are_fresh(real, admin->tool.ended))
        return;
    admin->turn++;
    if (!choose_command(real, &command))
        return;
    /* The next map may be in force before any node has reported it. */
    history->newest_map = larger_of(history->newest_map, 2);
    command_add_address(&command, node);
    tool_start(real, &admin->tool, &command);
}

static bool has_moves(const struct map_contents *map) {
    bool has = false;
    for (uint32_t i = 0; i < map->partition_count; i++)
        has |= map_partition_moves(map, &map->partitions[i]);
    return has;
}

bool operator_finds_health(void *context, uint64_t since) {
    struct real *real = context;
    struct command_line command;
    bool has_succeeded = false;
    if (real->health_tool.process != 0)
        return tool_has_ended(real, &real->health_tool, &has_succeeded) && has_succeeded &&
               real->health_tool.began >= since;
    const struct real_node *node = choose_node(real);
    if (node == NULL || (real->map != NULL && has_moves(cluster_map_contents(real->map))))
        return false;
    command_begin(&command, real, "cluster", "health", "--wait=1s", NULL);
    command_add_address(&command, node);
    tool_start(real, &real->health_tool, &command);
    return false;
}

/* --- lost keys -------------------------------------------------------------------------------- */

/* After a refusal the node still reports the loss. */
static void accept_loss(struct real *real, struct real_node *node) {
    struct command_line command;
    bool has_succeeded;
    if (real->loss_tool.process != 0 && !tool_has_ended(real, &real->loss_tool, &has_succeeded))
        return;
    command_begin(&command, real, "cluster", "accept-loss", "--yes", NULL);
    command_add_address(&command, node);
    tool_start(real, &real->loss_tool, &command);
}

/* The last visit needs this too, in a run that does not wait for convergence. */
void operator_accept_losses(struct real *real) {
    if (instant_before(real_world_now(real), real->run->workload_end) ||
        injector_awaits_volume(real->run->injector))
        return;
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++) {
        if (real->nodes[i].report.losses > 0)
            accept_loss(real, &real->nodes[i]);
    }
}

void operator_set_mark(const struct real_node *node) {
    struct real *real = node->real;
    struct command_line command;
    char data[PATH_MAX];
    bool has_succeeded;
    if (real->loss_tool.process != 0 && !tool_has_ended(real, &real->loss_tool, &has_succeeded))
        return;
    daemon_path(node, ".data", data);
    command_begin(&command, real, "serve", "--found", "--dir", data, NULL);
    tool_start(real, &real->loss_tool, &command);
}

/* docs/runbook.md, "Data is corrupt": moves and hints wait until the operator gives them up. */
void operator_note_waiting(struct real *real) {
    struct instant now = real_world_now(real);
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++) {
        struct real_node *node = &real->nodes[i];
        if (node->report.lost_ranges == 0 || node->was_told_to_stop)
            node->lost_keys_since = now;
        if (!instant_reached(
                now, instant_after(node->lost_keys_since, duration_of_seconds(LOST_KEYS_SECONDS))))
            continue;
        node->gives_up = true;
        injector_restart(real->run->injector, i);
    }
}

void operator_give_up_keys(struct real_node *node) {
    struct real_tool tool = {0};
    struct command_line command;
    char data[PATH_MAX];
    daemon_path(node, ".data", data);
    command_begin(&command, node->real, "store", "repair", data, "--give-up", "--yes", NULL);
    (void)tool_run(node->real, &tool, &command); /* after a refusal, the keys are still lost */
    node->gives_up = false;
}
