#include "tools/parley/options.hpp"

#include "schema/error.hpp"
#include "schema/identity.hpp"
#include "schema/limits/rooms.hpp"
#include "tools/cli/generate.hpp"
#include "tools/cli/numbers.hpp"

#include "tools/client/connect_options.hpp"
#include "tools/parley/safety_words.hpp"
#include "tools/parley/sealed_words.hpp"
#include "tools/parley/time_text.hpp"
#include "tools/render/render.hpp"
#include "tools/text/suggestion.hpp"

#include <CLI/CLI.hpp>

#include <cstdio>
#include <cstdlib>
#include <map>

namespace parley::chat {

namespace {

constexpr int bad_options = 2;

constexpr auto footer = R"(Without a command parley starts an interactive chat; type /help there.

The password comes from --password-file, else from the environment variable
PARLEY_PASSWORD, else it is asked for. It is needed once: the token that the
node returns is kept in --state-dir, readable by you only.)";

std::filesystem::path default_state_dir() {
  if (auto config = std::getenv("XDG_CONFIG_HOME"); config != nullptr && *config != 0)
    return std::filesystem::path{config} / "parley";
  auto home = std::getenv("HOME");
  return std::filesystem::path{home == nullptr ? "." : home} / ".config" / "parley";
}

/// Throws what CLI shows.
time_span read_time(const std::string& text) {
  if (auto found = parse_time(text))
    return *found;
  throw CLI::ValidationError(text + ": a time must look like 2026-11-30 or '2026-11-30 14:05'");
}

void add_times(CLI::App& to, options& result) {
  to.add_option_function<std::string>(
    "--since", [&result](const std::string& x) { result.since = read_time(x).first; },
    "Not before this time: 2026-11-30 or '2026-11-30 14:05'");
  to.add_option_function<std::string>(
    "--until", [&result](const std::string& x) { result.until = read_time(x).last; },
    "Not after this day or minute");
}

void add_duration(CLI::App& to, const char* name, uint32_t& seconds, const char* help) {
  auto read = [&seconds](const std::string& x) {
    auto found = parse_duration(x);
    if (!found)
      throw CLI::ValidationError(x + ": a time must look like 90s, 10m, 2h or 7d");
    seconds = *found;
  };
  to.add_option_function<std::string>(name, read, help);
}

// CLI11 takes a word in brackets for a list, and drops them: such words get a sign before
// them until they are parsed.
constexpr char no_list = '\x01';

std::vector<std::string> words_of(int argc, char** argv) {
  std::vector<std::string> result;
  for (auto i = argc - 1; i > 0; --i) { // Last first, as CLI11 wants them.
    std::string word{argv[i]};
    auto looks_like_list = word.starts_with('[') && word.ends_with(']');
    result.push_back(looks_like_list ? no_list + word : word);
  }
  return result;
}

void take_words_as_they_are(CLI::App& app) {
  for (auto command : app.get_subcommands({}))
    for (auto option : command->get_options())
      option->transform(
        [](const std::string& x) { return x.substr(x.starts_with(no_list) ? 1 : 0); });
}

/// After a mistake: what was probably meant.
void suggest(const CLI::App& app) {
  auto unknown = app.remaining(true);
  if (unknown.empty())
    return;
  std::vector<std::string> known;
  auto add_options = [&known](const CLI::App& x) {
    for (auto option : x.get_options())
      for (auto& name : option->get_lnames())
        known.push_back("--" + name);
  };
  if (unknown[0].starts_with('-')) {
    add_options(app);
    for (auto command : app.get_subcommands())
      add_options(*command);
  } else {
    for (auto command : app.get_subcommands({}))
      known.push_back(command->get_name());
  }
  auto near = text::suggestion(unknown[0], {known.begin(), known.end()});
  if (!near.empty())
    std::fprintf(stderr, "Did you mean %s?\n", std::string{near}.c_str());
}

void add_target(CLI::App& to, options& result) {
  auto user = to.add_option("--to", result.to, "A user's name");
  auto room = to.add_option("--room", result.room, "A room: its id, or the start of id or title");
  user->excludes(room);
}

} // namespace

options parse_options(int argc, char** argv) {
  options result;
  result.state_dir = default_state_dir();
  CLI::App app{"Command-line chat client for Parley.", "parley"};
  app.footer(footer);
  cli::add_self_description(app, cli::section::commands);
  app.fallthrough();
  app.require_subcommand(0, 1);
  client::connect_options connect;
  connect.add_to(app);
  app.add_option("--user", result.user, "Your name");
  app.add_option("--password-file", result.password_file, "File whose first line is the password");
  app.add_option("--recovery-key-file", result.recovery_key_file,
                 "File whose first line is the recovery key, for `keys add`");
  app.add_option("--jwt-file", result.jwt_file,
                 "File with a JSON Web Token, instead of a password");
  app.add_option("--token-file", result.token_file,
                 "File with a Parley token, such as a service token, instead of a password");
  app.add_option(
    "--state-dir", result.state_dir,
    "Where tokens and keys are kept; by default $XDG_CONFIG_HOME/parley or ~/.config/parley");
  app.add_option("--device", result.device, "Name that distinguishes this device from your others");
  std::string kind;
  app.add_option("--kind", kind, "Device type: mobile, desktop, web or bot")
    ->check(CLI::IsMember({"mobile", "desktop", "web", "bot"}));
  app.add_option("--timeout", result.timeout, "Seconds to wait for an answer")
    ->check(CLI::PositiveNumber)
    ->capture_default_str();

  auto add = [&app, &result](const char* name, const char* help, action what, const char* device) {
    auto command = app.add_subcommand(name, help);
    command->callback([&result, what, device] {
      result.what = what;
      if (result.device.empty() && what == action::listen)
        result.reads_as = "cli";
      if (result.device.empty())
        result.device = device;
    });
    return command;
  };
  add("register", "Creates the account", action::register_account, "cli");
  auto send = add("send", "Sends a text and waits until it is stored", action::send, "cli");
  add_target(*send, result);
  send->add_option("text", result.text, "The text; - reads standard input")->required();
  send->add_option("--reply-to", result.reply_to, "The number of the message to reply to");
  send->add_option("--mention", result.mentions, "Names of members to mention");
  send->add_flag("--mention-all", result.mention_all, "Mentions all members");
  send->add_option("--thread", result.thread,
                   "Replies in the thread of the message with this number");
  send->add_option("--attach", result.attachments, "A file to attach; may be given up to 10 times")
    ->allow_extra_args(false);
  send->add_flag("--json", result.json, "Prints the message's position as JSON");
  send->add_flag("--grow", result.growing,
                 "With -: streams standard input as it arrives (a growing message)");
  for (auto [name, help, kind, text] :
       {std::tuple{"edit", "Edits one of your messages", wire::revision_kind::edit, "The new text"},
        std::tuple{"recall", "Deletes (recalls) a message for everyone",
                   wire::revision_kind::recall, ""},
        std::tuple{"react", "Reacts to a message", wire::revision_kind::react, "How"},
        std::tuple{"unreact", "Removes a reaction", wire::revision_kind::unreact, "Which"}}) {
    auto change = add(name, help, action::change_message, "cli");
    change->preparse_callback([&result, kind = kind](size_t) { result.revision = kind; });
    add_target(*change, result);
    change->add_option("seq", result.from, "The message's number")->required();
    if (*text != 0)
      change->add_option("text", result.text, text)->required();
  }
  auto hide = add("hide", "Hides a message on all your devices", action::hide_message, "cli");
  add_target(*hide, result);
  hide->add_option("seq", result.from, "The message's number")->required();
  auto room = add("room", "Creates or changes a room", action::change_room, "cli");
  room->add_option("change", result.word, std::string{room_changes})->required();
  room->add_option("words", result.with.words, "Arguments of the change");
  room->add_option("--room", result.room, "The room: its id, or the start of id or title");
  room->add_option("--minutes", result.with.minutes, "For mute: duration in minutes")
    ->check(CLI::Range(uint64_t{1}, uint64_t{1} << 32));
  uint64_t days = 0;
  room
    ->add_option("--days", days,
                 "For keep: days after which messages are deleted; by default never")
    ->check(CLI::Range(uint64_t{0}, limits::retention_seconds_max / day_seconds));
  room->add_option("--messages", result.with.keep.messages,
                   "For keep: number of newest messages to keep; by default all");
  room->add_flag("--live", result.with.live, "For create: a live room, which stores no messages");
  room->add_flag("--sealed", result.with.sealed,
                 "With create, the room is encrypted end to end from its first message");
  add_duration(*room, "--for", result.with.ban_for,
               "For ban: duration, such as 2h or 7d; by default permanent");
  add_duration(*room, "--wipe", result.with.wipe,
               "For ban: recalls the users' messages from this recent period");
  room->add_option("--reason", result.with.reason,
                   "For ban: the reason, shown to admins and the banned user");
  room->add_option("--limit", result.limit, "For log: number of entries")
    ->check(CLI::PositiveNumber)
    ->capture_default_str();
  room->add_flag("--json", result.json, "For log and link: one JSON object per line");
  auto members = add("members", "Prints who is in a room", action::members, "cli");
  members->add_option("--room", result.room, "The room: its id, or the start of id or title")
    ->required();
  members->add_flag("--json", result.json, "One JSON object per line");
  std::string member_list = "members";
  members
    ->add_option("which", member_list,
                 "Lists the newest members, join requests, invitations or bans instead")
    ->check(CLI::IsMember({"members", "newest", "asking", "invited", "banned"}));
  add("invitations",
      "Prints the rooms to which you are invited; room join accepts, room leave declines",
      action::invitations, "cli")
    ->add_flag("--json", result.json, "One JSON object per line");
  auto privacy = add("privacy", "Prints or changes your privacy settings", action::privacy, "cli");
  privacy->add_option("words", result.with.words,
                      "write|add|mention everybody|contacts|nobody, or receipts on|off");
  privacy->add_flag("--json", result.json, "As JSON");
  auto report =
    add("report", "Asks moderators to look at messages, a room or a user", action::report, "cli");
  std::string reason;
  report->add_option("reason", reason, "Why")
    ->required()
    ->check(CLI::IsMember(std::vector<std::string>{wire::report_reason_names.begin(),
                                                   wire::report_reason_names.end()}));
  report->add_option("text", result.text, "What the moderators should know");
  add_target(*report, result);
  report
    ->add_option("--seq", result.seqs, "Numbers of messages, as 17,18; by default the conversation")
    ->delimiter(',')
    ->allow_extra_args(false);
  report->add_option("--about", result.about, "The name of a user to report");
  report->footer(std::string{report_discloses});
  auto keys = add("keys",
                  "Sets up this device for end-to-end encrypted (sealed) conversations, or prints "
                  "your fingerprint",
                  action::keys, "cli");
  keys
    ->add_option("change", result.word,
                 "create: prints a new recovery key; add: takes yours, from --recovery-key-file or "
                 "PARLEY_RECOVERY_KEY; replace: as create, if yours is lost")
    ->check(CLI::IsMember({"create", "add", "replace"}));
  add_target(*keys, result);
  keys->footer("With --to or --room it prints who can read that conversation.");
  auto seal = add("seal", "Turns on end-to-end encryption for a conversation, permanently",
                  action::seal, "cli");
  add_target(*seal, result);
  seal->footer(std::string{what_is_protected} + "\n" + std::string{what_is_not_protected});
  add_target(
    *add("repair",
         "Creates new keys for an encrypted (sealed) conversation that this device cannot read",
         action::repair, "cli"),
    result);
  auto verify =
    add("verify", "Prints somebody's fingerprint, or confirms the one that they gave you",
        action::verify, "cli");
  verify->add_option("name", result.to, "A user's name")->required();
  auto digits = verify->add_option("fingerprint", result.with.words, "Its 40 digits");
  verify->add_flag("--accept", result.accept, "Accepts a changed fingerprint without comparing it")
    ->excludes(digits);
  auto broadcast = add("broadcast", "Sends a text to everybody who has an account, as a service",
                       action::broadcast, "cli");
  broadcast->add_option("text", result.text, "The text; - reads standard input")->required();
  broadcast->add_option("--counter", result.counter,
                        "Repeats the broadcast that was printed with this number");
  add("import",
      "Creates an account without a password, or adds a device to it, and prints its token; for "
      "services",
      action::import_account, "cli")
    ->add_option("name", result.to, "A user's name")
    ->required();
  auto notices =
    add("notices", "Prints the users who were away when a message arrived; for services",
        action::notices, "cli");
  notices->add_flag("--follow", result.follow, "Keeps printing new notices");
  auto send_file =
    add("send-file", "Sends a file and waits until it is stored", action::send_file, "cli");
  add_target(*send_file, result);
  send_file->add_option("path", result.path, "The file")->required()->check(CLI::ExistingFile);
  send_file->add_flag("--json", result.json, "Prints the message's position as JSON");
  auto save =
    add("save", "Downloads a message's file; resumes an interrupted download", action::save, "cli");
  add_target(*save, result);
  save->add_option("seq", result.from, "The message's number")->required();
  save->add_option("path", result.path, "Destination path")->required();
  save->add_option("--index", result.index, "Index of the attachment, starting at 0");
  auto listen =
    add("listen", "Prints messages as they arrive; a new device starts with the next message",
        action::listen, "listen");
  listen->add_flag("--json", result.json, "One JSON object per line");
  listen
    ->add_flag("--pieces", result.growing,
               "With --json: also prints the chunks of streaming (growing) messages")
    ->needs("--json");
  listen->add_option("--count", result.count, "Exits after this many messages");
  listen->add_option("--seconds", result.seconds, "Exits after this many seconds");
  auto history = add("history", "Prints old messages", action::history, "cli");
  add_target(*history, result);
  history->add_option("--from", result.from,
                      "Number of the first message; by default prints the last --limit messages");
  add_times(*history, result);
  history->add_option("--limit", result.limit, "Messages")
    ->check(CLI::PositiveNumber)
    ->capture_default_str();
  history->add_flag("--json", result.json, "One JSON object per line");
  auto list = add("list", "Prints your conversations: pinned first, then by latest activity",
                  action::list, "cli");
  list->alias("conversations");
  list->add_flag("--json", result.json, "One JSON object per line");
  list->add_flag("--unread", result.unread, "Only those with something unread");
  list->add_flag_callback(
    "--hidden", [&result] { result.list = wire::conversation_list::hidden; }, "Those you hid");
  auto conversation = add("conversation", "Pins, mutes or hides a conversation for you",
                          action::change_conversation, "cli");
  std::string setting;
  uint64_t minutes = 0;
  conversation->add_option("change", setting, "pin, unpin, mute, unmute, hide, show")
    ->required()
    ->check(CLI::IsMember({"pin", "unpin", "mute", "unmute", "hide", "show"}));
  add_target(*conversation, result);
  conversation->add_option("--minutes", minutes,
                           "For mute: duration in minutes; by default unlimited");
  auto readers = add("readers", "Prints who has read a message", action::readers, "cli");
  add_target(*readers, result);
  readers->add_option("seq", result.from, "The message's number")->required();
  auto everything = add("export", "Prints all that you can see, as one JSON object per line",
                        action::export_all, "cli");
  add_times(*everything, result);
  auto contacts = add("contacts", "Prints your contacts", action::contacts, "cli");
  const std::map<std::string, wire::contact_list> lists{{"contacts", wire::contact_list::contacts},
                                                        {"asking", wire::contact_list::asking},
                                                        {"asked", wire::contact_list::asked},
                                                        {"blocked", wire::contact_list::blocked}};
  contacts
    ->add_option("which", result.contacts,
                 "Lists sent requests, received requests or blocked users instead")
    ->transform(CLI::CheckedTransformer(lists));
  contacts->add_flag("--json", result.json, "One JSON object per line");
  auto contact =
    add("contact", "Manages a contact, a contact request or a block", action::contact, "cli");
  const std::map<std::string, wire::contact_change> changes{
    {"request", wire::contact_change::request}, {"withdraw", wire::contact_change::withdraw},
    {"accept", wire::contact_change::accept},   {"reject", wire::contact_change::reject},
    {"remove", wire::contact_change::remove},   {"block", wire::contact_change::block},
    {"unblock", wire::contact_change::unblock}, {"remark", wire::contact_change::remark}};
  contact->add_option("change", result.change, "What to do")
    ->required()
    ->transform(CLI::CheckedTransformer(changes));
  contact->add_option("name", result.to, "A user's name")->required();
  contact->add_option("text", result.text, "The greeting of a request, or the remark");
  auto presence =
    add("presence", "Prints who is online, and when others were seen", action::presence, "cli");
  presence->add_option("names", result.names, "Users' names")->required();
  presence->add_flag("--json", result.json, "One JSON object per line");
  const std::map<std::string, wire::visibility> whom{{"contacts", wire::visibility::contacts},
                                                     {"everyone", wire::visibility::everyone},
                                                     {"nobody", wire::visibility::nobody}};
  add("visibility", "Prints, or changes, who may see whether you are online", action::visibility,
      "cli")
    ->add_option("who", result.visibility, "contacts, everyone or nobody")
    ->transform(CLI::CheckedTransformer(whom));
  add("devices", "Prints your devices, most recently used first", action::devices, "cli")
    ->add_flag("--json", result.json, "One JSON object per line");
  auto revoke = add("revoke", "Logs devices out and revokes their tokens", action::revoke, "cli");
  std::vector<std::string> revoked;
  revoke->add_option("devices", revoked, "As `devices` prints them");
  revoke->add_flag("--others", result.others, "All but this one");
  add("password", "Changes your password; all your other devices are logged out",
      action::change_password, "cli")
    ->add_option("--new-password-file", result.new_password_file,
                 "File whose first line is the new password; by default prompts for it");
  auto profile =
    add("profile", "Prints a user's profile, or changes yours", action::profile, "cli");
  profile->add_option("name", result.to, "A user's name; by default you");
  profile->add_flag("--json", result.json, "As JSON");
  for (auto [option, to, help] :
       {std::tuple{"--display-name", &result.display_name, "Your display name"},
        std::tuple{"--avatar", &result.avatar, "URL of your profile picture"}})
    profile->add_option(option, *to, help)->excludes(profile->get_option("name"));
  auto search =
    add("search", "Prints messages with all words of a text, newest first", action::search, "cli");
  search->add_option("--to", result.to, "In the chat with this user");
  search->add_option("--room", result.room, "In this room: its id, or its title");
  search
    ->add_option("text", result.text,
                 "Words to search for; without --to or --room, searches all conversations")
    ->required();
  search->add_option("--limit", result.limit, "Maximum number of messages per conversation")
    ->check(CLI::PositiveNumber)
    ->capture_default_str();
  search->add_flag("--json", result.json, "One JSON object per line");
  auto online = add("online", "Prints your time online per day (UTC)", action::online, "cli");
  online->add_option("name", result.to, "A user's name; service accounts may ask for others");
  add_times(*online, result);
  online->add_flag("--json", result.json, "Days and sessions, as one JSON object per line");
  cli::refuse_octal_numbers(app);
  take_words_as_they_are(app);
  try {
    app.parse(words_of(argc, argv));
  } catch (const CLI::ParseError& e) {
    if (app.exit(e) == 0)
      std::exit(0);
    suggest(app);
    std::exit(bad_options);
  }
  auto fail = [](const std::string& why) {
    std::fprintf(stderr, "parley: %s\n", why.c_str());
    std::exit(bad_options);
  };
  result.limit_given =
    history->count("--limit") + search->count("--limit") + room->count("--limit") != 0;
  if (result.device.empty())
    result.device = "chat";
  if (auto read = connect.read(result.nodes, result.tls, result.websocket); !read.ok())
    fail(read.text);
  if (result.user.empty())
    fail("--user is needed");
  auto name = normalize_name(result.user);
  if (!name)
    fail(result.user + ": " + std::string{text_of(ec::bad_name)});
  result.user = *name;
  if (!normalize_name(result.device))
    fail("--device: letters, digits, . _ - only");
  if (auto known = parse_device_kind(kind))
    result.kind = *known;
  for (auto& x : revoked) {
    auto id = parse_device(x);
    if (!id)
      fail(x + ": a device must be 16 hexadecimal digits");
    result.revoked.push_back(*id);
  }
  if (result.what == action::revoke && result.revoked.empty() == !result.others)
    fail("revoke DEVICES... or revoke --others");
  if (result.with.sealed && result.word != "create")
    fail("--sealed belongs to room create; `seal` seals a room that exists");
  if (result.what == action::send && result.growing && result.text != "-")
    fail("--grow reads standard input: give - as the text");
  wire::read_word(member_list, result.members);
  wire::read_word(reason, result.reason);
  if (result.what == action::privacy && !privacy_request(result.with.words))
    fail(std::string{privacy_usage});
  result.with.keep.seconds = days * day_seconds;
  if (auto what = parse_conversation_change(setting, minutes))
    result.settings = *what;
  auto needs_target =
    result.what == action::send || result.what == action::send_file || result.what == action::save
    || result.what == action::history || result.what == action::change_conversation
    || result.what == action::change_message || result.what == action::hide_message
    || result.what == action::readers || result.what == action::seal
    || result.what == action::repair
    || (result.what == action::report && (result.about.empty() || !result.seqs.empty()))
    || (result.what == action::change_room && result.word != "create" && result.word != "enter");
  auto no_target = needs_target && result.to.empty() && result.room.empty();
  if (no_target && result.what == action::change_room && !is_room_change(result.word))
    fail(room_help(result.word));
  if (no_target)
    fail("--to NAME or --room ID is needed");
  return result;
}

} // namespace parley::chat
