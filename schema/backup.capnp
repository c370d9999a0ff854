@0xd1c7a4e95b3f8062;

# The objects of a cluster backup; docs/internals/disk.md has their names. Fields are only ever added; DO NOT RENUMBER.

using Cxx = import "/capnp/c++.capnp";
using Client = import "client.capnp";
using Client.sparse;
$Cxx.namespace("parley::backup_schema");

struct Option {
  # An option on which all nodes must agree. schema/option_value.hpp explains the fields.
  name @0 :Text;
  value @1 :Text $sparse;
}

struct Manifest {
  # The last object that is written. Without it there is no backup.
  format @0 :UInt16;
  # The disk format of the rows.
  time @1 :Int64;
  deployment @2 :Data;
  serviceToken @3 :Data;
  shards @4 :List(Shard);
  # All of them, by number.
  incarnation @5 :import "cluster.capnp".Incarnation $sparse;
  # The one that made it, without its secret for tokens.
  until @6 :Int64;
  # No row has a later time; 0: this was not noted.
  after @7 :UInt64;
  # The beat of a Shipment whose changes are all in the backup; 0: none were shipped.
  beat @8 :UInt64;
  # No change in the backup has a higher beat.
  extra @9 :Bool;
  # It was made only so that shipping could resume.
  options @10 :List(Option) $sparse;
  # Those of the node that wrote it.

  struct Shard {
    index @0 :Text;
    # The name of a ShardIndex.
    bytes @1 :UInt64;
    uploaded @2 :UInt64;
    files @3 :UInt64;
    missingFiles @4 :UInt64;
    position @5 :UInt64;
    # The index of the last entry of Raft in its rows; 0: it is not known.
  }
}

struct ShardIndex {
  pieces @0 :List(Text);
  # The names of Pieces, in the order of their keys.
  files @1 :List(File);
  deltas @2 :List(Text) $sparse;
  # The names of Pieces that replace or delete rows of `pieces`. From format 13 on.

  struct File {
    hash @0 :Data;
    size @1 :UInt64;
  }
}

struct Piece {
  entries @0 :List(Data);
  # Each is an Entry or a PackedEntry of peer.capnp.
}

struct Shipment {
  # The changes of all shards since the Shipment before. It is written after the objects that it names.
  chain @0 :UInt64;
  # The beat of the first Shipment since which no change is missing.
  positions @1 :List(UInt64) $sparse;
  # The last change of each shard, by number.
  moments @2 :List(Moment) $sparse;
  # The beats that it completes. The last one is its own.
  pieces @3 :List(Text) $sparse;
  # The names of Pieces, in the order in which they are applied.
  files @4 :List(File) $sparse;
  format @5 :UInt16;
  serviceToken @6 :Data $sparse;
  until @7 :Int64;
  options @8 :List(Option) $sparse;
  # As in a Manifest.

  struct Moment {
    beat @0 :UInt64;
    time @1 :Int64;
  }

  struct File {
    file @0 :ShardIndex.File;
    name @1 :Text;
  }
}

struct RestorePath {
  # How a state is rebuilt from a target. schema/recovery.hpp explains the fields of this and the next three.
  author @0 :UInt64;
  backupTime @1 :Int64;
  legs @2 :List(Leg) $sparse;

  struct Leg {
    incarnation @0 :UInt64;
    after @1 :UInt64;
    last @2 :UInt64;
    beat @3 :UInt64;
  }
}

struct Timeline {
  deployment @0 :Data;
  parent @1 :UInt64;
  moment @2 :Int64;
  began @3 :Int64;
  path @4 :RestorePath;
}

struct AccessReview {
  findings @0 :List(Finding) $sparse;
  gaps @1 :List(Text) $sparse;
  abandoned @2 :List(Text) $sparse;

  struct Finding {
    what @0 :UInt8;
    user @1 :Text $sparse;
    name @2 :Text $sparse;
    hash @3 :Data $sparse;
    laterHash @4 :Data $sparse;
    until @5 :Int64;
    lostScopes @6 :UInt16;
    shownUser @7 :Text $sparse;
  }
}

struct RestoreNote {
  # A row of the node that was restored.
  moment @0 :Int64;
  target @1 :Text $sparse;
  lastTimeline @2 :UInt64;
  path @3 :RestorePath;
  review @4 :AccessReview;
  namedTime @5 :Int64;
  options @6 :List(Option) $sparse;
  restoredAt @7 :Int64;
}

struct ShippingState {
  # Nodes tell each other this. It is not stored.
  beat @0 :UInt64;
  positions @1 :List(UInt64) $sparse;
  shipped @2 :Int64;
  lagMs @3 :UInt64;
  failure @4 :Text $sparse;
}
