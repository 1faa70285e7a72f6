/* What requests cost a busy node in CPU time, by its own count. Three short bursts tell the parts:
 *
 *     a small read, many in one packet     a step
 *     the same, one in each packet         a step, and a read and a send on the socket
 *     ECHO of a large word                 the same, and the bytes in both directions
 */
#include "server/tools/cluster/probe/cluster_probe.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { CONNECTIONS = 48, ROUNDS = 100, REPEATS = 5, PIPELINE = 16, LARGE_KIBIBYTES = 12 };

static double field_of(const redisReply *info, const char *name) {
    const char *found = info == NULL || info->str == NULL ? NULL : strstr(info->str, name);
    return found == NULL ? NAN : strtod(found + strlen(name), NULL);
}

static double used_microseconds(struct client *client) {
    redisReply *info = client_ask(client, "INFO cpu");
    double seconds = field_of(info, "used_cpu_sys:") + field_of(info, "used_cpu_user:");
    freeReplyObject(info);
    return seconds * 1e6;
}

static bool send_round(struct client *clients, const char *command, const char *word, int depth) {
    for (int i = 0; i < CONNECTIONS; i++) {
        int is_sent = 0;
        for (int j = 0; j < depth; j++)
            redisAppendCommand(clients[i].connection, "%s %s", command, word);
        while (is_sent == 0 && redisBufferWrite(clients[i].connection, &is_sent) == REDIS_OK)
            continue;
    }
    for (int i = 0; i < CONNECTIONS * depth; i++) {
        redisReply *reply = client_receive(&clients[i / depth]);
        if (reply == NULL)
            return client_complain(&clients[i / depth]);
        freeReplyObject(reply);
    }
    return true;
}

/* Microseconds for each command: the median of some bursts. */
static bool measure_burst(struct client *clients, const char *command, const char *word, int depth,
                          double *cost) {
    struct probe_times costs = {0}, sorted = {0};
    bool good = true;
    for (int i = 0; good && i < REPEATS; i++) {
        double before = used_microseconds(clients);
        for (int round = 0; good && !isnan(before) && round < ROUNDS; round++)
            good = send_round(clients, command, word, depth);
        double used = used_microseconds(clients) - before;
        good = good && (!isnan(used) || client_complain(clients));
        probe_times_add(&costs, used / (ROUNDS * CONNECTIONS * depth));
    }
    probe_times_merge(&sorted, &costs);
    *cost = probe_times_at(&sorted, 0.5);
    probe_times_deinit(&costs);
    probe_times_deinit(&sorted);
    return good;
}

bool cluster_probe_cpu(struct cluster_probe *probe) {
    struct client clients[CONNECTIONS] = {0};
    char word[LARGE_KIBIBYTES * 1024 + 1] = {0};
    double piped = 0, single = 0, large = 0;
    bool good = true;
    memset(word, 'x', sizeof word - 1);
    for (int i = 0; good && i < CONNECTIONS; i++)
        good = client_open(&clients[i], probe->options) || client_complain(&clients[i]);
    good = good && measure_burst(clients, "DLOCAL", "probe", PIPELINE, &piped) &&
           measure_burst(clients, "DLOCAL", "probe", 1, &single) &&
           measure_burst(clients, "ECHO", word, 1, &large);
    for (int i = 0; i < CONNECTIONS; i++)
        client_close(&clients[i]);
    double sockets = fmax(0, single - piped) * PIPELINE / (PIPELINE - 1);
    probe->cpu = (struct probe_cpu){.is_measured = good,
                                    .step = fmax(0, single - sockets),
                                    .socket = sockets / 2,
                                    .kibibyte = fmax(0, large - sockets) / (2 * LARGE_KIBIBYTES)};
    return good;
}
