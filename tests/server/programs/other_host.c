/* other_host: a name server that answers as a test says, and a wall clock that it has set.
 *
 * A program that is linked with this looks names up in the file "names" of the directory that the
 * environment names in DUNLIN_HOST, at each question, and adds to the time of day what the file
 * "clock" there said when it began:
 *
 *     names:   n1 127.0.0.1          clock:   -3600          seconds
 *              n2 never              (no line: no such name)
 *
 * "never" is a name server that does not answer: the call waits until the line says something else.
 * The main thread serves clients and must not wait for names: there, the call ends the process.
 * While there is a file "full" in that directory, the system has no descriptor for a connection.
 * Each attempt makes the file a byte longer. A file "suspended" has the milliseconds for which all
 * clocks but CLOCK_BOOTTIME have stood still.
 *
 * With an IPv4 address in DUNLIN_POD, the program has a network of its own, as in a container: what
 * it binds to 0.0.0.0 is bound to that address. It may then be a command, or a node that joins, so
 * its main thread may look names up.
 */
#include "tests/server/support/name_answer.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { LINE_SIZE = 256, POLL_MILLISECONDS = 10 };

static FILE *open_setting(const char *name, const char *mode) {
    const char *directory = getenv("DUNLIN_HOST");
    char path[LINE_SIZE];
    snprintf(path, sizeof path, "%s/%s", directory != NULL ? directory : ".", name);
    return directory != NULL ? fopen(path, mode) : NULL;
}

/* False when the file has no line for this host. */
static bool find_line(const char *host, char address[LINE_SIZE]) {
    FILE *file = open_setting("names", "r");
    char line[LINE_SIZE], name[LINE_SIZE];
    bool found = false;
    while (file != NULL && !found && fgets(line, sizeof line, file) != NULL)
        found = sscanf(line, "%255s %255s", name, address) == 2 && strcmp(name, host) == 0;
    if (file != NULL)
        fclose(file);
    return found;
}

int getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
                struct addrinfo **result) {
    char text[LINE_SIZE];
    bool found;
    if (gettid() == getpid() && getenv("DUNLIN_POD") == NULL) {
        fprintf(stderr, "The main thread looks up '%s'.\n", host);
        abort();
    }
    while ((found = find_line(host, text)) && strcmp(text, "never") == 0)
        poll(NULL, 0, POLL_MILLISECONDS);
    struct in_addr address;
    if (!found && inet_pton(AF_INET, host, &address) == 1)
        found = snprintf(text, sizeof text, "%s", host) > 0;
    /* A name may have several addresses, with commas between them. */
    struct addrinfo **last = result;
    char *rest;
    for (char *one = found ? strtok_r(text, ",", &rest) : NULL;
         one != NULL && inet_pton(AF_INET, one, &address) == 1; one = strtok_r(NULL, ",", &rest)) {
        *last = name_answer(address.s_addr, htons((uint16_t)(service == NULL ? 0 : atoi(service))),
                            hints);
        if (*last == NULL)
            abort();
        last = &(*last)->ai_next;
    }
    return last == result ? EAI_NONAME : 0;
}

void freeaddrinfo(struct addrinfo *answer) {
    while (answer != NULL) {
        struct addrinfo *next = answer->ai_next;
        free(answer);
        answer = next;
    }
}

int bind(int descriptor, __CONST_SOCKADDR_ARG address, socklen_t size) {
    const char *pod = getenv("DUNLIN_POD");
    if (pod == NULL || address.__sockaddr__->sa_family != AF_INET)
        return (int)syscall(SYS_bind, descriptor, address.__sockaddr__, size);
    struct sockaddr_in own = *address.__sockaddr_in__;
    if (own.sin_addr.s_addr == htonl(INADDR_ANY) && inet_pton(AF_INET, pod, &own.sin_addr) != 1)
        abort();
    return (int)syscall(SYS_bind, descriptor, &own, sizeof own);
}

int accept4(int listener, __SOCKADDR_ARG address, socklen_t *size, int flags) {
    FILE *file = open_setting("full", "r+");
    if (file == NULL)
        return (int)syscall(SYS_accept4, listener, address.__sockaddr__, size, flags);
    fseek(file, 0, SEEK_END);
    fputc('.', file);
    fclose(file);
    errno = EMFILE;
    return -1;
}

static long read_number(const char *name) {
    FILE *file = open_setting(name, "r");
    long number = 0;
    if (file != NULL && fscanf(file, "%ld", &number) != 1)
        number = 0;
    if (file != NULL)
        fclose(file);
    return number;
}

static void set_back(struct timespec *time, long milliseconds) {
    long long nanoseconds = time->tv_sec * 1000000000LL + time->tv_nsec - milliseconds * 1000000LL;
    *time = (struct timespec){nanoseconds / 1000000000, nanoseconds % 1000000000};
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    static bool is_read;
    static long ahead;
    int code = (int)syscall(SYS_clock_gettime, clock, time);
    if (clock != CLOCK_BOOTTIME)
        set_back(time, read_number("suspended"));
    if (clock != CLOCK_REALTIME)
        return code;
    if (!is_read)
        ahead = read_number("clock");
    is_read = true;
    time->tv_sec += ahead;
    return code;
}
