#include "actors/core/session/pages_with_people.hpp"

#include "actors/core/mail/people_of_page.hpp"
#include "actors/core/session/app_fields.hpp"
#include "schema/app_ids.hpp"
#include "schema/client/content.hpp"
#include "schema/client/mentions.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/requests.hpp"

#include <algorithm>
#include <set>

namespace parley::core {

namespace {

/// Collects the users whom a page names. Of mentions only derived names count: a sender may write
/// any name there, and could so find out which of the names that can be guessed have an account.
struct named_users {
  std::set<std::string> names;

  void add(std::string_view name) {
    if (names.size() < limits::names_per_request && normalize_name(name))
      names.emplace(name);
  }

  /// Senders come first: one event may name as many users as fit.
  void add_records(const std::vector<std::string_view>& records) {
    std::vector<std::string> others;
    for (auto record : records) {
      frame bytes{record};
      auto stored = wire::decode_server(bytes);
      auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr;
      if (message == nullptr)
        continue;
      add(message->sender_name);
      if (auto event = std::get_if<wire::event>(&message->body))
        others.insert(others.end(), event->members.begin(), event->members.end());
      else if (auto content = wire::content_of(*message))
        for (auto& span : wire::spans_of(*content))
          if (is_derived_name(span.user))
            others.emplace_back(span.user);
    }
    for (auto& name : others)
      add(name);
  }

  void operator()(const wire::history_page& x) {
    add_records(x.records);
  }

  void operator()(const wire::found& x) {
    add_records(x.records);
  }

  void operator()(const wire::found_all& x) {
    add_records(x.records);
  }

  void operator()(const wire::report_case& x) {
    add(x.user);
    for (auto& report : x.reports)
      add(report.by);
    add_records(x.records);
  }

  void operator()(const wire::cases_page& x) {
    for (auto& one : x.cases) // The authors come first, for not all reporters may fit.
      add(one.user);
    for (auto& one : x.cases)
      (*this)(one);
  }

  void operator()(const wire::members_page& x) {
    for (auto& member : x.members)
      add(member.name);
  }

  void operator()(const wire::conversations_page& x) {
    std::vector<std::string_view> lasts;
    for (auto& one : x.conversations) {
      if (one.kind == wire::conversation_kind::direct)
        add(one.title);
      if (!one.last.empty())
        lasts.push_back(one.last);
      if (!one.preview.empty())
        lasts.push_back(one.preview);
    }
    add_records(lasts);
  }

  template <class T>
  void operator()(const T&) {}
};

/// If the profiles could not be read, the page goes without them.
frame with_profiles(const frame& page, const frame& answer) {
  auto whole = wire::decode_server(page);
  auto said = wire::decode_server(answer);
  auto found = said ? std::get_if<wire::profiles>(&said->body) : nullptr;
  if (found == nullptr)
    return page;
  whole->body.visit([found](auto& x) {
    if constexpr (requires { x.people; })
      x.people = std::move(found->people);
  });
  return wire::encode(*whole);
}

} // namespace

void pages_with_people::expect(const origin_ptr& who, const request& x) {
  if (auto extras = extras_of(x.body); extras && wire::has_extra(*extras, wire::with_people))
    open_.push_back({x.number, who, wire::has_extra(*extras, wire::with_data)});
}

std::optional<inbox_mail> pages_with_people::complete(outgoing& answer) {
  auto at = std::ranges::find(open_, answer.request, &open_page::number);
  if (at == open_.end())
    return std::nullopt;
  named_users named;
  if (!at->page.empty())
    answer.bytes = with_profiles(at->page, answer.bytes);
  else if (auto page = wire::decode_server(answer.bytes))
    std::visit(named, page->body);
  if (named.names.empty()) {
    open_.erase(at);
    return std::nullopt;
  }
  at->page = answer.bytes;
  wire::ask_people question{{named.names.begin(), named.names.end()}};
  question.with = {people_of_page};
  if (at->with_data)
    question.with.push_back(wire::with_data);
  auto bytes = wire::encode(wire::client_frame{at->number, std::move(question)});
  auto body = std::move(wire::decode_client(bytes)->body);
  return inbox_mail{at->who->user, requests{at->who, {{at->number, std::move(body), bytes}}}};
}

void pages_with_people::forget(uint64_t number) {
  std::erase_if(open_, [number](const open_page& x) { return x.number == number; });
}

} // namespace parley::core
