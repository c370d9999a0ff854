#include "tools/parleyctl/transfer/import/conversation_import.hpp"

#include "schema/limits/apps.hpp"
#include "tools/parleyctl/transfer/import/conversation_reader.hpp"
#include "tools/parleyctl/transfer/import/node_check.hpp"
#include "tools/parleyctl/transfer/import/service_files.hpp"
#include "tools/parleyctl/transfer/local_file.hpp"
#include "tools/parleyctl/transfer/profile_lookup.hpp"

#include <algorithm>
#include <utility>

namespace parley::ctl::transfer {

namespace {

/// Bytes of the lines of one batch. One line may have more.
constexpr size_t batch_bytes = 64 << 10;

constexpr auto file_has_changed = "the file has changed since it was checked";

/// Returns the message at `seq` with the reactions and ballots that fit a batch, and continuations
/// with the others.
std::vector<wire::imported_message> in_parts(wire::imported_message x, seq_t seq) {
  auto reactions = std::exchange(x.reactions, {});
  auto ballots = std::exchange(x.ballots, {});
  std::vector result{x};
  auto with_space = [&result, &x, seq]() -> wire::imported_message& {
    if (1 + result.back().reactions.size() + result.back().ballots.size() == limits::import_records)
      result.push_back({.sender = x.sender, .time = x.time, .continues = seq});
    return result.back();
  };
  for (auto& one : reactions)
    with_space().reactions.push_back(one);
  for (auto& one : ballots)
    with_space().ballots.push_back(std::move(one));
  return result;
}

class conversation_import {
public:
  conversation_import(node_session& node, import_commons& all, const planned_conversation& x)
      : node_(node), all_(all), planned_(x), lines_(all.plan.file, x.place), next_(x.next),
        batch_(empty_batch(all.plan, x)) {
    // nop
  }

  /// The last batch leaves only if the lines still are those that were checked.
  void run() {
    try {
      read_head();
      for (auto left = planned_.lines - 1; left != 0 && !ended_;)
        left -= read_line() ? 1 : 0;
    } catch (const wire::bad_json&) {
      throw failure_at(lines_.place().number, file_has_changed);
    }
    if (ended_)
      return;
    if (reader_->fingerprint() != planned_.fingerprint)
      throw failure_at(planned_.place.number, file_has_changed);
    batch_.last = true;
    send();
  }

private:
  std::unique_ptr<json_line> next_line() {
    if (!lines_.next())
      throw wire::bad_json{file_has_changed};
    return std::make_unique<json_line>(lines_.text());
  }

  void read_head() {
    head_line_ = next_line();
    auto line = read_head_line(*head_line_);
    if (line.name != planned_.name)
      throw wire::bad_json{file_has_changed};
    reader_.emplace(line);
    line.head.time = planned_.created;
    line.head.shared_from = planned_.shared_from;
    batch_.head = std::make_shared<const wire::conversation_head>(std::move(line.head));
    batch_.dissolved = line.dissolved;
    unshown_ = 1;
  }

  /// Returns whether the line belongs to the conversation.
  bool read_line() {
    auto line = next_line();
    if (stands_alone(line->type()))
      return false;
    ++unshown_;
    if (line->type() == line_type::message) {
      auto message = reader_->read_message(line->fields());
      if (message.seq + message.seqs() <= next_)
        return true;
      add_message(std::move(message), line->fields());
    } else if (line->type() == line_type::scheduled) {
      add_scheduled(reader_->read_scheduled(line->fields()));
    } else if (line->type() == line_type::member) {
      make_place(1, false);
      batch_.members.push_back(reader_->read_member(line->fields()));
      rename(batch_.members.back().user);
    } else if (line->type() == line_type::ban) {
      make_place(1, false);
      batch_.bans.push_back(reader_->read_ban(line->fields()));
      rename(batch_.bans.back().user);
    } else {
      throw wire::bad_json{file_has_changed};
    }
    held_.push_back(std::move(line));
    return true;
  }

  /// Sends the batch if the current line does not fit in.
  void make_place(size_t records, bool is_message) {
    auto bytes = lines_.text().size();
    auto fits = records_ + records <= limits::import_records && bytes_ + bytes <= batch_bytes
                && (is_message || batch_.messages.empty());
    if (!fits && !held_.empty())
      send();
    records_ += records;
    bytes_ += bytes;
  }

  const planned_user& user_named(std::string_view marked) const {
    auto at = all_.plan.users.find(marked);
    if (at == all_.plan.users.end())
      throw wire::bad_json{file_has_changed};
    return at->second;
  }

  /// Also lists an outsider in the batch.
  void rename(std::string_view& user) {
    if (user.empty())
      return;
    auto& known = user_named(user);
    user = known.name;
    if (known.is_outsider && std::ranges::count(batch_.outsiders, user) == 0)
      batch_.outsiders.push_back(user);
  }

  void add_message(message_line x, wire::fields& keeper) {
    auto responses = x.reactions.size() + x.ballots.size();
    make_place(1 + responses, true);
    if (ended_)
      return;
    if (x.seq >= next_)
      upload_files(x, keeper);
    auto seq = x.seq;
    for (auto& part : in_parts(x.for_batch(), x.seq)) {
      if (part.continues != 0)
        send();
      if (batch_.messages.empty())
        first_ = seq;
      seq += part.seqs();
      batch_.messages.push_back(renamed(std::move(part)));
    }
    if (responses >= limits::import_records)
      send();
  }

  /// A batch has all scheduled messages of one sender.
  void add_scheduled(const message_line& x) {
    if (batch_.scheduled.empty() || batch_.scheduled.front().sender != user_named(x.sender).name)
      send();
    batch_.scheduled.push_back(renamed(x.for_batch()));
  }

  void upload_files(message_line& x, wire::fields& keeper) {
    for (auto path = x.paths.begin(); auto file : x.files()) {
      auto uploaded = upload(user_named(x.sender), all_.plan.files / *path++);
      file.hash = keeper.keep(std::string{uploaded.hash_bytes()});
      file.size = uploaded.size;
    }
  }

  wire::imported_message renamed(wire::imported_message x) {
    rename(x.sender);
    if (x.content.extra)
      x.content = x.content.with([this](wire::content_extra& extra) {
        rename(extra.forwarded);
        for (auto& user : extra.mentions)
          rename(user);
        for (auto& span : extra.mention_spans)
          rename(span.user);
      });
    for (auto& reaction : x.reactions)
      rename(reaction.user);
    for (auto& ballot : x.ballots)
      rename(ballot.user);
    return x;
  }

  /// The message of a closed account becomes a tombstone, and needs no file.
  file_ref upload(const planned_user& sender, const std::filesystem::path& path) {
    auto file = hash_file(path);
    if (!file)
      throw failure_at(lines_.place().number, "cannot read the file " + path.string());
    if (sender.is_other_service)
      return *file;
    std::scoped_lock turn{
      all_.uploads[std::hash<std::string>{}(sender.name) % all_.uploads.size()]};
    node_session::outside of_tenant{node_, sender.is_outsider};
    try {
      upload_file(node_, sender.is_service ? std::string_view{} : sender.name, path, *file);
    } catch (const refused& why) {
      if (why.pause || has_account(node_, sender.name))
        throw failure_at(lines_.place().number,
                         "the node refuses the file " + path.string() + ": " + why.what());
    }
    return *file;
  }

  /// A leader that died may have stored a part of the batch. Then the rest is sent again.
  void send() {
    while (!ended_) {
      drop_stored_messages();
      if (batch_.messages.empty() && batch_.members.empty() && batch_.bans.empty()
          && batch_.scheduled.empty() && !batch_.last)
        break;
      batch_.start = batch_.messages.empty() ? planned_.end : first_;
      exchange();
      if (batch_.messages.empty() && !batch_.last)
        break;
    }
    batch_.messages.clear();
    batch_.members.clear();
    batch_.bans.clear();
    batch_.scheduled.clear();
    batch_.outsiders.clear();
    held_.clear();
    records_ = bytes_ = 0;
    all_.progress.add(std::exchange(unshown_, 0));
  }

  void drop_stored_messages() {
    auto at = batch_.messages.begin();
    for (; at != batch_.messages.end() && first_ < next_; ++at)
      first_ += at->seqs();
    batch_.messages.erase(batch_.messages.begin(), at);
  }

  void exchange() {
    auto line = planned_.place.number;
    try {
      auto state = node_.ask<wire::imported>(batch_);
      next_ = state.next;
      ended_ = state.ended;
    } catch (const refused& why) {
      if (auto advice = advice_on_other_services(all_.plan);
          why.code == ec::unknown_file && !advice.empty())
        throw failure_at(line, advice);
      throw failure_at(
        line, (why.code == ec::conflict ? "conflict: " : "the node refuses this conversation: ")
                + std::string{why.what()});
    }
    if (ended_ && next_ != planned_.end)
      throw failure_at(line, ended_otherwise(planned_, next_));
    auto went_on = batch_.messages.empty() ? next_ == planned_.end && (ended_ || !batch_.last)
                                           : next_ > batch_.start;
    if (!went_on)
      throw failure_at(line, "the node has less of this conversation than it had confirmed");
  }

  node_session& node_;
  import_commons& all_;
  const planned_conversation& planned_;
  line_reader lines_;
  std::unique_ptr<json_line> head_line_;
  std::optional<conversation_reader> reader_;
  seq_t next_; ///< The node has all messages before this seq.
  bool ended_ = false;

  wire::import_batch batch_;
  std::vector<std::unique_ptr<json_line>> held_; ///< The batch points into them.
  seq_t first_ = 0;                              ///< The seq of its first message.
  size_t records_ = 0;
  size_t bytes_ = 0;
  uint64_t unshown_ = 0; ///< Lines that the progress lacks.
};

} // namespace

void import_conversation(node_session& node, import_commons& all, const planned_conversation& x) {
  if (x.ended)
    all.progress.add(x.lines);
  else
    conversation_import{node, all, x}.run();
}

} // namespace parley::ctl::transfer
