#include "tools/client/sealed/content.hpp"

#include "schema/client/mentions.hpp"
#include "schema/identity.hpp"
#include "schema/json/app_data.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rich.hpp"
#include "schema/limits/sealed.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace parley::sealing {

namespace {

ec check_text(std::string_view text, size_t most, bool may_be_empty = true) {
  if (text.size() > most)
    return ec::too_large;
  return is_utf8(text) && (may_be_empty || !text.empty()) ? ec::none : ec::bad_text;
}

ec first_of(std::initializer_list<ec> codes) {
  auto found = std::find_if(codes.begin(), codes.end(), [](ec x) { return x != ec::none; });
  return found == codes.end() ? ec::none : *found;
}

ec unless(bool holds, ec code) {
  return holds ? ec::none : code;
}

struct thing_check {
  const wire::content& whole;

  ec operator()(std::monostate) const {
    if (whole.kind.empty())
      return check_text(whole.body, limits::text_bytes, whole.has_attachments());
    return first_of({check_text(whole.kind, limits::kind_bytes),
                     unless(whole.body.size() <= limits::text_bytes, ec::too_large)});
  }

  ec operator()(const wire::file& x) const {
    return first_of({check_text(x.name, limits::file_name_bytes, false),
                     check_text(x.type, limits::file_type_bytes),
                     unless(x.preview.size() <= limits::preview_bytes, ec::too_large),
                     unless(x.waveform.size() <= limits::waveform_bytes, ec::too_large),
                     unless(x.thumbnail.size <= limits::thumbnail_bytes, ec::too_large),
                     unless(x.hash.size() == limits::file_hash_bytes, ec::malformed)});
  }

  ec operator()(const wire::location& x) const {
    auto on_earth = std::abs(x.latitude) <= 90 && std::abs(x.longitude) <= 180;
    return first_of({check_text(x.label, limits::title_bytes), unless(on_earth, ec::malformed)});
  }

  ec operator()(const wire::sealed&) const {
    return ec::malformed;
  }
};

ec check_composed(const wire::content_extra& x) {
  auto is_name = [](std::string_view name) { return normalize_name(name).has_value(); };
  return first_of({unless(!x.nested && !x.interrupted, ec::malformed),
                   unless(x.mention_spans.size() <= limits::mention_spans_per_message
                            && wire::mentioned_in(x).size() <= limits::mentions_per_message,
                          ec::too_large),
                   unless(std::all_of(x.mentions.begin(), x.mentions.end(), is_name), ec::bad_name),
                   unless(x.forwarded.empty() || is_name(x.forwarded), ec::bad_name),
                   unless(x.attachments.size() <= limits::attachments_per_message, ec::too_large),
                   check_text(x.summary, limits::summary_bytes),
                   unless(x.data.size() <= limits::data_bytes, ec::too_large),
                   unless(x.data.empty() || wire::is_app_data(x.data), ec::malformed)});
}

} // namespace

wire::content* content_of(wire::message& x) {
  return const_cast<wire::content*>(content_of(std::as_const(x)));
}

const wire::sealed* sealed_in(const wire::message& x) {
  auto content = content_of(x);
  return content == nullptr ? nullptr : content->as_sealed();
}

bool is_sealing_event(const wire::message& x) {
  auto event = std::get_if<wire::event>(&x.body);
  return event != nullptr && event->kind == wire::event_kind::sealed;
}

wire::error check_inner(const wire::content& x) {
  const wire::content_extra nothing;
  auto& extra = x.extra ? *x.extra : nothing;
  if (extra.poll || !extra.push.empty())
    return wire::make_error(ec::sealed_only, "a sealed message has no 'poll' and no 'push'");
  auto code = first_of({check_composed(extra), std::visit(thing_check{x}, extra.thing),
                        unless(!x.has_attachments() || x.is_text(), ec::malformed)});
  if (code != ec::none)
    return wire::make_error(code);
  if (!wire::why_wrong_spans(x).empty())
    return wire::make_error(ec::malformed, "a span of a mention does not fit the text");
  for (auto& file : wire::files_of(x)) {
    if (file.key.size() != limits::sealing_key_bytes)
      return wire::make_error(ec::sealed_only, "the file was not encrypted; upload it again");
    code = first_of({code, thing_check{x}(file)});
  }
  return code == ec::none ? wire::error{} : wire::make_error(code);
}

wire::content around(const wire::content& inner, uint64_t epoch, std::string_view body,
                     const std::vector<std::string>& members) {
  wire::sealed sealed{epoch, body};
  for (auto& file : wire::files_of(inner))
    sealed.files.push_back({file.hash, file.size});
  wire::content_extra extra{std::move(sealed)};
  if (inner.extra) {
    extra.reply_to = inner.extra->reply_to;
    extra.mentions = wire::mentioned_in(*inner.extra);
    std::erase_if(extra.mentions, [&members](std::string_view name) {
      return std::ranges::count(members, normalize_name(name).value_or("")) == 0;
    });
    extra.forwarded = inner.extra->forwarded;
    extra.thread = inner.extra->thread;
    extra.mention_all = inner.extra->mention_all;
    extra.alert = inner.extra->alert;
    extra.also_in_room = inner.extra->also_in_room;
  }
  return {{}, {}, std::make_shared<const wire::content_extra>(std::move(extra))};
}

} // namespace parley::sealing
