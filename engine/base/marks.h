/* marks: the engine's rare branches, and the moments at which a fault hurts, a row each (mark.h).
 *
 * X(name, what has happened). Scenarios and reports write the name in lower case. A name that a
 * release has offered stays, because scenario files wait for it.
 */
#ifndef DUNLIN_BASE_MARKS_H
#define DUNLIN_BASE_MARKS_H

#define MARKS(X)                                                                                   \
    /* Paxos on the cluster map */                                                                 \
    X(PAXOS_PREPARE_SENT, "a proposer begins an attempt; its round is not synced yet")             \
    X(PAXOS_ATTEMPT_REPEATED, "a proposer begins a second or later attempt")                       \
    X(PAXOS_PROPOSAL_MADE, "a node proposes a map, for an operator or by itself")                  \
    X(PAXOS_ACCEPT_SENT, "a proposer has enough promises, and asks the voters to accept")          \
    X(PAXOS_FORCED_MAP_SENT, "a proposer asks all members to accept a forced map")                 \
    X(PAXOS_PROPOSER_OUTBID, "a proposer hears of a greater ballot: two propose at once")          \
    X(PAXOS_NEW_LIVES_FIRST, "most founders have lost their disks, so their new lives come first") \
    X(PAXOS_VALUE_ADOPTED, "a proposer must first propose what a voter has accepted")              \
    X(PAXOS_MAP_CHOSEN, "a majority has accepted a map, and only the proposer knows it")           \
    X(PAXOS_PROPOSAL_LOST, "another change of the map came first")                                 \
    X(PAXOS_PROPOSAL_IN_DOUBT, "a proposer gives up, and some voter may have accepted")            \
    X(PAXOS_PROPOSAL_UNAVAILABLE, "a proposer gives up without a majority")                        \
    X(PAXOS_PROPOSAL_WITHDRAWN, "a proposal gives way to a forced map")                            \
    X(PAXOS_PROMISE_MADE, "a voter promises a ballot; the promise is not synced yet")              \
    X(PAXOS_PROMISE_CARRIES_VOTE, "a voter tells a proposer of a map that it has accepted")        \
    X(PAXOS_VOTE_REPLACED, "a voter accepts a map for the second time in one version")             \
    X(PAXOS_MAP_ACCEPTED, "a voter accepts a map; the vote is not synced yet")                     \
    X(PAXOS_VOTE_SENT, "a voter answers a proposer, and must not forget its answer")               \
    X(PAXOS_ACCEPT_REFUSED, "a voter refuses a map, because it has promised a greater ballot")     \
    X(MAP_LEARNT, "a node learns a newer map, and has not synced it yet")                          \
    X(PAXOS_VOTE_RECOVERED, "a node starts with an accepted map that is not known to be chosen")   \
    X(PAXOS_PROMISE_RECOVERED, "a node starts with an open promise")                               \
    X(MAP_SOURCE_PASSED_OVER, "the member that was asked for a newer map has not answered")        \
    X(PAXOS_PROPOSER_BEHIND, "a voter is asked about a version that is decided already")           \
    X(PAXOS_VOTER_BEHIND, "a voter is asked about a version after one that it lacks")              \
    /* Topology changes */                                                                         \
    X(MAP_UNREADABLE, "a node cannot read the map in its store")                                   \
    X(JOIN_BEGUN, "a joining node starts with the map that it was given")                          \
    X(MAP_SYNCED, "a newer map has become durable on a node")                                      \
    X(VERSION_RAISED, "a node learns of an upgrade of the cluster, and has not synced that yet")   \
    X(CHANGE_CONFIRMED, "a node tells an operator that a map was chosen")                          \
    X(CHANGE_YIELDS, "an operator's change waits for a proposal of the node itself")               \
    X(NEXT_PHASE_PROPOSED, "a node proposes the next map by itself")                               \
    X(JOINER_HEARD, "a member hears that a planned node waits to join")                            \
    X(PLAN_CHECK_BEGUN, "a plan of joins is old enough, and the members are asked")                \
    X(PLAN_WAITS_FOR_JOINER, "a plan is not committed, because a joining node is silent")          \
    X(PLAN_WAITS_FOR_MEMBER, "a plan is not committed, because a member is not healthy")           \
    X(AUTO_COMMIT_DUE, "a node is about to commit a plan of joins by itself")                      \
    X(FIRST_MAP_REMADE, "the first map came from a wrong guess of the placement")                  \
    X(PHASE_OVER, "the first member finds that a phase of a move is complete")                     \
    X(VOTER_OUTLIVED, "a node has another disk than the map names")                                \
    X(SELF_REMOVED, "a node learns that it is no member any more")                                 \
    X(MEMBER_REMOVED, "a node drops another member")                                               \
    X(ACTOR_DRAWN_AFTER_DROP, "a node has dropped partitions and takes a new actor")               \
    X(MAP_SKIPPED, "a node takes a map without having seen the one before it")                     \
    X(STREAMING_BEGUN, "a node takes a map by which next replicas are being filled")               \
    X(JOINT_PHASE_BEGUN, "a node takes a map of the joint phase")                                  \
    X(KEYSPACES_CHANGING, "a node takes a map by which keyspaces change")                          \
    X(LEFTOVER_HANDED_OVER, "a key that has moved away without this directory becomes a hint")     \
    X(LEFTOVERS_DROPPED, "a node starts with keys of partitions that it owns no more")             \
    X(STARTED_WHILE_STREAMING, "a node starts while next replicas are being filled")               \
    X(MOVE_ENDED, "a node takes a map by which no partition moves any more")                       \
    X(STARTED_IN_JOINT_PHASE, "a node starts in the joint phase")                                  \
    X(OWNERSHIP_INTERRUPTED, "a replica may not have owned a partition all the time")              \
    X(KEYS_REFILED, "keys have changed their class, so all trees are counted again")               \
    X(COMPARISON_OWED_FOR_HINTS, "a leaving node may take hints along, so all replicas compare")   \
    X(SENDER_HAS_OLDER_MAP, "a request comes by a map with former replicas")                       \
    X(SENDER_HAS_NEWER_MAP, "a request comes by a map that this node lacks")                       \
    /* Which partitions are in sync */                                                             \
    X(PARTITION_IN_SYNC, "a replica declares a partition in sync: its reads count")                \
    X(PARTITION_COMPARED, "a replica has compared a partition with all that it had to")            \
    X(STREAMED_NOT_SYNCED, "a partition has been streamed, and is not synced yet")                 \
    X(COMPARISON_OWED, "a move makes a replica compare a partition again")                         \
    X(PARTITION_OUT_OF_SYNC, "a replica doubts a partition that was in sync")                      \
    X(PARTITION_DROPPED, "a node removes a partition that has moved away")                         \
    X(PARTITION_DROP_FAILED, "the store refuses to remove a partition")                            \
    X(ALL_PARTITIONS_DOUBTED, "a node finds that its disk is an old copy")                         \
    X(LEAVER_PASSED_OVER, "a comparison leaves out a replica that is given up")                    \
    X(LEAVER_NOT_SPARED, "a comparison waits for a dead leaving replica")                          \
    X(RECOUNT_RESTARTED, "a partition changes while its Merkle tree is rebuilt")                   \
    X(RECOUNT_RESUMED, "a node starts, and rebuilds only the Merkle trees that it had left")       \
    X(RECOUNT_BEGUN, "a node begins to rebuild a partition's Merkle tree")                         \
    X(RECOUNT_CORRECTS, "a rebuilt Merkle leaf differs from the stored one")                       \
    X(RECOUNT_ENDED, "a node has rebuilt all Merkle trees that needed it")                         \
    /* Anti-entropy */                                                                             \
    X(SESSION_BEGUN, "an anti-entropy session begins")                                             \
    X(CATCH_UP_BEGUN, "a session begins for partitions that are not in sync")                      \
    X(SESSION_PARTIAL, "a periodic session leaves out partitions")                                 \
    X(SESSION_STOPPED, "a session is dropped before its end")                                      \
    X(SESSION_RESUMED, "a session goes on where it has lost its link")                             \
    X(SESSION_FAILED, "a session fails")                                                           \
    X(SESSION_VOIDED, "a session ends, but the node has lost something meanwhile")                 \
    X(SESSION_ONLY_GAVE, "a full node ends a session for a move, in which it took nothing")        \
    X(SESSION_OUTLASTS_FULL_PEER, "a session goes on although the peer has no space")              \
    X(SESSION_COMPLETE, "a session ends, and its partitions count as compared")                    \
    X(SESSION_REPAIRED, "a session ends that has moved keys")                                      \
    X(SESSION_PROGRESS_TOLD, "a node tells the peer of a session that it is still reading")        \
    X(SESSION_AWAITS_CHANGES, "a session waits for removals, or for another session on its trees") \
    X(SESSION_SPARES_LEAF, "a leaf is not read, because it was equal at one of two looks")         \
    X(SESSION_TIMED_OUT, "the peer of a session has fallen silent")                                \
    X(CATCH_UP_WAITS, "a catch-up waits for the peer's map, or for a first copy")                  \
    X(SESSION_POSTPONED, "a session waits for the peer's session with this node")                  \
    X(SESSION_LEFT_TO_HINTS, "a session ends, because a backlog of hints is crossing")             \
    X(TREE_FETCHED_WHOLE, "a node lacks so much of a tree that it fetches all of it")              \
    X(TREE_FETCH_RESUMED, "a tree is fetched from the leaf at which that was interrupted")         \
    X(SESSION_PUSHES, "a session sends its own versions of keys that differ")                      \
    X(SESSION_BATCH_REFUSED, "a node refuses a batch of keys from a session")                      \
    X(SESSION_REPLY_CUT, "the objects that a session gets back do not fit one reply")              \
    /* Tombstone GC */                                                                             \
    X(PEER_RESTART_VOIDS_SESSIONS, "a peer has restarted, so earlier sessions prove nothing")      \
    X(SESSION_OUTLASTED_PROMISE, "all members promised more while a session ran")                  \
    X(GC_PROMISE_MADE, "a node promises to take no older writes; not synced yet")                  \
    X(GC_PROMISE_SYNCED, "a node's promise is durable, and gossip may tell it")                    \
    X(PROGRESS_GOSSIPED, "a node gossips its promise and the version of its map")                  \
    X(GC_HELD_BY_HINT, "an old hint holds a node's promise back")                                  \
    X(GC_PROMISE_RECALLED, "a peer remembers a promise that the node's disk lacks")                \
    X(GC_KNOWLEDGE_UNSYNCED, "a node has all writes up to a time, and waits for its disk")         \
    X(GC_KNOWLEDGE_RAISED, "a node claims to know all writes up to a time")                        \
    X(WATERMARK_ADVANCED, "all members know all writes up to a later time")                        \
    X(HINTS_CLEARED, "no member keeps a hint from before a node's start, damage or move")          \
    X(GC_PROMISE_WITHOUT_DEAD, "a node promises a time that a dead member's clock has not shown")  \
    X(PARTITION_KNOWLEDGE_RAISED, "a node knows more of a partition, although a member is dead")   \
    X(PARTITION_WATERMARK_ADVANCED, "a partition's watermark advances without a dead member")      \
    X(KEEPER_HAS_DELIVERED, "a fallback has delivered the hints that a replica has sent it")       \
    X(PARTITION_AWAITS_KEEPER, "a partition does not collect, as a dead member may keep hints")    \
    X(GC_KNOWLEDGE_ADOPTED, "a replica takes over from a session what its peer knows")             \
    X(GC_KNOWLEDGE_LOST, "damage erases what a node knew")                                         \
    X(TOMBSTONE_COLLECTED, "a tombstone is removed; the removal is not synced yet")                \
    X(TOMBSTONE_COLLECTED_BESIDE_VALUE, "a tombstone is removed from a key that keeps siblings")   \
    X(TOMBSTONE_BEHIND_CURSOR, "a tombstone arrives that is older than collected ones")            \
    X(GC_LIMITED_BY_KNOWLEDGE, "the watermark is beyond what the node itself knows")               \
    X(VECTOR_PRUNED, "a version vector is so long that old actors may be left out")                \
    X(VECTOR_TRUNCATED, "a version vector is so long that its oldest actors must go")              \
    /* Expiry */                                                                                   \
    X(EXPIRY_WAITS_FOR_CLOCK, "a key has expired by a node's clock, but not by the slowest")       \
    X(EXPIRY_CUTOFF_PASSED, "a node has all updates that were made before a time of day")          \
    X(EXPIRY_CUTOFF_ADOPTED, "a node takes over the later cutoff of another replica")              \
    X(EXPIRY_CUTOFF_SET_BACK, "a clock shows an earlier time than all clocks had shown")           \
    X(EXPIRED_REMOVED, "an expired value is removed; the removal is not synced yet")               \
    X(EXPIRED_REMOVED_BESIDE_VALUE, "an expired value is removed from a key that keeps others")    \
    X(EXPIRED_REMOVED_BY_MERGE, "a replica learns that another has removed an expired value")      \
    X(EXPIRED_CHANGED_SINCE_CUTOFF, "an expired value stays, because its last change is recent")   \
    X(EXPIRY_ENTRY_STALE, "the index of deadlines names a key that has moved or was lost")         \
    X(EXPIRED_VALUE_SHED, "a node drops the value of an expired key that it cannot remove yet")    \
    X(HINTED_VALUE_SHED, "a node drops an expired value from a hint")                              \
    X(REPAIR_USES_RESERVE, "a full disk takes a write that it has missed into its reserve")        \
    X(BODIES_JOINED, "two copies of a value each have updates that the other lacks")               \
    X(UPDATES_REACH_TWIN, "a SET that two replicas minted has been updated")                       \
    /* Replicas */                                                                                 \
    X(ENTRY_STORED, "a node gives an entry to its store; it is in no log yet")                     \
    X(VALUE_DISCARDED_AS_DELETED, "a replica discards a version as already deleted")               \
    X(WRITE_BELOW_PROMISE, "a replica refuses a write that is older than its promise")             \
    X(WRITE_MEETS_NEWER, "a replica takes a write, and reports that it held something newer")      \
    X(DELETE_MEETS_UNKNOWN_VALUE, "a delete meets a value that its sender did not know")           \
    X(SIBLINGS_MERGED, "a merge leaves a key with siblings")                                       \
    X(DELETE_FORGOTTEN_BY_MERGE, "a replica drops a tombstone that another has collected")         \
    X(HINT_FOR_REMOVED_MEMBER, "a hint comes for a member that is gone")                           \
    X(WRITE_BELOW_FLOOR, "a write's timestamp is not above the write floor")                       \
    X(WRITE_RESTAMPED, "a write gets a later timestamp, because something newer is stored")        \
    X(WRITE_MINTED, "a write has its dot, and is in no log yet")                                   \
    X(DELETE_MINTED, "a delete has its dot, and is in no log yet")                                 \
    X(REPLICA_ANSWERS, "a replica or a fallback tells a read or a query what it has")              \
    X(READ_OUT_OF_SYNC, "a replica refuses a read of a partition that is not in sync")             \
    X(READ_OF_UNLOGGED, "a replica answers a read with what its log may lack")                     \
    X(READ_MEETS_DAMAGE, "a read meets a key that the disk may have lost")                         \
    X(REPLICA_OVERLOADED, "a replica refuses a write, because too many wait")                      \
    X(WRITE_WAITS_FOR_REMOVAL, "a write is delayed, because the removal of dead keys is behind")   \
    X(WRITE_WAITS_FOR_STORE, "a replica's write waits for a block, or for room")                   \
    X(WRITE_OUTLASTED_OWNERSHIP, "a partition has moved away while a write waited")                \
    /* Hinted handoff */                                                                           \
    X(HINT_STORED, "a node stores a hint; it is not synced yet")                                   \
    X(HINT_STORED_WHILE_STREAMING, "a hint is stored while next replicas are being filled")        \
    X(HINT_STORED_IN_JOINT_PHASE, "a hint is stored in the joint phase")                           \
    X(HINT_STORED_ON_LEAVER, "a leaving node stores a hint")                                       \
    X(HINT_STORED_FOR_LEAVER, "a hint is stored for a leaving or lost member")                     \
    X(HINT_MERGED, "a write is merged into a stored hint")                                         \
    X(HINT_REFUSED, "a fallback has no room for a hint, or is about to leave")                     \
    X(HINT_SENT, "a hint is sent to its replica")                                                  \
    X(HINT_SENT_IN_JOINT_PHASE, "a hint is sent or passed on in the joint phase")                  \
    X(HANDOFF_INTERRUPTED, "a delivery of hints is dropped before its end")                        \
    X(HANDOFF_RESUMED, "a delivery of hints goes on where it was interrupted")                     \
    X(HINTS_LOST, "hints that were counted are not in the store")                                  \
    X(HINT_CAME_DURING_EMPTY_PASS, "a hint is stored while a pass that finds none is reading")     \
    X(HINT_CAME_AFTER_REFILL, "a hint arrives after another replica has refilled without it")      \
    X(HINT_PASSED_TO_HEIRS, "a hint goes to the replicas that take its member's place")            \
    X(HINTS_ALREADY_INHERITED, "a new map leaves a partition the heirs that have its hints")       \
    X(HINT_CHANGED_IN_FLIGHT, "a newer write was merged into a hint that was under way")           \
    X(HINT_REMOVED, "a delivered hint is removed; the removal is not synced yet")                  \
    X(HINT_TARGET_IS_NO_OWNER, "a hint's member owns the key no more")                             \
    X(HINTS_TRANSFERRED, "a leaving node has copied its hints to members with room")               \
    X(HINT_DELIVERY_REFUSED, "a replica does not take a hint durably")                             \
    /* Coordinators */                                                                             \
    X(WRITE_REFUSED_FOR_FLOOR, "a write comes before the node knows its write floor")              \
    X(WRITE_AWAITS_FLOOR, "a write waits for the write floor of a linked replica")                 \
    X(WRITE_AWAITS_CLOCK_BOUND, "a forwarded write waits until the clock's bound is in the log")   \
    X(START_AWAITS_CLOCK_BOUND, "a node waits at its start until the clock's bound has passed")    \
    X(COMMAND_AWAITS_MEMBER, "a command waits for a link or a map that is on its way")             \
    X(WRITE_UNAVAILABLE, "a write is refused before anything is written")                          \
    X(WRITE_TURNED_AWAY, "a write is refused after a pause, or for want of memory")                \
    X(COMMAND_AWAITS_ADMISSION, "a command waits because enough requests are under way")           \
    X(OVERLOAD_REFUSED, "a command is refused after it has waited for admission")                  \
    X(MEMORY_WAIT_EXPIRED, "a command is refused after it has waited for memory")                  \
    X(STALLED_READER_CLOSED, "a client that takes no replies is closed: others need its memory")   \
    X(LONG_PIPELINE_ENDED, "a client sends more than the node keeps for it, and takes no replies") \
    X(SLOW_REPLICA_SPARED, "a request does without a replica that is behind")                      \
    X(SPARED_REPLICA_ASKED, "a request that is late or would fail asks those that it has spared")  \
    X(SLOW_NODE_STEPS_BACK, "a node that stays slow asks to be passed over as first owner")        \
    X(DISK_STALLED, "a node finds that its disk has not answered for seconds")                     \
    X(SLOW_NODE_RETURNS, "a node that was passed over is the first owner of its keys again")       \
    X(JAMMED_REPLICA_NEEDED, "a request is refused because it needs an overloaded replica")        \
    X(NEXT_REPLICA_MINTS, "a replica that is still being filled coordinates a write")              \
    X(FORWARD_MISDIRECTED, "a forwarded write reaches a node that cannot coordinate it")           \
    X(FORWARD_REFUSED, "a node refuses a forwarded write as busy")                                 \
    X(WRITE_ACKNOWLEDGED, "a write has its quorum, and the client is answered")                    \
    X(WRITE_ACKNOWLEDGED_BY_HINTS, "a write's quorum needs a fallback")                            \
    X(WRITE_ACKNOWLEDGED_IN_MOVE, "a write is answered while partitions move")                     \
    X(WRITE_QUORUM_LOCAL, "a write is answered in a keyspace with w: local")                       \
    X(WRITE_QUORUM_EACH, "a write is answered in a keyspace with w: each")                         \
    X(WRITE_IN_DOUBT, "a write was minted, and has not got its quorum")                            \
    X(COORDINATOR_KEEPS_HINT, "no fallback took a replica's write, so the coordinator keeps it")   \
    X(WRITE_REPEATED, "a write has met a newer one, and is written once more")                     \
    X(REPEAT_ABANDONED, "a write has met a newer one, and its client may be gone")                 \
    X(REPEAT_REFUSED, "a write that may be stored fails its next try")                             \
    X(QUERY_RAISES_TIMESTAMP, "a strict write finds a timestamp later than its own")               \
    X(QUERY_ANSWERED, "a quorum has told a strict write its timestamps")                           \
    X(QUERY_FORWARDED, "a node reaches no quorum, and lets an owner ask for timestamps")           \
    X(QUERY_FAILED, "too few replicas tell a strict write their timestamps")                       \
    X(QUERY_RESTARTED, "a key gets other replicas during the query of a strict write")             \
    X(WRITE_LEFT_TO_NEW_OWNERS, "a key has moved away before its write was minted")                \
    X(WRITE_REPLANNED, "a write gets other replicas while it waits for its quorum")                \
    X(WRITE_OVERTAKES_LOG, "a slow log no longer holds a write back from other replicas")          \
    X(WRITE_HEDGED, "a replica has not answered a write within hedge_after")                       \
    X(FALLBACK_ASKED, "a write goes to a fallback as a hint")                                      \
    X(RELAY_BYPASSED, "a write goes straight to a replica whose relay is silent")                  \
    X(WRITE_MEETS_FULL_DISK, "a replica has no space to mint a write")                             \
    X(WRITE_RELAYED, "a replica passes a write on in its data centre")                             \
    X(UPDATE_FORWARDED, "a node forwards an update to the first owner")                            \
    X(UPDATE_AWAITS_HANDOVER, "an update waits, because a slow owner steps back or returns")       \
    X(UPDATE_PASSED_ON, "an owner cannot apply an update, and has done nothing")                   \
    X(UPDATE_UNAVAILABLE, "no owner is left that could apply an update")                           \
    X(UPDATE_OWNER_LOST, "the link to the owner that has an update closes")                        \
    X(UPDATE_MEETS_OTHER_MAP, "an owner with another map refuses an update")                       \
    X(UPDATE_REPLANNED, "a key gets other replicas before its update is applied")                  \
    X(UPDATE_HAS_READ, "the read of an update has its quorum")                                     \
    X(UPDATE_MERGES_READ, "an update has read something else than its owner stores")               \
    X(UPDATE_WAITS_FOR_STORE, "an update has read, and waits for a block or for room")             \
    X(UPDATE_APPLIED, "an update is in its owner's store, and in no log yet")                      \
    X(SHARES_FOLDED, "an update adds old shares of a counter to its base")                         \
    X(UPDATE_CHANGES_NOTHING, "an update leaves its key as it is")                                 \
    X(UPDATE_ACKNOWLEDGED, "the write of an update has its quorum")                                \
    X(BALLOT_PROMISED, "a replica promises a ballot")                                              \
    X(BALLOT_OUTBID, "an owner hears of a greater ballot, and tries again")                        \
    X(BALLOT_LEADS_CLOCK,                                                                          \
      "an owner bids ahead of its clock, because plain writes pass its ballots")                   \
    X(BALLOT_DEFERRED, "a replica promises nothing, because another owner has its turn")           \
    X(BALLOT_AWAITS_CEILING, "a promise waits until its replica has synced a ceiling above it")    \
    X(BALLOT_WITHOUT_VOTE, "a replica does not vote, because it has lost values or promises")      \
    X(BALLOT_ACCEPTED, "a replica stores a proposal, and votes for it once that is synced")        \
    X(BALLOT_REJECTED, "a replica stores a proposal, but has a later promise or value")            \
    X(PROMISES_FOLDED, "a replica replaces old promises by one for all keys")                      \
    X(REMOVED_UNDER_PROMISE, "a replica removes a dead key that has an open promise")              \
    X(PROPOSAL_PREPARED, "a majority has promised, and the owner has stored nothing yet")          \
    X(PROPOSAL_STORED, "an owner has stored a proposal, and sent it to nobody yet")                \
    X(PROPOSAL_AMENDS, "a script changes a counter in place, beside other increments")             \
    X(PROPOSAL_SHARED, "several commands share one round of consensus")                            \
    X(PIPELINED_WRITES_MERGED, "pipelined writes of one key become one update")                    \
    X(PIPELINED_READ_SHARES, "a pipelined read is answered by the round of another command")       \
    X(PROPOSAL_REPLANNED, "a key gets other replicas while its proposal is sent out")              \
    X(PROPOSAL_CHOSEN, "a majority has accepted a proposal, and no client knows it yet")           \
    X(PROPOSAL_OUTBID, "a stored proposal meets greater promises, and its owner prepares again")   \
    X(PROPOSAL_IN_DOUBT, "an owner gives up a proposal that it has stored")                        \
    X(REPLICA_IS_CALM, "a replica shows a linearizable key as synced, and without open promise")   \
    X(REPLICA_SHOWS_VOTE, "a full replica shows a value that it accepted before its promises")     \
    X(READ_NOT_CALM, "a read of a linearizable key needs a round of consensus")                    \
    X(READ_AWAITS_CLOSING, "a replica answers a read only when it has closed the old protocol")    \
    X(ROUND_OUTLASTS_CONSENSUS, "a round still collects votes when `linearizable` is turned off")  \
    X(CHANGEOVER_AWAITS_MEMBER, "the old protocol goes on serving because a member is down")       \
    X(CLOCK_STANDS_ALONE, "a node finds its clock far from those of two hosts that agree")         \
    X(CLOCK_REJOINS, "a node's clock no longer stands alone")                                      \
    X(CLIENT_REFUSED_FOR_CLOCK, "a node whose clock stands alone refuses a command")               \
    X(OWNER_DOUBTS_CLOCK, "an owner whose clock agrees with no other passes an update on")         \
    X(UPDATE_BACKDATED, "an update of a value is dated before the writes that it has not seen")    \
    X(DELETE_HAS_READ, "the query of a DEL has heard as many replicas as a read needs")            \
    X(DELETE_HEARS_TOO_FEW, "a DEL goes on although too few replicas have told a timestamp")       \
    X(DELETE_AWAITS_REPLICA, "fallbacks have a DEL, and it still waits for a replica")             \
    X(DELETE_AWAITS_COUNT, "a hedged DEL is stored, and waits for the first replica's count")      \
    X(DELETE_LOSES_COUNT, "a DEL is stored, and the only replica that knows its count is lost")    \
    X(DELETE_SENT_BACK, "an owner holds a value that is newer than a DEL, which is dated again")   \
    X(DELETE_TAKEN_BACK, "a replica mints a DEL itself, because the key's owner has not")          \
    X(DELETE_TAKES_BALLOT, "a DEL has met a later ballot, and ends with one of its own")           \
    X(WRITE_FORWARDED, "a node forwards a write to a replica")                                     \
    X(FORWARD_REPEATED, "a forwarded write has met a newer one")                                   \
    X(FORWARD_BELOW_FLOOR, "a forwarded write comes back, because it is too old")                  \
    X(FORWARD_MEETS_OTHER_MAP, "a forwarded write is refused for its map")                         \
    X(FORWARD_RESUMED_BY_MAP, "a forwarded write that waited for a map goes on")                   \
    X(FORWARD_LINK_LOST, "the link closes while a forwarded write is unanswered")                  \
    X(FORWARD_HEDGED, "a forwarded write goes to a second replica")                                \
    X(FORWARD_IN_DOUBT_RETRIED, "a forwarded write is in doubt, and the next replica tries")       \
    X(HEDGED_COPY_FAILED, "one of two replicas refuses a hedged write")                            \
    X(HEDGED_COPY_OVERTAKEN, "one copy of a hedged write meets a newer write")                     \
    X(READ_REPLANNED, "a read starts again, because its key has other replicas")                   \
    X(READ_LEFT_TO_OTHERS, "a read has waited for its own copy, which is no longer enough")        \
    X(MAP_REFUSALS_EXHAUSTED, "a replica keeps refusing a request for its map")                    \
    X(QUORUM_SHRUNK, "a write asked for more replicas than its key has now")                       \
    X(READ_ASKS_FALLBACK, "a read asks a fallback for its hint")                                   \
    X(READ_ANSWERED, "a read has its quorum, and the client is answered")                          \
    X(READ_ANSWERED_BY_HINT, "a read's quorum needs a fallback")                                   \
    X(READ_ANSWERED_IN_MOVE, "a read is answered while partitions move")                           \
    X(READ_QUORUM_LOCAL, "a read is answered in a keyspace with r: local")                         \
    X(READ_QUORUM_EACH, "a read is answered in a keyspace with r: each")                           \
    X(READ_FROM_FORMER_REPLICA, "a former replica answers a read, and does not count")             \
    X(READ_DIGEST_AGREES, "a replica's digest spares sending its large object")                    \
    X(READ_DIGEST_DIFFERS, "a replica's digest differs, and its large object is fetched")          \
    X(READ_ANSWERED_BY_OUTLINE, "a read that needs no value is answered without a large one")      \
    X(READ_OUTLINES_DIFFER, "such a read finds that replicas differ, and asks for objects")        \
    X(READ_FETCHES_AT_ONCE, "a large read asks one replica for the object, others for digests")    \
    X(READ_NEEDS_MORE_ROOM, "an object is larger than its read has reserved")                      \
    X(READ_HEDGED, "a read has no quorum within hedge_after")                                      \
    X(READ_UNAVAILABLE, "a read is refused, because too few replicas are reachable")               \
    X(READ_REPAIRS, "a read sends the newest object to a stale replica")                           \
    X(READ_REPAIRS_FIRST, "a strict read repairs a replica before it answers")                     \
    /* Requests that a fault meets on their way */                                                 \
    X(READ_LINK_LOST, "the link to a replica closes while a read waits for its answer")            \
    X(READ_REPAIR_LOST, "the link to a replica closes while a strict read repairs it")             \
    X(READ_REPAIR_REFUSED, "a replica refuses the repair that a strict read waits for")            \
    X(QUERY_LINK_LOST, "the link to a replica closes while it is asked for a timestamp")           \
    X(WRITE_LINK_LOST, "the link to a replica closes while a write waits for its answer")          \
    X(READ_TIMED_OUT, "a read has no quorum at its timeout")                                       \
    X(READ_REPAIR_TIMED_OUT, "a strict read has not repaired enough replicas at its timeout")      \
    X(STORE_TIMED_OUT, "a request has waited for the store of its own node until its timeout")     \
    X(FORWARD_TIMED_OUT, "a forwarded write or update has no answer at its timeout")               \
    X(LOCAL_READ_WAITS, "a node can answer a read alone, but must wait for its disk")              \
    X(LOCAL_READ_FAILS, "a node cannot read its own copy of a key")                                \
    X(READ_WAITS_FOR_STORE, "a replica's read waits for a block, its log or a link")               \
    /* Listing the keys of the cluster */                                                          \
    X(LISTED_KEY_DIFFERS, "the replicas that have listed their keys differ in one")                \
    X(REPLICA_LISTS, "a replica begins a list, and says which partitions are in sync")             \
    X(PAGE_LISTED, "enough replicas have listed their keys for a page")                            \
    X(PARTITIONS_COUNTED, "replicas agree on how many keys some partitions have")                  \
    X(PARTITIONS_LEFT_TO_WALK, "replicas agree on the counts of only some partitions")             \
    X(CENSUS_MEETS_EXPIRED_KEY, "a replica leaves an expired key out of its counts")               \
    X(CENSUS_MEETS_WRITE, "an expired key may have changed while a replica counted")               \
    X(CENSUS_GIVEN_UP, "a replica cannot tell which of its keys have expired")                     \
    X(DATABASES_COUNTED, "a node has counted each database's keys in a partition")                 \
    X(DATABASE_COUNT_MEETS_WRITE, "a key comes or goes behind the scan that counts it")            \
    X(CUTOFF_WITHOUT_MEMBER, "a flush takes its timestamp without the clock of some member")       \
    X(FLUSHES_SHARE_LISTING, "a flush leaves its keys to a later one that has waited with it")     \
    X(LISTED_KEY_SPARED, "a flush passes over a key that was written after it began")              \
    X(DELETE_SPARES_KEY, "the delete of a flush finds the key written since its listing")          \
    X(PAGE_DELETED, "all replicas have stored the deletes of a page of keys")                      \
    X(PAGE_FORWARDED, "a flush leaves a page of keys to one of their replicas")                    \
    X(PAGE_FAILED, "a flush deletes the keys of a failed page one by one")                         \
    X(LISTING_HAS_GAP, "a flush will fail, because a loss or a hint may hide keys from it")        \
    X(LISTING_UNAVAILABLE, "a listing fails, because too few replicas in sync have answered")      \
    X(LISTING_WITHOUT_SLOW_REPLICA, "a listing ends although a replica has not answered")          \
    X(LISTING_IN_MOVE, "a page of keys is listed while partitions move")                           \
    X(LISTING_MEETS_NEW_MAP, "a listing starts again, because the cluster map has changed")        \
    X(LISTING_ENDS_WITHIN_LEAF, "a page of keys ends where no cursor can point")                   \
    /* Starts, stops and failure detection */                                                      \
    X(STARTED_EMPTY, "a node starts without the record of an earlier life")                        \
    X(RESTARTED, "a node starts again; its new incarnation is not synced yet")                     \
    X(STARTED_FROM_CHECKPOINT, "a node starts on a restored checkpoint")                           \
    X(STARTED_WITH_CLOCK_BEHIND, "a node's clock is behind its last incarnation")                  \
    X(RIVAL_INCARNATION_HEARD, "gossip tells of a later incarnation of the node itself")           \
    X(OLD_DISK_NOTICED, "a peer remembers more of a node than its disk does")                      \
    X(ROLLBACK_NOTICED, "a snapshot or a backup learns that it lacks later writes")                \
    X(DIVERGENCE_REPORTED, "such a disk has taken writes by an old map, and reports a loss")       \
    X(WRITE_FLOOR_KNOWN, "a node learns how new its writes must be; not synced yet")               \
    X(PAUSE_NOTICED, "a node notices that it stood still")                                         \
    X(NODE_GIVES_UP, "a node halts, because it cannot go on")                                      \
    X(DRAIN_BEGUN, "a node begins to stop gracefully")                                             \
    X(DRAIN_CUT_SHORT, "a stopping node ends requests that are still under way")                   \
    X(ADDRESS_IS_TAKEN, "a member is not dialled, because another one has its address")            \
    X(SECOND_DIAL_ANSWERED, "a second dial reaches a machine that has left the first unanswered")  \
    X(HANDSHAKE_ABANDONED, "a member dials again while the dial back to it is unanswered")         \
    X(LINK_REPLACED, "a member's new process dials while a handshake or a link hangs")             \
    X(MEMBER_SUSPECTED, "a node suspects another member")                                          \
    X(MEMBER_DECLARED_DEAD, "a node takes another member for dead")                                \
    X(MEMBER_ALIVE_BUT_SILENT, "a member is alive by gossip, and does not answer this node")       \
    /* Repair after disk damage */                                                                 \
    X(DAMAGE_NOTICED, "a node takes note of a damaged range")                                      \
    X(OWN_RECORDS_DAMAGED, "damage may have taken a node's own records")                           \
    X(READ_DISPUTED, "a read would drop a live value as deleted, so the replicas verify first")    \
    X(LEAF_VERIFIED, "a leaf matches its entries, so its absence of a value counts")               \
    X(TREE_MISMATCH, "a Merkle tree does not match the entries, which counts as damage")           \
    X(SCRUB_ENDED, "a node has compared all its trees with their entries")                         \
    X(HINTS_DAMAGED, "damage may have taken hints")                                                \
    X(DAMAGE_BEYOND_REPAIR, "damage has taken keys that have one replica")                         \
    X(DAMAGE_REPAIRED, "a damaged range is complete again, and not yet flushed")                   \
    X(BLOCK_UNREADABLE, "a read of a block has failed, and the store keeps the block")             \
    X(BLOCK_READABLE_AGAIN, "a block whose read had failed can be read again")                     \
    X(BAD_BLOCK_GIVEN_UP, "a block that goes on failing on a working disk is given up")            \
    X(EARLIER_DISK_HEARD_OF, "a member remembers another disk of this node")                       \
    X(LOSS_REPORTED, "too few intact replicas are left to make up for lost data")                  \
    X(LOSS_ACCEPTED, "the operator accepts a loss of data")                                        \
    X(HOLE_ACCEPTED, "that closes the holes of a partition")                                       \
    X(ACCEPTANCE_OUTDATED, "an acceptance meets a loss that the operator has not seen")            \
    X(BALLOT_IN_HOLE, "a replica refuses a vote on a key that may be lost")                        \
    X(LOG_SHORTER_THAN_RECEIPT, "a log has lost its end, as its receipt shows")                    \
    X(LOG_END_DOUBTED, "a replica compares before it votes, because its log may be short")         \
    X(VALUE_SET_ASIDE, "a live value that only absence overrules is set aside")                    \
    /* The store */                                                                                \
    X(FLUSH_BEGUN, "a flush begins to write tables")                                               \
    X(FLUSH_FAILED, "a flush drops its tables after a disk error")                                 \
    X(FLUSH_INSTALLING, "a flush has sent its manifest record, which is not synced yet")           \
    X(FLUSH_INSTALLED, "a flush is durable, and its log segments may go")                          \
    X(COMPACTION_DROPPED, "a compaction drops its output")                                         \
    X(COMPACTION_INSTALLING, "a compaction has sent its manifest record; not synced yet")          \
    X(COMPACTION_INSTALLED, "a compaction is durable, and its inputs may go")                      \
    X(MANIFEST_BEGUN, "the store begins a new manifest file")                                      \
    X(MANIFEST_WRITE_FAILED, "a write or sync of the manifest has failed")                         \
    X(LOG_RESTARTED, "the log goes on in a new segment after a failure")                           \
    X(LOG_WRITE_FAILED, "a write or sync of the log has failed")                                   \
    X(LOG_SEGMENT_RETIRED, "a flushed log segment is removed, or kept for reuse")                  \
    X(DISK_FOUND_FULL, "the disk has refused an operation for want of space")                      \
    X(MERGE_JOB_BEGUN, "a slice of a flush or compaction is given to another thread")              \
    X(VALUE_TABLE_INSTALLED, "a flush or compaction has put large values in a table of their own") \
    X(VALUES_RELOCATED, "the live values of value tables with much garbage have a new table")      \
    X(VALUES_GATHERED, "the scattered values of neighbouring keys have a common table")            \
    X(TABLE_TRIMMED, "a table has lost what lay under a removed range")                            \
    X(VALUE_TABLE_DROPPED, "a value table goes, because no table refers to it any more")           \
    X(VALUE_QUARANTINED, "the block of a large value cannot be read")                              \
    X(BLOCK_QUARANTINED, "a block cannot be read; the manifest does not say so yet")               \
    X(TABLE_QUARANTINED, "a whole table cannot be read")                                           \
    X(LOG_RECORD_IN_LATER_SEGMENT, "recovery finds records in a segment after the open one")       \
    X(LOG_RECORD_BEHIND_END, "recovery finds a whole record behind the end of the log")            \
    X(MANIFEST_INCOMPLETE, "recovery passes over a manifest that was never completed")             \
    X(MANIFEST_TORN, "recovery finds a bad record in the manifest")                                \
    X(LOG_TAIL_REWRITTEN, "recovery writes the end of the log again, to be sure of it")            \
    X(LOG_DAMAGED, "recovery finds that synced log records are lost")                              \
    X(STORE_LOST, "recovery sets all files aside")                                                 \
    /* Scripts and collections */                                                                  \
    X(UPDATE_RUNS_CALLS, "an owner runs a script, or a command such as HSET or APPEND")            \
    X(COLLECTION_MINTED, "an owner makes a new state of a hash or a set")

#endif
