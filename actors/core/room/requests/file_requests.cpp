#include "actors/core/room/requests/file_requests.hpp"

#include "actors/core/room/timeline/file_names.hpp"
#include "actors/core/timeline/present.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/files.hpp"
#include "schema/tenants.hpp"

namespace parley::core {

namespace {

/// The session has checked the hash.
file_ref ref_of(const wire::file& x) {
  return file_ref::of(x.hash, x.size).value_or(file_ref{});
}

} // namespace

file_requests::file_requests(room_state& room, room_log& log, lookups& reads)
    : room_(room), log_(log), reads_(reads) {
  // nop
}

void file_requests::decide(const waiting_request& x, const wire::get_file& body) {
  if (body.picture)
    return show_picture(x, body);
  find_file(x, {body.seq, body.index, body.thumbnail},
            [this, x, body](const wire::file& file, shard_id home) {
              if (body.about)
                return log_.answer(x, wire::file_piece{file.size, 0, {}, file});
              room_.out->files.push_back(
                get_piece{{x.from->session, x.what.number}, ref_of(file), home, body.offset});
            });
}

void file_requests::decide(const waiting_request& x, const wire::keep_file& body) {
  find_file(x, {body.seq, body.index, body.thumbnail},
            [this, x](const wire::file& file, shard_id home) {
              asker from{x.from->session, x.what.number, tenant_tag(room_.tenant)};
              room_.out->inboxes.push_back({x.from->user, take_file{from, ref_of(file), home}});
            });
}

/// The picture of a room or of a link preview is a row, and not a user's file.
void file_requests::show_picture(const waiting_request& x, const wire::get_file& body) {
  auto of_room = body.seq == room_.conversation->picture;
  if (!room_.sees(*x.from, body.seq)
      && !(of_room
           && (room_.participant(x.from->user) || room_.is_read_by(*x.from)
               || room_.is_watcher(*x.from))))
    return log_.refuse(x, ec::unknown_file);
  auto show = [this, x, body](const rows& found) {
    auto picture = found.results[0].empty() || !found.results[1].empty()
                     ? std::nullopt
                     : record::decode<record::picture>(found.results[0][0].value.bytes());
    if (!picture)
      return log_.refuse(x, ec::unknown_file);
    std::string_view bytes = picture->bytes;
    auto offset = std::min<uint64_t>(body.offset, bytes.size());
    if (!body.about)
      return log_.answer(
        x, wire::file_piece{bytes.size(), offset, bytes.substr(offset, limits::file_piece_bytes)});
    sha256 hash;
    hash.feed(bytes);
    log_.answer(
      x,
      wire::file_piece{
        bytes.size(), 0, {}, {"picture", wire::picture_type(bytes), bytes.size(), hash.finish()}});
  };
  reads_.load_for(
    x,
    {query::of_row(of_room ? keys::room_picture(room_.id) : keys::picture(room_.id, body.seq)),
     query::of_row(keys::hidden(room_.id, x.from->user, body.seq))},
    show);
}

/// `then` gets the file of a message that the user sees, and the shard whose nodes have it.
void file_requests::find_file(const waiting_request& x, place at,
                              std::function<void(const wire::file&, shard_id)> then) {
  auto seq = at.seq;
  if (seq == 0 || seq > room_.committed_head || !room_.sees(*x.from, seq))
    return log_.refuse(x, ec::unknown_file);
  reads_.load_for(
    x, {{keys::messages(room_.id, seq, seq)}, {keys::hidden(room_.id, x.from->user, seq, seq)}},
    [this, x, at, then = std::move(then)](const rows& found) {
      auto is_shown =
        !found.results[0].empty() && found.results[1].empty()
        && !edits_unseen(found.results[0][0].value, room_.view_of(*x.from), room_.first());
      auto stored = is_shown ? wire::decode_server(found.results[0][0].value) : std::nullopt;
      auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
      auto content = message != nullptr ? content_of(*message) : nullptr;
      auto file =
        content != nullptr ? wire::file_at(*content, at.index, at.thumbnail) : std::nullopt;
      if (!file)
        return log_.refuse(x, ec::unknown_file);
      then(*file, shard_of(message->sender));
    });
}

} // namespace parley::core
