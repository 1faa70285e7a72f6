#include "harness/commands/program_arguments.h"

#include "engine/base/text.h"
#include "harness/base/machine.h"
#include "server/text/quoting.h"
#include "server/yaml/config_reader.h"

bool program_arguments_map_port(const struct option_value *value) {
    struct program_consent *consent = value->to;
    uint64_t port;
    if (!text_parse_u64(bytes_of_text(value->text), &port) || port == 0 || port > UINT16_MAX)
        return option_wants(value, "one port from 1 to 65535");
    if (consent->mapped_port_count == MAPPED_PORTS_MAX) {
        append_format(value->why, "at most %d ports can be mapped", MAPPED_PORTS_MAX);
        return false;
    }
    consent->mapped_ports[consent->mapped_port_count++] = (uint16_t)port;
    return true;
}

int program_arguments_split(struct program_consent *consent, int count, char **arguments) {
    for (int i = 1; i + 1 < count; i++) {
        if (strcmp(arguments[i], "--") == 0) {
            consent->app = arguments + i + 1;
            return i;
        }
    }
    return count;
}

int program_arguments_check(char *const *words) {
    char found[PATH_MAX];
    if (!machine_find_program(words[0], found))
        return options_refuse("cannot run '%s': there is no such executable file%s", words[0],
                              strchr(words[0], '/') == NULL ? " on the PATH" : "");
    for (; *words != NULL; words++) {
        if (!is_utf8(bytes_of_text(*words)) || strlen(*words) > CONFIG_TEXT_MAX)
            return options_refuse(
                "each argument of a program must be UTF-8 text of at most %d bytes",
                CONFIG_TEXT_MAX);
    }
    return 0;
}

bool program_arguments_allow(struct program_consent *consent, struct operands files) {
    scenario_allow_programs(consent);
    if (consent->app == NULL && consent->has_virtual_time) {
        (void)options_refuse(
            "--virtual-time is for a program after --. In a file, write time: virtual");
        return false;
    }
    if (consent->app != NULL && files.count == 0) {
        (void)options_refuse("which scenario file? It goes before --");
        return false;
    }
    return consent->app == NULL || program_arguments_check(consent->app) == 0;
}

bool program_arguments_are_shell(const struct program_consent *consent) {
    return consent->app != NULL && consent->app[1] == NULL &&
           name_set_has_term("sh bash dash zsh fish ksh", basename(consent->app[0]));
}
