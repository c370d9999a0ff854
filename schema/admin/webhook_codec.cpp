#include "schema/admin/webhook_codec.hpp"

#include "schema/admin.hpp"
#include "schema/capnp_frame.hpp"

namespace parley {

namespace {

std::vector<std::string> read_words(capnp::List<capnp::Text>::Reader xs) {
  std::vector<std::string> result;
  for (auto x : xs)
    result.emplace_back(view(x));
  return result;
}

void write_words(capnp::List<capnp::Text>::Builder out, const std::vector<std::string>& xs) {
  for (capnp::uint i = 0; i < out.size(); ++i)
    write_text(out, i, xs[i]);
}

std::optional<facts> read_event_facts(capnp::Data::Reader x) {
  if (x.size() == 0)
    return facts{};
  auto bytes = frame_in(x);
  auto reply = bytes ? admin::decode_reply(*bytes) : std::nullopt;
  auto found = reply ? std::get_if<facts>(&reply->body) : nullptr;
  return found != nullptr ? std::optional{std::move(*found)} : std::nullopt;
}

} // namespace

webhook read_webhook(webhook_schema::Webhook::Reader x) {
  webhook result{.id = {x.getId()},
                 .url = std::string{view(x.getUrl())},
                 .by_key = x.getByKey(),
                 .events = read_words(x.getEvents()),
                 .users = read_words(x.getUsers()),
                 .kinds = read_words(x.getKinds()),
                 .content = x.getContent(),
                 .own_key = std::string{view(x.getOwnKey())},
                 .off = x.getOff(),
                 .before_send = x.getBeforeSend(),
                 .fails_open = x.getFailsOpen(),
                 .timeout_ms = x.getTimeoutMs(),
                 .secret = std::string{view(x.getSecret())},
                 .old_secret = std::string{view(x.getOldSecret())},
                 .old_until = x.getOldUntil(),
                 .replays = x.getReplays(),
                 .replay_since = x.getReplaySince()};
  for (auto room : x.getRooms())
    result.rooms.push_back(read_id<conversation_id>(room));
  result.settle();
  return result;
}

void write_webhook(webhook_schema::Webhook::Builder out, const webhook& x) {
  out.setId(x.id.value);
  set_text(out.initUrl(count_of(x.url)), x.url);
  out.setByKey(x.by_key);
  write_words(out.initEvents(count_of(x.events)), x.events);
  auto rooms = out.initRooms(count_of(x.rooms));
  for (capnp::uint i = 0; i < rooms.size(); ++i)
    write_id(rooms[i], x.rooms[i]);
  write_words(out.initUsers(count_of(x.users)), x.users);
  write_words(out.initKinds(count_of(x.kinds)), x.kinds);
  out.setContent(x.content);
  set_text(out.initOwnKey(count_of(x.own_key)), x.own_key);
  out.setOff(x.off);
  out.setBeforeSend(x.before_send);
  out.setFailsOpen(x.fails_open);
  out.setTimeoutMs(x.timeout_ms);
  out.setSecret(as_data(x.secret));
  out.setOldSecret(as_data(x.old_secret));
  out.setOldUntil(x.old_until);
  out.setReplays(x.replays);
  out.setReplaySince(x.replay_since);
}

frame encode(const webhooks& x) {
  return build<webhook_schema::Webhooks>([&x](auto root) {
    root.setVersion(x.version);
    root.setLastId(x.last_id.value);
    root.setRestored(x.restored);
    auto all = root.initAll(count_of(x.all));
    for (capnp::uint i = 0; i < all.size(); ++i)
      write_webhook(all[i], x.all[i]);
  });
}

webhooks_ptr decode_webhooks(std::string_view bytes) {
  auto read = with_root<webhook_schema::Webhooks>(bytes, [](auto root) -> std::optional<webhooks> {
    webhooks result{root.getVersion(), {root.getLastId()}, {}, root.getRestored()};
    for (auto x : root.getAll())
      result.all.push_back(read_webhook(x));
    return result;
  });
  return read ? std::make_shared<const webhooks>(*std::move(read)) : nullptr;
}

frame encode(const std::vector<webhook_place>& xs) {
  return build<webhook_schema::Places>([&xs](auto root) {
    auto all = root.initAll(count_of(xs));
    for (capnp::uint i = 0; i < all.size(); ++i) {
      auto out = all[i];
      out.setWebhook(xs[i].webhook.value);
      out.setSeq(xs[i].seq);
      out.setEntry(xs[i].entry);
      out.setSince(xs[i].since);
      out.setReplay(xs[i].replay);
    }
  });
}

std::optional<std::vector<webhook_place>> decode_places(std::string_view bytes) {
  using places = std::vector<webhook_place>;
  return with_root<webhook_schema::Places>(bytes, [](auto root) -> std::optional<places> {
    places result;
    for (auto x : root.getAll())
      result.push_back({{x.getWebhook()}, x.getSeq(), x.getEntry(), x.getSince(), x.getReplay()});
    return result;
  });
}

frame encode(const stored_event& x) {
  auto what = x.what.empty() ? frame{} : admin::encode(admin::reply{0, x.what});
  return build<webhook_schema::Event>([&x, &what](auto root) {
    root.setType(static_cast<uint8_t>(x.type));
    root.setTime(x.time);
    root.setFacts(as_data(what.bytes()));
    root.setStatus(x.status);
    root.setRefused(x.refused);
  });
}

std::optional<stored_event> decode_stored_event(std::string_view bytes) {
  return with_root<webhook_schema::Event>(bytes, [](auto root) -> std::optional<stored_event> {
    auto type = static_cast<event_type>(root.getType());
    auto what = read_event_facts(root.getFacts());
    if (type >= event_type::types || !what)
      return std::nullopt;
    return stored_event{type, root.getTime(), *std::move(what), root.getStatus(),
                        root.getRefused()};
  });
}

} // namespace parley
