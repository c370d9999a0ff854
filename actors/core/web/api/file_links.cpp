#include "actors/core/web/api/file_links.hpp"

#include "schema/avatar.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"

#include <array>
#include <charconv>

namespace parley::core {

namespace {

constexpr int64_t half_day = int64_t{12} * 60 * 60;

/// Until the end of the next half day.
int64_t end_of_ticket(time_us now) {
  constexpr time_us second = 1'000'000;
  return (now / second / half_day + 2) * half_day;
}

} // namespace

file_links::file_links(std::string user, const wire::session& x)
    : user_(std::move(user)), device_(x.device), key_(x.ticket_key), now_(x.time) {
  // nop
}

void file_links::add_to(nlohmann::json& x) const {
  if (key_.empty() || !x.is_structured())
    return;
  // The types tell these from reactions, whose keys users choose.
  auto has_object = [&x](const char* name) { return x.contains(name) && x[name].is_object(); };
  auto has_list = x.contains("attachments") && x["attachments"].is_array();
  if ((has_object("file") || has_object("sealed") || has_list) && x.contains("conversation")
      && x.contains("seq"))
    return add_to_message(x);
  if (x.contains("avatar") && x["avatar"].is_string())
    return add_to_profile(x);
  for (auto& [name, inner] : x.items())
    if (name != "data" && name != "member_data") // The app's own JSON may look like anything.
      add_to(inner);
}

/// The file of an edited message stands in the record of its last edit, but attachments do not.
void file_links::add_to_message(nlohmann::json& x) const {
  auto id = x["conversation"].get<std::string>();
  auto seq = x[x.contains("edited") && !x.contains("attachments") ? "edited" : "seq"].get<seq_t>();
  auto first = "/v1/conversations/" + id + "/messages/" + std::to_string(seq) + "/file?ticket="
               + ticket({parse_hex<conversation_id>(id).value_or(conversation_id{}), seq});
  auto link = [&first](nlohmann::json& file, size_t index) {
    auto url = index == 0 ? first : first + "&index=" + std::to_string(index);
    if (file.contains("thumbnail"))
      file["thumbnail"]["url"] = url + "&thumbnail=true";
    file["url"] = url;
  };
  if (x.contains("file"))
    return link(x["file"], 0);
  auto& holder = x.contains("sealed") ? x["sealed"] : x;
  if (auto files = holder.find(x.contains("sealed") ? "files" : "attachments");
      files != holder.end())
    for (size_t i = 0; i < files->size(); ++i)
      link((*files)[i], i);
}

/// Another picture has another address, or browsers would show the one in their cache.
void file_links::add_to_profile(nlohmann::json& x) const {
  auto name = x["name"].get<std::string>();
  if (auto file = avatar_file(x["avatar"].get<std::string>()))
    x["avatar_url"] = "/v1/users/@" + name + "/avatar?v=" + to_hex(file->hash_bytes().substr(0, 8))
                      + "&ticket=" + ticket(avatar_place(user_of(name)));
}

std::string file_links::ticket(const wire::cursor& file) const {
  auto until = end_of_ticket(now_);
  return user_ + "~" + in_hex(device_) + "~" + std::to_string(until) + "~"
         + to_hex(ticket_proof(key_, file.conversation, file.seq, until));
}

std::optional<wire::ticket_login> read_ticket(std::string_view text, const wire::cursor& file,
                                              std::string& proof) {
  std::array<std::string_view, 4> parts;
  for (auto& part : parts) {
    auto end = std::min(text.find('~'), text.size());
    part = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  wire::ticket_login result{parts[0], {}, file, 0, {}};
  auto [end, wrong] = std::from_chars(parts[2].begin(), parts[2].end(), result.until);
  auto bytes = from_hex(parts[3]);
  if (!from_hex(parts[1], result.device) || wrong != std::errc{} || end != parts[2].end() || !bytes)
    return std::nullopt;
  proof = *std::move(bytes);
  result.proof = proof;
  return result;
}

} // namespace parley::core
