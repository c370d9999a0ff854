#include "schema/admin.hpp"

#include "schema/admin.capnp.h"
#include "schema/capnp_frame.hpp"

#include <algorithm>

// What a node tells them.

namespace parley::admin {

namespace {

store_status read_store(schema::AdminReply::Store::Reader x) {
  return {x.getSilent(), x.getFreeBytes(), x.getFileBytes(), x.getMemtableBytes(), x.getRefusal()};
}

void write_store(schema::AdminReply::Store::Builder out, const store_status& x) {
  out.setSilent(x.silent);
  out.setFreeBytes(x.free_bytes);
  out.setFileBytes(x.file_bytes);
  out.setMemtableBytes(x.memtable_bytes);
  if (!x.refusal.empty())
    out.setRefusal(x.refusal);
}

shard_status read_shard(schema::AdminReply::Shard::Reader x) {
  return {x.getSilent(), node_id{x.getLeader()}, x.getEpoch(), x.getRooms(), x.getInboxes()};
}

void write_shard(schema::AdminReply::Shard::Builder out, const shard_status& x) {
  out.setSilent(x.silent);
  out.setLeader(x.leader.value);
  out.setEpoch(x.epoch);
  out.setRooms(x.rooms);
  out.setInboxes(x.inboxes);
}

node_status read_status(schema::AdminReply::Status::Reader x) {
  node_status result{view(x.getVersion()),
                     node_id{x.getNode()},
                     x.getStarts(),
                     x.getUptimeMs(),
                     x.getDraining(),
                     x.getConnections(),
                     x.getCreditRequests(),
                     x.getCreditBytes(),
                     read_store(x.getStore()),
                     {}};
  for (auto y : x.getShards())
    result.shards.push_back(read_shard(y));
  return result;
}

error read_error(wire::schema::Error::Reader x) {
  auto code = static_cast<ec>(x.getCode());
  return {code < ec::ec_count ? code : ec::internal, view(x.getText())};
}

void write_files(capnp::List<schema::AdminReply::Cluster::Files>::Builder out,
                 const std::vector<cluster_status::replica_files>& all) {
  for (capnp::uint i = 0; i < out.size(); ++i) {
    out[i].setNode(all[i].node.value);
    out[i].setComplete(all[i].complete);
    out[i].setMissing(all[i].missing);
    out[i].setLost(all[i].lost);
  }
}

cluster_status read_cluster(schema::AdminReply::Cluster::Reader x) {
  cluster_status result;
  result.asked = {x.getAsked()};
  result.epoch = x.getEpoch();
  result.replicas = x.getReplicas();
  for (auto y : x.getNodes())
    result.nodes.push_back(
      {{y.getId()}, y.getAddress(), y.getZone(), y.getLeaving(), y.getLinked(), y.getDraining()});
  for (auto y : x.getGroups()) {
    result.groups.push_back({{y.getLeader()},
                             y.getTerm(),
                             read_nodes(y.getWanted()),
                             read_nodes(y.getVoters()),
                             read_nodes(y.getOthers())});
    for (auto z : y.getFiles())
      result.groups.back().files.push_back(
        {{z.getNode()}, z.getComplete(), z.getMissing(), z.getLost()});
  }
  return result;
}

fact::value_type read_value(schema::Fact::Value::Reader x) {
  using which = schema::Fact::Value;
  switch (x.which()) {
    case which::TEXT:
      return std::string{view(x.getText())};
    case which::NUMBER:
      return x.getNumber();
    case which::REAL:
      return x.getReal();
    case which::YES:
      return x.getYes();
    case which::BYTES:
      return fact::bytes{x.getBytes()};
    case which::DURATION:
      return std::chrono::microseconds{x.getDuration()};
    case which::MOMENT:
      return fact::moment{x.getMoment()};
    case which::LIST:
      return fact::list{x.getList()};
    case which::NONE:
      break;
  }
  return std::monostate{};
}

facts read_facts(capnp::List<schema::Fact>::Reader xs) {
  facts result;
  for (auto x : xs) {
    auto& added = result.emplace_back(view(x.getName()), read_facts(x.getFacts()));
    added.value = read_value(x.getValue());
  }
  return result;
}

struct value_writer {
  schema::Fact::Value::Builder out;

  void operator()(std::monostate) {
    out.setNone();
  }

  void operator()(const std::string& x) {
    out.setText(x);
  }

  void operator()(int64_t x) {
    out.setNumber(x);
  }

  void operator()(double x) {
    out.setReal(x);
  }

  void operator()(bool x) {
    out.setYes(x);
  }

  void operator()(fact::bytes x) {
    out.setBytes(x.count);
  }

  void operator()(std::chrono::microseconds x) {
    out.setDuration(x.count());
  }

  void operator()(fact::moment x) {
    out.setMoment(x.at);
  }

  void operator()(fact::list x) {
    out.setList(x.count);
  }
};

void write_facts(capnp::List<schema::Fact>::Builder out, const facts& xs) {
  for (capnp::uint i = 0; i < out.size(); ++i) {
    out[i].setName(xs[i].name);
    std::visit(value_writer{out[i].getValue()}, xs[i].value);
    if (!xs[i].facts.empty())
      write_facts(out[i].initFacts(count_of(xs[i].facts)), xs[i].facts);
  }
}

backup_status read_backup(schema::AdminReply::BackupStatus::Reader x) {
  return {static_cast<backup_status::state>(x.getState()),
          x.getCount(),
          x.getDirectory(),
          x.getNumber(),
          x.getBytes(),
          x.getDone(),
          x.getCopied(),
          x.getMilliseconds(),
          x.getText(),
          x.getMissingFiles()};
}

reply_body read_body(schema::AdminReply::Reader x) {
  using which = schema::AdminReply;
  switch (x.which()) {
    case which::WELCOME:
      return welcome{x.getWelcome().getVersion(), view(x.getWelcome().getAgent())};
    case which::STATUS:
      return read_status(x.getStatus());
    case which::DRAINING:
      return draining{x.getDraining().getConnections(), x.getDraining().getAlready()};
    case which::ERROR:
      return read_error(x.getError());
    case which::CLUSTER:
      return read_cluster(x.getCluster());
    case which::FACTS:
      return read_facts(x.getFacts());
    case which::BACKUP:
      return read_backup(x.getBackup());
    case which::NONE:
      break;
  }
  return unknown{static_cast<uint16_t>(x.which())};
}

struct reply_writer {
  schema::AdminReply::Builder out;

  void operator()(const unknown&) {
    out.setNone();
  }

  void operator()(const welcome& x) {
    auto y = out.initWelcome();
    y.setVersion(x.version);
    set_text(y.initAgent(count_of(x.agent)), x.agent);
  }

  void operator()(const node_status& x) {
    auto y = out.initStatus();
    set_text(y.initVersion(count_of(x.version)), x.version);
    y.setNode(x.node.value);
    y.setStarts(x.starts);
    y.setUptimeMs(x.uptime_ms);
    y.setDraining(x.draining);
    y.setConnections(x.connections);
    y.setCreditRequests(x.credit_requests);
    y.setCreditBytes(x.credit_bytes);
    write_store(y.initStore(), x.store);
    auto shards = y.initShards(static_cast<capnp::uint>(x.shards.size()));
    for (size_t i = 0; i < x.shards.size(); ++i)
      write_shard(shards[static_cast<capnp::uint>(i)], x.shards[i]);
  }

  void operator()(const draining& x) {
    auto y = out.initDraining();
    y.setConnections(x.connections);
    y.setAlready(x.already);
  }

  void operator()(const cluster_status& x) {
    auto y = out.initCluster();
    y.setAsked(x.asked.value);
    y.setEpoch(x.epoch);
    y.setReplicas(x.replicas);
    auto nodes = y.initNodes(count_of(x.nodes));
    for (capnp::uint i = 0; i < nodes.size(); ++i) {
      nodes[i].setId(x.nodes[i].id.value);
      nodes[i].setAddress(x.nodes[i].address);
      nodes[i].setZone(x.nodes[i].zone);
      nodes[i].setLeaving(x.nodes[i].leaving);
      nodes[i].setLinked(x.nodes[i].linked);
      nodes[i].setDraining(x.nodes[i].draining);
    }
    auto groups = y.initGroups(count_of(x.groups));
    for (capnp::uint i = 0; i < groups.size(); ++i) {
      auto& group = x.groups[i];
      groups[i].setLeader(group.leader.value);
      groups[i].setTerm(group.term);
      write_nodes(groups[i].initWanted(count_of(group.wanted)), group.wanted);
      write_nodes(groups[i].initVoters(count_of(group.voters)), group.voters);
      write_nodes(groups[i].initOthers(count_of(group.others)), group.others);
      if (!group.files.empty())
        write_files(groups[i].initFiles(count_of(group.files)), group.files);
    }
  }

  void operator()(const facts& x) {
    write_facts(out.initFacts(count_of(x)), x);
  }

  void operator()(const backup_status& x) {
    auto y = out.initBackup();
    y.setState(static_cast<schema::AdminReply::BackupStatus::State>(x.is));
    y.setCount(x.count);
    y.setDirectory(x.directory);
    y.setNumber(x.number);
    y.setBytes(x.bytes);
    y.setDone(x.done);
    y.setCopied(x.copied);
    y.setMilliseconds(x.milliseconds);
    y.setText(x.text);
    y.setMissingFiles(x.missing_files);
  }

  void operator()(const error& x) {
    auto y = out.initError();
    y.setCode(static_cast<wire::schema::ErrorCode>(x.code));
    set_text(y.initText(count_of(x.text)), x.text);
  }
};

} // namespace

std::optional<reply> decode_reply(const frame& bytes) {
  return with_root<schema::AdminReply>(bytes.bytes(), [](auto root) -> std::optional<reply> {
    return reply{root.getRequestId(), read_body(root)};
  });
}

frame encode(const reply& x) {
  return build<schema::AdminReply>([&x](auto root) {
    root.setRequestId(x.number);
    std::visit(reply_writer{root}, x.body);
  });
}

} // namespace parley::admin
