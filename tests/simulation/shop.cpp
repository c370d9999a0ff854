#include "tests/simulation/shop.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"

#include <algorithm>

namespace parley::simulation {

namespace {

constexpr time_us long_ago = 1'600'000'000'000'000;
constexpr std::string_view live_text = "after the import";

wire::client_body by_key(std::string_view token) {
  return wire::quiet_login{{"shop", {}, token, {}}};
}

std::vector<wire::message> messages_in(const wire::history_page& page) {
  std::vector<wire::message> result;
  result.reserve(page.records.size());
  for (auto bytes : page.records)
    result.push_back(std::get<wire::message>(wire::decode_server(bytes)->body));
  return result;
}

std::vector<seq_t> seqs_of(const std::vector<wire::message>& all, wire::event_kind kind) {
  std::vector<seq_t> result;
  for (auto& x : all)
    if (auto event = std::get_if<wire::event>(&x.body); event != nullptr && event->kind == kind)
      result.push_back(x.seq);
  return result;
}

} // namespace

std::vector<record::account> shop::accounts() {
  record::account service{"shop", record::role::service, {}, {}, 1};
  for (auto key : {"one", "two"})
    service.keys.push_back({key, hash_token(key), scope::rooms | scope::read | scope::import, 1});
  return {service,
          {"customer", record::role::person, {}, {}, 1},
          {"support", record::role::person, {}, {}, 1}};
}

shop::shop(server& node, uint64_t seed)
    : dice_(seed), backend_(node, by_key("one")), rival_(node, by_key("two")),
      importer_(node, by_key("one")), customer_(node, wire::login{"customer", {}, "customer"}),
      support_(node, wire::login{"support", {}, "support"}) {
  plan_order();
  plan_import();
  for (auto steps : {&order_steps_, &rival_steps_, &import_steps_})
    begin(*steps);
}

uint64_t shop::below(uint64_t end) {
  return dice_() % end;
}

void shop::look_after() {
  for (auto x : {&backend_, &rival_, &importer_, &customer_, &support_})
    x->look_after();
}

void shop::begin(script& steps) {
  ++running_;
  next(steps);
}

void shop::next(script& steps) {
  if (steps.empty()) {
    --running_;
    return;
  }
  auto step = std::move(steps.front());
  steps.pop_front();
  step();
}

void shop::add(script& steps, patient_client& by, std::function<wire::client_body()> make,
               patient_client::heard then) {
  steps.emplace_back([this, &steps, &by, make = std::move(make), then = std::move(then)] {
    by.ask(make(), [this, &steps, then](const wire::server_body& said) {
      if (auto refused = std::get_if<wire::error>(&said))
        why_ += "the shop is refused: " + std::string{refused->text} + "\n";
      else
        then(said);
      next(steps);
    });
  });
}

// -- the room of an order -------------------------------------------------------------------

void shop::plan_order() {
  auto create = [] {
    return wire::create_room{
      .nonce = 1, .title = "order", .members = {"customer"}, .key = "order-17"};
  };
  add(order_steps_, backend_, create,
      [this](auto& said) { order_ = std::get<wire::change>(said).room; });
  add(rival_steps_, rival_, create,
      [this](auto& said) { rivals_order_ = std::get<wire::change>(said).room; });
  std::vector<std::function<wire::client_body()>> changes{
    [this] { return wire::invite{order_, {"support"}}; }};
  if (below(3) != 0)
    changes.insert(changes.begin() + static_cast<ptrdiff_t>(below(2)), [this] {
      return wire::change_room{.room = order_,
                               .what = wire::room_change::history,
                               .history = wire::history_access::shared};
    });
  if (below(3) == 0)
    changes.emplace_back([this] { return wire::kick{order_, {"support"}}; });
  auto write = [this] { return wire::send{order_, {}, ++written_, 0, {{}, "where is it?"}}; };
  for (auto& change : changes) {
    add(order_steps_, customer_, write);
    add(order_steps_, backend_, change);
  }
  add(order_steps_, customer_, write);
}

void shop::judge_order(const wire::history_page& page) {
  auto all = messages_in(page);
  auto added = seqs_of(all, wire::event_kind::added);
  auto shared = seqs_of(all, wire::event_kind::history_shared);
  auto removed = seqs_of(all, wire::event_kind::removed);
  if (seqs_of(all, wire::event_kind::created).size() != 1 || added.size() != 1
      || order_ != rivals_order_ || all.size() != 2 + written_ + shared.size() + removed.size()) {
    why_ += "something of the order's room is missing, or there twice\n";
    return;
  }
  auto is_shared = removed.empty() && !shared.empty() && shared[0] < added[0];
  ++counted_[!removed.empty() ? "removed" : is_shared ? "shared" : "not shared"];
  for (auto seq = is_shared ? shared[0] : added[0];
       seq <= (removed.empty() ? page.head : removed[0]); ++seq)
    owed_.push_back(seq);
}

// -- an import ------------------------------------------------------------------------------

void shop::plan_import() {
  imports_chat_ = below(2) == 0;
  end_ = imports_chat_ ? 1 : 2;
  for (auto count = 1 + below(30); lines_.size() < count;) {
    auto number = static_cast<time_us>(lines_.size());
    auto& x = lines_.emplace_back(line{below(2) == 0 ? "customer" : "support",
                                       "imported " + std::to_string(number), long_ago + number,
                                       below(4) == 0, end_});
    end_ += x.has_reaction ? 2 : 1;
  }
  unread_ = below(lines_.size() + 1);
  import_steps_.emplace_back([this] { import_from(lines_.front().seq); });
}

void shop::import_from(seq_t start) {
  wire::import_batch batch{.fingerprint = 7, .start = start, .last = start == end_};
  if (imports_chat_)
    batch.users = {"customer", "support"};
  else
    batch.key = "order-1";
  batch.head =
    std::make_shared<const wire::conversation_head>(wire::conversation_head{long_ago, "old order"});
  for (auto most = 1 + below(8); auto& x : lines_)
    if (x.seq >= start && batch.messages.size() < most) {
      batch.messages.push_back({x.sender, x.time, {{}, x.text}});
      if (x.has_reaction)
        batch.messages.back().reactions = {{"support", "+1"}};
    }
  if (batch.last)
    batch.members = {
      {.user = "customer", .unread_from = unread_ == 0 ? 0 : lines_[lines_.size() - unread_].seq},
      {"support"}};
  importer_.ask(batch, [this](const wire::server_body& said) {
    auto state = std::get_if<wire::imported>(&said);
    if (state == nullptr)
      why_ += "a batch is refused: " + std::string{std::get<wire::error>(said).text} + "\n";
    else if (!state->ended)
      return import_from(state->next);
    else
      imported_ = state->conversation;
    next(import_steps_);
  });
}

void shop::judge_import(const wire::history_page& page) {
  auto all = messages_in(page);
  auto is_right = [&all](const line& x) {
    auto& stored = all[x.seq - 1];
    auto reacted = std::get_if<wire::revised>(&stored.body);
    auto what = reacted != nullptr ? &reacted->content : std::get_if<wire::content>(&stored.body);
    return what != nullptr && what->body == x.text && stored.time == x.time
           && stored.sender_name == x.sender
           && (reacted != nullptr && reacted->reactions.at(0).count == 1) == x.has_reaction;
  };
  if (all.size() != end_ - 1 || !std::ranges::all_of(lines_, is_right))
    why_ += "the imported conversation differs from its batches\n";
  ++counted_[imports_chat_ ? "imported chats" : "imported rooms"];
  counted_["imported unread"] += unread_;
}

// -- judgement ------------------------------------------------------------------------------

void shop::look_back() {
  auto& steps = order_steps_;
  auto page = [](const wire::server_body& x) { return std::get<wire::history_page>(x); };
  add(
    steps, backend_, [this] { return wire::read_history{order_, 1}; },
    [this, page](auto& said) { judge_order(page(said)); });
  add(
    steps, support_,
    [this] { return wire::read_history{.conversation = order_, .from = 1, .shared = true}; },
    [this, page](auto& said) {
      if (!std::ranges::equal(messages_in(page(said)), owed_, {}, &wire::message::seq))
        why_ += "support reads other messages than its stay and what is shared\n";
    });
  add(
    steps, backend_, [this] { return wire::list_members{order_, {}}; },
    [this](auto& said) {
      auto& found = std::get<wire::members_page>(said);
      if (!found.managed || std::ranges::any_of(found.members, &wire::member::owner))
        why_ += "the order's room has an owner\n";
    });
  add(
    steps, backend_, [this] { return wire::read_history{imported_, 1}; },
    [this, page](auto& said) { judge_import(page(said)); });
  add(
    steps, customer_, [] { return wire::list_conversations{}; },
    [this](auto& said) {
      auto& all = std::get<wire::conversations_page>(said).conversations;
      if (auto at = std::ranges::find(all, imported_, &wire::conversation::id);
          at == all.end() || at->unread != unread_)
        why_ += "the customer's list lacks the imported conversation, or its unread count\n";
    });
  add(steps, support_, [this] { return wire::send{imported_, {}, 1, 0, {{}, live_text}}; });
  customer_.reconnect(); // If its inbox has crashed, it gets nothing until then.
  begin(steps);
}

std::string shop::broken_promises(tally& counted) {
  if (!is_done())
    why_ += "the shop has requests without an answer\n";
  if (!has_text(customer_.pushed(), std::string{live_text}))
    why_ += "the first message after the import is not pushed\n";
  for (auto& x : lines_)
    if (has_text(customer_.pushed() + support_.pushed(), x.text))
      why_ += "'" + x.text + "' was pushed\n";
  for (auto& [what, count] : counted_)
    counted[what] += count;
  return why_;
}

} // namespace parley::simulation
