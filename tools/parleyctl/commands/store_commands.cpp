#include "tools/parleyctl/commands/store_commands.hpp"

#include "persistence/backup/node/backup_record.hpp"
#include "persistence/data_key.hpp"
#include "persistence/files/file_store.hpp"
#include "persistence/log/tail_view.hpp"
#include "persistence/message_rows.hpp"
#include "persistence/rocks/rocks_store.hpp"
#include "persistence/stand_alone.hpp"
#include "persistence/store_check.hpp"
#include "schema/app_ids.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/record.hpp"
#include "tools/parleyctl/arguments.hpp"
#include "tools/parleyctl/commands/data_key_option.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/names.hpp"
#include "tools/parleyctl/render/render.hpp"
#include "tools/render/render.hpp"

#include <cstdio>
#include <limits>
#include <memory>
#include <utility>

namespace parley::ctl {

namespace {

/// What stands behind the command.
struct store_words {
  std::string directory;
  std::string data_key;
  std::string conversation;
  bool without_files = false;
};

/// The store of a node that is stopped, or of a backup.
struct open_store {
  std::unique_ptr<const row_view> applied; ///< Of a node of a cluster: the rows below `logged`.
  std::shared_ptr<const tail> logged;
  std::unique_ptr<const row_view> rows;
  std::unique_ptr<const file_store> files;       ///< Null: they are not looked for.
  std::optional<record::node_identity> identity; ///< Of a node of a cluster.
};

/// A node of a cluster applies its Raft logs without a sync, so a crash may leave rows only there.
status add_raft_logs(open_store& to) {
  auto logged = std::make_shared<tail>();
  for (uint8_t i = 0; i < shard_count; ++i) {
    std::vector<effect> changes;
    auto whole = true;
    if (auto read = read_unapplied(*to.rows, {i}, changes, whole); !read.ok())
      return read;
    logged->add(changes);
  }
  to.logged = std::move(logged);
  to.applied = std::move(to.rows);
  to.rows = std::make_unique<tail_view>(std::span{&to.logged, 1}, tail::newest, *to.applied);
  return {};
}

status open(const store_words& words, open_store& out) {
  std::string key;
  if (auto read = read_key(words.data_key, key); !read.ok())
    return read;
  rocks_options options;
  options.without_log = is_backup(words.directory);
  if (auto unlocked = unlock_to_read(words.directory, key, options.cipher); !unlocked.ok())
    return unlocked;
  if (auto opened = open_to_read(words.directory, options, out.rows); !opened.ok())
    return opened;
  if (!words.without_files)
    out.files = file_store::look_into(words.directory, options.cipher);
  std::optional<std::string> row;
  auto read = read_row(*out.rows, keys::identity(), row);
  out.identity = row ? record::decode<record::node_identity>(*row) : std::nullopt;
  return read.ok() && out.identity ? add_raft_logs(out) : read;
}

// -- all rows --------------------------------------------------------------------------------

/// Calls `complain` for what should not be.
store_counts read_all(const open_store& from, store_check::complaint complain) {
  auto has_file = [&from](const file_ref& x) { return !from.files || from.files->has(x); };
  store_check check{*from.rows, !from.identity, has_file, std::move(complain)};
  progress_line line{"shards", [](uint64_t x) { return std::to_string(x); }};
  check.read_node();
  for (uint8_t i = 0; i < shard_count; ++i) {
    check.read({i});
    line.show(i + 1u, shard_count);
  }
  for (uint8_t i = 0; i < shard_count; ++i)
    check.compare({i});
  return check.counts();
}

nlohmann::json to_json(const open_store& from, const store_counts& x) {
  nlohmann::json kinds;
  for (auto& [kind, share] : x.kinds)
    kinds[std::string{kind}] = {{"rows", share.rows}, {"bytes", share.bytes}};
  return {{"node", from.identity ? from.identity->node.value : 1},
          {"clustered", from.identity.has_value()},
          {"users", x.users},
          {"direct_chats", x.direct_chats},
          {"rooms", x.rooms},
          {"messages", x.messages},
          {"kinds", kinds}};
}

std::string to_text(const open_store& from, const store_counts& x) {
  char line[80];
  std::string result;
  auto add = [&](const char* format, auto... values) {
    result.append(line, static_cast<size_t>(std::snprintf(line, sizeof line, format, values...)));
  };
  auto number = [](uint64_t y) { return static_cast<unsigned long long>(y); };
  add("node      %llu, %s\n", number(from.identity ? from.identity->node.value : 1),
      from.identity ? "of a cluster" : "on its own");
  add("users     %llu\n", number(x.users));
  add("chats     %llu direct, %llu rooms\n", number(x.direct_chats), number(x.rooms));
  add("messages  %llu\n", number(x.messages));
  result += "KIND        ROWS        SIZE\n";
  for (auto& [kind, share] : x.kinds)
    add("%c    %11llu %11s\n", kind, number(share.rows), in_bytes(share.bytes).c_str());
  return result;
}

int stats(const options& how, const store_words& words) {
  open_store from;
  if (auto opened = open(words, from); !opened.ok())
    return fail(failed, opened.text);
  std::string wrong;
  auto counts = read_all(from, [&wrong](const std::string& what) { wrong = what; });
  if (!wrong.empty())
    return fail(failed, wrong + " (store check has more)");
  return how.json ? print(to_json(from, counts)) : print(to_text(from, counts));
}

int check(const options& how, const store_words& words) {
  open_store from;
  if (auto opened = open(words, from); !opened.ok())
    return fail(failed, opened.text);
  std::vector<std::string> wrong;
  auto counts = read_all(from, [&wrong](const std::string& what) { wrong.push_back(what); });
  if (how.json) {
    auto result = to_json(from, counts);
    result["wrong"] = wrong;
    auto printed = print(result);
    return wrong.empty() ? printed : failed;
  }
  for (auto& what : wrong)
    (void)print(what + "\n");
  if (!wrong.empty())
    return fail(failed,
                words.directory + ": " + std::to_string(wrong.size()) + " problems were found");
  return print(std::to_string(counts.messages) + " messages in "
               + std::to_string(counts.direct_chats + counts.rooms)
               + " conversations, all as it should be\n");
}

// -- one conversation --------------------------------------------------------------------------

nlohmann::json to_json(conversation_id id, const record::conversation& x) {
  return {{"type", "conversation"},        {"id", chat::to_text(id)},
          {"kind", wire::name_of(x.kind)}, {"title", x.title},
          {"created", x.created},          {"first", std::max<seq_t>(x.first, 1)}};
}

nlohmann::json to_json(const record::member& x) {
  return {{"type", "member"},
          {"name", x.name},
          {"role", wire::name_of(x.role())},
          {"joined", x.joined},
          {"left", x.left},
          {"read", x.truly.read},
          {"delivered", x.truly.delivered}};
}

template <class Record>
std::optional<Record> record_at(const row_view& rows, const key& at) {
  std::optional<std::string> row;
  if (auto read = read_row(rows, at, row); !read.ok())
    throw command_failed{failed, read.text};
  return row ? record::decode<Record>(*row) : std::nullopt;
}

admin::operator_names names_in_store(const row_view& rows) {
  return admin::operator_names{[&rows](user_id to, std::string_view text) {
    if (text.empty()) {
      auto account = record_at<record::account>(rows, keys::account(to));
      return account ? std::optional{account->name} : std::nullopt;
    }
    auto secret = record_at<record::id_secret>(rows, keys::id_secret());
    return secret ? std::optional{resolved_text(secret->bytes, text)} : std::nullopt;
  }};
}

int dump(const options&, const store_words& words) {
  if (!check_conversation(words.conversation).empty())
    return fail(bad_usage, words.conversation + " is not a conversation id, NAME,NAME or key:KEY");
  open_store from;
  if (auto opened = open(words, from); !opened.ok())
    return fail(failed, opened.text);
  auto id = read_conversation(names_in_store(*from.rows).conversation(words.conversation));
  if (!id)
    return fail(failed, words.directory + " has no conversation " + words.conversation);
  auto known = record_at<record::conversation>(*from.rows, keys::conversation(*id));
  if (!known)
    return fail(failed, words.directory + " has no conversation " + words.conversation);
  auto printed = print(to_json(*id, *known));
  auto members = from.rows->scan(keys::members(*id), [&](auto, std::string_view value) {
    if (auto x = record::decode<record::member>(value))
      printed = print(to_json(*x));
    return printed == done;
  });
  if (!members.ok())
    return fail(failed, members.text);
  constexpr auto last = std::numeric_limits<seq_t>::max() - 1;
  auto messages =
    scan_messages(*from.rows, keys::messages(*id, 1, last), [&](auto, std::string_view bytes) {
      auto stored = wire::decode_server(bytes);
      if (auto message = stored ? std::get_if<wire::message>(&stored->body) : nullptr)
        printed = print(wire::to_json(*message));
      return printed == done;
    });
  return messages.ok() ? printed : fail(failed, messages.text);
}

} // namespace

void add_store_commands(CLI::App& to, options& out) {
  auto words = std::make_shared<store_words>();
  auto store = to.add_subcommand("store", "Inspects the data of a stopped node");
  store->fallthrough();
  store->require_subcommand(1);
  auto add = [&](const char* name, const char* help, auto run) {
    auto command = store->add_subcommand(name, help)->fallthrough()->callback([&out, words, run] {
      out.job = [words, run](const options& how) { return run(how, *words); };
    });
    command
      ->add_option("DATA-DIR", words->directory, "The node's data directory, or a backup of it")
      ->required();
    add_data_key(*command, words->data_key);
    return command;
  };
  for (auto command : {add("stats", "Counts database rows by kind (docs/internals/disk.md)", stats),
                       add("check", "Checks that the data is complete and consistent", check)})
    command->add_flag("--without-files", words->without_files,
                      "Does not check users' files, which a node with --files stores elsewhere");
  add("dump", "Prints a conversation, one JSON object per line", dump)
    ->add_option("CONVERSATION", words->conversation,
                 "Conversation id, key:KEY, or USER,USER for a direct chat")
    ->required();
}

} // namespace parley::ctl
