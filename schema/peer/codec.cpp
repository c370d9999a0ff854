#include "schema/peer.mapping.hpp"
#include "schema/peer/file_message.hpp"
#include "schema/peer/node_read.hpp"
#include "schema/peer/peer_frame.hpp"
#include "schema/peer/shard_copy.hpp"
#include "schema/peer/shard_read.hpp"
#include "schema/rows/effect_codec.hpp"

#include <algorithm>

// What the generator leaves to be written by hand for peer.capnp, apart from Raft.

namespace parley {

// -- rules ------------------------------------------------------------------------------------

namespace raft {
bool is_valid(const server& x); // In raft_message.cpp.
} // namespace raft

bool names_a_group(const node_message& x) {
  return x.group.value < group_count;
}

bool names_a_shard(const file_gap& x) {
  return x.shard.value < shard_count;
}

bool keep_a_gap_per_shard(file_report& x) {
  x.gaps.resize(std::min(x.gaps.size(), shard_count));
  return true;
}

// -- fields that are mapped by hand -----------------------------------------------------------

namespace raft::schema {

bool get_unpacks(Door::Reader, node_info&) {
  return true;
}

/// Nodes of version 0.1.0 wait for it.
void put_unpacks(Door::Builder out, const node_info&) {
  out.setUnpacks(true);
}

bool get_code(ReadReply::Reader in, rows& x) {
  x.code = static_cast<ec>(in.getCode());
  return in.getCode() < static_cast<uint16_t>(ec::ec_count);
}

void put_code(ReadReply::Builder out, const rows& x) {
  out.setCode(static_cast<uint16_t>(x.code));
}

bool get_results(ReadReply::Reader in, rows& x) {
  for (auto result : in.getResults()) {
    frame bytes;
    auto entry = mapping::get(result, bytes) ? decode_effects(bytes) : std::nullopt;
    if (!entry)
      return false;
    x.results.push_back(std::move(entry->rows));
  }
  return true;
}

void put_results(ReadReply::Builder out, const rows& x) {
  std::vector<frame> entries;
  for (auto& result : x.results) {
    effect what;
    what.rows = result;
    entries.push_back(encode_effects({&what, 1}));
  }
  mapping::put(out.initResults(count_of(entries)), entries);
}

} // namespace raft::schema

// -- frames -----------------------------------------------------------------------------------

frame encode(const peer_frame& x) {
  return mapping::encode<raft::schema::PeerFrame>(x);
}

std::optional<peer_frame> decode_peer_frame(std::string_view bytes) {
  return with_root<raft::schema::PeerFrame>(bytes, [](auto in) -> std::optional<peer_frame> {
    peer_frame x;
    x.cluster = in.getCluster();
    x.from = {in.getFrom()};
    x.version = in.getVersion();
    if (x.version == peer_version && !mapping::get(in, x))
      return std::nullopt;
    return x;
  });
}

PARLEY_CODEC(copy_page, raft::schema::CopyPage, decode_copy_page)
PARLEY_CODEC(copy_request, raft::schema::CopyRequest, decode_copy_request)
PARLEY_CODEC(file_message, raft::schema::FileLetter, decode_file_message)
PARLEY_CODEC(node_info, raft::schema::Door, decode_node_info)
PARLEY_CODEC(node_rows, raft::schema::NodeReadReply, decode_node_rows)
PARLEY_CODEC(peer_refusal, raft::schema::PeerRefusal, decode_peer_refusal)
PARLEY_CODEC(read_request, raft::schema::ReadRequest, decode_read_request)
PARLEY_CODEC(rows, raft::schema::ReadReply, decode_rows)

} // namespace parley
