#include "schema/client/mentions.hpp"

#include "schema/app_ids.hpp"
#include "schema/identity.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/people.hpp"

#include <algorithm>

namespace parley::wire {

namespace {

static_assert(limits::mention_span_bytes == 1 + limits::display_name_bytes);

constexpr std::string_view derived_mention = "@u-";

size_t end_of(const mention_span& x) {
  return size_t{x.offset} + x.length;
}

/// Returns what is wrong with the place of a span that follows the byte `from`, or an empty text.
std::string why_misplaced(const mention_span& x, std::string_view text, size_t from) {
  if (x.offset < from)
    return "must begin after the span before it";
  if (end_of(x) > text.size())
    return "must end within the text";
  if (x.length < 2 || x.length > limits::mention_span_bytes)
    return "must have 2 to " + std::to_string(limits::mention_span_bytes) + " bytes";
  if (text[x.offset] != '@')
    return "must begin at an @";
  return is_utf8(text.substr(x.offset, x.length)) ? "" : "must end at a character boundary";
}

/// Adds a span for each @ with a derived name between two bytes of the text.
void add_derived_spans(std::string_view text, size_t from, size_t to,
                       std::vector<mention_span>& out) {
  text = text.substr(0, to);
  for (auto at = text.find(derived_mention, from); at != std::string_view::npos;
       at = text.find(derived_mention, at + 1)) {
    auto end =
      text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789", at + derived_mention.size());
    auto name = text.substr(at + 1, std::min(end, text.size()) - at - 1);
    auto is_in_link = at != 0 && text[at - 1] == '/';
    if (is_derived_name(name) && !is_in_link && out.size() < limits::mention_spans_per_message)
      out.push_back({name, static_cast<uint32_t>(at), static_cast<uint32_t>(name.size() + 1)});
  }
}

} // namespace

std::vector<std::string_view> mentioned_in(const content_extra& x) {
  auto result = x.mentions;
  for (auto& span : x.mention_spans)
    if (std::ranges::count(result, span.user) == 0)
      result.push_back(span.user);
  return result;
}

content with_mentioned(const content& x) {
  if (!x.has_mention_spans())
    return x;
  return x.with([](content_extra& extra) { extra.mentions = mentioned_in(extra); });
}

std::string why_wrong_spans(const content& x) {
  if (!x.has_mention_spans())
    return {};
  if (!x.is_text())
    return "'mention_spans' require a text; in a sealed message they must be inside the body";
  size_t from = 0;
  for (auto& span : x.extra->mention_spans) {
    auto why = normalize_name(span.user) == span.user ? why_misplaced(span, x.body, from)
                                                      : "must have a user's name in lower case";
    if (!why.empty())
      return "the span at offset " + std::to_string(span.offset) + " " + why
             + "; 'mention_spans' count bytes of UTF-8";
    from = end_of(span);
  }
  return {};
}

bool may_have_derived_name(std::string_view text) noexcept {
  return text.find(derived_mention) != std::string_view::npos;
}

std::vector<mention_span> spans_of(const content& x) {
  std::vector<mention_span> result;
  if (!x.is_text())
    return result;
  size_t from = 0;
  if (x.extra)
    for (auto& span : x.extra->mention_spans)
      if (why_misplaced(span, x.body, from).empty()) {
        add_derived_spans(x.body, from, span.offset, result);
        result.push_back(span);
        from = end_of(span);
      }
  add_derived_spans(x.body, from, x.body.size(), result);
  return result;
}

std::string with_current_names(const content& x, const name_lookup& name_of) {
  std::string result;
  size_t from = 0;
  for (auto& span : spans_of(x))
    if (auto name = name_of(span.user); !name.empty()) {
      result.append(x.body.substr(from, span.offset - from)).append("@").append(name);
      from = end_of(span);
    }
  return result.append(x.body.substr(from));
}

} // namespace parley::wire
