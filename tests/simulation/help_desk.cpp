#include "tests/simulation/help_desk.hpp"

#include "tests/simulation/scene.hpp"

namespace parley::simulation {

namespace {

constexpr auto desk_tenant = "desk";
constexpr auto deleted_text = "deleted-words";
constexpr unsigned messages_per_conversation = 3;

} // namespace

help_desk::help_desk(server& node)
    : node_(node), vendor_(node, vendor_in({})), backend_(node, vendor_in(desk_tenant)) {
  add_users();
  add_room("closed", deleted_text, deleted_room_);
  add_room("open", "kept", kept_room_);
  add_messages(deleted_room_, deleted_text);
  add_messages(kept_room_, "kept");
  add_messages(chat_, deleted_text);
  script_.add(by_backend_, [this] {
    keep_writing();
    return wire::list_accounts{};
  });
  add_deletion(deleted_room_);
  add_deletion(chat_);
}

/// The third user never logs in.
void help_desk::add_users() {
  for (auto id : {"agent", "customer", "absent"})
    script_.add(by_backend_, [id] { return wire::put_user{{}, id}; });
  for (auto id : {"agent", "customer"})
    script_.add(
      by_backend_, [id] { return wire::import_account{{}, false, id}; },
      [this](const wire::server_body& said) {
        auto& device = std::get<wire::session>(said);
        names_.emplace_back(device.name);
        users_.emplace_back(node_, wire::login{device.name, {}, device.token});
      });
}

void help_desk::add_room(const char* key, const char* title, conversation_id& out) {
  script_.add(
    by_backend_,
    [this, key, title] {
      return wire::create_room{.title = title, .members{names_[0], names_[1]}, .key = key};
    },
    [&out](const wire::server_body& said) { out = std::get<wire::change>(said).room; });
}

void help_desk::add_messages(const conversation_id& to, const char* text) {
  auto is_chat = &to == &chat_;
  auto make = [this, &to, text, is_chat] {
    return is_chat ? wire::send{{}, names_[1], ++counter_, 0, {{}, text}}
                   : wire::send{to, {}, ++counter_, 0, {{}, text}};
  };
  auto count = [this, is_chat](const wire::server_body& said) {
    ++acknowledged_;
    if (auto& sent = std::get<wire::sent>(said); is_chat) {
      script_.expect(sent.seq > last_in_chat_, "the chat has not continued its seqs");
      chat_ = sent.conversation;
      last_in_chat_ = sent.seq;
    }
  };
  for (unsigned i = 0; i < messages_per_conversation; ++i)
    script_.add(by_agent_, make, count);
}

void help_desk::add_deletion(const conversation_id& which) {
  script_.repeat(
    by_backend_, [&which] { return wire::delete_conversation{which}; },
    [this](const wire::server_body& said) {
      auto change = std::get_if<wire::change>(&said);
      script_.expect(change != nullptr, "a deletion is refused");
      return change == nullptr || !change->pending;
    });
}

void help_desk::keep_writing() {
  is_writing_ = true;
  users_.back().ask(wire::send{deleted_room_, {}, ++counter_, 0, {{}, deleted_text}},
                    [this](const wire::server_body& said) {
                      is_writing_ = std::holds_alternative<wire::sent>(said);
                      acknowledged_ += is_writing_ ? 1 : 0;
                      if (is_writing_)
                        keep_writing();
                    });
}

void help_desk::look_after() {
  script_.advance();
  vendor_.look_after();
  backend_.look_after();
  for (auto& user : users_)
    user.look_after();
}

std::string help_desk::traces_in(const store& disk) const {
  std::string why;
  (void)disk.scan({key{}.byte(0), key{}.byte(shard_count)}, [&why](auto at, auto value) {
    if (has_text(value, deleted_text))
      why += std::string{"a deleted conversation has left its words in a row "} + at[1] + "\n";
    return true;
  });
  return why;
}

void help_desk::look_back() {
  auto by_vendor = [this]() -> patient_client& { return vendor_; };
  auto usage = [] { return wire::get_usage{desk_tenant}; };
  script_.add(
    by_agent_, [] { return wire::list_conversations{}; },
    [this](const wire::server_body& said) {
      auto& listed = std::get<wire::conversations_page>(said).conversations;
      script_.expect(listed.size() == 1 && listed.front().id == kept_room_,
                     "the agent's list is not just the kept room");
    });
  script_.repeat(
    by_backend_, [] { return wire::create_room{.title = "again", .members{}, .key = "closed"}; },
    [this](const wire::server_body& said) {
      script_.expect(std::holds_alternative<wire::error>(said), "the deleted room's key is free");
      return true;
    });
  add_messages(chat_, "again");
  script_.add(by_vendor, usage,
              [this](const wire::server_body& said) { check_usage(std::get<wire::usage>(said)); });
  add_deletion(kept_room_);
  add_deletion(chat_);
  script_.add(by_vendor, usage, [this](const wire::server_body& said) {
    auto bytes = std::get<wire::usage>(said).figures.stored_bytes;
    script_.expect(bytes == 0, std::to_string(bytes) + " bytes are stored without a conversation");
  });
}

/// The customer's last message may have been stored although the deletion has refused its repeat.
void help_desk::check_usage(const wire::usage& x) {
  auto& all = x.figures;
  script_.expect(all.messages == acknowledged_ || all.messages == acknowledged_ + 1,
                 "the usage has " + std::to_string(all.messages) + " messages, and not "
                   + std::to_string(acknowledged_));
  script_.expect(all.users == 3 && all.active_users == 2 && all.stored_bytes != 0,
                 "the usage has " + std::to_string(all.users) + " users, "
                   + std::to_string(all.active_users) + " active ones and "
                   + std::to_string(all.stored_bytes) + " bytes");
}

} // namespace parley::simulation
