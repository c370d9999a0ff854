@0xb3d94ce1f0a76e25;

# What nodes of one cluster exchange: frames, with messages between the replicas of Raft groups and mail between rooms,
# inboxes and sessions (mail.capnp) in them; and what a replica keeps on disk for Raft. Raft's names are those of the paper
# (Ongaro and Ousterhout 2014, figures 2 and 13). Fields are only ever added; DO NOT RENUMBER.

using Cxx = import "/capnp/c++.capnp";
using Client = import "client.capnp";
using Client.as;
using Client.byHand;
using Client.lenient;
using Client.member;
using Client.rule;
using Client.sparse;
using Client.variant;
$Cxx.namespace("parley::raft::schema");
$Client.header("schema/peer/raft_message.hpp");

struct PeerFrame {
  # One burst from one node to another.
  version @0 :UInt32;
  # Nodes of another one read no further than here and refuse it, so that these three never change:
  cluster @1 :UInt64;
  from @2 :UInt64;
  # 0: a node with an empty disk. The answer is a frame with the map; a `change` may ask to replace a node.
  link @3 :UInt64;
  # Rises whenever something that was sent may not have arrived; a node's later starts have higher ones.
  # 0: a probe of the direct path, while the link is relayed.
  number @4 :UInt64;
  # 1, 2, 3 ... on each link.
  takenLink @5 :UInt64;
  taken @6 :UInt64;
  # Credit: bytes that arrived on this link of the receiver's.
  letters @7 :List(Letter) $member("messages");
  mails @8 :Data $sparse;
  # Mails, or nothing.
  disk @9 :UInt64;
  # Of the sender: see NodeIdentity.
  reads @10 :UInt16;
  # The newest format of rows that the sender can read; 0: 1.
  to @11 :UInt16;
  # A node may listen where the one that it replaces did. 0: whoever listens.
  foundedWith @12 :UInt64;
  # As in the sender's NodeIdentity. Founders that began with different data refuse each other.
  incarnation @13 :UInt64;
  # The id of the sender's. Nodes of different incarnations refuse each other.
  beat @14 :UInt64;
  # The highest beat of continuous backup that has reached the sender.
  stamp @15 :UInt32;
  # The sender's steady clock in microseconds, which wraps. 0: the sender measures no round trips.
  echo @16 :UInt32;
  # The last stamp of the receiver, plus the time since it arrived. 0: there is none.
  otherKeys @17 :List(UInt64) $sparse;
  # Like `cluster`, for the sender's other keys while the cluster key changes.
  parentIncarnation @18 :UInt64 = 2;
  # The id of the incarnation whose data the sender's was restored from. 2: unknown.
  via @19 :List(UInt64) $sparse;
  # The nodes that relay the frame, in order. Empty: it goes directly to `to`.
  hearsReceiver @20 :Bool;
  # The sender has lately had a direct frame from the receiver. Builds before 0.6.0 never set it.

  struct Letter $rule("names_a_group") {
    # From a replica of a shard to another.
    shard @0 :UInt8 $member("group");
    bytes @1 :Data;
    kind @2 :Kind;

    enum Kind {
      raft @0;
      # bytes: a RaftMessage.
      copyRequest @1;
      # bytes: a CopyRequest.
      copyPage @2;
      # bytes: a CopyPage.
      map @3;
      # bytes: a ClusterMap (cluster.capnp).
      leading @4;
      # bytes: a Leading.
      readRequest @5;
      # bytes: a ReadRequest.
      readReply @6;
      # bytes: a ReadReply.
      door @7 $member("info");
      # bytes: a Door.
      file @8;
      # bytes: a FileLetter.
      change @9;
      # bytes: an AdminRequest (admin.capnp) with a change of the cluster map, for who leads its group. Only for nodes
      # that can read format 10.
      changed @10;
      # bytes: an AdminReply: what came of it, an Error. Code 0: it is in the map.
      purge @11;
      # bytes: an AdminRequest `erasure` whose request id is a ticket; an outcome comes back.
      ask @12;
      # bytes: an AdminRequest `atNodes` whose request id is a ticket. Only for nodes that can read format 11.
      answer @13;
      # bytes: the AdminReply of the node that was asked, with the ticket.
      nodeReadRequest @14;
      # bytes: a ReadRequest for any shards that the receiver leads, or for none. Only for nodes with `nodeReads`.
      nodeReadReply @15;
      # bytes: a NodeReadReply.
    }
  }
}

struct Door {
  # A node tells each other one when they find each other, and when it changes.
  clients @0 :Text;
  # Where it listens for clients: HOST:PORT; empty: nobody from elsewhere could get in.
  draining @1 :Bool;
  # It is about to end: lets no client in, and shall lead nothing.
  unpacks @2 :Bool $byHand;
  # It knows PackedEntry: always true.
  reads @3 :UInt16;
  # The newest format of rows that it can read.
  web @5 :Text;
  # Where it listens for browsers: a URL; empty: nowhere that it knows of.
  format @4 :UInt16;
  # That of its store. A node marks its store when all can read a format, and writes rows of
  # that format when all have marked theirs: till then each of them can go back to an earlier build.
  files @6 :FileReport $sparse;
  # Builds before 0.3.0 send none.
  unfit @7 :Bool;
  # Its disk or its settings are such that it should lead nothing.
  agreed @8 :UInt16;
  # The format with which, as it knows, all nodes have marked their stores.
  settings @9 :List(Setting) $sparse;
  # The options that all nodes should have alike.
  health @10 :HealthReport $sparse;
  # Builds before 0.6.0 send none.
  nodeReads @11 :Bool;
  # It answers a `nodeReadRequest`.

  struct Setting {
    name @0 :Text;
    digest @1 :UInt64;
    keys @2 :List(UInt64) $sparse;
    # The names of the keys of a key file. The node writes with the first.
    rekeyed @3 :UInt64;
    # A bit for each shard whose files are known to need no other key than the first.
  }
}

struct HealthReport {
  clock @0 :Int64;
  # The sender's wall clock, in microseconds since 1970.
  links @1 :List(UInt64);
  # The nodes with which it exchanges frames directly, in both directions.
  ready @2 :Bool;
  trouble @3 :Text;
  # Why it should lead nothing, for operators. Empty if it is fit.
}

struct FileReport $rule("keep_a_gap_per_shard") {
  # Tells which files of its shards a node has.
  complete @0 :UInt64;
  # A bit for each shard whose files were all fetched, or found to be lost, since its rows came.
  epoch @1 :UInt64;
  # The same holds for all shards of the node, by a check that began after the leaving nodes of the map with this epoch
  # had given up their replicas. 0: there was no such check.
  gaps @2 :List(Gap) $lenient;

  struct Gap $rule("names_a_shard") {
    # Counts the files that the rows of a shard name and that the node does not have.
    shard @0 :UInt8;
    missing @1 :UInt64;
    # Another node may have them.
    lost @2 :UInt64;
    # All other nodes have answered that they lack them, too.
  }
}

struct PeerRefusal {
  # Why a node does not listen to another one.
  text @0 :Text;
  final @1 :Bool;
  # It never will.
  incarnation @2 :UInt64;
  # The id of the refusing node's. A refusal by another incarnation is never final.
}

struct Leading $rule("is_valid") {
  # Who leads a group tells every node now and then, for not every node has a replica of it.
  term @0 :UInt64;
  mapEpoch @1 :UInt64;
  # The cluster map that the leader knows.
  servers @2 :List(Server);
  # Replicas of the group; all of that is committed.
}

struct CopyRequest {
  # Asks for the rows of a shard, a page at a time, all of one moment.
  token @0 :UInt64;
  # Names the moment: that of the first page asked for with it.
  after @1 :Data;
  # Key of the last row that is there; empty: from the first.
}

struct CopyPage {
  token @0 :UInt64;
  rows @1 :Data;
  # An Entry.
  applied @2 :UInt64;
  # The rows of all pages together are the state after this entry of the log.
  last @3 :Bool;
  refused @4 :Bool;
  # This replica has no such moment (any more), or no whole rows. Ask anew, or another.
}

struct ReadRequest {
  # Asks the leader of a shard for rows.
  token @0 :UInt64;
  queries @1 :List(Query);

  struct Query {
    from @0 :Data $member("range.from");
    to @1 :Data $member("range.to");
    # Keys from one on, before the other.
    maxRows @2 :UInt64;
    maxBytes @3 :UInt64;
    last @4 :Bool;
    # Only the last row of them.
  }
}

struct ReadReply {
  token @0 :UInt64;
  code @1 :UInt16 $byHand;
  # An ErrorCode of client.capnp: nothing could be read.
  results @2 :List(Data) $byHand;
  # An Entry for each query.
}

struct NodeReadReply {
  # Rows of several shards. No majority has confirmed that the sender still leads them.
  found @0 :ReadReply;
  terms @1 :List(UInt64);
  # The sender's Raft term in each group. 0: it has no replica.
  led @2 :List(Led);
  # The groups that were read. The results of other queries are empty.

  struct Led {
    group @0 :UInt8;
    servers @1 :List(Server);
  }
}

struct FileLetter {
  # What nodes say to each other about a file of a user of the letter's shard.
  what @0 :What;
  userHigh @1 :UInt64 $member("user.high");
  userLow @2 :UInt64 $member("user.low");
  # Whose upload it is; 0: nobody's, the file is stored.
  hash @3 :Data $member("file.hash");
  size @4 :UInt64 $member("file.size");
  offset @5 :UInt64;
  data @6 :Data $sparse;

  enum What {
    want @0;
    # Who has the rows of this shard shall have this file: ask for its pieces.
    read @1;
    # The piece at offset is wanted, as soon as it is there.
    part @2;
    # It.
    absent @3;
    # There is no such file here, or it is damaged.
    held @4;
    # It is on this node's disk, whole and checked.
  }
}

struct RaftMessage $variant("body") $rule("is_valid") {
  from @0 :UInt64;
  to @1 :UInt64;
  # Nodes of the cluster.
  term @2 :UInt64;
  # The sender's; a candidate that asks for pre-votes names the term that it would begin.
  union {
    none @3 :Void $member("");
    # What an unknown kind looks like is not decoded either.
    requestVote @4 :RequestVote $as("request_vote");
    requestVoteResult @5 :RequestVoteResult $as("request_vote_result");
    appendEntries @6 :AppendEntries $as("append_entries");
    appendEntriesResult @7 :AppendEntriesResult $as("append_entries_result");
    installSnapshot @8 :InstallSnapshot $as("install_snapshot");
    confirm @9 :Confirm $as("confirm");
    confirmResult @10 :Confirm $as("confirm_result");
    timeoutNow @11 :TimeoutNow $as("timeout_now");
  }
}

struct RequestVote {
  lastLogIndex @0 :UInt64;
  lastLogTerm @1 :UInt64;
  preVote @2 :Bool;
  disruptLeader @3 :Bool;
  # The leader has asked for the election itself: it may be left although it is heard.
}

struct TimeoutNow {
  # The leader asks a voter to call an election at once (Ongaro's thesis, section 3.10).
  lastLogIndex @0 :UInt64;
  lastLogTerm @1 :UInt64;
  # Of the leader's log: who has not all of it stays quiet.
}

struct RequestVoteResult {
  voteGranted @0 :Bool;
  preVote @1 :Bool;
}

struct AppendEntries $rule("is_valid") {
  prevLogIndex @0 :UInt64;
  prevLogTerm @1 :UInt64;
  leaderCommit @2 :UInt64;
  entries @3 :List(LogEntry);
}

struct AppendEntriesResult {
  rejected @0 :UInt64;
  # The prevLogIndex that does not match; 0 if all is well.
  lastLogIndex @1 :UInt64;
  # What matches up to here; of a rejection, where to try next.
}

struct InstallSnapshot {
  # The receiver fetches the rows by itself.
  snapshot @0 :Snapshot;
}

struct Confirm {
  # A leader asks, for a read, whether it still is (Ongaro's thesis, section 6.4); only who is in its term answers.
  round @0 :UInt64;
}

struct LogEntry $rule("is_valid") {
  # In a message and in a row of the log.
  term @0 :UInt64;
  kind @1 :Kind;
  data @2 :Data;
  # Of a command: an Entry. Of a configuration: what libraft makes of it (version 1; id, address, role of each server).

  enum Kind {
    command @0;
    barrier @1;
    configuration @2;
  }
}

struct Server $rule("is_valid") {
  id @0 :UInt64;
  role @1 :Role;

  enum Role {
    standby @0;
    voter @1;
    spare @2;
  }
}

struct Snapshot $rule("is_valid") {
  # All that lastIndex and what precedes it did is in the rows of the shard.
  lastIndex @0 :UInt64;
  lastTerm @1 :UInt64;
  configuration @2 :List(Server);
  configurationIndex @3 :UInt64;
}

struct HardState {
  # What must never be forgotten: figure 2, "persistent state on all servers".
  currentTerm @0 :UInt64;
  votedFor @1 :UInt64;
  # 0: nobody.
}

struct PackedEntry $byHand {
  # An Entry in fewer bytes. Where an Entry may stand, this may: that one has no size. Nodes that do not know it find an
  # Entry with a row without a key, and refuse that.
  bytes @0 :Data;
  # The message with the Entry, as an LZ4 block.
  size @1 :UInt32;
  # Bytes of the message; never 0.
}

struct StampedEntry $byHand {
  # An Entry or a PackedEntry with one more field. It reads as either of them, and they read as this.
  content @0 :Data;
  # Holds the place of `rows` or `bytes`.
  size @1 :UInt32;
  beat @2 :UInt64;
  # The beat of continuous backup at which it was proposed.
}

struct Entry $byHand {
  # The rows that a command sets, in order; results, not commands, so that who applies it need not decide anything.
  rows @0 :List(Row);

  struct Row $byHand {
    key @0 :Data;
    value @1 :Data;
    # Whole words; empty: the row is deleted.
  }
}
