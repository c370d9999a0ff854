#include "tools/client/engine.hpp"

#include "schema/codec.hpp"
#include "tools/client/additions.hpp"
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

constexpr std::string_view files_before_sealing =
  "the files of this message are from before the sealing, so it cannot be edited; recall it, and "
  "send the files again";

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
    x.content = wire::after_edit(*before, x.content, x.content.is_text());
  return true;
}

/// Why the content can never go into such a conversation.
wire::error obstacle(const wire::content& x, bool sealed, const engine& node) {
  if (sealed)
    return sealing::check_inner(x);
  if (has_added_fields(x) && !node.has_feature(wire::feature_additions))
    return lack_of_additions();
  if (std::ranges::any_of(wire::files_of(x), [](auto& file) { return !file.key.empty(); }))
    return wire::make_error(ec::forbidden, "an encrypted file goes into sealed conversations only");
  return {};
}

} // namespace

// -- whether it is sealed -------------------------------------------------------------

bool engine::keeps_keys() const {
  return options_.tokens || !options_.key_file.empty() || keys_.is_set_up();
}

wire::error engine::lack_of_keys() const {
  if (keys_.is_set_up())
    return {};
  if (keeps_keys())
    return sealing::not_set_up();
  return wire::make_error(ec::sealed_only,
                          "this conversation is encrypted end to end, and this client has no keys");
}

/// A client that keeps no keys asks only a node that lets users seal.
bool engine::knows_sealing(const conversation& c) const {
  if (!options_.log_in || keys_.is_sealed(c.id))
    return true;
  return keys_open_
         && (c.probed || !has_feature(keeps_keys() ? wire::feature_sealed : wire::feature_sealing));
}

/// A refusal says nothing about the time after a join, so it holds only for what is queued.
void engine::forget_vain_probe(conversation& c) {
  if (c.probed_in_vain && c.out.size() == 0)
    c.probed = c.probed_in_vain = false;
}

/// A direct chat has only its two users, whatever the node lists.
std::vector<std::string> engine::members_of(const conversation& c) const {
  return c.with.empty() ? c.members : std::vector{options_.name, c.with};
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
    auto error = std::get_if<wire::error>(&body);
    in->probed = true;
    in->probed_in_vain = error != nullptr && error->code != ec::forbidden; // A service may not ask.
    for (auto& waiting : std::exchange(in->probes, {}))
      waiting();
    forget_vain_probe(*in);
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
  if (knows_sealing(c) && obstacle(what->content, is_sealed, *this).code == ec::none) {
    if (!is_sealed)
      return true;
    if (auto made =
          c.prepared && is_whole ? keys_.seal({c.id, what->target}, what->content) : std::nullopt) {
      auto outer = sealing::around(what->content, made->epoch, made->body, members_of(c));
      auto request = what->target == 0
                       ? special_send(c.id, outer)
                       : special_send(c.id, {what->target, wire::revision_kind::edit, outer});
      c.out.seal(x.counter, std::move(request), made->epoch);
      if (what->target != 0) { // The epoch of an edit may suit no other message, and the reverse.
        c.prepared = false;
        c.edited = {};
      }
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
  if (is_sealed && !keeps_keys())
    return prepared(c, next->counter, lack_of_keys());
  if (is_sealed && !complete(*what, next->counter, c.edited))
    return read_edited(c, next->counter, what->target, !wire::shown_files(what->content).empty());
  if (auto why = obstacle(what->content, is_sealed, *this); why.code != ec::none)
    return prepared(c, next->counter, why);
  if (!is_sealed)
    return resume(c);
  auto go_on = [this, in = &c, counter = next->counter](const wire::error& outcome) {
    prepared(*in, counter, outcome);
  };
  if (what->target == 0)
    return keys_.prepare(destination_of(c.id), go_on);
  auto before = c.edited.content.empty() ? std::nullopt : wire::decode_content(c.edited.content);
  keys_.prepare_edit(destination_of(c.id), before && before->expires() != 0, go_on);
}

/// History shows only the body of the last edit, so that has to repeat the message's attachments.
/// Those from before the sealing have no keys, so no edit can repeat them. The node refuses the
/// edit of a message that it does not show, or that another user wrote.
void engine::read_edited(conversation& c, uint64_t counter, seq_t target, bool brings_files) {
  auto take = [this, in = &c, counter, brings_files](const wire::server_body& body) {
    if (auto error = std::get_if<wire::error>(&body))
      return prepared(*in, counter, *error);
    auto page = std::get_if<wire::history_page>(&body);
    auto record = page != nullptr && !page->records.empty() ? wire::decode_server(page->records[0])
                                                            : std::nullopt;
    auto message = record ? std::get_if<wire::message>(&record->body) : nullptr;
    auto content = message && message->sender == user_ ? wire::content_of(*message) : nullptr;
    if (content != nullptr && content->as_sealed() != nullptr
        && !content->as_sealed()->files.empty())
      return prepared(*in, counter,
                      wire::make_error(ec::no_keys, "this device cannot read the message"));
    if (content != nullptr && protection_of(*message) == protection::plain
        && (content->has_attachments() || (content->as_file() != nullptr && !brings_files)))
      return prepared(*in, counter, wire::make_error(ec::sealed_only, files_before_sealing));
    in->edited = {counter, content != nullptr ? wire::encode_content(*content) : frame{}};
    in->prepared = false;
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
  auto next = c.out.peek(steady_time::max());
  if (!c.prepared && next != nullptr && next->left_at && next->epoch == 0) {
    c.out.doubt(device_); // It has left before the sealing, so history may have it.
    wake_at(c.in_doubt_until);
  } else if (!c.prepared) {
    refuse_send(c, counter, outcome);
  }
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
  if (options_.log_in && has_added_fields(what) && !has_feature(wire::feature_additions))
    return request_if_supported(what, std::move(done));
  if (auto words = std::get_if<wire::search>(&what))
    return search(*words, std::move(done));
  auto logs_out = std::holds_alternative<wire::logout>(what);
  answer_handler open = [this, logs_out,
                         about = wire::conversation_of(what).value_or(conversation_id{}),
                         done = std::move(done)](const wire::server_body& body) {
    if (logs_out && std::holds_alternative<wire::done>(body))
      keys_.forget();
    open_answer(about, body, done);
  };
  if (auto addressee = plain_addressee(what))
    ask_unless_sealed(*addressee, what, std::move(open));
  else if (auto room = std::get_if<wire::create_room>(&what); room && room->sealed)
    create_sealed_room(*room, std::move(open));
  else if (auto reported = std::get_if<wire::report>(&what); reported && reported->conversation)
    report(*reported, std::move(open));
  else
    ask(what, std::move(open));
}

/// Waits for the first login, before which the node's features are not known.
void engine::request_if_supported(const wire::client_body& what, answer_handler done) {
  with_keys([this, kept = wire::encode(wire::client_frame{0, what}),
             done = std::move(done)](sealing::keyring&) {
    if (!has_feature(wire::feature_additions))
      return later({}, [done] { done(lack_of_additions()); });
    request(wire::decode_client(kept)->body, done);
  });
}

/// Returns the conversation for which a request shows the node what the user writes, if it does.
std::optional<conversation_id> engine::plain_addressee(const wire::client_body& what) {
  auto of = [this](const auto& x) { return x.user.empty() ? x.conversation : chat_with(x.user); };
  if (auto x = std::get_if<wire::send>(&what); x && x->content.as_sealed() == nullptr)
    return of(*x);
  if (auto x = std::get_if<wire::grow>(&what))
    return of(*x);
  if (auto x = std::get_if<wire::schedule>(&what))
    return of(*x);
  if (auto x = std::get_if<wire::vote>(&what))
    return x->conversation;
  if (auto x = std::get_if<wire::send_signal>(&what))
    return x->conversation;
  if (auto x = std::get_if<wire::annotate>(&what); x && !x->data.empty())
    return x->conversation;
  if (auto x = std::get_if<wire::revise>(&what);
      x && x->what.kind == wire::revision_kind::edit && x->what.content.as_sealed() == nullptr)
    return wire::conversation_of(what);
  if (auto x = std::get_if<wire::change_contact>(&what);
      x && x->what == wire::contact_change::request && !x->text.empty())
    return chat_with(x->name);
  return std::nullopt;
}

/// An older node would ignore the field, and make a plain room.
void engine::create_sealed_room(const wire::create_room& what, answer_handler done) {
  with_keys([this, kept = wire::encode(wire::client_frame{0, what}),
             done = std::move(done)](sealing::keyring&) {
    if (!has_feature(wire::feature_readers))
      return later({}, [done] {
        done(wire::make_error(ec::unsupported, "this node cannot create a room as sealed"));
      });
    ask(wire::decode_client(kept)->body, [this, done](const wire::server_body& body) {
      if (auto made = std::get_if<wire::change>(&body))
        keys_.saw_sealed({made->room});
      done(body);
    });
  });
}

/// For requests with words that cannot be sealed, such as greetings and growing messages.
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
