@0xe2b7c5d10f9a4863;

# The protocol between a node and whoever runs it. Same framing as client.capnp, on a listener of its own.
#
#   parleyctl                             node
#     hello            ------------------>
#                      <------------------  welcome, or error and the end
#     status           ------------------>
#                      <------------------  status
#
# Nothing but hello is heard before a hello with the node's key. Every request carries a request id other than 0 and is
# answered once, in order, with the same id; an error that belongs to no request carries 0. Fields and union members are
# only ever added; DO NOT RENUMBER. A member that the node does not know is answered with `unsupported`.
#
# Versions count from 1001, and `error` is where ServerFrame has it, so a program that connects to
# the wrong one of a node's two ports can read why its hello is refused.

using Cxx = import "/capnp/c++.capnp";
using Client = import "client.capnp";
using Client.as;
using Client.byHand;
using Client.member;
using Client.otherwise;
using Client.rule;
using Client.sparse;
using Client.variant;
$Cxx.namespace("parley::admin::schema");
$Client.header("schema/admin.hpp");

struct AdminRequest $variant("body") $otherwise("unknown") {
  requestId @0 :UInt64 $member("number");
  union {
    none @1 :Void;
    hello @2 :Hello;
    status @3 :Void;
    # How the node is.
    drain @4 :Void;
    # No new clients, and those that are there are told to come back: to another node, or to this one once it was
    # started again. Asking again changes nothing.
    cluster @5 :Void;
    # Who is in the cluster, who holds what and who leads.
    change @6 :Change;
    # Of the cluster map; only the node that leads it does that. Answered with `cluster` as soon as it holds: replicas
    # move after it.
    command @7 :Command;
    # To somebody: to say how it is, or to change. This one and those that follow are answered with `facts`.
    workers @8 :Workers;
    # Who is at work, and how much.
    figures @9 :Void;
    # What the node counts and times of itself, as in /metrics.
    follow @10 :Follow $member("rule");
    # Remembers how messages pass through this node.
    stopFollowing @11 :Void;
    way @12 :Way;
    # Of a message that was followed, and who has it.
    renew @13 :Renew $member("what");
    backup @14 :Backup;
    # Make one of this node; answered at once with how it stands. Refused while another one is made.
    compact @15 :Void;
    # Merges all files of the store; answered with `facts` when it begins.
    log @16 :Text $member("level");
    # How much is logged from now on: debug, info, warn, error or off. Empty: only asks. Answered with `facts`.
    erasure @17 :Erasure;
    # Whether all that was ordered to be erased is hidden. If it is, every node that is up purges its disk, once for each
    # `purge`; ask again until they have. Answered with `facts`.
    atNodes @18 :AtNodes;
    # Puts a request to other nodes. Answered with `answers`.
    steps @19 :Steps;
    # Lists the points of this node that a followed message has passed. Answered with `facts`, like the next five.
    entries @20 :Entries;
    logLines @21 :LogLines;
    operators @22 :Void;
    backups @23 :Void;
    # Shows the schedule, and the cluster backups that were made.
    dashboard @24 :Void;
    # Makes a one-time code for the dashboard.
    preview @25 :Change;
    # Answered with `cluster` as it would be after the change.
    clusterBackup @26 :ClusterBackup;
    # Answered at once with `backup`.
    backupStep @27 :BackupStep;
    # Only nodes ask this. Answered with `backupPart`.
    secrets @28 :Void;
    # Names the keys of the node, and says which are still needed. Answered with `facts`.
    audit @29 :Audit;
    # Reads a page of the audit trail. Answered with `facts`.
  }

  struct Audit {
    # As in client.capnp.
    tenant @0 :Text $sparse;
    since @1 :Int64;
    until @2 :Int64;
    page @3 :Data $sparse;
    limit @4 :UInt32;
    user @5 :Client.Id;
  }

  struct AtNodes {
    nodes @0 :List(UInt64) $sparse;
    # Empty: all.
    request @1 :Data;
    # An AdminRequest.
    merged @2 :Bool;
    # The answer to `figures` or `workers` is `facts` of all nodes together.
    by @3 :Caller;
    # A node fills it in for another node, and ignores it from anybody else.
  }

  struct Caller {
    address @0 :Text $sparse;
    key @1 :Key;
    name @2 :Text $sparse;
    hops @3 :UInt8;

    enum Key {
      full @0;
      viewer @1;
      moderator @2;
      api @3;
      node @4;
    }
  }

  struct Steps {
    conversation @0 :Client.Id;
    seq @1 :UInt64;
  }

  struct Entries {
    what @0 :Kind;
    containing @1 :Text;
    after @2 :Client.Id;
    # The fact `next` of the page before.
    limit @3 :UInt32;
    tenant @4 :Text $sparse;
    # Only what belongs to it; empty: all.

    enum Kind {
      users @0;
      rooms @1;
      keys @2;
      tenants @3;
      tenantTraffic @4;
      stalls @5;
      jobs @6;
    }
  }

  struct LogLines {
    audit @0 :Bool;
    containing @1 :Text;
  }

  struct ClusterBackup {
    what @0 :Verb;
    plan @1 :import "webhook.capnp".BackupPlan;
    # Without a target the schedule's plan is taken.

    enum Verb {
      ask @0;
      create @1;
      verify @2;
      cancel @3;
      # Ends the jobs of this node, also a backup of the node alone. Answered with `facts`.
      revokeAccess @4;
      keepAccess @5;
      # Both decide on the access that a restore to an earlier moment has brought back.
      repeatErasures @6;
      # Repeats the erasures that it has undone.
    }
  }

  struct BackupStep {
    what @0 :Verb;
    id @1 :UInt64;
    # Names the attempt.
    plan @2 :import "webhook.capnp".BackupPlan;
    key @3 :Data;
    # Tells backup keys apart.
    shipping @4 :import "backup.capnp".ShippingState;

    enum Verb {
      prepare @0;
      hold @1;
      release @2;
      copy @3;
      drop @4;
      cut @5;
      ship @6;
      report @7;
    }
  }

  struct Erasure {
    purge @0 :UInt64;
    # Chosen at random after the order; 0: only ask.
    file @1 :Data;
    # SHA-256 of a file that was erased, if one was.
    about @2 :Command.Subject;
    unkept @3 :List(Data) $sparse;
    # SHA-256 of files that are deleted unless somebody keeps them.
    hidden @4 :Bool;
    # The caller has found no order, so none are counted.
  }

  enum Renew {
    certificate @0;
    # That of clients is read again.
    adminKey @1;
    # Another one is made, and everybody at the admin endpoint has to come in with it.
  }

  struct Hello {
    version @0 :UInt32;
    agent @1 :Text;
    # Program and version, for people.
    key @2 :Data;
    # The bytes that DATA-DIR/admin.key has in hexadecimal.
  }
}

struct Command {
  to :union $variant("to") {
    none @0 :Void $member("");
    user @1 :Text $as("std::string");
    conversation @2 :Client.Id $as("conversation_id");
    session @3 :UInt64 $as("session_id");
    shard @4 :UInt8 $as("shard_id");
    journal @5 :Void $as("the_journal");
    peer @6 :UInt64 $as("node_id");
    # Another node.
    userId @13 :Client.Id $as("user_id");
    # For who has no device here, of whom `Workers` knows no name.
    everyShard @17 :Void $as("every_shard");
  }
  what :union $variant("what") {
    look @7 :Void $as("inspect_state");
    # Everybody can be looked at; the rest is for users, conversations or sessions.
    doze @8 :Void $as("passivate");
    # Lets go of what can be read again.
    lock @9 :Int64 $as("lock_account") $member("until");
    # The user is kept out until then, in microseconds since 1970; 0: not any more.
    resetPassword @10 :Text $as("reset_password") $member("password");
    # And logs all devices out.
    kick @11 :UInt64 $as("disconnect_devices") $member("device");
    # This device of the user, or if it is 0 all.
    dissolve @12 :Void $as("dissolve");
    addKey @14 :Key $as("add_key");
    # Makes an API key for this service, and the service if there is none. One of the same name is replaced.
    removeKey @15 :Text $as("remove_key") $member("name");
    close @16 :Void $as("close_for_good");
    # The account.
    eraseMessages @18 :List(UInt64) $as("erase_messages") $member("seqs");
    eraseUser @19 :Int64 $as("erase_user") $member("since");
    # What the user wrote since then; 0: all, and the profile.
    eraseFile @20 :Data $as("erase_file") $member("hash");
    # SHA-256. To every shard, like the next two.
    countErasures @21 :Void $as("count_erasures");
    listCases @22 :ListCases $as("list_cases");
    showCase @23 :UInt64 $as("show_case") $member("seq");
    decideCase @24 :DecideCase $as("decide_case");
    keepCase @25 :KeepCase $as("keep_case");
    suspend @26 :Int64 $as("suspend_account") $member("until");
    # Like lock, but shortens none.
    readCaseFile @28 :ReadCaseFile $as("read_case_file");
    changeWebhook @29 :ChangeWebhook $as("change_webhook");
    # To every shard, like the next four; the node that is asked knows which ones it concerns.
    copyWebhooks @30 :UInt64 $as("copy_webhooks") $member("version");
    # A shard takes what shard 0 has, unless it has this version.
    showWebhooks @31 :UInt64 $as("show_webhooks") $member("id");
    # One; 0: all.
    askDispatcher @32 :AskDispatcher $as("ask_dispatcher");
    deadLetters @33 :DeadLetters $as("dead_letters");
    checkKey @34 :Data $as("check_key") $member("token");
    # To a service: the name and the scopes of the API key with this token.
    eraseUnlisted @35 :EraseUnlisted $as("erase_unlisted");
    # Only between nodes: the first step of eraseUser, in every shard.
    changePush @37 :ChangePush $as("change_push");
    showPush @38 :Void $as("show_push");
    # Both to every shard.
    testPush @39 :Client.Id $as("test_push") $member("conversation");
    # To a user. The conversation may be 0.
    changeOperations @40 :ChangeOperations $as("change_operations");
    # To every shard.
    resolveName @41 :Text $as("resolve_name") $member("text");
    # To the nobody of shard 0: the `name` for id:ID, or the id for key:KEY. Without a text, to a
    # user: the account's name.
    showSetup @42 :Void $as("show_setup");
    # To every shard.
    explainDelivery @43 :ExplainDelivery $as("explain_delivery");
    # To a user.
    changeServiceToken @44 :ChangeServiceToken $as("change_service_token");
    # To the user `service`.
    revokeAccess @45 :RevokeAccess $as("revoke_access");
    # To a user, and only from nodes.
    showUsage @46 :Text $as("show_usage") $member("month");
    # To the owner of a tenant's rows. The month is YYYY-MM, or empty for the current one.
    suspendTenant @47 :Void $as("suspend_tenant");
    # To the owner of a tenant's rows, and only from nodes.
    repeatErasure @48 :Void $as("repeat_erasure");
    repeatTenantErasure @49 :Void $as("repeat_tenant_erasure");
    repeatWipe @50 :Data $as("repeat_wipe") $member("order");
    # Only from nodes: these repeat what a restore has undone.
    storeAuditRecord @51 :Void $as("store_audit_record");
    # Only between nodes.
  }
  about @36 :Subject $byHand;
  # Of countErasures.
  reason @27 :Text $sparse;
  # For the audit log.
  audit @52 :Data $sparse;
  # Only between nodes: an Audit of record.capnp, which is stored with the change.

  struct Subject {
    # Leaves out orders to erase that are about others. Nodes of 0.2.0 count all.
    conversation @0 :Client.Id;
    user @1 :Client.Id;
  }

  struct ExplainDelivery {
    conversation @0 :Client.Id;
    seq @1 :UInt64;
  }

  struct ChangeServiceToken {
    ends @0 :Bool;
    # Earlier tokens end. Otherwise a new one is made, and they stay valid.
    only @1 :UInt64;
    # The name of the one token that is to be replaced or ended; 0: any.
  }

  struct RevokeAccess {
    # Ends access that a restore has brought back. schema/command.hpp explains the fields.
    tokenHashes @0 :List(Data) $sparse;
    revivedPassword @1 :Data $sparse;
    laterPassword @2 :Data $sparse;
    restored @3 :Int64;
    narrowedKey @4 :Data $sparse;
    lostScopes @5 :UInt16;
  }

  struct EraseUnlisted {
    user @0 :Client.Id;
    since @1 :Int64;
  }

  struct ChangePush {
    what @0 :Verb;
    values @1 :import "webhook.capnp".PushApp;
    sets @2 :UInt16;
    # Which of them a change sets, a bit for each: off, text, key, keyId, issuer, topic, url, tokenUrl, hosts.
    delayMs @3 :UInt32;

    enum Verb {
      add @0;
      change @1;
      remove @2;
      delay @3;
    }
  }

  struct ChangeOperations {
    what @0 :Verb;
    key @1 :import "webhook.capnp".OperatorKey;
    plan @2 :import "webhook.capnp".BackupPlan;
    backup @3 :import "webhook.capnp".MadeBackup;
    failure @4 :Text $sparse;
    toReview @5 :import "webhook.capnp".Operations.Rollback $sparse;
    omitted @6 :UInt16;

    enum Verb {
      addOperator @0;
      removeOperator @1;
      schedule @2;
      noteBackup @3;
      noteVerified @4;
      takeOver @5;
      noteTakeover @6;
      noteReview @7;
      requestReview @8;
      noteRevocation @9;
      noteUse @10;
    }
  }

  struct ChangeWebhook {
    what @0 :Verb;
    values @1 :import "webhook.capnp".Webhook;
    sets @2 :UInt16;
    # Which of them a change sets, a bit for each: url, events, rooms, users, kinds, content, ownKey, off, failsOpen,
    # timeoutMs, tags, with, tenant, name, secret.

    enum Verb {
      add @0;
      change @1;
      remove @2;
      renewSecret @3;
      replay @4;
    }
  }

  struct AskDispatcher {
    what @0 :Verb;
    id @1 :UInt64;
    answers @2 :List(Answer);
    # Of a listener, to requests that it has fetched.

    enum Verb {
      describe @0;
      test @1;
      listen @2;
    }

    struct Answer {
      request @0 :UInt64;
      status @1 :UInt16;
    }
  }

  struct DeadLetters {
    id @0 :UInt64;
    again @1 :Bool;
    # They are sent again, not listed.
  }

  struct ListCases {
    decided @0 :Bool;
    limit @1 :UInt32;
    tenant @2 :Text $sparse;
  }

  struct DecideCase {
    seq @0 :UInt64;
    version @1 :UInt64;
    # That the moderator has seen; 0: whichever, if the case is open.
    decision @2 :import "record.capnp".Case.Decision;
    until @3 :Int64;
    # Of a lock.
    tell @4 :Text;
    # What the reporters and the author are told.
  }

  struct KeepCase {
    seq @0 :UInt64;
    until @1 :Int64;
    # 0: it is deleted at once.
  }

  struct ReadCaseFile {
    seq @0 :UInt64;
    hash @1 :Data;
    # SHA-256 of a file that the evidence names.
    offset @2 :UInt64;
  }

  struct Key {
    name @0 :Text;
    scopes @1 :UInt16 $member("allows");
    tenant @2 :Text $sparse;
    token @3 :Data $sparse;
    keepsToken @4 :Bool;
    expires @5 :Int64;
    # The greatest value: never. 0: an existing key keeps its expiry.
    successorOf @6 :Text $sparse;
  }
}

struct Workers {
  kind @0 :Text;
  # Only these; empty: all.
  of @1 :Text;
  # Only those of this user, with this reference, or whose id begins with it.
  sort @2 :Sort;
  limit @3 :UInt32;
  overMs @4 :UInt32;
  # What is counted for the rate.
  byGroup @5 :Bool;
  # Rooms, inboxes, sessions and the others share the limit evenly.

  enum Sort {
    rate @0;
    waiting @1;
    memory @2;
    handled @3;
    age @4;
    idle @5;
    open @6;
    # Requests, pushes and appends without an answer: the slowest first.
    worked @7;
    waited @8;
  }
}

struct Follow $variant("whom") $rule("zero_follows_every_message") {
  union {
    conversation @0 :Client.Id;
    user @1 :Text;
    # What they send.
  }
  every @2 :UInt32;
  # One in so many messages.
  until @3 :Int64;
}

struct Way {
  conversation @0 :Client.Id;
  seq @1 :UInt64 $member("which.seq");
  # Or if it is 0:
  device @2 :UInt64 $member("which.device");
  counter @3 :UInt64 $member("which.counter");
  # As the sender numbered it.
}

struct Fact {
  # What somebody says of themselves. Names are there to stay; there may be more of them in time.
  name @0 :Text;
  value :union $variant("value") $otherwise("std::monostate") {
    none @1 :Void;
    text @2 :Text;
    number @3 :Int64;
    real @4 :Float64;
    yes @5 :Bool;
    bytes @6 :UInt64 $member("count");
    duration @7 :Int64;
    # In microseconds.
    moment @8 :Int64 $member("at");
    # In microseconds since 1970.
    list @9 :UInt64 $member("count");
    # The facts below are alike; of so many there are, not all may be shown.
  }
  facts @10 :List(Fact) $sparse;
}

struct Backup {
  directory @0 :Text;
  # Where backups are kept, on the node's machine, from its root; none: only tell how the last one stands.
  rate @1 :UInt64;
  # Bytes a second that are copied at most; 0: any.
  keep @2 :UInt32;
  # So many of the newest are kept there; 0: all.
  allowMissingFiles @3 :Bool;
  # Makes it even if the node cannot get some files of users.
}

struct Change $variant("what") {
  union {
    none @0 :Void $member("");
    join @1 :Node $as("join_node");
    # Let a node in; or it listens elsewhere now; or it shall stay after all.
    leave @2 :UInt64 $as("leave_node") $member("node");
    # Its replicas go to others; then it is removed and never let in again.
    replace :group $as("replace_node") {
      node @3 :UInt64;
      by @4 :Node;
    }
    move :group $as("move_replica") {
      # Of one replica.
      shard @5 :UInt8 $member("group");
      # 64: that of the cluster map.
      from @6 :UInt64;
      to @7 :UInt64;
    }
    rebalance @8 :Void $as("rebalance");
    # Every replica goes where it would be if all nodes had come at once.
    prefer @9 :Text $as("prefer_zone") $member("zone");
    # The leaders move into this zone. Empty: they spread over all nodes again.
  }

  struct Node {
    id @0 :UInt64 $member("node");
    host @1 :Text $member("at.host");
    port @2 :UInt16 $member("at.port");
    zone @3 :Text;
  }
}

struct AdminReply $variant("body") $otherwise("unknown") {
  requestId @0 :UInt64 $member("number");
  union {
    none @1 :Void;
    welcome @2 :Welcome;
    status @3 :Status;
    draining @4 :Draining;
    error @5 :Client.Error $byHand;
    cluster @6 :Cluster;
    facts @7 :List(Fact);
    backup @8 :BackupStatus;
    answers @9 :Answers;
    backupPart @10 :BackupPart;
  }

  struct Answers {
    items @0 :List(Answer);
    asked @1 :UInt64;
    # The node that has collected them.

    struct Answer {
      node @0 :UInt64;
      reply @1 :Data;
      # An AdminReply. A silent node has the error `unresponsive`.
    }
  }

  struct BackupPart {
    shards @0 :UInt64;
    # A bit for each shard that the node leads, has held, or uploads.
    ended @1 :Bool;
    read @2 :UInt64;
    uploaded @3 :UInt64;
    results @4 :List(import "backup.capnp".Manifest.Shard) $sparse;
    time @5 :Int64;
    # The time on the node's clock.
    beat @6 :UInt64;
    # The highest that has reached the node.
    after @7 :UInt64;
    # The beat of the last shipment to the target that the node knows of.
    hasGap @8 :Bool;
    # The node lacks changes that follow the last shipment.
    share @9 :import "backup.capnp".Shipment;
  }

  struct Welcome {
    version @0 :UInt32;
    agent @1 :Text;
  }

  struct Draining {
    connections @0 :UInt64;
    # Clients that were still there.
    already @1 :Bool;
    # The node was draining before.
  }

  struct BackupStatus {
    state @0 :State $member("is");
    count @1 :UInt64;
    # Of those that were begun since the node was started.
    directory @2 :Text;
    number @3 :UInt64;
    # Of the backup there; 0: it has none yet.
    bytes @4 :UInt64;
    # That it has; 0: not known yet.
    done @5 :UInt64;
    # Of these.
    copied @6 :UInt64;
    # What was not in the backup before.
    milliseconds @7 :UInt64;
    # Since it began; when it ended, until then.
    text @8 :Text;
    # Why it failed.
    missingFiles @9 :UInt64;
    # Files of users that it lacks.
    time @10 :Int64;
    # This field and the next three are for cluster backups.
    files @11 :UInt64;
    heldUs @12 :UInt64;
    # The time until all leaders held their proposals.
    verifies @13 :Bool;

    enum State {
      none @0;
      # No backup was begun since the node was started.
      running @1;
      made @2;
      failed @3;
    }
  }

  struct Cluster {
    asked @0 :UInt64;
    # The node that says so.
    epoch @1 :UInt64;
    # Of the cluster map; 0 on a node of its own.
    replicas @2 :UInt8;
    nodes @3 :List(Node);
    groups @4 :List(Group);
    # By shard, and that of the cluster map after them.
    preferredZone @5 :Text $sparse;

    struct Node {
      id @0 :UInt64;
      address @1 :Text;
      zone @2 :Text;
      leaving @3 :Bool;
      linked @4 :Bool;
      # Can be reached from the node that was asked.
      draining @5 :Bool;
      # Lets no client in and shall lead nothing, for it is about to end.
      roundTripUs @6 :UInt32;
      # From the node that was asked. 0: it is not measured.
      health @7 :Health $sparse;
      # None for a node that is unreachable, or older than 0.6.0.
    }

    struct Health {
      ready @0 :Bool;
      trouble @1 :Text;
      # Why the node should lead nothing. Empty if it is fit.
      clockSkewUs @2 :Int64;
      # How far its clock is ahead of the median of all nodes.
      brokenLinks @3 :List(UInt64);
      # The reachable nodes with which it cannot exchange frames directly.
    }

    struct Group {
      leader @0 :UInt64;
      # 0: nobody has said so lately.
      term @1 :UInt64;
      wanted @2 :List(UInt64);
      # Nodes that shall hold a replica; who shall lead first.
      voters @3 :List(UInt64);
      others @4 :List(UInt64);
      # Nodes that do: with a vote, and on their way in or out.
      files @5 :List(Files) $sparse;
      # Replicas that lack files, or have not yet compared their files with their rows.
    }

    struct Files {
      node @0 :UInt64;
      complete @1 :Bool;
      # The replica has fetched its files once. It is on its way until then, also with a vote.
      missing @2 :UInt64;
      # Files that it lacks, and that another node may have.
      lost @3 :UInt64;
      # Files that no node has.
    }
  }

  struct Status {
    version @0 :Text;
    # Of the program.
    node @1 :UInt64;
    starts @2 :UInt64;
    # How often this store was started.
    uptimeMs @3 :UInt64;
    draining @4 :Bool;
    connections @5 :UInt64;
    # Of clients.
    creditRequests @6 :UInt64;
    creditBytes @7 :UInt64;
    # Requests of clients that were accepted and not answered.
    store @8 :Store;
    shards @9 :List(Shard);
    # All of them, by number.
    notReady @10 :Text $sparse;
    # The reason that /readyz gives; empty: the node is ready.
    warnings @11 :List(Text) $sparse;
    # What an operator should mend or decide, a sentence each.
    clientAddress @12 :Text $sparse;
    # HOST:PORT of --listen. Nodes before 0.6.0 leave it out.
  }

  struct Store {
    silent @0 :Bool;
    # Did not report in time; the rest is not known.
    freeBytes @1 :UInt64;
    # Room on the disk.
    fileBytes @2 :UInt64;
    # Sorted files; logs come on top.
    memtableBytes @3 :UInt64;
    # Rows in memory.
    refusal @4 :Text $sparse;
    # Why writes are refused; empty: they are not.
  }

  struct Shard {
    silent @0 :Bool;
    # Did not report in time; the rest is not known.
    leader @1 :UInt64;
    # The node that leads it; 0: nobody.
    epoch @2 :UInt64;
    # A start count or a Raft term.
    rooms @3 :UInt32;
    inboxes @4 :UInt32;
    # Awake on this node.
  }
}
