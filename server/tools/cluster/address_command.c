#include "server/tools/cluster/address_command.h"

#include "engine/base/list.h"
#include "engine/cluster/map/member_address.h"
#include "server/client/cluster_options.h"
#include "server/options/options.h"
#include "server/subcommand.h"

#include <stdio.h>
#include <string.h>

static const char USAGE[] =
    "usage: dunlin cluster address [NAME=PEERS[,CLIENTS] ...] [OPTIONS]\n"
    "\n"
    "Tells every node that it reaches where members are now. PEERS and CLIENTS are HOST:PORT;\n"
    "an empty PEERS stays as it is. Start the members at their new addresses first. No majority\n"
    "is needed. Without a NAME it shows the addresses that one node has on record.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code:\n"
    "  0  all members were told\n"
    "  1  refused, or no node answers\n"
    "  2  wrong usage\n"
    "  3  some members were not reached: repeat the command when they run\n"
    "\n"
    "examples:\n"
    "  dunlin cluster address n2=10.0.1.2:8000,10.0.1.2:7000 --address 10.0.0.1:7000\n"
    "  dunlin cluster address n1=10.0.1.1:8000,10.0.1.1:7000 n2=10.0.1.2:8000,10.0.1.2:7000\n";

enum { EXIT_INCOMPLETE = 3, NAME_SIZE = 64, ID_SIZE = 48 };
enum { COLUMN_NAME, COLUMN_PEERS, COLUMN_CLIENTS, COLUMN_REACHED, COLUMNS }; /* of DADDRESS */

struct move {
    const char *name, *peers, *clients;
};

/* A process that has answered. */
struct found_node {
    const char *address;
    struct client client;
    redisReply *members;
    char name[NAME_SIZE], run_id[ID_SIZE], cluster_id[ID_SIZE];
    bool goes_by_file;
};

struct readdressing {
    bool is_forced;
    LIST_OF(struct move) moves;
    LIST_OF(const char *) to_ask;
    LIST_OF(struct found_node) nodes;
    struct client_problem problem; /* of the last node that did not answer */
};

static const char *column(const redisReply *member, int which) {
    return member->element[which]->str;
}

static const redisReply *find_member(const struct found_node *node, const char *name) {
    for (size_t i = 0; i < node->members->elements; i++) {
        if (strcmp(column(node->members->element[i], COLUMN_NAME), name) == 0)
            return node->members->element[i];
    }
    return NULL;
}

static const struct move *find_move(const struct readdressing *work, const char *name) {
    for (uint32_t i = 0; i < work->moves.count; i++) {
        if (strcmp(work->moves.items[i].name, name) == 0)
            return &work->moves.items[i];
    }
    return NULL;
}

static const struct found_node *find_node(const struct readdressing *work, const char *name) {
    for (uint32_t i = 0; i < work->nodes.count; i++) {
        if (strcmp(work->nodes.items[i].name, name) == 0)
            return &work->nodes.items[i];
    }
    return NULL;
}

/* --- finding the nodes ------------------------------------------------------------------------ */

static void plan_to_ask(struct readdressing *work, const char *address) {
    for (uint32_t i = 0; i < work->to_ask.count; i++) {
        if (strcmp(work->to_ask.items[i], address) == 0)
            return;
    }
    if (address[0] != 0 && address[0] != ':')
        *LIST_ADD(&work->to_ask) = address;
}

static bool is_table(const redisReply *members) {
    for (size_t i = 0; i < members->elements; i++) {
        const redisReply *member = members->element[i];
        if (member->elements < COLUMNS || column(member, COLUMN_NAME) == NULL ||
            column(member, COLUMN_PEERS) == NULL || column(member, COLUMN_CLIENTS) == NULL)
            return false;
    }
    return members->type == REDIS_REPLY_ARRAY;
}

static void hang_up(struct found_node *node) {
    freeReplyObject(node->members);
    client_close(&node->client);
}

static bool ask(struct readdressing *work, struct found_node *node) {
    const struct client_options options = {.address = node->address,
                                           .answer_seconds = 3 * ANSWER_SECONDS};
    client_open(&node->client, &options);
    redisReply *info = client_ask(&node->client, "INFO");
    node->members = info == NULL ? NULL : client_ask(&node->client, "DADDRESS");
    if (node->members == NULL)
        work->problem = node->client.problem;
    (void)info_text(info, "node_name", node->name, sizeof node->name);
    (void)info_text(info, "run_id", node->run_id, sizeof node->run_id);
    (void)info_text(info, "cluster_id", node->cluster_id, sizeof node->cluster_id);
    node->goes_by_file = info_number(info, "map_voters") == 0;
    freeReplyObject(info);
    return node->members != NULL && is_table(node->members);
}

static bool is_of_other_cluster(const struct readdressing *work, const struct found_node *node) {
    for (uint32_t i = 0; i < work->nodes.count && node->cluster_id[0] != 0; i++) {
        const struct found_node *other = &work->nodes.items[i];
        if (other->cluster_id[0] != 0 && strcmp(other->cluster_id, node->cluster_id) != 0) {
            (void)fprintf(stderr, "dunlin: the node at %s is of cluster %s, not %s: left alone\n",
                          node->address, node->cluster_id, other->cluster_id);
            return true;
        }
    }
    return false;
}

static void take_node(struct readdressing *work, const struct found_node *node) {
    *LIST_ADD(&work->nodes) = *node;
    for (size_t i = 0; i < node->members->elements; i++) {
        const redisReply *member = node->members->element[i];
        const struct move *move = find_move(work, column(member, COLUMN_NAME));
        if (move == NULL || move->clients[0] == 0)
            plan_to_ask(work, column(member, COLUMN_CLIENTS));
    }
}

/* False when a copy and its original have both been found, or nobody has. */
static bool find_nodes(struct readdressing *work) {
    for (uint32_t i = 0; i < work->to_ask.count; i++) {
        struct found_node node = {.address = work->to_ask.items[i]};
        bool is_ours = ask(work, &node) && !is_of_other_cluster(work, &node);
        const struct found_node *twin = is_ours ? find_node(work, node.name) : NULL;
        if (is_ours && twin == NULL) {
            take_node(work, &node);
            if (work->moves.count == 0)
                return true;
            continue;
        }
        hang_up(&node);
        if (twin != NULL && strcmp(twin->run_id, node.run_id) != 0) {
            (void)fprintf(stderr,
                          "dunlin: %s runs twice, at %s and at %s. Nothing has changed: to move a "
                          "copy, name all its members with both addresses\n",
                          node.name, twin->address, node.address);
            return false;
        }
    }
    if (work->nodes.count == 0)
        (void)fprintf(stderr, "dunlin: %s\n", work->problem.sentence);
    return work->nodes.count > 0;
}

/* --- telling them ----------------------------------------------------------------------------- */

/* A member that is still reached has not moved: the new address is a typing error, or a copy. */
static bool may_move(const struct readdressing *work, const struct move *move) {
    bool is_member = false;
    for (uint32_t i = 0; i < work->nodes.count; i++) {
        const redisReply *member = find_member(&work->nodes.items[i], move->name);
        is_member |= member != NULL;
        if (member == NULL || work->is_forced || move->peers[0] == 0 ||
            member->element[COLUMN_REACHED]->integer == 0 ||
            strcmp(column(member, COLUMN_PEERS), move->peers) == 0)
            continue;
        (void)fprintf(stderr,
                      "dunlin: %s at %s still reaches %s at %s. Nothing has changed: stop it "
                      "there, or add --force if both addresses are of one process\n",
                      work->nodes.items[i].name, work->nodes.items[i].address, move->name,
                      column(member, COLUMN_PEERS));
        return false;
    }
    if (!is_member)
        (void)fprintf(stderr, "dunlin: %s is no member. Nothing has changed\n", move->name);
    return is_member;
}

static bool tell(const struct readdressing *work, struct found_node *node) {
    for (uint32_t i = 0; i < work->moves.count; i++) {
        const struct move *move = &work->moves.items[i];
        if (find_member(node, move->name) == NULL)
            continue;
        redisReply *reply =
            client_ask(&node->client, "DADDRESS %s %s %s", move->name, move->peers, move->clients);
        if (reply == NULL)
            return client_complain(&node->client);
        freeReplyObject(reply);
    }
    printf("told %s at %s\n", node->name, node->address);
    return true;
}

/* Files are easily corrected on some nodes only. */
static void name_outdated_records(const struct readdressing *work, const struct found_node *node) {
    for (uint32_t i = 0; i < work->nodes.count; i++) {
        const char *name = work->nodes.items[i].name;
        const redisReply *own = find_member(&work->nodes.items[i], name);
        const redisReply *known = find_member(node, name);
        if (own != NULL && known != NULL && find_move(work, name) == NULL &&
            known->element[COLUMN_REACHED]->integer == 0 &&
            strcmp(column(own, COLUMN_PEERS), column(known, COLUMN_PEERS)) != 0)
            printf("%s still looks for %s at %s: if it has moved, add %s=%s\n", node->name, name,
                   column(known, COLUMN_PEERS), name, column(own, COLUMN_PEERS));
    }
}

static int tell_all(const struct readdressing *work) {
    for (uint32_t i = 0; i < work->moves.count; i++) {
        if (!may_move(work, &work->moves.items[i]))
            return EXIT_FAILED;
    }
    bool is_complete = true;
    for (uint32_t i = 0; i < work->nodes.count; i++)
        is_complete &= tell(work, &work->nodes.items[i]);
    for (uint32_t i = 0; i < work->nodes.count; i++)
        name_outdated_records(work, &work->nodes.items[i]);
    const struct found_node *first = &work->nodes.items[0];
    for (size_t i = 0; i < first->members->elements; i++) {
        const char *name = column(first->members->element[i], COLUMN_NAME);
        if (find_node(work, name) != NULL)
            continue;
        printf("%s was not reached: repeat this when it runs, with its --address\n", name);
        is_complete = false;
    }
    if (first->goes_by_file)
        puts("Correct `members` in the nodes' files too: a node with an empty disk goes by them.");
    return is_complete ? EXIT_DONE : EXIT_INCOMPLETE;
}

static int show(const struct found_node *node) {
    for (size_t i = 0; i < node->members->elements; i++) {
        const redisReply *member = node->members->element[i];
        const char *clients = column(member, COLUMN_CLIENTS);
        printf("%s=%s%s%s\n", column(member, COLUMN_NAME), column(member, COLUMN_PEERS),
               clients[0] == 0 ? "" : ",", clients);
    }
    return EXIT_DONE;
}

/* --- the command line ------------------------------------------------------------------------- */

static bool check_address(const char *name, const char *address) {
    if (address[0] == 0 || member_address_is_valid(bytes_of_text(address)))
        return true;
    (void)fprintf(stderr, "dunlin: %s: '%s' is %s\n", name, address,
                  member_address_is_wildcard(bytes_of_text(address))
                      ? "a wildcard: write the address at which others reach the node"
                      : "not an address: write HOST:PORT");
    return false;
}

/* Cuts `word` into its parts. */
static bool take_move(struct readdressing *work, char *word) {
    char *equals = strrchr(word, '=');
    if (equals == NULL || equals == word || strspn(equals + 1, ",") == strlen(equals + 1)) {
        (void)fprintf(stderr, "dunlin: '%s' is not NAME=PEERS[,CLIENTS]\n", word);
        return false;
    }
    char *comma = strchr(equals, ',');
    struct move move = {word, equals + 1, comma == NULL ? "" : comma + 1};
    *equals = 0;
    if (comma != NULL)
        *comma = 0;
    for (uint32_t i = 0; i < work->moves.count; i++) {
        const struct move *other = &work->moves.items[i];
        if (strcmp(other->name, move.name) == 0 ||
            (move.peers[0] != 0 && strcmp(other->peers, move.peers) == 0)) {
            (void)fprintf(stderr, "dunlin: %s: its name or its address is given twice\n", word);
            return false;
        }
    }
    *LIST_ADD(&work->moves) = move;
    return check_address(move.name, move.peers) && check_address(move.name, move.clients);
}

static int run(struct readdressing *work, struct cluster_options *options, char **words) {
    for (; *words != NULL; words++) {
        if (!take_move(work, *words))
            return EXIT_USAGE;
    }
    for (uint32_t i = 0; i < options->access.count; i++)
        plan_to_ask(work, options->access.addresses[i]);
    for (uint32_t i = 0; i < work->moves.count; i++)
        plan_to_ask(work, work->moves.items[i].clients);
    /* Only as a last resort: the original of a copy may be at the default address. */
    if (work->to_ask.count == 0)
        plan_to_ask(work, CLIENT_DEFAULT_ADDRESS);
    if (!find_nodes(work))
        return EXIT_FAILED;
    return work->moves.count == 0 ? show(&work->nodes.items[0]) : tell_all(work);
}

int run_cluster_address(int argc, char **argv) {
    struct cluster_options options = {0};
    struct readdressing work = {0};
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&options.access,
                       "; may be given several times. Every CLIENTS is asked as well"),
        option_flag("--force", &work.is_forced,
                    "also when the member is still reached at its old address, as when it only "
                    "gets another name"),
        OPTIONS_END,
    };
    struct operands moves = options_read("dunlin cluster address", USAGE, rows, argc, argv);
    int code = run(&work, &options, moves.items);
    for (uint32_t i = 0; i < work.nodes.count; i++)
        hang_up(&work.nodes.items[i]);
    LIST_DEINIT(&work.moves);
    LIST_DEINIT(&work.to_ask);
    LIST_DEINIT(&work.nodes);
    return code;
}
