#include "server/tools/backup/restore_keyspaces.h"

#include "server/client/socket_driver.h"
#include "server/procedures/change/change_print.h"
#include "server/procedures/change/change_stage.h"
#include "server/procedures/change/change_wait.h"
#include "server/tools/backup/restore_trial.h"
#include "server/tools/backup/transfer.h"

#include <stdio.h>

struct remedy {
    uint32_t flags;
    const char *advice;
};

/* Each is needed only if those before it that have some of its options do not work. */
static const struct remedy REMEDIES[] = {
    {0, "To combine the backup's keyspaces with the cluster's, give no option for keyspaces"},
    {RESTORE_WEAKENS, "To take the backup's keyspaces, as a new cluster should, use "
                      "--weaken-keyspaces"},
    {RESTORE_ELSEWHERE, "To store the keys in the cluster's data centres, use --other-datacentres"},
    {RESTORE_WEAKENS | RESTORE_ELSEWHERE,
     "To take the backup's keyspaces, and store the keys in the cluster's data centres, use "
     "--weaken-keyspaces --other-datacentres"},
    {RESTORE_KEEPS, "To leave the cluster's keyspaces as they are, use --keep-keyspaces"},
    {RESTORE_KEEPS | RESTORE_ELSEWHERE,
     "To leave the cluster's keyspaces as they are, and store the keys in its data centres, use "
     "--keep-keyspaces --other-datacentres"},
};

static bool would_work(uint32_t flags, const struct map_contents *saved,
                       const struct cluster_map *map) {
    struct restore_trial trial = {.flags = flags};
    bool works = restore_trial_run(&trial, saved, map);
    buffer_deinit(&trial.said);
    return works;
}

/* Recommends only options that it has tried, and that include all of `needed`. */
static bool give_up(const struct map_contents *saved, const struct cluster_map *map,
                    uint32_t needed) {
    enum { COUNT = sizeof REMEDIES / sizeof *REMEDIES };
    bool is_told[COUNT] = {0};
    (void)transfer_say("no key was restored. Change the cluster with `dunlin cluster`, or the "
                       "options of this command");
    for (uint32_t i = 0; i < COUNT; i++) {
        uint32_t flags = REMEDIES[i].flags;
        bool is_needed = (flags & needed) == needed;
        for (uint32_t j = 0; j < i; j++)
            is_needed &= !is_told[j] || (REMEDIES[j].flags & ~flags) != 0;
        is_told[i] = is_needed && would_work(flags, saved, map);
        if (is_told[i])
            (void)transfer_say("%s", REMEDIES[i].advice);
    }
    return false;
}

static bool complain(const struct change_client *client) {
    return transfer_say("%s", client->node.problem.sentence);
}

static bool carry_out(struct change_client *client, const struct restore_trial *trial) {
    bool is_planned =
        trial->count > 0 && DRIVE(change_client_edit(tool, client, restore_trial_plan, trial));
    if ((trial->count == 0 ||
         (is_planned && DRIVE(change_client_edit(tool, client, restore_trial_commit, NULL)))) &&
        DRIVE(change_wait(tool, client, (struct duration){0})))
        return true;
    (void)complain(client);
    if (is_planned && client->map != NULL && cluster_map_contents(client->map)->staged_count > 0)
        (void)DRIVE(change_client_edit(tool, client, change_cancel, NULL));
    return false;
}

static bool change(struct change_client *client, const struct backup_options *options,
                   const struct map_contents *saved, const struct cluster_map *map) {
    struct restore_trial trial = {.flags =
                                      (options->weakens_keyspaces ? RESTORE_WEAKENS : 0U) |
                                      (options->allows_other_centres ? RESTORE_ELSEWHERE : 0U) |
                                      (options->keeps_keyspaces ? RESTORE_KEEPS : 0U)};
    bool may = restore_trial_run(&trial, saved, map);
    change_print_lines(stderr, &trial.said, "dunlin: ");
    buffer_deinit(&trial.said);
    if (!may)
        return give_up(saved, map, 0);
    return options->keeps_keyspaces || carry_out(client, &trial) ||
           give_up(saved, map, RESTORE_KEEPS);
}

static bool names_centres(const struct map_contents *map) {
    bool names = false;
    for (uint32_t i = 0; i < map->keyspace_count; i++)
        names |= map->keyspaces[i].centres.count > 0;
    return names;
}

/* Keys that may be stored anywhere need no map, as long as no keyspace is to change. */
static bool goes_on_without_map(const struct change_client *client,
                                const struct backup_options *options,
                                const struct map_contents *saved) {
    if (!options->keeps_keyspaces || names_centres(saved))
        return complain(client);
    (void)transfer_say("warning: the cluster's keyspaces may be weaker than the backup's, and "
                       "cannot be read: %s",
                       client->node.problem.sentence);
    return true;
}

bool restore_keyspaces(const struct backup_options *options, const struct map_contents *saved) {
    struct change_client client = {.access = &options->common.access};
    struct buffer problem = {0};
    /* A choice borrows from the map, and each edit frees the client's. */
    struct cluster_map *copy = DRIVE(change_client_read(tool, &client))
                                   ? cluster_map_decode(cluster_map_bytes(client.map), &problem)
                                   : NULL;
    bool is_done = copy != NULL ? change(&client, options, saved, copy)
                                : goes_on_without_map(&client, options, saved);
    cluster_map_destroy(copy);
    buffer_deinit(&problem);
    change_client_close(&client);
    return is_done;
}
