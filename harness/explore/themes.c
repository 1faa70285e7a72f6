#include "harness/explore/themes.h"

#include <stddef.h>

#define AWAY "partition|partition|crash|pause|stop|link"
#define LOSS "disk_wipe|disk_wipe|disk_wipe|lose|crash|disk_rollback|restore|bit_rot"
#define MOVE "join|leave|leave|keyspaces|reweigh|lose"

/* clang-format off */
const struct theme THEMES[] = {
    /* Anything with anything, and bursts on one node. */
    {.weight = 3, .faults = 5, .bursts = 16,
     .histories = {"write +any:A +any:A +write|any:A look",
                   ("[" AWAY ":A write any:B write|erase|- ] any look"),
                   "clock_step:A write:A write|erase:B look crash|stop|-:A write:A look",
                   "write [partition|pause|any:A wait ] wait write look write look",
                   "write [crash|stop:A wait write look ] look"}},

    /* Requests that race with each other and with short faults. Repairs come late. */
    {.weight = 4, .faults = 8, .bursts = 48, .gap_milliseconds_max = 300,
     .quorums = QUORUMS_OVERLAP,
     .settings = {{"cluster.anti_entropy_interval", "0|0|2s..4s"},
                  {"cluster.handoff_interval", "0|1s..4s"},
                  {"cluster.read_repair", "false|false|true"},
                  {"cluster.request_timeout", "50ms..400ms"}},
     .kinds = "partition partition cut cut crash pause link disk clock_step flap slow",
     .histories = {"write +write +write|erase +look +any|- +look",
                   "write +crash|cut|pause|partition:A +look end write look",
                   "[link|disk|partition:A write:A +look:A +write:B +look ] +look +look",
                   "write [partition:A write:A ] +look:A +look +look",
                   "[partition|link:A write:B look:A write|-:A +cut|crash:B +cut:A ] look",
                   "[link|disk:A write +look:A +crash|cut:A ] look end look",
                   "[pause|link:A write:A write|erase:B ] look look"}},

    /* Power losses while the disks lag behind. */
    {.weight = 2, .faults = 3, .bursts = 12, .gap_milliseconds_max = 400,
     .quorums = QUORUMS_DURABLE,
     .settings = {{"disk.sync_latency", "{low: 2ms..64ms}"},
                  {"disk.write_latency", "~|{low: 1ms..16ms}"},
                  {"disk.unsynced", "lost|lost|drawn"}},
     .kinds = "crash crash crash stop disk pause partition",
     .histories = {"write +write|erase|look crash:* end look",
                   "write +crash:A end write|erase crash:A end look",
                   "[disk:A write +write|look|erase +crash:A ] look",
                   ("[" AWAY ":A write ] crash:* end look"),
                   "write crash|stop:A end +crash:A end write look"}},

    /* Hints, with no other repair that could hide what they lose. */
    {.weight = 2, .faults = 3, .bursts = 12, .quorums = QUORUMS_SLOPPY,
     .settings = {{"cluster.anti_entropy_interval", "0"},
                  {"cluster.keyspaces", "~"},
                  {"cluster.handoff_interval", "50ms..400ms"},
                  {"cluster.read_repair", "false"},
                  {"cluster.store.sync", "always"},
                  {"cluster.limits", "~"}},
     .kinds = "partition partition pause flap link cut",
     .histories = {"[partition|pause|crash:A write write|erase ] write +write|erase",
                   "[partition|crash:A write|load wait ] crash:A",
                   "[partition|crash:A write|load wait crash|stop:B end ]",
                   "[link|disk|flap:A [partition:A write wait ] [partition:A write|erase ] ]"}},

    /* A replica misses writes, and then others lose theirs. */
    {.weight = 3, .faults = 3, .bursts = 16,
     .settings = {{"cluster.read_repair", "false|false|true"},
                  {"cluster.partitions", "1|2|4|8|16|64|256"}},
     .kinds = "disk_wipe crash partition pause link bit_rot bad_sector disk_rollback restore lose",
     .histories = {"write|- [" AWAY ":A write write|erase|load ] look|- " LOSS ":B look",
                   "write|load " LOSS ":A end|- wait|- " LOSS ":B look end look",
                   "write [" AWAY ":A write|erase [" LOSS ":B ] look look ] look",
                   "load " LOSS ":A end write look wait look"}},

    /* Deletes and tombstone GC. */
    {.weight = 3, .faults = 2, .bursts = 12,
     .settings = {{"cluster.request_timeout", "100ms..200ms|200ms"},
                  {"cluster.anti_entropy_interval", "100ms..400ms"},
                  {"cluster.handoff_interval", "100ms..400ms|2s..8s"},
                  {"cluster.gossip_interval", "50ms..100ms"}},
     .histories = {"write disk_snapshot|checkpoint:A end erase wait any|- disk_rollback|restore:A "
                   "end look",
                   "write disk_snapshot:A end erase wait " MOVE ":B wait|- disk_rollback:A "
                   "any look",
                   "write [" AWAY ":A erase wait any:B ] look wait|- look",
                   "write erase wait clock_step|any:A " LOSS ":A end write look",
                   "write erase [link|pause|disk|slow|partition:A write wait ] wait|- look",
                   "write [partition|link:A write erase +" LOSS ":B wait ] wait look",
                   "write [" AWAY ":A erase " MOVE ":B wait ] wait look"}},

    /* Moves, with hints, faults and other moves inside them. */
    {.weight = 5, .faults = 3, .bursts = 24,
     .settings = {{"cluster.anti_entropy_interval", "200ms..800ms|1s..4s"},
                  {"cluster.handoff_interval", "100ms..800ms|1s..8s"},
                  {"cluster.partitions", "2|4|8|8"}},
     .kinds = "join leave leave lose reweigh keyspaces crash crash partition link pause disk_wipe "
              "disk stop",
     .histories = {"write|load join:J crash|stop|any:J write|- leave|lose:J look wait look",
                   "write [" AWAY ":A write|erase " MOVE ":B write|look ] look wait|- any look",
                   "[" AWAY ":A write write " MOVE ":A write|look ] any:B look",
                   "[" AWAY ":A write ] +leave|lose:B any look wait look",
                   "write|load " MOVE ":A +write|erase +any:B +look write any look",
                   "write|load " MOVE ":A +" MOVE ":B +any write look",
                   "load [link|disk|slow:B " MOVE ":A write look any write look ] look",
                   "write [partition|pause:A " MOVE ":B wait write ] +write:A +look",
                   "write " LOSS ":A +" MOVE ":B look wait look",
                   "write " MOVE ":A wait write|erase " MOVE ":B any look wait look"}},

    /* Stores that flush and compact after every few writes. */
    {.weight = 2, .faults = 3, .bursts = 16, .gap_milliseconds_max = 400,
     .settings = {{"cluster.store.memtable", "1KiB|2KiB|4KiB"},
                  {"cluster.store.table", "1KiB|4KiB"},
                  {"cluster.store.block", "256|1KiB"},
                  {"cluster.store.cache", "1KiB|16KiB|~"},
                  {"cluster.request_timeout", "200ms"},
                  {"cluster.anti_entropy_interval", "100ms..400ms"}},
     .kinds = "crash crash stop bit_rot bad_sector disk checkpoint restore backup",
     .histories = {"write load erase load crash|stop|bit_rot|bad_sector|disk:A end look",
                   "write load erase wait load look crash:* end look",
                   "write load bit_rot|bad_sector:A look write|erase load look",
                   "[disk:A load write +crash|-:A ] load look"}},
};
/* clang-format on */

const uint32_t THEME_COUNT = sizeof THEMES / sizeof THEMES[0];
