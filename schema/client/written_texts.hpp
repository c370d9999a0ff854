#pragma once

#include "schema/wire.hpp"

#include <string_view>

namespace parley::wire {

/// The fields of a content that a user writes and other people read.
enum class text_field : uint8_t {
  text,
  file_name,
  label,
  poll_option,
  summary,
  push_title,
  push_text
};

/// Calls `visit(field, text)` for each such text that is not empty. Word lists, the before-send
/// hook, search and evidence all use this list, so add a new field here. `data` and the body of a
/// custom message belong to the app, and are not listed.
template <class Visitor>
void for_each_text(const content& x, Visitor visit) {
  auto add = [&visit](text_field field, std::string_view text) {
    if (!text.empty())
      visit(field, text);
  };
  if (x.is_text())
    add(text_field::text, x.body);
  if (!x.extra)
    return;
  if (auto alone = x.as_file())
    add(text_field::file_name, alone->name);
  for (auto& attached : x.extra->attachments)
    add(text_field::file_name, attached.name);
  if (auto place = std::get_if<location>(&x.extra->thing))
    add(text_field::label, place->label);
  if (auto asked = x.as_poll())
    for (auto option : asked->options)
      add(text_field::poll_option, option);
  add(text_field::summary, x.extra->summary);
  add(text_field::push_title, x.extra->push.title);
  add(text_field::push_text, x.extra->push.text);
}

} // namespace parley::wire
