#include "schema/peer/peer_frame.hpp"

#include "schema/capnp_frame.hpp"
#include "schema/peer.capnp.h"

namespace parley {

namespace schema = raft::schema;

frame encode(const peer_frame& x) {
  return build<schema::PeerFrame>([&x](schema::PeerFrame::Builder out) {
    out.setVersion(x.version);
    out.setCluster(x.cluster);
    out.setFrom(x.from.value);
    out.setLink(x.link);
    out.setNumber(x.number);
    out.setTakenLink(x.taken_link);
    out.setTaken(x.taken);
    auto messages = out.initLetters(count_of(x.messages));
    for (capnp::uint i = 0; i < messages.size(); ++i) {
      auto letter = messages[i];
      letter.setShard(x.messages[i].group.value);
      letter.setBytes(as_data(x.messages[i].bytes.bytes()));
      letter.setKind(static_cast<schema::PeerFrame::Letter::Kind>(x.messages[i].kind));
    }
    if (!x.mails.empty())
      out.setMails(as_data(x.mails.bytes()));
    out.setDisk(x.disk);
    out.setReads(x.reads);
    out.setTo(static_cast<uint16_t>(x.to.value));
  });
}

std::optional<peer_frame> decode_peer_frame(std::string_view bytes) {
  return with_root<schema::PeerFrame>(
    bytes, [](schema::PeerFrame::Reader in) -> std::optional<peer_frame> {
      if (in.getVersion() != peer_version) {
        peer_frame sender;
        sender.cluster = in.getCluster();
        sender.from = {in.getFrom()};
        sender.version = in.getVersion();
        return sender;
      }
      peer_frame x{in.getCluster(),   {in.getFrom()}, in.getLink(), in.getNumber(),
                   in.getTakenLink(), in.getTaken(),  {},           {},
                   in.getDisk()};
      x.reads = in.getReads();
      x.to = {in.getTo()};
      for (auto message : in.getLetters()) {
        auto copy = frame_in(message.getBytes());
        if (!copy || message.getShard() >= group_count)
          return std::nullopt;
        x.messages.push_back({group_id{message.getShard()}, *std::move(copy),
                              static_cast<node_message_kind>(message.getKind())});
      }
      auto mails = frame_in(in.getMails());
      if (!mails)
        return std::nullopt;
      x.mails = *std::move(mails);
      return x;
    });
}

namespace {

void write_file_report(schema::FileReport::Builder out, const file_report& x) {
  out.setComplete(x.complete.to_ullong());
  out.setEpoch(x.epoch);
  auto gaps = out.initGaps(count_of(x.gaps));
  for (capnp::uint i = 0; i < gaps.size(); ++i) {
    gaps[i].setShard(x.gaps[i].shard.value);
    gaps[i].setMissing(x.gaps[i].missing);
    gaps[i].setLost(x.gaps[i].lost);
  }
}

file_report read_file_report(schema::FileReport::Reader in) {
  file_report result{in.getComplete(), in.getEpoch()};
  for (auto gap : in.getGaps())
    if (gap.getShard() < shard_count && result.gaps.size() < shard_count)
      result.gaps.push_back({{gap.getShard()}, gap.getMissing(), gap.getLost()});
  return result;
}

} // namespace

frame encode(const node_info& x) {
  return build<schema::Door>([&x](schema::Door::Builder out) {
    out.setClients(x.clients);
    out.setDraining(x.draining);
    out.setUnpacks(true); // Nodes of version 0.1.0 wait for it.
    out.setFormat(x.format);
    out.setReads(x.reads);
    out.setWeb(x.web);
    if (x.files)
      write_file_report(out.initFiles(), *x.files);
  });
}

std::optional<node_info> decode_node_info(std::string_view bytes) {
  return with_root<schema::Door>(bytes, [](schema::Door::Reader in) -> std::optional<node_info> {
    node_info result{in.getClients(), in.getDraining(), in.getFormat(), in.getReads(), in.getWeb()};
    if (in.hasFiles())
      result.files = read_file_report(in.getFiles());
    return result;
  });
}

frame encode(const peer_refusal& x) {
  return build<schema::PeerRefusal>([&x](schema::PeerRefusal::Builder out) {
    out.setText(x.text);
    out.setFinal(x.final);
  });
}

std::optional<peer_refusal> decode_peer_refusal(std::string_view bytes) {
  return with_root<schema::PeerRefusal>(
    bytes, [](schema::PeerRefusal::Reader in) -> std::optional<peer_refusal> {
      return peer_refusal{in.getText(), in.getFinal()};
    });
}

} // namespace parley
