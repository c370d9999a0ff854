#include "actors/core/mail/mail_codec.hpp"
#include "schema/admin.hpp"
#include "schema/capnp_frame.hpp"
#include "schema/cluster_settings.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/client_side.hpp"
#include "schema/json/request.hpp"
#include "schema/peer/file_message.hpp"
#include "schema/peer/peer_frame.hpp"
#include "schema/peer/raft_message.hpp"
#include "schema/peer/shard_copy.hpp"

#include <boost/test/unit_test.hpp>
#include <capnp/any.h>

#include <fstream>
#include <map>
#include <set>

// The files in recorded/ were written by the codecs from before the generator. DO NOT CHANGE their
// lines. frames.txt has messages with random values, for each root struct and each member of its
// union. json.jsonl has the samples of the client protocol in both forms; add a line for a new
// member. A new field changes neither: the tests allow for fields that the records lack.

BOOST_AUTO_TEST_SUITE(recorded_test)

using namespace parley;
using nlohmann::json;

namespace {

/// Decodes a message and encodes it again. Returns nothing if it does not decode.
using rewriter = std::optional<frame> (*)(const frame&);

template <class Decoded, class Encode>
std::optional<frame> encoded(const Decoded& x, Encode encode) {
  return x ? std::optional{encode(*x)} : std::nullopt;
}

template <auto Decode>
std::optional<frame> rewrite(const frame& bytes) {
  return encoded(Decode(bytes.bytes()), [](const auto& x) { return encode(x); });
}

template <auto Decode>
std::optional<frame> rewrite_frame(const frame& bytes) {
  return encoded(Decode(bytes), [](const auto& x) { return encode(x); });
}

template <class Row>
constexpr rewriter rewrite_row = rewrite<record::decode<Row>>;

const std::map<std::string, rewriter> rewriters{
  {"client.ClientFrame", rewrite_frame<+[](const frame& x) { return wire::decode_client(x); }>},
  {"client.ServerFrame", rewrite_frame<+[](const frame& x) { return wire::decode_server(x); }>},
  {"admin.AdminRequest", rewrite_frame<admin::decode_request>},
  {"admin.AdminReply", rewrite_frame<admin::decode_reply>},
  {"record.Account", rewrite_row<record::account>},
  {"record.Case", rewrite_row<record::report_case>},
  {"record.ClientId",
   [](const frame& x) {
     return std::optional{record::encode(record::decode_client_ids(x.bytes()))};
   }},
  {"record.Contact", rewrite_row<record::contact>},
  {"record.Conversation", rewrite_row<record::conversation>},
  {"record.Counter", rewrite_row<record::counter>},
  {"record.Cursor", rewrite_row<record::cursor>},
  {"record.Evidence", rewrite_row<record::evidence>},
  {"record.FileUsage", rewrite_row<record::file_usage>},
  {"record.Invitation", rewrite_row<record::invitation>},
  {"record.KeptFile", rewrite_row<record::kept_file>},
  {"record.Links", rewrite_row<record::links>},
  {"record.Mailbox", rewrite_row<record::mailbox>},
  {"record.Member", rewrite_row<record::member>},
  {"record.Mention", rewrite_row<record::mention>},
  {"record.Naming", rewrite_row<record::naming>},
  {"record.NodeIdentity", rewrite_row<record::node_identity>},
  {"record.Notice", rewrite_row<record::notification>},
  {"record.OnlineSession", rewrite_row<record::online_session>},
  {"record.Outbox", rewrite_row<record::outbox>},
  {"record.Outsider", rewrite_row<record::outsider>},
  {"record.Reacted", rewrite_row<record::reacted>},
  {"record.ReportsMade", rewrite_row<record::reports_made>},
  {"record.Revised", rewrite_row<record::revised>},
  {"webhook.Event", rewrite<decode_stored_event>},
  {"webhook.Places", rewrite<decode_places>},
  {"webhook.Webhooks", rewrite<decode_settings>},
  {"cluster.ClusterMap", rewrite<decode_cluster_map>},
  {"peer.CopyPage", rewrite<decode_copy_page>},
  {"peer.CopyRequest", rewrite<decode_copy_request>},
  {"peer.Door", rewrite<decode_node_info>},
  {"peer.FileLetter", rewrite<decode_file_message>},
  {"peer.HardState", rewrite<raft::decode_hard_state>},
  {"peer.Leading", rewrite<raft::decode_leading>},
  {"peer.LogEntry", rewrite<raft::decode_entry>},
  {"peer.PeerFrame", rewrite<decode_peer_frame>},
  {"peer.PeerRefusal", rewrite<decode_peer_refusal>},
  {"peer.RaftMessage", rewrite<raft::decode_message>},
  {"peer.ReadReply", rewrite<decode_rows>},
  {"peer.ReadRequest", rewrite<decode_read_request>},
  {"peer.Snapshot", rewrite<raft::decode_snapshot>},
  {"mail.Mails", [](const frame& x) { return encoded(decode_mails(x.bytes()), encode_mails); }},
};

bool covers(std::string_view now, std::string_view then);
bool covers(capnp::AnyPointer::Reader now, capnp::AnyPointer::Reader then);

bool covers(capnp::AnyStruct::Reader now, capnp::AnyStruct::Reader then) {
  auto pointers = then.getPointerSection();
  if (!view(now.getDataSection()).starts_with(view(then.getDataSection()))
      || now.getPointerSection().size() < pointers.size())
    return false;
  for (capnp::uint i = 0; i < pointers.size(); ++i)
    if (!covers(now.getPointerSection()[i], pointers[i]))
      return false;
  return true;
}

template <class Element>
bool covers_each(capnp::AnyList::Reader now, capnp::AnyList::Reader then) {
  auto elements = then.as<capnp::List<Element>>();
  for (capnp::uint i = 0; i < elements.size() && now.size() == then.size(); ++i)
    if (!covers(now.as<capnp::List<Element>>()[i], elements[i]))
      return false;
  return now.size() == then.size();
}

bool covers(capnp::AnyPointer::Reader now, capnp::AnyPointer::Reader then) {
  if (now.getPointerType() != then.getPointerType() || then.isNull())
    return now.isNull() && then.isNull();
  if (then.isStruct())
    return covers(now.getAs<capnp::AnyStruct>(), then.getAs<capnp::AnyStruct>());
  auto list_now = now.getAs<capnp::AnyList>();
  auto list_then = then.getAs<capnp::AnyList>();
  if (list_then.getElementSize() == capnp::ElementSize::INLINE_COMPOSITE)
    return covers_each<capnp::AnyStruct>(list_now, list_then);
  if (list_then.getElementSize() == capnp::ElementSize::POINTER)
    return covers_each<capnp::AnyPointer>(list_now, list_then);
  return covers(view(list_now.getRawBytes()), view(list_then.getRawBytes()));
}

/// Returns whether the bytes are the same, or are a message that has all fields of the other one
/// with the same values. With an empty list of structs that have grown, it is not even longer.
bool covers(std::string_view now, std::string_view then) {
  if (now.size() < then.size() || now == then)
    return now == then;
  auto found = with_root<capnp::AnyPointer>(now, [then](auto root_now) {
    return with_root<capnp::AnyPointer>(
      then, [root_now](auto root_then) { return std::optional{covers(root_now, root_then)}; });
  });
  return found.value_or(false);
}

/// Returns the differences that are no added fields.
json changes(const json& now, const json& then) {
  auto result = json::array();
  for (auto& step : json::diff(then, now))
    if (step["op"] != "add")
      result.push_back(step);
  return result;
}

json json_of(const auto& frame) {
  auto [member, value] = wire::to_json(frame.value().body);
  return {{member, value}};
}

} // namespace

BOOST_AUTO_TEST_CASE(recorded_messages_of_every_schema_are_written_again_with_the_same_bytes) {
  std::ifstream lines{RECORDED "/frames.txt"};
  std::set<std::string> seen;
  for (std::string root, digits; lines >> root >> digits; seen.insert(root)) {
    frame then{from_hex(digits).value()};
    auto now = rewriters.at(root)(then).value_or(frame{});
    BOOST_TEST(covers(now.bytes(), then.bytes()), root << " " << digits);
  }
  BOOST_TEST(seen.size() == rewriters.size());
}

BOOST_AUTO_TEST_CASE(recorded_frames_have_the_same_json_and_it_is_read_as_before) {
  std::ifstream lines{RECORDED "/json.jsonl"};
  size_t count = 0;
  for (std::string line; std::getline(lines, line); ++count) {
    auto record = json::parse(line);
    auto& then = record["json"];
    frame bytes{from_hex(record["frame"].get<std::string>()).value()};
    auto is_request = record["from"] == "client";
    auto read = is_request ? wire::read_request(1, then.begin().key(), then.front(), {})
                           : wire::read_answer(then);
    for (auto& x : {bytes, read}) {
      auto now = is_request ? json_of(wire::decode_client(x)) : json_of(wire::decode_server(x));
      BOOST_TEST(changes(now, then).empty(), line << "\n" << changes(now, then));
    }
  }
  BOOST_TEST(count > 0u);
}

BOOST_AUTO_TEST_SUITE_END()
