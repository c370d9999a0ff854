#include "tools/parleyctl/transfer/import/policy_lines.hpp"

#include "schema/limits/policy.hpp"
#include "schema/rights.hpp"
#include "tools/parleyctl/transfer/line_words.hpp"

namespace parley::ctl::transfer {

namespace {

std::string_view need_rights_name(wire::fields& in, const char* name) {
  need_text(in, name, limits::rights_name_bytes);
  return get_rights_name(in, name);
}

/// Reads a list of the names that a table of schema/rights.hpp has.
template <class Table>
std::vector<std::string_view> read_named(wire::fields& in, const char* name, const Table& table,
                                         std::string_view right) {
  auto result = in.get<std::vector<std::string_view>>(name);
  for (auto one : result)
    if (find_named(table, one) == nullptr)
      wire::refuse_value(name, right, one);
  return result;
}

wire::room_type read_room_type(wire::fields& in) {
  wire::room_type result{need_rights_name(in, "room_type")};
  for (auto& role : in.list("roles")) {
    role.require("can");
    result.roles.push_back({need_rights_name(role, "name"),
                            read_named(role, "can", permissions, "a list of permissions"),
                            role.get<uint32_t>("rank")});
    role.end();
  }
  check_limit("a room type", result.roles.size(), limits::roles_per_type, "roles");
  result.hide_member_events = in.get<bool>("hide_member_events");
  result.threads_apart = in.get<bool>("threads_apart");
  result.push_every_message = in.get<bool>("push_every_message");
  result.watcher_role = in.get<std::string_view>("watcher_role");
  return result;
}

wire::rights_profile read_rights_profile(wire::fields& in) {
  return {need_rights_name(in, "profile"), read_named(in, "allow", user_rights, "a list of rights"),
          read_named(in, "deny", user_rights, "a list of rights")};
}

wire::put_words read_word_list(wire::fields& in) {
  in.require("action");
  auto action = static_cast<wire::word_action>(in.get_word("action", word_action_names));
  return {{action, get_rights_name(in, "room_type")},
          need_text(in, "lines", limits::word_list_bytes)};
}

} // namespace

policy_line read_policy_line(json_line& line) {
  auto& in = line.fields();
  auto result = line.type() == line_type::room_type ? policy_line{read_room_type(in)}
                : line.type() == line_type::words   ? policy_line{read_word_list(in)}
                                                    : policy_line{read_rights_profile(in)};
  in.end();
  return result;
}

std::string subject_of(const wire::room_type& x) {
  return "the room type " + std::string{x.type};
}

std::string subject_of(const wire::rights_profile& x) {
  return "the profile of rights " + std::string{x.profile};
}

std::string subject_of(const wire::put_words& x) {
  return "the word list " + std::string{word_action_names[static_cast<size_t>(x.action)]} + " of "
         + (x.type.empty() ? "the tenant" : subject_of(wire::room_type{x.type}));
}

} // namespace parley::ctl::transfer
