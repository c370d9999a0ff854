#include "actors/core/previews/link_answer.hpp"

#include "actors/core/previews/ascii.hpp"
#include "actors/core/previews/page_head.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/previews.hpp"

#include <charconv>

namespace parley::core {

/// Only one layer of gzip passes. Nested layers can keep a thread busy without yielding a byte.
bool link_answer::take_header(std::string_view line) {
  header_bytes_ += line.size();
  if (header_bytes_ > limits::link_header_bytes)
    return false;
  auto name = ascii::take(line, line.find_first_of(": \r\n"));
  ascii::take(line, 1);
  auto value = ascii::trimmed(line);
  if (name.empty() && value.empty()) // The header has ended.
    return status_ < 200 || (status_ == 200 && has_wanted_type());
  if (ascii::is(name, "content-encoding"))
    return ++encodings_ == 1 && (ascii::is(value, "gzip") || ascii::is(value, "identity"));
  if (ascii::is(name, "transfer-encoding"))
    return ascii::is(value, "chunked");
  if (name.starts_with("HTTP/"))
    std::from_chars(value.data(), value.data() + value.size(), status_);
  else if (ascii::is(name, "content-type"))
    type_ = value;
  else if (ascii::is(name, "location"))
    location_ = value;
  return true;
}

bool link_answer::take_body(std::string_view bytes) {
  auto most = what_ == link_target::page ? limits::link_page_bytes : limits::link_picture_bytes;
  auto taken = ascii::take(bytes, most - body_.size());
  body_ += taken;
  if (what_ == link_target::page && !has_enough_)
    has_enough_ = body_.size() == most || has_head_ended(taken.size());
  return bytes.empty() && !has_enough_;
}

/// The mark of the end may lie across two pieces, or stand in a script.
bool link_answer::has_head_ended(size_t new_bytes) {
  auto has_come = [this, new_bytes](std::string_view mark) {
    auto count = std::min(body_.size(), new_bytes + mark.size() - 1);
    return !ascii::from(std::string_view{body_}.substr(body_.size() - count), mark).empty();
  };
  return (has_come("</head>") || has_come("<body>") || has_come("<body "))
         && ++probes_ <= limits::link_head_probes && has_whole_head(body_);
}

/// A picture is known by its first bytes, whatever the site calls it.
bool link_answer::has_wanted_type() const {
  auto type = ascii::trimmed(std::string_view{type_}.substr(0, type_.find(';')));
  return what_ == link_target::picture || ascii::is(type, "text/html")
         || ascii::is(type, "application/xhtml+xml");
}

preview_outcome link_answer::outcome(bool is_whole) const {
  if (status_ != 200)
    return preview_outcome::failed;
  if (!has_wanted_type())
    return preview_outcome::empty;
  return is_whole || has_enough_ ? preview_outcome::fetched : preview_outcome::failed;
}

std::string link_answer::redirect() const {
  return status_ / 100 == 3 ? location_ : "";
}

} // namespace parley::core
