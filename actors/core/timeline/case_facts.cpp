#include "actors/core/timeline/case_facts.hpp"

#include "schema/app_ids.hpp"
#include "schema/case_id.hpp"
#include "schema/client/content.hpp"
#include "schema/codec.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/sealed/body.hpp"

#include "schema/client/written_texts.hpp"
#include <algorithm>
#include <array>

namespace parley::core {

namespace {

template <size_t N, class Enum>
std::string_view word_for(Enum x, const std::array<std::string_view, N>& words) {
  return static_cast<size_t>(x) < N ? words[static_cast<size_t>(x)] : "unknown";
}

fact fact_of(const wire::file& x) {
  fact result{"file", x.name, {{"size", fact::bytes{x.size}}, {"sha256", to_hex(x.hash)}}};
  if (!x.key.empty())
    result.facts.push_back({"key", to_hex(x.key)});
  return result;
}

/// Adds the texts that add_plain() does not show as the message itself or with its files.
void add_further_texts(facts& out, const wire::content& x) {
  facts options;
  wire::for_each_text(x, [&out, &options](wire::text_field field, std::string_view text) {
    switch (field) {
      case wire::text_field::poll_option:
        return options.push_back({"option", text});
      case wire::text_field::summary:
        return out.push_back({"summary", text});
      case wire::text_field::push_title:
        return out.push_back({"push-title", text});
      case wire::text_field::push_text:
        return out.push_back({"push-text", text});
      case wire::text_field::text:
      case wire::text_field::file_name:
      case wire::text_field::label:
        break;
    }
  });
  if (!options.empty())
    out.push_back({"poll", fact::list{options.size()}, options});
}

void add_plain(facts& out, const wire::content& x) {
  auto thing = x.extra ? &x.extra->thing : nullptr;
  if (auto file = std::get_if<wire::file>(thing))
    out.insert(
      out.end(),
      {{"file", file->name}, {"size", fact::bytes{file->size}}, {"sha256", to_hex(file->hash)}});
  else if (auto place = std::get_if<wire::location>(thing))
    out.insert(
      out.end(),
      {{"latitude", place->latitude}, {"longitude", place->longitude}, {"text", place->label}});
  else if (x.is_text())
    out.push_back({"text", x.body});
  else
    out.insert(out.end(), {{"custom", x.kind}, {"body", to_hex(x.body)}});
  add_further_texts(out, x);
  auto files = wire::files_of(x);
  facts others;
  for (auto& file : std::span{files}.subspan(std::get_if<wire::file>(thing) != nullptr ? 1 : 0))
    others.push_back(fact_of(file));
  if (!others.empty())
    out.push_back({"attachments", fact::list{others.size()}, others});
}

/// A sealed content shows what it says only with its secret. Its sender may have put anything
/// there.
void add_content(facts& out, const wire::content& x, std::string_view secret) {
  auto sealed = x.as_sealed();
  if (sealed == nullptr)
    return add_plain(out, x);
  auto plain = secret.empty() ? std::nullopt : sealing::disclose(secret, sealed->body);
  frame bytes{plain.value_or("")};
  auto inner = plain ? wire::decode_content(bytes) : std::nullopt;
  auto opens = inner && inner->as_sealed() == nullptr;
  out.push_back({"sealed", opens ? "opened" : "unopened"});
  if (!opens)
    return;
  add_plain(out, *inner);
  if (auto file = inner->extra ? std::get_if<wire::file>(&inner->extra->thing) : nullptr)
    out.push_back({"key", to_hex(file->key)});
}

fact fact_of(const wire::message& x, const std::vector<record::message_secret>& secrets) {
  auto known = std::ranges::find(secrets, x.seq, &record::message_secret::seq);
  auto secret = known == secrets.end() ? std::string_view{} : known->secret;
  fact result{"record", x.seq, {{"time", fact::moment{x.time}}, {"sender", x.sender_name}}};
  auto& out = result.facts;
  auto change = std::get_if<wire::revision>(&x.body);
  if (auto content = std::get_if<wire::content>(&x.body)) {
    add_content(out, *content, secret);
  } else if (change != nullptr && change->kind == wire::revision_kind::edit) {
    out.push_back({"edit-of", change->target});
    add_content(out, change->content, secret);
  } else if (change != nullptr && change->kind != wire::revision_kind::recall) {
    out.insert(out.end(), {{"reaction-to", change->target}, {"text", change->reaction}});
  } else if (auto event = std::get_if<wire::event>(&x.body)) {
    out.insert(out.end(), {{"event", true}, {"text", event->text}});
  } else {
    out.push_back({"recall", true});
  }
  return result;
}

/// Returns the derived name that a fact has for a user, or an empty text.
std::string_view derived_name_in(const fact& x) {
  auto text = std::get_if<std::string>(&x.value);
  auto is_user = x.name == "user" || x.name == "reporter" || x.name == "sender";
  return is_user && text != nullptr && is_derived_name(*text) ? *text : std::string_view{};
}

/// Returns the conversation of a fact that names a case, or 0.
conversation_id conversation_of_case(const fact& x) {
  auto text = std::get_if<std::string>(&x.value);
  auto id = x.name == "case" && text != nullptr ? parse_case(*text) : std::nullopt;
  return id ? id->conversation : conversation_id{};
}

} // namespace

fact summary_of(conversation_id id, seq_t seq, const record::report_case& x) {
  constexpr std::array<std::string_view, 4> subjects{"message", "room", "user", "unproven"};
  constexpr std::array<std::string_view, 4> states{"open", "dismissed", "erased", "locked"};
  auto reason = x.reports.empty() ? wire::report_reason::other : x.reports.front().reason;
  fact result{"case",
              in_hex(id) + "-" + std::to_string(seq),
              {{"opened", fact::moment{x.opened}},
               {"state", word_for(x.decision, states)},
               {"about", word_for(x.about, subjects)},
               {"user", x.user},
               {"reason", word_for(reason, wire::report_reason_names)},
               {"reported", x.count},
               {"version", x.version}}};
  if (!x.tenant.empty())
    result.facts.emplace_back("tenant", x.tenant);
  return result;
}

std::string unsealed_text_of(const wire::message& x,
                             const std::vector<record::message_secret>& secrets) {
  auto content = wire::content_of(x);
  if (content == nullptr || content->as_sealed() == nullptr)
    return {};
  auto opened = fact_of(x, secrets).facts;
  auto text = std::ranges::find(opened, "text", &fact::name);
  return text != opened.end() ? std::get<std::string>(text->value) : "";
}

facts facts_of(conversation_id id, seq_t seq, const record::report_case& x) {
  auto summary = summary_of(id, seq, x);
  auto result = std::exchange(summary.facts, {});
  result.insert(result.begin(), std::move(summary));
  facts reports;
  for (auto& y : x.reports)
    reports.push_back({"reporter",
                       y.by,
                       {{"time", fact::moment{y.time}},
                        {"reason", word_for(y.reason, wire::report_reason_names)},
                        {"text", y.text}}});
  facts seqs;
  for (auto y : x.seqs)
    seqs.push_back({"seq", y});
  result.insert(result.end(), {{"title", x.title},
                               {"decided", fact::moment{x.decided}},
                               {"kept-until", fact::moment{x.until}},
                               {"messages", fact::list{x.seqs.size()}, std::move(seqs)},
                               {"reports", fact::list{x.count}, std::move(reports)}});
  return result;
}

fact fact_of(const record::evidence& x, const std::vector<record::message_secret>& secrets) {
  facts records;
  for (auto& bytes : x.records) {
    auto stored = wire::decode_server(bytes);
    if (auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr)
      records.push_back(fact_of(*message, secrets));
  }
  return {"evidence", fact::list{x.records.size() + x.cut}, std::move(records)};
}

void add_named(const facts& cases, named_ids& out) {
  for (auto& x : cases) {
    out.add_user(derived_name_in(x));
    if (auto room = conversation_of_case(x))
      out.rooms.insert(room);
    add_named(x.facts, out);
  }
}

/// A fact that has facts below it is an item of a list, and gets the new one there.
void add_app_ids(facts& cases, const named_rows& known) {
  facts beside;
  for (auto& x : cases) {
    add_app_ids(x.facts, known);
    auto& out = x.facts.empty() ? beside : x.facts;
    if (auto id = known.id_of(derived_name_in(x)); !id.empty())
      out.emplace_back(x.name + "-app-id", id);
    if (auto key = known.key_of(conversation_of_case(x)); !key.empty())
      out.emplace_back("room-key", key);
  }
  cases.insert(cases.end(), beside.begin(), beside.end());
}

} // namespace parley::core
