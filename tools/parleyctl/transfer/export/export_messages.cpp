#include "tools/parleyctl/transfer/export/export_messages.hpp"

#include "schema/client/content.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/json/words.hpp"
#include "tools/parleyctl/transfer/export/export_additions.hpp"
#include "tools/parleyctl/transfer/export/export_line.hpp"
#include "tools/parleyctl/transfer/export/export_mentions.hpp"
#include "tools/parleyctl/transfer/local_file.hpp"

#include <functional>
#include <map>
#include <set>
#include <utility>

namespace parley::ctl::transfer {

namespace {

/// Calls `take` with each record that the request selects.
void read_records(node_session& node, wire::read_history request,
                  const std::function<void(const wire::message&)>& take) {
  for (;;) {
    auto page = node.ask<wire::history_page>(request);
    for (auto bytes : page.records) {
      frame record{bytes};
      auto message = message_in(record);
      request.from = message.seq + 1;
      take(message);
    }
    if (page.records.empty() || request.from > page.head)
      return;
  }
}

export_line file_fields(const wire::file& x) {
  export_line result{{"path", to_hex(x.hash)}, {"name", x.name}};
  put_text(result, "type", x.type);
  result["size"] = x.size;
  result["sha256"] = to_hex(x.hash);
  put_number(result, "width", x.width);
  put_number(result, "height", x.height);
  put_text(result, "preview", to_hex(x.preview));
  put_number(result, "duration_ms", x.duration_ms);
  put_text(result, "waveform", to_hex(x.waveform));
  if (auto& small = x.thumbnail; !small.empty()) {
    result["thumbnail"] = {
      {"path", to_hex(small.hash)}, {"size", small.size}, {"sha256", to_hex(small.hash)}};
    put_text(result["thumbnail"], "type", small.type);
  }
  return result;
}

void put_body(export_line& out, const wire::content& x, const export_accounts& accounts) {
  if (x.is_text()) {
    auto [text, spans] = export_text(x, accounts);
    put_text(out, "text", text);
    if (!spans.empty())
      out["mention_spans"] = std::move(spans);
    for (auto& file : wire::shown_files(x))
      out["attachments"].push_back(file_fields(file));
  } else if (!x.extra || x.extra->thing.index() == 0) {
    out["kind"] = x.kind;
    out["body"] = to_hex(x.body);
  } else if (auto file = std::get_if<wire::file>(&x.extra->thing)) {
    out["file"] = file_fields(*file);
  } else {
    auto& place = std::get<wire::location>(x.extra->thing);
    out["location"] = {{"latitude", place.latitude}, {"longitude", place.longitude}};
    put_text(out["location"], "label", place.label);
  }
}

/// Returns the current state of a message that is not gone.
std::optional<wire::revised> state_of(const wire::message& x) {
  if (auto content = std::get_if<wire::content>(&x.body))
    return wire::revised{*content};
  auto revised = std::get_if<wire::revised>(&x.body);
  return revised != nullptr ? std::optional{*revised} : std::nullopt;
}

class message_export {
public:
  message_export(node_session& node, conversation_id id, const export_accounts& accounts,
                 const std::filesystem::path& files)
      : node_(node), id_(id), accounts_(accounts), files_(files), timers_(timers_of(node, id)) {
    // nop
  }

  exported_messages run() && {
    read_records(node_, {.conversation = id_, .pinned = true},
                 [this](const wire::message& x) { pinned_.insert(x.seq); });
    seq_t last = 0;
    do {
      read_records(node_, {id_, last + 1}, [&](const wire::message& x) {
        if (std::exchange(last, x.seq) == 0 && x.seq > 1)
          put_roots_before(x);
        take(x);
      });
    } while (drop_ended_scheduled());
    put_scheduled();
    return std::move(out_);
  }

private:
  struct reacted {
    const std::string* user;
    std::string reaction;

    friend bool operator==(const reacted&, const reacted&) = default;
  };

  bool is_exported(const wire::message& x, const wire::content& now) const {
    return now.as_sealed() == nullptr && now.expires() == 0
           && accounts_.marked(x.sender_name) != nullptr
           && (!now.is_text() || !now.body.empty() || now.has_attachments());
  }

  void take(const wire::message& x) {
    if (x.aside != 0)
      return;
    if (x.counter != 0 && !x.apart && !x.keeps_unread)
      out_.last_written[std::string{x.sender_name}] = x.seq;
    auto now = state_of(x);
    if (now && is_exported(x, now->content)
        && save_files(now->edited != 0 && !now->content.has_attachments() ? now->edited : x.seq,
                      now->content))
      return put_message(x, *now);
    if (now && now->content.as_sealed() != nullptr)
      ++out_.sealed;
    else if (now && now->content.expires() != 0)
      ++out_.disappearing;
    auto gone = std::get_if<wire::tombstone>(&x.body);
    auto replies = now ? now->replies : gone != nullptr ? gone->replies : 0;
    if (replies != 0 && roots_from(x.seq).contains(x.seq))
      put_deleted(x.seq, x.sender_name, x.time);
  }

  /// Returns the roots of the exported replies. They are read once, when the first one is gone.
  const std::set<seq_t>& roots_from(seq_t seq) {
    if (!roots_) {
      roots_.emplace();
      read_records(node_, {id_, seq}, [this](const wire::message& x) {
        if (auto now = state_of(x);
            now && now->content.thread() != 0 && is_exported(x, now->content))
          roots_->insert(now->content.thread());
      });
    }
    return *roots_;
  }

  /// Puts the roots that retention has let go before the first record that is kept.
  void put_roots_before(const wire::message& first) {
    for (auto root : roots_from(first.seq))
      if (root < first.seq)
        put_deleted(root, {}, first.time);
  }

  export_line begin_line(seq_t seq, std::string_view sender_name, time_us time) {
    last_time_ = std::max(last_time_, time);
    if (out_.seqs.empty())
      out_.first_time = last_time_;
    out_.seqs.push_back(seq);
    export_line line{{"type", "message"}, {"id", id_of_message(out_.seqs.size())}};
    if (auto sender = accounts_.marked(sender_name))
      line["sender"] = *sender;
    put_time(line, "time", last_time_);
    return line;
  }

  void put_deleted(seq_t seq, std::string_view sender_name, time_us time) {
    auto line = begin_line(seq, sender_name, time);
    line["deleted"] = true;
    out_.lines.append(text_of_line(line));
  }

  void put_message(const wire::message& x, const wire::revised& now) {
    auto line = begin_line(x.seq, x.sender_name, x.time);
    put_body(line, now.content, accounts_);
    if (now.content.extra)
      put_extra(line, *now.content.extra);
    put_flag(line, "pinned", pinned_.contains(x.seq));
    put_flag(line, "edited", now.edited != 0);
    put_flag(line, "apart", x.apart && line.contains("thread"));
    put_flag(line, "keeps_unread", x.keeps_unread);
    put_additions(line, now);
    if (std::ranges::any_of(now.annotations, &wire::annotation::picture))
      put_text(line, "picture", picture_of(node_, id_, x.seq));
    put_number(line, "remind", timers_.seconds_to_reminder(x));
    if (now.tally && now.tally->voters != 0)
      put_ballots(line, x.seq);
    if (!now.reactions.empty())
      put_reactions(line, x.seq, now.reactions);
    out_.lines.append(text_of_line(line));
    if (now.edited != 0)
      out_.edits.push_back({out_.seqs.size(), now.edited});
  }

  /// Returns true if a scheduled message no longer waits. The history may then have it by now.
  bool drop_ended_scheduled() {
    if (timers_.scheduled.empty())
      return false;
    auto now = timers_of(node_, id_).scheduled;
    std::map<exported_timers::scheduled_name, frame> waiting{now.begin(), now.end()};
    return std::erase_if(timers_.scheduled,
                         [&waiting](auto& x) { return !waiting.contains(x.first); })
           != 0;
  }

  void put_scheduled() {
    std::map<std::string, std::string> by_sender;
    for (auto& [name, record] : timers_.scheduled) {
      auto x = message_in(record);
      auto now = state_of(x);
      auto sender = accounts_.marked(x.sender_name);
      if (!now || sender == nullptr)
        continue;
      export_line line{{"type", "scheduled"}, {"sender", *sender}};
      put_time(line, "time", x.time);
      put_body(line, now->content, accounts_);
      if (now->content.extra)
        put_extra(line, *now->content.extra);
      put_additions(line, *now);
      by_sender[*sender] += text_of_line(line);
    }
    for (auto& [sender, lines] : by_sender)
      out_.scheduled += lines;
  }

  /// Returns false if the content names a file that the node has lost or erased.
  bool save_files(seq_t seq, const wire::content& x) {
    auto all = wire::files_of(x);
    try {
      for (uint32_t i = 0; i < all.size() && !files_.empty(); ++i)
        if (auto file = file_ref::of(all[i].hash, all[i].size))
          download_file(node_, {.conversation = id_, .seq = seq, .index = i}, *file,
                        files_ / to_hex(all[i].hash));
    } catch (const refused& why) {
      if (why.code != ec::unknown_file && why.code != ec::file_damaged
          && why.code != ec::unknown_message)
        throw;
      ++out_.lost_files;
      return false;
    }
    out_.files += all.size();
    return true;
  }

  void put_extra(export_line& out, const wire::content_extra& x) const {
    if (auto number = out_.number_of(x.reply_to))
      out["reply_to"] = id_of_message(number);
    if (auto number = out_.number_of(x.thread))
      out["thread"] = id_of_message(number);
    put_flag(out, "mention_all", x.mention_all);
    for (auto name : x.mentions)
      if (auto user = accounts_.marked(normalize_name(name).value_or("")))
        out["mentions"].push_back(*user);
    put_flag(out, "forwarded", !x.forwarded.empty());
    if (x.alert != wire::alert::normal)
      out["alert"] = wire::name_of(x.alert);
    put_flag(out, "interrupted", x.interrupted);
    put_data(out, x.data);
  }

  /// A message only counts its reactions and votes. Their users are in later records, which are
  /// read once.
  void read_users_behind(seq_t seq) {
    if (reactions_)
      return;
    reactions_.emplace();
    read_records(node_, {id_, seq + 1}, [this](const wire::message& x) {
      if (x.aside == 0)
        note_reaction(x);
      else if (auto user = accounts_.marked(x.sender_name))
        voters_.emplace(x.sender, user);
    });
  }

  void put_ballots(export_line& out, seq_t seq) {
    read_users_behind(seq);
    for (auto& [user, options] : ballots_of(node_, id_, seq, voters_))
      out["ballots"].push_back({{"user", user}, {"options", options}});
  }

  void put_reactions(export_line& out, seq_t seq, const std::vector<wire::reaction>& kinds) {
    read_users_behind(seq);
    auto all = reactions_->extract(seq);
    if (!all)
      return;
    for (auto& [user, reaction] : all.mapped())
      if (std::ranges::count(kinds, reaction, &wire::reaction::what) != 0)
        out["reactions"].push_back({{"user", *user}, {"reaction", reaction}});
  }

  void note_reaction(const wire::message& x) {
    auto change = std::get_if<wire::revision>(&x.body);
    auto user = accounts_.marked(x.sender_name);
    if (change == nullptr || change->reaction.empty() || user == nullptr)
      return;
    auto& all = (*reactions_)[change->target];
    reacted one{user, std::string{change->reaction}};
    std::erase(all, one);
    if (change->kind == wire::revision_kind::react)
      all.push_back(std::move(one));
  }

  node_session& node_;
  conversation_id id_;
  const export_accounts& accounts_;
  const std::filesystem::path& files_;
  exported_timers timers_;
  exported_messages out_;
  std::set<seq_t> pinned_;
  std::optional<std::set<seq_t>> roots_;
  time_us last_time_ = 0;
  std::optional<std::map<seq_t, std::vector<reacted>>> reactions_;
  voter_names voters_;
};

} // namespace

std::string first_sender(node_session& node, conversation_id id) {
  auto page = node.ask<wire::history_page>(wire::read_history{id, 1});
  frame record{page.records.empty() ? std::string_view{} : page.records.front()};
  auto decoded = wire::decode_server(record);
  auto message = decoded ? std::get_if<wire::message>(&decoded->body) : nullptr;
  return message != nullptr ? std::string{message->sender_name} : "";
}

exported_messages export_messages(node_session& node, conversation_id id,
                                  const export_accounts& accounts,
                                  const std::filesystem::path& files) {
  return message_export{node, id, accounts, files}.run();
}

} // namespace parley::ctl::transfer
