#include "tools/client/engine.hpp"

#include "schema/codec.hpp"
#include "tools/client/sealed/content.hpp"
#include "tools/client/sends.hpp"

#include <utility>

// Nothing plain leaves for a sealed conversation. A message waits in its queue as it was given, and
// is sealed when its turn comes:
//
//   is the conversation sealed? -- not known --> ask the key log
//     | no: leaves as it is
//     | yes
//   prepared? -- no --> keyring::prepare --> held, refused, or prepared
//     | yes
//   seal, keep the bytes, send -- stale_keys --> not prepared; the bytes go, the counter stays

namespace parley::client {

namespace {

/// An epoch that no key log reaches, and that JSON still carries exactly.
constexpr uint64_t beyond_all_epochs = (uint64_t{1} << 53) - 1;

struct unsent_content {
  wire::content content;
  seq_t target = 0;
};

/// Nothing for a recall or reaction, which are not sealed.
std::optional<unsent_content> content_in(const send_queue::message& x) {
  if (x.special.empty())
    return unsent_content{{x.kind, x.body}};
  auto request = wire::decode_client(x.special);
  if (auto send = std::get_if<wire::send>(&request->body))
    return unsent_content{send->content};
  auto& revision = std::get<wire::revise>(request->body).what;
  if (revision.kind != wire::revision_kind::edit)
    return std::nullopt;
  return unsent_content{revision.content, revision.target};
}

/// Makes of a content what the node makes of a plain one. Returns false for an edit whose message
/// has not been read.
bool complete(unsent_content& x, uint64_t counter, const edited_message& edited) {
  if (x.target == 0)
    x.content = wire::simplified(x.content);
  else if (edited.counter != counter)
    return false;
  else if (auto before =
             edited.content.empty() ? std::nullopt : wire::decode_content(edited.content))
    x.content = wire::after_edit(*before, x.content);
  return true;
}

/// Why the content can never go into such a conversation.
wire::error obstacle(const wire::content& x, bool sealed) {
  if (sealed)
    return sealing::check_inner(x);
  if (std::ranges::any_of(wire::files_of(x), [](auto& file) { return !file.key.empty(); }))
    return wire::make_error(ec::forbidden, "an encrypted file goes into sealed conversations only");
  return {};
}

} // namespace

// -- whether it is sealed -------------------------------------------------------------

/// A client that keeps no keys does not ask: the node's refusal tells it.
bool engine::knows_sealing(const conversation& c) const {
  auto keeps_keys = options_.tokens || !options_.key_file.empty() || keys_.is_set_up();
  if (!keeps_keys || keys_.is_sealed(c.id))
    return true;
  return keys_open_ && (c.probed || !has_feature(wire::feature_sealed));
}

void engine::learn_sealing(conversation_id id, std::function<void()> then) {
  auto& c = conversation_of(id);
  if (knows_sealing(c))
    return then();
  if (!keys_open_)
    return with_keys([this, id, then](sealing::keyring&) { learn_sealing(id, then); });
  c.probes.push_back(std::move(then));
  if (c.probes.size() > 1)
    return;
  ask_node(wire::read_key_log{id, beyond_all_epochs, true}, [this, in = &c](const auto& body) {
    if (auto log = std::get_if<wire::key_log_page>(&body); log != nullptr && log->epoch != 0)
      keys_.saw_sealed({in->id});
    in->probed = true;
    for (auto& waiting : std::exchange(in->probes, {}))
      waiting();
  });
}

// -- messages -------------------------------------------------------------------------

/// Seals the message if need be. What takes longer happens in another turn of the loop, because
/// the application's handlers must not run while messages are being written.
bool engine::may_leave(conversation& c, const send_queue::message& x) {
  if (c.awaits_keys)
    return false;
  auto what = x.sealed.empty() ? content_in(x) : std::nullopt;
  if (!what)
    return true;
  auto is_sealed = keys_.is_sealed(c.id);
  auto is_whole = !is_sealed || complete(*what, x.counter, c.edited);
  if (knows_sealing(c) && obstacle(what->content, is_sealed).code == ec::none) {
    if (!is_sealed)
      return true;
    if (auto made =
          c.prepared && is_whole ? keys_.seal({c.id, what->target}, what->content) : std::nullopt) {
      auto outer = sealing::around(what->content, made->epoch, made->body);
      auto request = what->target == 0
                       ? special_send(c.id, outer)
                       : special_send(c.id, {what->target, wire::revision_kind::edit, outer});
      c.out.seal(x.counter, std::move(request), made->epoch);
      return true;
    }
  }
  c.awaits_keys = true;
  later({}, [this, in = &c] { clear_way(*in); });
  return false;
}

void engine::clear_way(conversation& c) {
  if (!knows_sealing(c))
    return learn_sealing(c.id, [this, in = &c] { resume(*in); });
  auto next = c.out.peek(steady_time::max());
  auto what = next != nullptr && next->sealed.empty() ? content_in(*next) : std::nullopt;
  if (!what)
    return resume(c);
  auto is_sealed = keys_.is_sealed(c.id);
  if (is_sealed && !complete(*what, next->counter, c.edited))
    return read_edited(c, next->counter, what->target);
  if (auto why = obstacle(what->content, is_sealed); why.code != ec::none)
    return prepared(c, next->counter, why);
  if (!is_sealed)
    return resume(c);
  keys_.prepare(destination_of(c.id), [this, in = &c, counter = next->counter](
                                        const auto& outcome) { prepared(*in, counter, outcome); });
}

/// History shows only the body of the last edit, so that has to repeat the message's attachments.
/// The node refuses the edit of a message that it does not show.
void engine::read_edited(conversation& c, uint64_t counter, seq_t target) {
  auto take = [this, in = &c, counter](const wire::server_body& body) {
    if (auto error = std::get_if<wire::error>(&body))
      return prepared(*in, counter, *error);
    auto page = std::get_if<wire::history_page>(&body);
    auto record = page != nullptr && !page->records.empty() ? wire::decode_server(page->records[0])
                                                            : std::nullopt;
    auto message = record ? std::get_if<wire::message>(&record->body) : nullptr;
    auto content = message != nullptr ? wire::content_of(*message) : nullptr;
    if (content != nullptr && content->as_sealed() != nullptr
        && !content->as_sealed()->files.empty())
      return prepared(*in, counter,
                      wire::make_error(ec::no_keys, "this device cannot read the message"));
    auto is_sealed = content != nullptr && protection_of(*message) != protection::plain;
    in->edited = {counter, is_sealed ? wire::encode_content(*content) : frame{}};
    resume(*in);
  };
  ask_node(wire::read_history{c.id, target, target, 1},
           [this, id = c.id, take](const wire::server_body& body) { open_answer(id, body, take); });
}

void engine::prepared(conversation& c, uint64_t counter, const wire::error& outcome) {
  c.prepared = outcome.code == ec::none;
  c.held = outcome.code == sealing::keyring::identity_changed;
  if (c.held)
    return app_.on_send_held(c.id, outcome);
  if (!c.prepared)
    refuse_send(c, counter, outcome);
  resume(c);
}

void engine::resume(conversation& c) {
  c.awaits_keys = c.held = false;
  make_ready(c);
}

void engine::resume_held() {
  for (auto& [id, c] : conversations_)
    if (c->held)
      resume(*c);
}

size_t engine::awaiting_trust() const noexcept {
  size_t count = 0;
  for (auto& [id, c] : conversations_)
    count += c->held ? c->out.size() : 0;
  return count;
}

// -- requests -------------------------------------------------------------------------

void engine::request(const wire::client_body& what, answer_handler done) {
  auto logs_out = std::holds_alternative<wire::logout>(what);
  answer_handler open = [this, logs_out,
                         about = wire::conversation_of(what).value_or(conversation_id{}),
                         done = std::move(done)](const wire::server_body& body) {
    if (logs_out && std::holds_alternative<wire::done>(body))
      keys_.forget();
    open_answer(about, body, done);
  };
  if (auto search = std::get_if<wire::search>(&what))
    ask_unless_sealed(search->conversation, what, std::move(open));
  else if (auto reported = std::get_if<wire::report>(&what); reported && reported->conversation)
    report(*reported, std::move(open));
  else
    ask(what, std::move(open));
}

/// For requests with words that cannot be sealed: searches, and pieces of growing messages.
void engine::ask_unless_sealed(conversation_id id, const wire::client_body& what,
                               answer_handler done) {
  auto kept = wire::encode(wire::client_frame{0, what});
  learn_sealing(id, [this, id, kept, done = std::move(done)] {
    if (keys_.is_sealed(id))
      return later({}, [done] { done(wire::make_error(ec::sealed_only)); });
    ask(wire::decode_client(kept)->body, [this, id, done](const wire::server_body& body) {
      if (auto error = std::get_if<wire::error>(&body); error && error->code == ec::sealed_only)
        keys_.saw_sealed({id});
      done(body);
    });
  });
}

void engine::report(const wire::report& what, answer_handler done) {
  auto send = [this, kept = wire::encode(wire::client_frame{0, what}), done = std::move(done)](
                const wire::error& why, const sealing::keyring::secrets& secrets) {
    if (why.code != ec::none)
      return done(why);
    auto whole = std::get<wire::report>(wire::decode_client(kept)->body);
    for (auto& [seq, secret] : secrets)
      whole.secrets.push_back({seq, secret});
    ask(whole, done);
  };
  learn_sealing(what.conversation, [this, id = what.conversation, seqs = what.seqs, send] {
    keys_.is_sealed(id) ? keys_.secrets_for(id, seqs, send) : send({}, {});
  });
}

} // namespace parley::client
