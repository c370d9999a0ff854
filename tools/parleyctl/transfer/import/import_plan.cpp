#include "tools/parleyctl/transfer/import/import_plan.hpp"

#include "schema/app_ids.hpp"
#include "schema/client/mentions.hpp"
#include "schema/json/text.hpp"
#include "schema/limits/additions.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/people.hpp"
#include "tools/parleyctl/transfer/import/addition_fields.hpp"
#include "tools/parleyctl/transfer/import/conversation_reader.hpp"
#include "tools/parleyctl/transfer/line_words.hpp"
#include "tools/parleyctl/transfer/local_file.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace parley::ctl::transfer {

namespace {

class planner {
public:
  planner(import_plan& plan, time_us now, wrong_lines& wrong)
      : plan_(plan), now_(now), wrong_(wrong) {
    // nop
  }

  void read(const line_reader& lines) {
    place_ = lines.place();
    try {
      take(std::make_unique<json_line>(lines.text()));
    } catch (const wire::bad_json& why) {
      wrong_.add(place_.number, why.what());
    }
  }

  void end_conversation() {
    if (!reader_)
      return;
    current_.created = reader_->created() != 0 ? reader_->created() : now_;
    current_.end = reader_->end();
    current_.fingerprint = reader_->fingerprint();
    plan_.has_moved_state = plan_.has_moved_state || reader_->has_moved_state();
    try {
      current_.shared_from = reader_->shared_from();
    } catch (const wire::bad_json& why) {
      wrong_.add(current_.place.number, why.what());
    }
    if (current_.name != conversation_name{})
      plan_.conversations.push_back(current_);
    reader_.reset();
  }

private:
  void take(std::unique_ptr<json_line> source) {
    auto& line = *source;
    switch (line.type()) {
      case line_type::room_type:
      case line_type::rights_profile:
      case line_type::words:
        return take_policy(std::move(source));
      case line_type::user:
        return take_user(line.fields());
      case line_type::block:
        return take_block(line.fields());
      case line_type::room:
      case line_type::direct:
        return take_head(line);
      case line_type::message:
        return take_message(count_line().read_message(line.fields()));
      case line_type::member:
        return take_member(count_line().read_member(line.fields()));
      case line_type::scheduled:
        return take_scheduled(count_line().read_scheduled(line.fields()));
      case line_type::ban:
        need(count_line().read_ban(line.fields()).user);
    }
  }

  conversation_reader& count_line() {
    if (!reader_)
      throw wire::bad_json{"a line of the type room or direct must come before this one"};
    ++current_.lines;
    return *reader_;
  }

  /// Keeps the first of the lines that are noted in `line`.
  void note(uint64_t& line) const {
    line = line != 0 ? line : place_.number;
  }

  planned_user& user_named(std::string_view marked) {
    auto at = plan_.users.find(marked);
    if (at != plan_.users.end())
      return at->second;
    auto& user = plan_.users[std::string{marked}];
    user.is_outsider = marked.starts_with(outsider_mark);
    if (user.is_outsider) // Even a mention makes the user known to the tenant.
      note(user.needed_at);
    return user;
  }

  planned_user& need(std::string_view marked) {
    auto& user = user_named(marked);
    note(user.needed_at);
    return user;
  }

  void take_policy(std::unique_ptr<json_line> source) {
    auto request = read_policy_line(*source);
    if (auto type = std::get_if<wire::room_type>(&request))
      plan_.has_additions |= type->threads_apart;
    auto subject = std::visit([](const auto& x) { return subject_of(x); }, request);
    auto [first, is_new] = plan_.policy.emplace(
      subject, planned_policy{place_.number, std::move(source), std::move(request)});
    if (!is_new)
      throw wire::bad_json{"line " + std::to_string(first->second.line) + " defines " + subject
                           + " already"};
  }

  void take_user(wire::fields& in) {
    auto marked = need_user(in, "user");
    auto& user = user_named(marked);
    if (user.defined_at != 0)
      throw wire::bad_json{"line " + std::to_string(user.defined_at) + " defines "
                           + std::string{marked} + " already"};
    note(user.defined_at);
    ++plan_.defined_users;
    user.fields = std::make_unique<user_line>(read_user_line(in));
    plan_.has_moved_state = plan_.has_moved_state || user.fields->locked_until != 0;
    if (auto& rights = user.fields->rights; rights && !rights->empty())
      note(plan_.needed_policy[subject_of(wire::rights_profile{*rights})]);
  }

  void take_block(wire::fields& in) {
    auto& user = need(need_user(in, "user"));
    auto& other = need(need_user(in, "other"));
    in.end();
    if (&user == &other)
      throw wire::bad_json{"'user' and 'other' are the same user"};
    note(user.block_at);
    check_limit("a user", ++user.blocks, limits::contacts_per_user, "blocks");
    plan_.blocks.push_back({place_.number, &user, &other});
  }

  void take_head(json_line& line) {
    end_conversation();
    current_ = {.place = place_, .name{}};
    reader_.emplace(head_line{}); // The lines behind a wrong head are still checked.
    auto head = read_head_line(line);
    reader_.emplace(head);
    plan_.has_additions |= !head.head.picture.empty();
    auto& name = head.name;
    auto [first, is_new] =
      heads_.emplace(std::tuple{name.room, name.key, name.users}, place_.number);
    if (!is_new)
      throw wire::bad_json{"this conversation began in line " + std::to_string(first->second)
                           + " already; its lines must stand together"};
    current_.name = name;
    check_past(head.head.time);
    if (!head.head.type.empty())
      note(plan_.needed_policy[subject_of(wire::room_type{head.head.type})]);
    for (auto& user : std::set(name.users.begin(), name.users.end()))
      check_limit("a user", ++need(user).chats, limits::conversations_per_user, "direct chats");
  }

  void check_past(time_us time) const {
    if (time > now_)
      throw wire::bad_json{"'time' is " + wire::to_timestamp(time)
                           + ", which lies in the future: the node has "
                           + wire::to_timestamp(now_)};
  }

  planned_user& need_author(std::string_view marked) {
    auto& user = need(marked);
    if (!current_.name.users.empty() && std::ranges::count(current_.name.users, marked) == 0)
      note(user.intruder_at);
    return user;
  }

  void take_message(message_line x) {
    ++plan_.messages;
    check_past(x.time);
    if (x.sender.empty())
      return;
    auto& sender = need_author(x.sender);
    for (auto& reaction : x.reactions)
      need_author(reaction.user);
    for (auto& ballot : x.ballots)
      need_author(ballot.user);
    plan_.has_additions |= has_additions(x);
    for (auto user : wire::mentioned_in(x.extra))
      user_named(user);
    for (auto path = x.paths.begin(); auto file : x.files()) {
      ++plan_.file_count;
      note(sender.file_at);
      if (!x.sender.starts_with(app_id_mark) && sender.defined_at == 0)
        sender.files.push_back(plan_.files / *path);
      check_file(plan_.files / *path++, file);
    }
  }

  void take_scheduled(const message_line& x) {
    if (x.time > now_ + std::chrono::microseconds{limits::timer_ahead_max}.count())
      throw wire::bad_json{"the 'time' of a scheduled message is at most a year ahead"};
    plan_.has_additions = true;
    need_author(x.sender);
    for (auto user : wire::mentioned_in(x.extra))
      user_named(user);
  }

  static void check_file(const std::filesystem::path& path, message_line::file_fields claimed) {
    std::error_code missing;
    auto size = std::filesystem::file_size(path, missing);
    if (missing || !std::ifstream{path})
      throw wire::bad_json{"cannot read the file " + path.string()
                           + (missing ? ": " + missing.message() : "")};
    check_limit("a file", size, limits::file_bytes_max, "bytes");
    if (claimed.size != 0 && claimed.size != size)
      throw wire::bad_json{"'size' is " + std::to_string(claimed.size) + ", but " + path.string()
                           + " has " + std::to_string(size) + " bytes"};
    if (!claimed.hash.empty() && hash_file(path).value_or(file_ref{}).hash_bytes() != claimed.hash)
      throw wire::bad_json{"'sha256' is not the hash of " + path.string()};
  }

  void take_member(const wire::member_state& x) {
    auto& user = need(x.user);
    plan_.has_app_roles = plan_.has_app_roles || !x.app_role.empty();
    if (current_.name.users.empty() && (x.stays.empty() || x.stays.back().last == 0))
      check_limit("a user", ++user.rooms, limits::conversations_per_user, "rooms");
  }

  import_plan& plan_;
  time_us now_;
  wrong_lines& wrong_;
  line_place place_;
  planned_conversation current_;
  std::optional<conversation_reader> reader_;
  std::map<std::tuple<conversation_id, std::string, std::vector<std::string>>, uint64_t> heads_;
};

} // namespace

import_plan plan_import(const std::filesystem::path& file, const std::filesystem::path& files,
                        time_us now, wrong_lines& wrong) {
  import_plan result;
  result.file = file;
  result.files = files;
  std::error_code unknown;
  auto size = std::filesystem::file_size(file, unknown);
  progress_line progress{"checking"};
  planner all{result, now, wrong};
  for (line_reader lines{file}; lines.next();) {
    all.read(lines);
    progress.show(lines.place().offset, size);
  }
  all.end_conversation();
  return result;
}

} // namespace parley::ctl::transfer
