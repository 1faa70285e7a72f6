#include "harness/explore/themes.h"

#include <stddef.h>

#define AWAY "partition|partition|crash|pause|stop|link"
#define LOSS "disk_wipe|disk_wipe|disk_wipe|lose|crash|disk_rollback|restore|bit_rot"
#define MOVE "join|leave|leave|keyspaces|reweigh|lose|replace"
#define AMNESIA "crash|crash|disk_wipe|disk_wipe|disk_rollback|restore"

#define WRITE_MARKS "write_minted|write_acknowledged|write_forwarded|entry_stored|read_repairs"
#define REPAIR_MARKS "catch_up_begun|session_pushes|session_repaired|partition_in_sync"
#define MAP_MARKS "map_learnt|map_synced|streaming_begun|joint_phase_begun|phase_over"
#define START_MARKS "restarted|started_|write_floor_known"

/* One far clock stands alone, and its node serves no client. With two, three nodes all serve. */
#define SKEWED_CLOCK                                                                               \
    {"cluster.node_settings+", "{nodes: n1, clock: {offset: 100ms..100s}}|~"},                     \
        {"cluster.node_settings+", "{nodes: n2, clock: {offset: 100ms..100s}}|"                    \
                                   "{nodes: n2, clock: {offset: -2m}}|~"}
#define QUICK_GC                                                                                   \
    {"cluster.request_timeout", "100ms..200ms|200ms"},                                             \
        {"cluster.anti_entropy_interval", "100ms..400ms"},                                         \
        {"cluster.gossip_interval", "50ms..100ms"}

/* Where two themes set the same key, the later one wins. */
/* clang-format off */
const struct theme THEMES[] = {
    /* Nodes that are away for a while. */
    {.percent = 65,
     .kinds = "partition partition partition partition crash crash pause pause stop link cut flap",
     .marks = WRITE_MARKS "|member_|pause_noticed|drain_begun",
     .steps = "(partition:A (partition|crash|pause:A (partition|crash|pause:B (partition|crash"},

    /* Two nodes that share their fate, as in one rack. Together they may be a quorum. */
    {.percent = 15, .traits = THEME_PAIRS,
     .steps = "(partition:A +crash:A"},

    /* Repairs that come late or never, so that they hide nothing. */
    {.percent = 35,
     .settings = {{"cluster.anti_entropy_interval", "0|0|2s..4s"},
                  {"cluster.handoff_interval", "0|1s..4s|1s..4s"},
                  {"cluster.read_repair", "false|false|false|true"}}},

    /* Restarts, above all of a node that has just been through something else. */
    {.percent = 40, .traits = THEME_RESTARTS,
     .kinds = "crash crash stop settings",
     .marks = START_MARKS "|partition_out_of_sync|partition_in_sync|hint_stored|gc_promise_made",
     .steps = "crash|stop:L +crash:L crash:* look"},

    /* Power losses while the disks lag behind. */
    {.percent = 18, .traits = THEME_DURABLE,
     .settings = {{"disk.sync_latency", "{low: 2ms..64ms}"},
                  {"disk.write_latency", "~|{low: 1ms..16ms}"},
                  {"disk.unsynced", "lost|lost|drawn"}},
     .kinds = "crash crash crash crash disk",
     .marks = WRITE_MARKS "|restarted|read_of_unlogged",
     .steps = "+crash:A +crash:* (disk:A",
     .histories = {"write +write|erase|look crash:* end look",
                   "[disk:A write|any +write|look|erase +crash:A ] look"}},

    /* Requests that race with each other and with short faults. */
    {.percent = 18, .traits = THEME_OVERLAP | THEME_BURSTS,
     .settings = {{"cluster.request_timeout", "50ms..400ms"}},
     .kinds = "partition cut cut crash pause link disk slow",
     .marks = WRITE_MARKS "|write_|forward_|read_",
     .steps = "+write +write +write:A +write:B +erase +look +look +cut|crash",
     .histories = {"[link|disk|partition:A write:A +look:A +write:B +look ] +look +look",
                   "[partition|link:A write:B look:A write|-:A +cut|crash:B +cut:A ] look",
                   "[pause|link:A write:A write|erase:B ] look look"}},

    /* Linearizable keys, whatever the clocks say. */
    {.percent = 20, .traits = THEME_OVERLAP | THEME_STRICT,
     .settings = {SKEWED_CLOCK},
     .flow = "{mix: {set: 4, get: 3}}|{mix: {set: 5, get: 4, remove: 1}}",
     .audits = "set|set|remove",
     .steps = "write look audit"},

    /* Contexts and siblings. */
    {.percent = 25,
     .flow = "{mix: {put: 3, read: 1}, context: none}|{mix: {put: 6, read: 1, delete: 1}}|"
             "{mix: {put: 6, merge: 2, delete: 1}, context: last}",
     .audits = "put|put|delete|merge",
     .steps = "write:A write:B merge",
     .histories = {"[partition:A write:A write:B ] merge|erase any:A end write:A look",
                   "[partition:A write:A write:B ] look merge|erase look",
                   "write [" AWAY ":A write|write|bulk merge|- ] look|- wait|- any:B look"}},

    /* Conditional writes, and their races with DEL. */
    {.percent = 12, .traits = THEME_UPDATES | THEME_CONDITIONS,
     .flow = "{mix: {setnx: 1}}|{mix: {setnx: 6, setxx: 1, getset: 1, getdel: 1, get: 1}}|"
             "{mix: {setnx: 3, cas: 2, delifeq: 1, remove: 2}, keys: 3}|"
             "{mix: {set: 1, setxx: 4, remove: 2}, keys: 3}",
     .audits = "setnx|setnx|setnx|setxx|getset|getdel",
     .marks = "ballot_|proposal_|update_|forward_hedged",
     .steps = "audit write:A +write:B"},

    /* Linearizable keys, whose owners compete and lose what they have promised. */
    {.percent = 8, .traits = THEME_UPDATES | THEME_CONDITIONS | THEME_CONSENSUS,
     .kinds = "partition flap link crash crash pause",
     .flow = "{mix: {cas: 4, get: 4, delifeq: 1, watch: 2}, keys: 3}|"
             "{mix: {incr: 4, get: 3}, keys: 3}",
     .audits = "setnx|incr|~",
     .marks = "ballot_promised|ballot_|proposal_prepared|proposal_",
     .steps = "+write:A +write:B +look"},

    /* Counters, and the loss of their owner. */
    {.percent = 12, .traits = THEME_UPDATES,
     .flow = "{mix: {incr: 4, get: 1}, keys: 12}|{mix: {incr: 6, multi: 1, reset: 1, get: 2}}",
     .audits = "incr|incr|multi|reset",
     .marks = "update_|forward_hedged|write_repeated",
     .steps = "write +write +write:A write:B",
     .histories = {"write [partition:A write:A write:B write:A write|erase:B ] look write look",
                   "write +write +crash|cut:A +write end write look"}},

    /* Counters that live through enough restarts to be folded. */
    {.percent = 5, .traits = THEME_UPDATES,
     .settings = {QUICK_GC},
     .kinds = "crash stop partition disk_rollback disk_wipe restore",
     .flow = "{mix: {incr: 6, get: 1}, keys: 1}|{mix: {incr: 6, decr: 1, get: 1}, keys: 2}",
     .audits = "incr",
     .marks = "shares_folded|gc_knowledge_raised|update_applied",
     .steps = "wait wait",
     .histories = {("crash:* end wait disk_snapshot:A crash:* end wait crash:* end wait "
                    "[partition:B crash:* wait ] wait disk_rollback|any:A end wait")}},

    /* Deadlines that pass, and the removal of what has expired. */
    {.percent = 10, .traits = THEME_UPDATES,
     .settings = {QUICK_GC, SKEWED_CLOCK},
     .kinds = "clock_step clock_step",
     .flow = "{mix: {set: 5, expire: 2, persist: 1, getex: 1, get: 2, pttl: 1}, ttl: 20ms..4s}",
     .audits = "expire|persist|pttl|keepttl",
     .marks = "expired_|expiry_|update_|gc_promise_made|watermark_advanced",
     .steps = "write wait",
     .histories = {"write write clock_step:A wait write:A look wait clock_step|-:A write look",
                   "write [" AWAY ":A write write:A wait ] look wait write look"}},

    /* Deletes and tombstone GC. */
    {.percent = 18,
     .settings = {QUICK_GC, {"cluster.handoff_interval", "100ms..400ms|2s..8s"}},
     .flow = "{mix: {set: 2, remove: 1}}|{mix: {put: 2, delete: 1}}",
     .audits = "remove|delete",
     .marks = "gc_promise_made|gc_knowledge_raised|watermark_advanced|tombstone_collected|"
              "delete_minted|session_pushes",
     .steps = "erase erase wait",
     .histories = {"write disk_snapshot|checkpoint:A end erase wait any|- disk_rollback|restore:A "
                   "end look",
                   "write [" AWAY ":A erase any|-:B wait any|-:B ] look wait|- look",
                   "write erase wait clock_step|any:A " LOSS ":A end write look",
                   "write erase [link|pause|disk|slow|partition:A write wait ] wait|- look",
                   "write [partition|link:A write erase +" LOSS ":B wait ] wait look"}},

    /* A member that is dead for long enough that the others collect without it. */
    {.percent = 8, .traits = THEME_SLOPPY,
     .settings = {QUICK_GC, {"cluster.suspect_after", "200ms"}, {"cluster.dead_after", "200ms"}},
     .flow = "{mix: {set: 2, remove: 1}}|{mix: {put: 2, delete: 1}}",
     .marks = "hints_cleared|gc_promise_without_dead|partition_knowledge|partition_watermark",
     .steps = "erase wait",
     .histories = {"wait [crash:B write load [crash:A ] erase wait any|- wait ] +" LOSS ":B look",
                   "wait [partition:A write erase wait " LOSS ":B write wait ] wait look",
                   "wait [" AWAY ":A erase wait " MOVE ":B write wait ] wait look"}},

    /* Walks over all keys. */
    {.percent = 15,
     .settings = {{"cluster.scan", "cluster"}, {"cluster.partitions", "1|2|4"}},
     .audits = "keys|keys|keys|keys|scan|scan|scan|flush",
     .steps = "audit"},

    /* Flushes that meet writes, late clocks and absent replicas. */
    {.percent = 4,
     .settings = {SKEWED_CLOCK, {"cluster.scan", "cluster"}},
     .audits = "flush",
     .marks = "cutoff_without_member|listed_key_spared|delete_spares_key|listing_has_gap",
     .steps = "write audit +write"},

    /* Fallbacks and hints. */
    {.percent = 18, .traits = THEME_SLOPPY,
     .settings = {{"cluster.handoff_interval", "50ms..400ms|1s..8s"},
                  {"cluster.read_repair", "false"},
                  {"cluster.store.sync", "always|always|interval"}},
     .kinds = "partition partition pause link",
     .marks = "hint_|hint_stored|hint_sent|hint_removed|fallback_asked|coordinator_keeps_hint",
     .steps = "(partition|crash:A write:A write:B",
     .histories = {"[partition|crash:A write|load wait|- any:B any|-:A ] any|- wait|- look",
                   "[" AWAY ":A write:B write|erase:B leave:B wait|- ] wait look",
                   "[link|disk|flap:A [partition:A write wait ] [partition:A write|erase ] ]"}},

    /* Hints as the only repair. */
    {.percent = 6, .traits = THEME_SLOPPY,
     .settings = {{"cluster.anti_entropy_interval", "0"},
                  {"cluster.handoff_interval", "50ms..400ms"},
                  {"cluster.read_repair", "false"},
                  {"cluster.store.sync", "always"}},
     .steps = "(partition|pause:A write +write|erase"},

    /* Disks that come back empty or old. */
    {.percent = 28,
     .kinds = "disk_wipe disk_wipe disk_wipe disk_wipe disk_rollback disk_rollback restore lose "
              "bit_rot bad_sector tolerable_loss",
     .marks = REPAIR_MARKS "|" START_MARKS "|old_disk_noticed|damage_|recount_",
     .steps = "disk_wipe|disk_rollback:B end",
     .histories = {"write|- [" AWAY ":A write write|erase|load ] look|- " LOSS ":B end look",
                   "write [" AWAY ":A write|erase ] (" AWAY " " LOSS ":B end look look",
                   "write [" AWAY ":A write|erase [" LOSS ":B ] look look ] look",
                   "write " LOSS ":A end|- wait|- " LOSS ":B look end look"}},

    /* Clocks that jump, and nodes that forget what they minted. */
    {.percent = 15,
     .settings = {SKEWED_CLOCK},
     .kinds = "clock_step clock_step clock_step clock_freeze clock_drift suspend",
     .marks = START_MARKS "|old_disk_noticed|write_minted|clock_stands_alone|clock_rejoins",
     .steps = "clock_step:A write:A write:L",
     .histories = {"write:A [partition|pause:B clock_step|-:A " AMNESIA ":A write:A ] end "
                   "write:A look",
                   "clock_step:A write:A clock_step:A " AMNESIA ":A end write|erase:A look",
                   "write erase wait clock_step:* " AMNESIA ":A +" AMNESIA ":B end write look"}},

    /* Partitions that move. */
    {.percent = 30,
     .settings = {{"cluster.partitions", "2|4|8|8"}},
     .kinds = "join join leave leave leave lose reweigh keyspaces replace kill_tool",
     .marks = MAP_MARKS "|" MAP_MARKS "|" REPAIR_MARKS "|streamed_not_synced|partition_dropped|"
              "self_removed",
     .steps = MOVE ":A " MOVE ":B +any:B",
     .histories = {"write|load join:J any:J write|- leave|lose:J look wait look",
                   "write [" AWAY ":A write|erase " MOVE ":B write|look ] look wait|- any look",
                   "[" AWAY ":A write write " MOVE ":A write|look ] any:B look",
                   "[link|disk|slow:B " MOVE ":A write any:B any write look ] look",
                   "write [partition|pause:A " MOVE ":B wait write ] +write:A +look",
                   "write " MOVE ":A wait write|erase " MOVE ":B any look wait look"}},

    /* Changes of the map that compete, while voters are slow or lose what they knew. */
    {.percent = 8,
     .settings = {{"cluster.partitions", "1|2|4"},
                  {"disk.sync_latency", "~|{low: 2ms..64ms}"},
                  {"disk.unsynced", "lost"},
                  {"network.link.latency", "{low: 100us, high: 2ms..64ms}|{low: 1ms..16ms}"}},
     .kinds = "crash crash partition cut reweigh reweigh keyspaces kill_tool",
     .marks = "paxos_accept_sent|paxos_map_|paxos_promise_made|paxos_vote_sent|paxos_|"
              "map_learnt|change_confirmed|next_phase_proposed",
     .steps = "reweigh +reweigh|keyspaces +crash|partition|cut",
     .histories = {"write " MOVE ":A +" MOVE ":B +crash|partition|cut +reweigh|keyspaces look",
                   "reweigh|keyspaces +crash:* +reweigh|keyspaces end write look",
                   "[partition:A reweigh|join:B " AMNESIA ":B ] +partition reweigh|leave look"}},

    /* Nodes that plan their own joining, which the cluster commits. */
    {.percent = 6,
     .settings = {{"cluster.auto_commit_after", "1ms|100ms..600ms|100ms..600ms"},
                  {"cluster.partitions", "2|4|8|8"}},
     .kinds = "arrive arrive plan_leave",
     .marks = "joiner_heard|plan_check_begun|auto_commit_due|paxos_map_chosen",
     .histories = {"write arrive:J any wait look",
                   "write [plan_leave:A arrive:J wait wait ] look",
                   "write arrive:J [crash:J wait wait ] look",
                   "write [" AWAY ":A arrive:J wait wait ] " AMNESIA ":B look"}},

    /* Keyspaces that differ in their replicas, and change them. */
    {.percent = 12, .traits = THEME_TWO_KEYSPACES,
     .kinds = "keyspaces keyspaces keyspaces",
     .marks = MAP_MARKS "|keyspaces_changing|keys_refiled|recount_|partition_dropped",
     .steps = "keyspaces",
     .histories = {"write keyspaces wait write|erase wait|- keyspaces any|- look wait look"}},

    /* Two or three data centres: relays, quorums by place, and keyspaces that do not nest. */
    {.percent = 14, .traits = THEME_DATACENTRES,
     .kinds = "datacentre_outage datacentre_outage datacentre_outage cut force_out",
     .marks = "write_relayed|write_relayed|relay_bypassed|write_quorum_",
     .steps = "(datacentre_outage +datacentre_outage"},

    /* Backups of the cluster, also while its replicas differ. */
    {.percent = 20, .traits = THEME_BACKUPS,
     .kinds = "backup",
     .steps = "backup",
     .histories = {"write|load [" AWAY ":A write|erase ] backup +write|erase",
                   "write any:A end backup:B any|- +write|erase backup"}},

    /* Checkpoints that are taken, and put back, while other things go on. */
    {.percent = 6,
     .kinds = "checkpoint restore restore",
     .marks = "started_from_checkpoint|hint_stored|tombstone_collected",
     .histories = {"write|load +checkpoint:* +write|erase wait|- restore:* end write look",
                   "write checkpoint:A write|erase [" AWAY ":B restore:A end write:A ] look"}},

    /* Other addresses, copies of nodes, and strangers. */
    {.percent = 6,
     .kinds = "move readdress copy other_cluster wrong_secret change_secret relink disk_swap",
     .steps = "(move|readdress|copy|other_cluster|wrong_secret:A"},

    /* From the old program to the new one, and back, around a raise of the cluster's version. */
    {.percent = 12, .traits = THEME_UPDATES,
     .settings = {{"cluster.node_settings+", "{nodes: all, old_program: true}|"
                                             "{nodes: n1, old_program: true}"}},
     .kinds = "upgrade downgrade raise_version raise_version",
     .marks = "version_raised|version_raised|paxos_accept_sent|paxos_map_|map_learnt|manifest_",
     .steps = "raise_version upgrade:*",
     .histories = {"write upgrade:* end raise_version +downgrade|any:A +write end write look",
                   "write upgrade:* end any:A +raise_version +any|- +write look wait|- look",
                   "write upgrade:R end (any:A raise_version upgrade:A end raise_version write",
                   "write upgrade:* end any:A +any:B end write downgrade:A look",
                   ("write checkpoint|disk_snapshot:A end upgrade:* end raise_version wait write "
                    "restore|disk_rollback:A end write look")}},

    /* Stores that flush and compact after every few writes, on disks that fail. */
    {.percent = 8,
     .settings = {{"cluster.store.memtable", "1KiB|2KiB|4KiB"},
                  {"cluster.store.table", "1KiB|4KiB"},
                  {"cluster.store.block", "256|1KiB"},
                  {"cluster.store.cache", "1KiB|16KiB|~"}},
     .kinds = "crash bit_rot bit_rot bad_sector disk disk disk",
     .marks = "flush_|compaction_|manifest_|log_segment_retired|damage_",
     .steps = "load",
     .histories = {"write load erase wait|- load any:A end look",
                   "write load bit_rot|bad_sector:A look write|erase load look"}},

    /* Machines whose processors, disks and memory have limits. */
    {.percent = 8,
     .settings = {{"cluster.work_cost", "{entry: 1us..4us, kibibyte: 1us..4us}"},
                  {"cluster.flow_control", "true|true|~"},
                  {"disk.bandwidth", "~|16MiB|128MiB"},
                  {"cluster.store.memtable", "2KiB|8KiB|~"}},
     .kinds = "short_memory short_memory disk slow stalled_readers",
     .marks = "command_awaits_admission|write_waits_for_|write_turned_away|flush_",
     .flow = "{mix: {set: 4, get: 1}, values: random}",
     .steps = "load (short_memory|disk:A"},
};
/* clang-format on */

const uint32_t THEME_COUNT = sizeof THEMES / sizeof THEMES[0];
static_assert(sizeof THEMES / sizeof THEMES[0] <= 64, "a draft has a bit for each theme");
