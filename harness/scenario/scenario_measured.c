/* The key `measured`: what `dunlin cluster probe` has found takes the place of the latencies that
 * stand elsewhere in the file.
 *
 *     measured members    1   2   3
 *     simulated nodes     n1  n2  n3
 *                         n4  n5  ...       n4 is as far from all others as n1
 *
 * Or `like` says for each node which measured member it is, and a link of a member with itself how
 * far such nodes are from each other.
 */
#include "harness/scenario/scenario_units.h"

#include <stdlib.h>

/* Of the measured members, from 1 on. */
struct measured_link {
    uint32_t left, right;
    struct distribution latency;
};

/* For two nodes that stand for one member, the quickest way that it has to another. Null: it was
 * not measured. */
static const struct measured_link *find_link(const struct measured_link *links, uint32_t count,
                                             uint32_t from, uint32_t to) {
    const struct measured_link *found = NULL;
    for (uint32_t i = 0; i < count; i++) {
        const struct measured_link *link = &links[i];
        bool begins = link->left == from || link->right == from;
        bool ends = from == to || link->left == to || link->right == to;
        if (from == to && link->left == from && link->right == from)
            return link;
        if (begins && ends &&
            (found == NULL ||
             distribution_least(&link->latency) < distribution_least(&found->latency)))
            found = link;
    }
    return found;
}

static uint32_t count_linked(const struct measured_file *measured) {
    uint32_t members = 0;
    for (uint32_t i = 0; i < measured->links_count; i++) {
        const struct measured_link_file *link = &measured->links[i];
        for (uint32_t j = 0; j < link->nodes_count; j++)
            members = link->nodes[j] > members ? link->nodes[j] : members;
    }
    return members;
}

uint32_t scenario_measured_members(const struct scenario_file *file) {
    const struct measured_file *measured = file->measured;
    if (measured == NULL)
        return 0;
    uint32_t members = measured->like_count > 0 ? measured->like_count : count_linked(measured);
    return members <= SCENARIO_NODES_MAX ? members : 0;
}

static void read_links(struct loader *loader, const struct measured_file *file,
                       struct measured_link *links) {
    for (uint32_t i = 0; i < file->links_count && !loader->failed; i++) {
        const struct measured_link_file *from = &file->links[i];
        loader_enter(loader, "measured.links[%u]", i);
        bool is_pair =
            from->nodes_count == 2 && (file->like_count > 0 || from->nodes[0] != from->nodes[1]);
        for (uint32_t j = 0; is_pair && j < 2; j++)
            is_pair = from->nodes[j] >= 1 && from->nodes[j] <= SCENARIO_NODES_MAX;
        if (!is_pair || from->latency == NULL) {
            loader_refuse(loader, "", "needs nodes: two numbers from 1 to %d, and latency",
                          SCENARIO_NODES_MAX);
            break;
        }
        links[i] = (struct measured_link){.left = from->nodes[0], .right = from->nodes[1]};
        loader_distribution(loader, "latency", from->latency, &links[i].latency);
    }
}

/* The probe numbers members in the order of their names, whatever order a node's file has. */
static uint32_t place_of(const struct scenario *scenario, uint32_t node) {
    const struct cluster_file *file = scenario->file->cluster;
    uint32_t members = scenario_measured_members(scenario->file), place = 0;
    if (file == NULL || node >= members || members > file->names_count)
        return node;
    for (uint32_t i = 0; i < members; i++)
        place += strcmp(file->names[i], file->names[node]) < 0;
    return place;
}

/* Of the measured members, from 0 on. */
static uint32_t member_of(const struct scenario *scenario, uint32_t node, uint32_t members) {
    const struct measured_file *measured = scenario->file->measured;
    uint32_t place = place_of(scenario, node);
    return (measured->like_count > 0 ? measured->like[place % measured->like_count] - 1 : place) %
           members;
}

static void check_like(struct loader *loader, const struct measured_file *file) {
    uint32_t members = file->links_count > 0 ? count_linked(file) : file->disks_count;
    for (uint32_t i = 0; i < file->like_count && !loader->failed; i++) {
        if (file->like[i] < 1 || file->like[i] > members)
            loader_refuse(loader, "like", "has %u, but %u nodes were measured", file->like[i],
                          members);
    }
}

static void load_links(struct loader *loader, const struct measured_file *file, uint32_t members) {
    struct scenario *scenario = loader->scenario;
    uint32_t nodes = scenario->cluster.node_count;
    struct measured_link *links = calloc(file->links_count, sizeof *links);
    scenario->measured_links = calloc((size_t)nodes * nodes, sizeof *scenario->measured_links);
    CHECK(links != NULL && scenario->measured_links != NULL);
    read_links(loader, file, links);
    loader_enter(loader, "measured");
    uint32_t numbers[SCENARIO_NODES_MAX];
    for (uint32_t i = 0; i < nodes && !loader->failed; i++)
        numbers[i] = member_of(scenario, i, members) + 1;
    for (uint32_t i = 0; i < nodes * nodes && !loader->failed; i++) {
        uint32_t from = numbers[i / nodes], to = numbers[i % nodes];
        const struct measured_link *link = find_link(links, file->links_count, from, to);
        scenario->measured_links[i] = scenario->world.link;
        if (link != NULL)
            scenario->measured_links[i].latency = link->latency;
        else
            loader_refuse(loader, "links", "has none between %u and %u", from, to);
    }
    free(links);
}

static void load_disks(struct loader *loader, const struct measured_file *file) {
    struct scenario_cluster *cluster = &loader->scenario->cluster;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        uint32_t member = member_of(loader->scenario, i, file->disks_count);
        const struct measured_disk_file *from = &file->disks[member];
        struct disk_settings *to = &cluster->nodes[i].disk;
        loader_enter(loader, "measured.disks[%u]", member);
        loader_distribution(loader, "write_latency", from->write_latency, &to->write_latency);
        loader_distribution(loader, "sync_latency", from->sync_latency, &to->sync_latency);
    }
}

void scenario_load_measured(struct loader *loader, const struct scenario_file *file) {
    const struct measured_file *measured = file->measured;
    struct scenario *scenario = loader->scenario;
    if (measured == NULL || loader->failed)
        return;
    loader_enter(loader, "measured");
    loader_distribution(loader, "clients", measured->clients, &scenario->world.link.latency);
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        struct scenario_node *node = &scenario->cluster.nodes[i];
        loader_distribution(loader, "step_cost", measured->step_cost, &node->step_cost);
        loader_distribution(loader, "asking_cost", measured->asking_cost, &node->asking_cost);
        loader_work_cost(loader, measured->work_cost, &node->work_cost);
    }
    check_like(loader, measured);
    if (measured->links_count > 0 && !loader->failed)
        load_links(loader, measured, count_linked(measured));
    if (measured->disks_count > 0)
        load_disks(loader, measured);
}
