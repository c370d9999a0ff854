#include "schema/limits.hpp"

#include <boost/test/unit_test.hpp>

#include <chrono>
#include <fstream>
#include <sstream>

// Whoever writes a client reads the limits in docs/build/protocol.md.

using namespace parley;

namespace {

std::string count(uint64_t x) {
  auto words = std::to_string(x);
  for (auto at = static_cast<ptrdiff_t>(words.size()) - 3; at > 0; at -= 3)
    words.insert(static_cast<size_t>(at), ",");
  return words;
}

/// In the largest unit that leaves no rest.
std::string size(uint64_t x) {
  for (auto [shift, unit] : {std::pair{30, " GiB"}, {20, " MiB"}, {10, " KiB"}})
    if (x >> shift << shift == x)
      return count(x >> shift) + unit;
  return count(x);
}

std::string a_minute(std::chrono::seconds every) {
  BOOST_TEST((every == std::chrono::minutes{1} || every * 10 == std::chrono::minutes{1}));
  return every == std::chrono::minutes{1} ? "one a minute" : "ten a minute";
}

std::string page() {
  std::ifstream in{DOCS "/build/protocol.md"};
  std::ostringstream text;
  text << in.rdbuf();
  return text.str();
}

} // namespace

BOOST_AUTO_TEST_SUITE(limits_page_test)

BOOST_AUTO_TEST_CASE(the_page_for_clients_says_todays_limits) {
  using namespace limits;
  auto text = page();
  for (auto& [what, limit] : std::initializer_list<std::pair<std::string, std::string>>{
         {"frame", size(frame_bytes) + "; " + size(anonymous_frame_bytes) + " before the login"},
         {"segments, depth", count(frame_segments) + ", " + count(frame_nesting)},
         {"text or custom body", size(text_bytes)},
         {"name, title, kind, agent", count(name_bytes) + ", " + count(title_bytes) + ", "
                                        + count(kind_bytes) + ", " + count(agent_bytes) + " bytes"},
         {"one file; all of a user", size(file_bytes) + "; " + size(user_file_bytes) + ", "
                                       + count(files_per_user)
                                       + " (`--file-limit`, `--file-quota`)"},
         {"piece of a file; pieces unanswered on a node",
          size(file_piece_bytes) + "; " + size(node_piece_bytes)},
         {"files of a user that are under way", count(uploads_per_user)},
         {"reaction", count(reaction_bytes) + " bytes"},
         {"mentions of a message", count(mentions_per_message)},
         {"edits of a message; different reactions to it; those of one member",
          count(edits_per_message) + "; " + count(reactions_per_message) + "; "
            + count(reactions_per_member)},
         {"edited messages in a page", count(edited_per_page)},
         {"messages that one request hides", count(hidden_per_request)},
         {"password", count(password_bytes_min) + " to " + count(password_bytes_max) + " bytes"},
         {"names in one request", count(names_per_request)},
         {"rows and bytes of a page", count(page_rows) + ", " + size(page_bytes)},
         {"unanswered requests of a connection",
          count(credit_sends) + " and " + size(credit_bytes)},
         {"unacknowledged pushes of a device",
          count(device_window) + " and " + size(device_window_bytes)},
         {"remembered results", count(client_id_window) + " for each device and conversation"},
         {"devices of a user", count(devices_per_user)},
         {"conversations of a user; pinned ones",
          count(conversations_per_user) + "; " + count(pins_per_user)},
         {"members of a room",
          count(members_per_room) + "; " + count(renamed_members) + " if it is to be renamed"},
         {"who asks to be let into a room or is banned from it", count(outsiders_per_room)},
         {"members of a room that says who has read", count(readers_members)},
         {"growing messages of a conversation; of a connection",
          count(growing_per_room) + "; " + count(growing_per_connection)},
         {"announcement", size(announcement_bytes)},
         {"contacts of a user; others whom one blocks",
          count(contacts_per_user) + "; " + count(contacts_per_user)},
         {"open requests of a user; of others to them",
          count(contact_requests) + "; " + count(contact_requests)},
         {"text of a report; reason of a ban",
          size(report_text_bytes) + "; " + count(ban_reason_bytes) + " bytes"},
         {"links of a room", count(links_per_room)},
         {"new people whom an account that registered by itself reaches in a day",
          count(strangers_at_first) + "; " + count(strangers_later)},
         {"coming back to a room by oneself", count(returns_per_day) + " a day"},
         {"reports of a user", count(reports_per_day) + " a day"},
         {"greeting, remark", count(greeting_bytes) + ", " + count(remark_bytes) + " bytes"},
         {"users whom a connection watches; strangers who watch a user",
          count(watched_per_device) + "; " + count(watchers_per_user)},
         {"bytes that wait for a client that does not read",
          size(session_queue_bytes) + ", then `unresponsive`"},
         {"wrong passwords for one account",
          count(account_guesses) + ", then " + a_minute(account_guess_every)},
         {"wrong passwords from one address",
          count(address_guesses) + ", then " + a_minute(address_guess_every)},
         {"new accounts from one address",
          count(address_registrations) + ", then " + a_minute(address_registration_every)},
         {"requests of a user to one node, over all connections",
          count(user_requests) + " a second, or what the operator says"},
         {"connections from one address",
          count(connections_per_address) + ", or what the operator says"},
       }) {
    std::string row{"\n| "};
    row.append(what).append(" | ").append(limit);
    BOOST_TEST(text.find(row) != std::string::npos, row);
  }
}

BOOST_AUTO_TEST_SUITE_END()
