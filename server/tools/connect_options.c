#include "server/tools/connect_options.h"

#include "server/text/secret_file.h"
#include "server/tools/connect_tls.h"

#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>

static struct login given;
static char *password_of_file;

static bool take_password_file(const char *path) {
    struct buffer problem = {0};
    free(password_of_file);
    given.password = password_of_file = secret_from_file(path, &problem);
    if (password_of_file == NULL)
        (void)fprintf(stderr, "dunlin: --password-file: %.*s\n", (int)problem.size,
                      (const char *)problem.data);
    buffer_deinit(&problem);
    return password_of_file != NULL;
}

bool connect_options_take(int option) {
    switch (option) {
    case OPTION_USER:
        given.user = optarg;
        return true;
    case OPTION_PASSWORD:
        given.password = optarg;
        return true;
    case OPTION_PASSWORD_FILE:
        return take_password_file(optarg);
    default:
        return connect_tls_take(option);
    }
}

void connect_as(struct login login) {
    given = login;
}

const char *connect_or_environment(const char *value, const char *variable) {
    if (value != NULL)
        return value;
    value = getenv(variable);
    return value != NULL && value[0] != 0 ? value : NULL;
}

struct login connect_login(void) {
    return (struct login){.user = connect_or_environment(given.user, "DUNLIN_USER"),
                          .password = connect_or_environment(given.password, "DUNLIN_PASSWORD")};
}
