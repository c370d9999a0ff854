@0xd8a1f4c27b90e635;

# The cluster map: who is in a cluster, and who shall hold what. A row of the map's Raft group, a copy of it on every node,
# and a letter between nodes. Fields are only ever added; DO NOT RENUMBER.

using Cxx = import "/capnp/c++.capnp";
using Client = import "client.capnp";
using Client.byHand;
using Client.member;
using Client.sparse;
$Cxx.namespace("parley::cluster_schema");

struct ClusterMap {
  epoch @0 :UInt64;
  replicas @1 :UInt8;
  nodes @2 :List(Node);
  removed @3 :List(UInt64) $byHand;
  # Nodes, whose numbers end at 65,535. Two beyond that are the deployment's identity, if the cluster was founded over
  # what a node on its own held: builds that know nothing of it carry them along in this list, and would drop a field.
  groups @4 :List(List(UInt64)) $byHand;
  # By shard, and that of the map after them: the nodes that shall hold a replica, who shall lead first.
  incarnation @5 :Incarnation $sparse;
  preferredZone @6 :Text $sparse;
  # Its nodes lead while they are well. Empty: all nodes lead.

  struct Node {
    id @0 :UInt64;
    host @1 :Text $member("at.host");
    port @2 :UInt16 $member("at.port");
    zone @3 :Text;
    disk @4 :UInt64;
    leaving @5 :Bool;
  }
}

struct Incarnation {
  # One life of a deployment's data. schema/incarnation.hpp explains the fields.
  id @0 :UInt64;
  parent @1 :UInt64;
  restoredFrom @2 :Int64;
  copy @3 :Bool;
  tokenSecret @4 :Data $sparse;
  requestKey @5 :Data $sparse;
}
