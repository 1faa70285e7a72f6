#include "server/tools/cluster/status/status_watch.h"

#include "server/client/socket_driver.h"
#include "server/tools/cluster/status/status_screen.h"

#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

enum { PAUSE_MILLISECONDS = 2000 };

/* Another page, no cursor, long lines are cut; and back. */
static const char ENTER[] = "\033[?1049h\033[?25l\033[?7l";
static const char LEAVE[] = "\033[?7h\033[?25h\033[?1049l";
static const char HOME[] = "\033[H", REST_OF_LINE[] = "\033[K", REST_OF_PAGE[] = "\033[J";

bool status_has_colours(void) {
    const char *no_colour = getenv("NO_COLOR"), *terminal = getenv("TERM");
    return isatty(STDOUT_FILENO) && (no_colour == NULL || no_colour[0] == 0) && terminal != NULL &&
           strcmp(terminal, "dumb") != 0;
}

uint32_t status_rows(void) {
    struct winsize size = {0};
    return isatty(STDOUT_FILENO) && ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_row : 0;
}

static void leave(int signal) {
    (void)signal;
    if (isatty(STDOUT_FILENO) && write(STDOUT_FILENO, LEAVE, sizeof LEAVE - 1) < 0)
        _exit(1);
    _exit(0);
}

static void print_time(FILE *file) {
    char text[16];
    time_t now = time(NULL);
    strftime(text, sizeof text, "%H:%M:%S", localtime(&now));
    fprintf(file, "\n%s, every %d s; Ctrl-C ends\n", text, PAUSE_MILLISECONDS / 1000);
}

/* Draws over the last screen, line by line. */
static void draw(const char *text) {
    fputs(HOME, stdout);
    for (const char *line = text; *line != 0;) {
        size_t size = strcspn(line, "\n");
        printf("%.*s%s", (int)size, line, REST_OF_LINE);
        line += size;
        if (line[0] == '\n' && line[1] != 0)
            putchar('\n');
        line += line[0] == '\n';
    }
    fputs(REST_OF_PAGE, stdout);
}

static void show(const struct cluster_view *view) {
    char *text = NULL;
    size_t size = 0;
    FILE *memory = open_memstream(&text, &size);
    CHECK(memory != NULL);
    uint32_t rows = status_rows();
    struct screen screen = {
        .file = memory, .has_colours = status_has_colours(), .rows = rows > 2 ? rows - 2 : rows};
    status_screen_print(&screen, view);
    print_time(memory);
    CHECK(fclose(memory) == 0);
    if (rows > 0)
        draw(text);
    else
        puts(text);
    free(text);
}

[[noreturn]] void status_watch(struct seeds *seeds, bool json) {
    static char output[1 << 16];
    (void)setvbuf(stdout, output, _IOFBF, sizeof output);
    bool has_page = !json && status_rows() > 0;
    signal(SIGINT, has_page ? leave : SIG_DFL);
    signal(SIGTERM, has_page ? leave : SIG_DFL);
    signal(SIGHUP, has_page ? leave : SIG_DFL);
    if (has_page)
        fputs(ENTER, stdout);
    for (;;) {
        struct cluster_view view;
        DRIVE_VOID(seeds_ask(tool, seeds, &view));
        if (json)
            status_json_print(&view);
        else
            show(&view);
        if (fflush(stdout) != 0)
            exit(1);
        cluster_view_free(&view);
        poll(NULL, 0, PAUSE_MILLISECONDS);
    }
}
