#include "schema/limits/rich.hpp"
#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "tools/swarm/questions.hpp"
#include "tools/swarm/scenario.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace parley::swarm {

namespace {

using namespace std::chrono_literals;

/// One message of each kind is sent this often.
constexpr auto rich_every = 100ms;

/// Replies in a thread before the next one begins.
constexpr size_t replies_per_root = 12;

/// Seconds that answers and late expiries may take once the load is over.
constexpr double rich_patience = 30;

constexpr std::chrono::microseconds message_life = limits::disappearing_min;

/// Threads with attachments in one direct chat, and disappearing messages in another. At the end
/// each thread has exactly its acknowledged replies, their files are those that were sent, and a
/// message has disappeared if and only if its time has come.
class rich final : public scenario {
public:
  rich(world& where, cast who) : world_(where), who_(who) {
    // nop
  }

  status prepare() override {
    is_on_ = who_.size() >= 6 && writer().client().has_feature(wire::feature_rich);
    if (!is_on_)
      return {};
    threads_in_ = expect_chat(world_, writer(), replier());
    expiring_in_ = expect_chat(world_, writer(), listener());
    auto need = [this](const wire::error& why, const auto&) {
      if (why.code != ec::none)
        failure_ = {why.code, "richer messages cannot be prepared: " + std::string{why.text}};
    };
    for (auto& [bytes, file] : files_) {
      bytes = std::to_string(world_.random());
      sha256 hash;
      hash.feed(bytes);
      file = *file_ref::of(hash.finish(), bytes.size());
      questions_.ask<wire::file_state>(
        writer(), wire::put_file{file.hash_bytes(), file.size, 0, bytes}, need);
    }
    questions_.ask<wire::change>(
      writer(), wire::set_disappearing{{}, listener().name(), limits::disappearing_min.count()},
      need);
    if (!world_.run_until([this] { return questions_.all_answered(); }, rich_patience))
      return {ec::retry, "preparing richer messages takes too long"};
    return failure_;
  }

  void tick(double elapsed) override {
    if (!is_on_ || elapsed >= 1 || clock::now() < next_at_)
      return;
    next_at_ = clock::now() + rich_every;
    send_in_thread();
    send(writer(), listener(), {}, [this, began = clock::now()](const client::sent_message& x) {
      expiring_[x.seq] = {began, x.time};
    });
  }

  void verify() override {
    if (!is_on_)
      return;
    await_answers();
    for (auto& [root, replies] : threads_)
      check_thread(root, 0, {});
    if (album_ != 0)
      check_album();
    send(writer(), listener(), {},
         [this](const client::sent_message& x) { check_expiries(1, x.time); });
    await_answers();
    world_.counted.unanswered += questions_.open();
    world_.counted.expiries_wrong += late_;
  }

private:
  using clock = std::chrono::steady_clock;

  struct expiring_message {
    clock::time_point began;
    time_us stored = 0; ///< By the node's clock.
  };

  // No two of them are a pair of make_pairs().
  bot& writer() const {
    return *who_[0];
  }

  bot& replier() const {
    return *who_[1];
  }

  bot& listener() const {
    return *who_[2];
  }

  void await_answers() {
    world_.run_until([this] { return questions_.all_answered(); }, rich_patience);
  }

  void send(bot& from, const bot& to, wire::content_extra extra, const bot::outcome& stored) {
    questions_.asked();
    from.send_aside(to, "rich", std::move(extra), [this, stored](const client::sent_message& x) {
      questions_.answered();
      if (x.seq != 0)
        stored(x);
    });
  }

  /// A root has `data`, so that it arrives with an extra, as it was sent.
  void send_in_thread() {
    auto n = turns_++;
    if (threads_.empty() || n % replies_per_root == 0)
      return send(writer(), replier(), {.data = "{}"}, [this](auto& x) { threads_[x.seq]; });
    auto root = threads_.rbegin()->first;
    wire::content_extra extra{.reply_to = root, .thread = root};
    if (n % 2 == 1)
      return send(replier(), writer(), extra,
                  [this, root](auto& x) { threads_[root].insert(x.seq); });
    for (size_t i = 0; i < 2; ++i)
      extra.attachments.push_back(
        {"noise", {}, files_[i].second.size, files_[i].second.hash_bytes()});
    extra.attachments[1].thumbnail = {{}, files_[2].second.size, files_[2].second.hash_bytes()};
    send(writer(), replier(), extra, [this, root](auto& x) {
      threads_[root].insert(x.seq);
      album_ = x.seq;
    });
  }

  /// Calls `use` with the messages of a page, and with whether there are more.
  template <class Use>
  void read(bot& who, const wire::read_history& what, Use use) {
    questions_.ask<wire::history_page>(
      who, what, [this, use](const wire::error& why, const auto& page) mutable {
        world_.counted.unanswered += why.code != ec::none;
        std::vector<wire::message> messages;
        for (auto record : page.records)
          if (auto x = wire::decode_server(record))
            messages.push_back(std::get<wire::message>(x->body));
        use(messages, page.more && !messages.empty());
      });
  }

  void check_thread(seq_t root, seq_t from, std::set<seq_t> found) {
    read(replier(), {.conversation = threads_in_, .from = from, .thread = root},
         [this, root, found](const auto& messages, bool more) mutable {
           for (auto& x : messages)
             found.insert(x.seq);
           if (more)
             return check_thread(root, messages.back().seq + 1, found);
           ++world_.counted.threads_checked;
           world_.counted.threads_wrong += found != threads_[root];
           check_count(root);
         });
  }

  void check_count(seq_t root) {
    read(writer(), {threads_in_, root, root}, [this, root](const auto& messages, bool) {
      auto now = messages.empty() ? nullptr : std::get_if<wire::revised>(&messages[0].body);
      auto& replies = threads_[root];
      auto is_right = now == nullptr ? replies.empty()
                                     : !replies.empty() && now->replies == replies.size()
                                         && now->last_reply == *replies.rbegin();
      world_.counted.threads_wrong += !is_right;
    });
  }

  void check_album() {
    for (uint32_t i = 0; i < files_.size(); ++i)
      questions_.ask<wire::file_piece>(
        replier(), wire::get_file{threads_in_, album_, 0, false, std::min(i, 1U), i == 2},
        [this, i](const wire::error& why, const wire::file_piece& x) {
          ++world_.counted.files_checked;
          world_.counted.files_wrong += why.code != ec::none || x.data != files_[i].first;
        });
  }

  /// The node's clock was at `node_now` before the read. It may have been set, so a message is
  /// early or late only if this program's clock agrees. One that is late is asked for again.
  void check_expiries(seq_t from, time_us node_now) {
    read(listener(), {expiring_in_, from}, [this, node_now](const auto& messages, bool more) {
      late_ = 0;
      for (auto& x : messages) {
        auto at = expiring_.find(x.seq);
        if (at == expiring_.end())
          continue;
        auto is_due = at->second.stored + message_life.count() <= node_now;
        auto is_gone = std::holds_alternative<wire::tombstone>(x.body);
        auto has_leapt = std::chrono::microseconds{node_now - at->second.stored}
                         > clock::now() - at->second.began + 1s;
        if (is_due && !is_gone && !has_leapt) {
          late_ = 1;
          return questions_.later([this, seq = x.seq, node_now] { check_expiries(seq, node_now); });
        }
        auto is_early = !is_due && clock::now() < at->second.began + message_life;
        world_.counted.expiries_wrong += is_gone && is_early;
        world_.counted.expiries_checked += is_gone && !is_early;
      }
      if (more)
        check_expiries(messages.back().seq + 1, node_now);
    });
  }

  world& world_;
  cast who_;
  bool is_on_ = false;
  questions questions_;
  status failure_;
  clock::time_point next_at_;
  uint64_t turns_ = 0;
  conversation_id threads_in_;
  conversation_id expiring_in_;
  std::array<std::pair<std::string, file_ref>, 3> files_; ///< Two attachments and a thumbnail.
  std::map<seq_t, std::set<seq_t>> threads_; ///< The acknowledged replies of each root.
  seq_t album_ = 0;                          ///< The last message with the files.
  std::map<seq_t, expiring_message> expiring_;
  uint64_t late_ = 0;
};

} // namespace

std::unique_ptr<scenario> make_rich(world& where, cast who) {
  return std::make_unique<rich>(where, who);
}

} // namespace parley::swarm
