#include "harness/explore/themes.h"

#include <stddef.h>

#define AWAY "partition|partition|crash|pause|stop|link"
#define LOSS "disk_wipe|disk_wipe|disk_wipe|lose|crash|disk_rollback|restore|bit_rot"
#define MOVE "join|leave|leave|keyspaces|reweigh|lose"
#define AMNESIA "crash|crash|disk_wipe|disk_wipe|disk_rollback|restore"
#define IMPOSTOR "move|readdress|copy|other_cluster|wrong_secret"

#define WRITE_MARKS "write_minted|write_acknowledged|write_forwarded|entry_stored|read_repairs"
#define HINT_MARKS "hint_stored|hint_sent|hint_removed|fallback_asked|coordinator_keeps_hint"
#define REPAIR_MARKS "catch_up_begun|session_pushes|session_repaired|partition_in_sync"
#define MAP_MARKS "map_learnt|map_synced|streaming_begun|joint_phase_begun|phase_over"
#define START_MARKS "restarted|started_empty|write_floor_known"

/* clang-format off */
const struct theme THEMES[] = {
    /* Anything with anything, and bursts on one node. */
    {.weight = 3, .faults = 5, .bursts = 16,
     .marks = WRITE_MARKS "|" START_MARKS "|member_|pause_noticed|drain_begun",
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
     .marks = WRITE_MARKS "|write_|forward_|read_",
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
     .marks = WRITE_MARKS "|restarted|read_of_unlogged",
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
     .marks = HINT_MARKS,
     .histories = {"[partition|pause|crash:A write write|erase ] write +write|erase",
                   "[partition|crash:A write|load wait ] crash:A",
                   "[partition|crash:A write|load wait crash|stop:B end ]",
                   "[link|disk|flap:A [partition:A write wait ] [partition:A write|erase ] ]"}},

    /* A replica misses writes, and then others lose theirs. */
    {.weight = 3, .faults = 3, .bursts = 16,
     .settings = {{"cluster.read_repair", "false|false|true"},
                  {"cluster.partitions", "1|2|4|8|16|64|256"}},
     .kinds = "disk_wipe crash partition pause link bit_rot bad_sector disk_rollback restore lose",
     .marks = REPAIR_MARKS "|" START_MARKS "|damage_|recount_",
     .histories = {"write|- [" AWAY ":A write write|erase|load ] look|- " LOSS ":B look",
                   "write|load " LOSS ":A end|- wait|- " LOSS ":B look end look",
                   "write [" AWAY ":A write|erase [" LOSS ":B ] look look ] look",
                   "load " LOSS ":A end write look wait look",
                   "write [" AWAY ":A bulk merge|- ] look|- wait|- " LOSS ":B look"}},

    /* Deletes and tombstone GC. */
    {.weight = 3, .faults = 2, .bursts = 12,
     .settings = {{"cluster.request_timeout", "100ms..200ms|200ms"},
                  {"cluster.anti_entropy_interval", "100ms..400ms"},
                  {"cluster.handoff_interval", "100ms..400ms|2s..8s"},
                  {"cluster.gossip_interval", "50ms..100ms"}},
     .marks = "gc_promise_made|gc_knowledge_raised|watermark_advanced|tombstone_collected|"
              "delete_minted|session_pushes",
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
     .marks = MAP_MARKS "|" REPAIR_MARKS "|streamed_not_synced|partition_dropped|self_removed",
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

    /* Moves while hints are the only copies of a write, or complete its quorum. */
    {.weight = 2, .faults = 2, .bursts = 8,
     .settings = {{"cluster.keyspace", "{n: 1, r: 1, w: 1, sloppy: true}|"
                                       "{n: 2, r: 1, w: 1, sloppy: true}|"
                                       "{n: 2, r: 1, w: 2, sloppy: true}"},
                  {"cluster.anti_entropy_interval", "400ms..3s"},
                  {"cluster.handoff_interval", "100ms..400ms|1s..8s"},
                  {"cluster.read_repair", "false"},
                  {"cluster.store.sync", "always"},
                  {"cluster.partitions", "2|4|8"}},
     .kinds = "partition partition link pause crash stop leave join reweigh",
     .marks = HINT_MARKS "|" MAP_MARKS "|hint_passed_to_heirs|self_removed",
     .histories = {"[" AWAY ":A write:B write|erase:B leave:B wait|- ] wait look",
                   "[" AWAY ":A write write|erase leave|lose:A wait ] wait look",
                   "leave|join|reweigh:B +partition:A +write:A +write|erase:A end wait look",
                   "write [partition:A write|erase:A " MOVE ":B wait ] " MOVE ":A wait look"}},

    /* Changes of the map that compete, while voters are slow, cut off or lose what they knew. */
    {.weight = 2, .faults = 3, .bursts = 6, .gap_milliseconds_max = 400,
     .settings = {{"cluster.partitions", "1|2|4"},
                  {"disk.sync_latency", "~|{low: 2ms..64ms}"},
                  {"disk.unsynced", "lost"},
                  {"network.link.latency", "{low: 100us, high: 2ms..64ms}|{low: 1ms..16ms}"}},
     .kinds = "crash crash crash partition partition cut link pause disk disk_wipe reweigh "
              "keyspaces",
     .marks = "paxos_accept_sent|paxos_map_|paxos_promise_made|paxos_vote_sent|paxos_|"
              "map_learnt|change_confirmed|next_phase_proposed",
     .histories = {"write " MOVE ":A +" MOVE ":B +crash|partition|cut +reweigh|keyspaces look",
                   "[partition|link:A reweigh:A +reweigh|keyspaces:B ] +partition:B +reweigh look",
                   "reweigh|keyspaces +crash:* +reweigh|keyspaces end write look",
                   "[partition:A reweigh|join:B " AMNESIA ":B ] +partition reweigh|leave look"}},

    /* Keyspaces that differ in their replicas, and change them. */
    {.weight = 2, .faults = 2, .bursts = 16, .layout = LAYOUT_TWO_KEYSPACES,
     .settings = {{"cluster.read_repair", "false"},
                  {"cluster.partitions", "1|2|4|8"}},
     .kinds = "keyspaces keyspaces keyspaces crash partition link disk_wipe leave join",
     .marks = MAP_MARKS "|keyspaces_changing|keys_refiled|recount_|partition_dropped",
     .histories = {"write load keyspaces +write|erase +look any|- look wait look",
                   "write [" AWAY ":A write|erase keyspaces write|look ] look wait look",
                   "write keyspaces wait write|erase wait|- keyspaces any|- look wait look",
                   "write load [" AWAY ":A erase wait ] " LOSS ":B look wait look"}},

    /* Two data centres: relays, and quorums that count by place. */
    {.weight = 3, .faults = 4, .bursts = 24, .layout = LAYOUT_DATACENTRES,
     .settings = {{"cluster.anti_entropy_interval", "0|400ms..4s|400ms..4s"},
                  {"cluster.read_repair", "false|false|true"},
                  {"cluster.partitions", "1|2|4|8"}},
     .kinds = "datacentre_outage datacentre_outage partition partition link cut crash crash pause "
              "disk disk_wipe keyspaces leave join",
     .marks = "write_relayed|write_relayed|relay_bypassed|write_quorum_|" WRITE_MARKS,
     .histories = {"write [datacentre_outage write:A look:B write|erase:B look:A ] look",
                   "[" AWAY "|disk:A write write|erase ] +datacentre_outage look look",
                   "write +crash|cut|pause:A +look +datacentre_outage look end look",
                   "write [" AWAY ":A " MOVE ":B write look ] datacentre_outage|- look wait look"}},

    /* A node forgets what it minted or promised, or its clock goes back, and it writes again. */
    {.weight = 3, .faults = 3, .bursts = 12,
     .settings = {{"cluster.anti_entropy_interval", "200ms..400ms|1s..4s"},
                  {"cluster.handoff_interval", "1s..4s"},
                  {"cluster.read_repair", "false"},
                  {"cluster.partitions", "1|2|4"},
                  {"disk.unsynced", "lost"}},
     .kinds = "clock_step clock_step clock_freeze clock_drift suspend crash crash disk_wipe "
              "disk_rollback disk_swap partition partition",
     .marks = START_MARKS "|started_|old_disk_noticed|write_minted",
     .histories = {"write:A [partition|pause:B clock_step|-:A " AMNESIA ":A write:A ] end "
                   "write:A look",
                   "clock_step:A write:A clock_step:A " AMNESIA ":A end write|erase:A look",
                   "write:A +crash:A end +write:A +crash:A end +write|merge:A look",
                   "write erase wait clock_step:* " AMNESIA ":A +" AMNESIA ":B end write look",
                   "[partition:A write:A write:B ] merge|erase " AMNESIA ":A end write:A look",
                   "write:A [" IMPOSTOR ":A write any|-:B write|erase ] write:A look"}},

    /* Checkpoints and backups that are taken, and put back, while other things go on. */
    {.weight = 1, .faults = 2, .bursts = 12,
     .kinds = "checkpoint restore backup backup crash partition pause clock_step",
     .marks = START_MARKS "|started_from_checkpoint|hint_stored|tombstone_collected",
     .histories = {"write|load +checkpoint:* +write|erase wait|- restore:* end write look",
                   "write [" AWAY ":A write|erase backup:B ] +backup +write|erase look",
                   "write checkpoint:A write|erase [" AWAY ":B restore:A end write:A ] look"}},

    /* Updates that race with each other, and with the loss of their owner. */
    {.weight = 3, .faults = 5, .bursts = 40, .gap_milliseconds_max = 400, .has_updates = true,
     .quorums = QUORUMS_OVERLAP,
     .settings = {{"cluster.anti_entropy_interval", "200ms..400ms|1s..4s"},
                  {"cluster.read_repair", "false|true"},
                  {"cluster.hedge_after", "~|1ms..16ms"},
                  {"cluster.request_timeout", "100ms..400ms"}},
     .kinds = "partition partition cut crash crash pause pause link disk clock_step leave join",
     .marks = WRITE_MARKS "|forward_hedged|write_repeated|update_",
     .histories = {"write +write +write +look +any|- +write +look",
                   "write [partition:A write:A write:B write:A write|erase:B ] look write look",
                   "[pause|link:A write:B write:B write ] +write +look wait|- look",
                   "write +write +crash|cut:A +write end write look"}},

    /* Deadlines that pass, and removal, while clocks differ and replicas are away. */
    {.weight = 3, .faults = 2, .bursts = 12, .has_updates = true,
     .settings = {{"cluster.request_timeout", "100ms..200ms|200ms"},
                  {"cluster.anti_entropy_interval", "100ms..400ms"},
                  {"cluster.handoff_interval", "100ms..400ms|2s..8s"},
                  {"cluster.gossip_interval", "50ms..100ms"}},
     .kinds = "clock_step clock_step clock_step clock_freeze clock_drift suspend partition "
              "partition crash disk_wipe disk_rollback leave join",
     .marks = "expired_|expiry_|update_|gc_promise_made|watermark_advanced",
     .histories = {"write write clock_step:A wait write:A look wait clock_step|-:A write look",
                   "write [" AWAY ":A write write:A wait ] look wait write look",
                   "write [" AWAY ":A write|erase ] wait wait write look",
                   "write write wait " LOSS ":A end write wait look",
                   "write write " MOVE ":A write wait write wait look"}},

    /* From the old program to the new one, and back, around a raise of the cluster's version. */
    {.weight = 3, .faults = 3, .bursts = 12, .has_updates = true,
     .settings = {{"cluster.node_settings", "[{nodes: all, old_program: true}]|"
                                            "[{nodes: n1, old_program: true}]|"
                                            "[{nodes: all, old_program: true, old_version: 7}]|"
                                            "[{nodes: n1, old_program: true, old_version: 7}]"},
                  {"cluster.partitions", "1|2|4|8"}},
     .kinds = "upgrade upgrade downgrade raise_version raise_version crash partition link pause "
              "disk disk_wipe disk_rollback restore join leave reweigh",
     .marks = "version_raised|version_raised|paxos_accept_sent|paxos_map_|map_learnt|manifest_|"
              START_MARKS,
     .histories = {"write upgrade:* end raise_version +downgrade|any:A +write end write look",
                   "write upgrade:* end [" AWAY ":A raise_version write ] +write any|- look",
                   "upgrade:* end raise_version +partition|link|disk:A +write +write end look",
                   "write upgrade:* end " AMNESIA ":A +" AMNESIA ":B end write downgrade:A look",
                   "write upgrade:* end " MOVE ":A +raise_version +write look write wait look",
                   "write upgrade:* end raise_version write " MOVE ":A +write look any|- look",
                   "write upgrade:A " MOVE ":B +look downgrade|-:A upgrade:* end raise_version "
                   "write look",
                   "write checkpoint|disk_snapshot:A end upgrade:* end raise_version wait write "
                   "restore|disk_rollback:A end write look"}},

    /* Stores that flush and compact after every few writes. */
    {.weight = 2, .faults = 3, .bursts = 16, .gap_milliseconds_max = 400,
     .settings = {{"cluster.store.memtable", "1KiB|2KiB|4KiB"},
                  {"cluster.store.table", "1KiB|4KiB"},
                  {"cluster.store.block", "256|1KiB"},
                  {"cluster.store.cache", "1KiB|16KiB|~"},
                  {"cluster.request_timeout", "200ms"},
                  {"cluster.anti_entropy_interval", "100ms..400ms"}},
     .kinds = "crash crash stop bit_rot bad_sector disk checkpoint restore backup",
     .marks = "flush_|compaction_|manifest_|log_segment_retired|damage_",
     .histories = {"write load erase load crash|stop|bit_rot|bad_sector|disk:A end look",
                   "write load erase wait load look crash:* end look",
                   "write load bit_rot|bad_sector:A look write|erase load look",
                   "[disk:A load write +crash|-:A ] load look"}},
};
/* clang-format on */

const uint32_t THEME_COUNT = sizeof THEMES / sizeof THEMES[0];
