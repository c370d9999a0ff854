#include "schema/client/content.hpp"

namespace parley::wire {

namespace {

file as_file(const thumbnail& x) {
  return {.name = "thumbnail", .type = x.type, .size = x.size, .hash = x.hash, .key = x.key};
}

} // namespace

const content* content_of(const message& x) {
  if (auto changed = std::get_if<revised>(&x.body))
    return &changed->content;
  if (auto change = std::get_if<revision>(&x.body))
    return change->kind == revision_kind::edit ? &change->content : nullptr;
  return std::get_if<content>(&x.body);
}

std::span<const file> shown_files(const content& x) {
  if (!x.extra)
    return {};
  auto alone = x.as_file();
  return alone != nullptr ? std::span{alone, 1} : std::span{x.extra->attachments};
}

std::vector<file> files_of(const content& x) {
  auto shown = shown_files(x);
  std::vector<file> result{shown.begin(), shown.end()};
  for (auto& one : shown)
    if (!one.thumbnail.empty())
      result.push_back(as_file(one.thumbnail));
  if (auto closed = x.as_sealed())
    for (auto& one : closed->files)
      result.push_back({{}, {}, one.size, one.hash});
  return result;
}

std::vector<file_ref> refs_of(const content& x) {
  std::vector<file_ref> result;
  for (auto& one : files_of(x))
    if (auto ref = file_ref::of(one.hash, one.size); ref && std::ranges::count(result, *ref) == 0)
      result.push_back(*ref);
  return result;
}

std::optional<file> file_at(const content& x, size_t index, bool thumbnail) {
  auto all = files_of(x);
  if (index >= all.size() || (thumbnail && all[index].thumbnail.empty()))
    return std::nullopt;
  return thumbnail ? as_file(all[index].thumbnail) : all[index];
}

bool has_files(const content& x, file_filter which) {
  if (which == file_filter::none)
    return true;
  if (auto closed = x.as_sealed())
    return !closed->files.empty() && which != file_filter::pictures;
  return std::ranges::any_of(shown_files(x), [which](const file& one) {
    auto is_picture = one.type.starts_with("image/") || one.type.starts_with("video/");
    return which == file_filter::any || is_picture == (which == file_filter::pictures);
  });
}

std::string_view picture_type(std::string_view bytes) {
  if (bytes.starts_with("\x89PNG"))
    return "image/png";
  if (bytes.starts_with("\xff\xd8\xff"))
    return "image/jpeg";
  if (bytes.starts_with("GIF8"))
    return "image/gif";
  return bytes.starts_with("RIFF") && bytes.find("WEBP") == 8 ? "image/webp" : "";
}

/// Returns true for the quotation marks, spaces and punctuation beyond ASCII. Hyphens and the en
/// dash are parts of paths, as in Wikipedia.
static bool begins_with_punctuation(std::string_view x) {
  auto begins_with_any = [x](std::initializer_list<std::string_view> marks) {
    return std::ranges::any_of(marks, [x](auto mark) { return x.starts_with(mark); });
  };
  return begins_with_any({"\xc2\xa0", "\xc2\xab", "\xc2\xbb", "\xe2\x80", "\xe3\x80", "\xef\xbc"})
         && !begins_with_any({"\u2010", "\u2011", "\u2012", "\u2013"});
}

std::string_view first_link(std::string_view text) {
  auto start = std::min(text.find("http://"), text.find("https://"));
  if (start == std::string_view::npos)
    return {};
  auto link = text.substr(start, text.find_first_of(" \t\r\n<>\"`", start) - start);
  int open_brackets = 0;
  for (size_t i = 0; i < link.size(); ++i) {
    open_brackets += link[i] == '(' || link[i] == '[';
    open_brackets -= link[i] == ')' || link[i] == ']';
    if (open_brackets < 0 || begins_with_punctuation(link.substr(i)))
      link = link.substr(0, i);
  }
  return link.substr(0, link.find_last_not_of(".,;:!?'*") + 1);
}

std::string fallback_line(size_t attachments, bool behind_text) {
  return (behind_text ? "\n[+" : "[+") + std::to_string(attachments)
         + (attachments == 1 ? " file]" : " files]");
}

content simplified(content x) {
  if (!x.is_text() || !x.body.empty() || !x.extra || x.extra->attachments.size() != 1)
    return x;
  return x.with([](content_extra& extra) {
    extra.thing = extra.attachments.front();
    extra.attachments.clear();
  });
}

content after_edit(const content& before, content edit, bool keeps_file) {
  if (!before.extra)
    return edit;
  return edit.with([&before, keeps_file, &first = *before.extra](content_extra& extra) {
    if (extra.attachments.empty())
      extra.attachments = keeps_file && before.as_file() != nullptr ? std::vector{*before.as_file()}
                                                                    : first.attachments;
    extra.thread = first.thread;
    extra.mention_all = first.mention_all;
    extra.expires = first.expires;
    extra.alert = first.alert;
    extra.also_in_room = first.also_in_room;
    extra.reply_to = extra.reply_to != 0 ? extra.reply_to : first.reply_to;
    extra.forwarded = extra.forwarded.empty() ? first.forwarded : extra.forwarded;
  });
}

} // namespace parley::wire
