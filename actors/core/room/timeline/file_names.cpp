#include "actors/core/room/timeline/file_names.hpp"

namespace parley::core {

std::optional<file_ref> file_in(const wire::content& x) {
  auto file = x.extra ? wire::file_of(x) : std::nullopt;
  return file ? file_ref::of(file->hash, file->size) : std::nullopt;
}

const wire::content* content_of(const wire::message& x) {
  if (auto revision = std::get_if<wire::revision>(&x.body))
    return revision->kind == wire::revision_kind::edit ? &revision->content : nullptr;
  return std::get_if<wire::content>(&x.body);
}

void note_file(const wire::message& x, std::vector<record::named_file>& out) {
  auto content = content_of(x);
  if (auto file = content != nullptr ? file_in(*content) : std::nullopt)
    out.push_back({x.seq, *file, false});
}

void put_naming(room_state& room, room_log& log, user_id user, const wire::content& x) {
  auto next = room.head + 1;
  if (auto file = file_in(x))
    put_namings(room, log, user, next, {{next, *file, true}});
}

void put_namings(room_state& room, room_log& log, user_id keeper, uint64_t by,
                 std::vector<record::named_file> files) {
  if (files.empty())
    return;
  log.put_outbox(
    {{room.id, by | keys::outbox_of_files, room.conversation->kind, {}, keeper, std::move(files)},
     {},
     0});
}

} // namespace parley::core
