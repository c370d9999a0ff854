#include "actors/core/room/timeline/edited_message.hpp"

#include "actors/core/room/timeline/stored_content.hpp"
#include "actors/core/timeline/present.hpp"
#include "schema/codec.hpp"

#include <algorithm>
#include <utility>

namespace parley::core {

namespace {

bool is_same_file(const wire::file& x, const wire::file& y) {
  return x.hash == y.hash && x.size == y.size && x.name == y.name && x.type == y.type;
}

} // namespace

edited_message::edited_message(frame first, frame last_edit)
    : first_(std::move(first)), last_edit_(std::move(last_edit)) {
  if (auto message = written(first_))
    now_ = std::get<wire::content>(message->body);
  has_first_file_ = now_.as_file() != nullptr;
  auto stored = wire::decode_server(last_edit_);
  auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
  if (auto edit = message != nullptr ? std::get_if<wire::revision>(&message->body) : nullptr) {
    now_ = wire::after_edit(now_, edit->content, edit->keeps_file);
    has_first_file_ = edit->keeps_file;
  }
}

complaint edited_message::check(const wire::revision& edit) const {
  auto& x = edit.content;
  if (x.as_poll() != nullptr || now_.as_poll() != nullptr)
    return {ec::malformed, "a poll cannot be edited, and an edit cannot add one"};
  if (x.thread() != 0 && x.thread() != now_.thread())
    return {ec::malformed, "an edit cannot move a message into a thread"};
  if (x.extra && x.extra->mention_all && !(now_.extra && now_.extra->mention_all))
    return {ec::malformed, "an edit cannot add 'mention_all'"};
  return check_files(edit);
}

complaint edited_message::check_files(const wire::revision& edit) const {
  auto& x = edit.content;
  auto files = wire::shown_files(now_);
  if (now_.has_attachments() && !x.is_text())
    return {ec::malformed, "a message with attachments stays a text, so an edit cannot make it a "
                           "file, a location, a custom or a sealed message"};
  if (auto sealed = x.as_sealed();
      sealed != nullptr && sealed->files.empty() && !wire::files_of(now_).empty())
    return {ec::malformed,
            "this edit would remove the files of the message; a sealed edit repeats them"};
  if (!x.is_text())
    return ec::none;
  if ((edit.drops_attachments || x.has_attachments())
      && !std::ranges::equal(wire::shown_files(x), files, is_same_file))
    return {ec::malformed, "an edit cannot add, remove or change attachments; recall the message "
                           "and send a new one"};
  if (now_.as_file() != nullptr && !has_first_file_)
    return {ec::malformed,
            "a file that an edit has put into a message cannot get a caption; recall "
            "the message and send a new one"};
  return ec::none;
}

/// A client without attachments sends their fallback line back with the text.
wire::revision edited_message::as_stored(const origin& from, const wire::revision& edit) const {
  auto x = edit.content;
  if (auto line = wire::fallback_line(wire::shown_files(now_).size(), true);
      now_.has_attachments() && x.body.ends_with(line))
    x.body.remove_suffix(line.size());
  if (x.extra || now_.extra)
    x = wire::after_edit(now_, x, false).with(keep_what_an_edit_has);
  return {.target = edit.target,
          .kind = wire::revision_kind::edit,
          .content = core::as_stored(from, x, now_.expires()),
          .keeps_file = has_first_file_ && x.is_text()};
}

} // namespace parley::core
