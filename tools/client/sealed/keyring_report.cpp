#include "tools/client/sealed/keyring.hpp"

#include "schema/codec.hpp"
#include "schema/limits/safety.hpp"
#include "tools/client/sealed/content.hpp"

// The secrets of a report. A node copies as evidence each reported message with its edits, and the
// records before it as they were first stored. A secret is given for those and for nothing else.

namespace parley::sealing {

struct keyring::report_search {
  conversation_id id;
  handler<secrets> done;
  std::set<seq_t> reported{};
  std::deque<wire::client_body> requests{};
  std::deque<frame> records{};
  secrets found{};

  void take(const wire::read_history& asked, const wire::history_page& page);
  void take(const wire::read_versions& asked, const wire::versions_page& page);
};

namespace {

std::optional<wire::message> sealed_message(std::string_view record, conversation_id in) {
  auto decoded = wire::decode_server(record);
  auto x = decoded ? std::get_if<wire::message>(&decoded->body) : nullptr;
  if (x == nullptr || sealed_in(*x) == nullptr || x->conversation != in)
    return std::nullopt;
  return *x;
}

} // namespace

void keyring::report_search::take(const wire::read_history& asked, const wire::history_page& page) {
  for (size_t i = 0; i < std::min<size_t>(page.records.size(), asked.limit); ++i) {
    auto x = sealed_message(page.records[i], id);
    if (!x || x->seq < asked.from || (asked.to != 0 && x->seq > asked.to))
      continue;
    if (auto revised = std::get_if<wire::revised>(&x->body); revised && revised->edited != 0)
      requests.emplace_back(wire::read_versions{id, x->seq});
    else
      records.emplace_back(page.records[i]);
  }
}

void keyring::report_search::take(const wire::read_versions& asked,
                                  const wire::versions_page& page) {
  for (auto record : page.records) {
    auto x = sealed_message(record, id);
    auto edit = x ? std::get_if<wire::revision>(&x->body) : nullptr;
    if (edit != nullptr ? edit->target == asked.seq && reported.contains(asked.seq)
                        : x && x->seq == asked.seq)
      records.emplace_back(record);
  }
}

void keyring::secrets_for(conversation_id id, const std::vector<seq_t>& seqs,
                          const handler<secrets>& done) {
  if (seqs.size() > limits::messages_per_report)
    return done({}, {}); // The node refuses the report.
  auto x = std::make_shared<report_search>(report_search{id, done, {seqs.begin(), seqs.end()}});
  constexpr uint32_t context = limits::evidence_context;
  for (auto seq : x->reported)
    x->requests.emplace_back(wire::read_versions{id, seq});
  for (auto seq : x->reported)
    if (seq > 1)
      x->requests.emplace_back(
        wire::read_history{id, seq > context ? seq - context : 1, seq - 1, context});
  if (seqs.empty())
    x->requests.emplace_back(wire::read_history{id, 0, 0, context, true});
  next_evidence(x);
}

void keyring::next_evidence(const std::shared_ptr<report_search>& x) {
  auto skip = [this, x](const wire::error& why) {
    why.retryable ? x->done(why, {}) : next_evidence(x);
  };
  if (x->found.size() == limits::secrets_per_report || (x->records.empty() && x->requests.empty()))
    return x->done({}, x->found);
  if (!x->records.empty()) {
    auto record = std::move(x->records.front());
    x->records.pop_front();
    auto seq = sealed_message(record.bytes(), x->id)->seq;
    return read(record, [x, seq, skip](const wire::error& why, const opened_record& opened) {
      if (!opened.secret.empty())
        x->found.emplace(seq, opened.secret);
      skip(why);
    });
  }
  auto request = std::move(x->requests.front());
  x->requests.pop_front();
  auto ask_for = [this, x, skip]<class Page>(const auto& asked, std::type_identity<Page>) {
    ask<Page>(asked, skip, [this, x, asked](const Page& page) {
      x->take(asked, page);
      next_evidence(x);
    });
  };
  if (auto history = std::get_if<wire::read_history>(&request))
    ask_for(*history, std::type_identity<wire::history_page>{});
  else
    ask_for(std::get<wire::read_versions>(request), std::type_identity<wire::versions_page>{});
}

} // namespace parley::sealing
