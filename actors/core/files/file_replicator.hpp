#pragma once

#include "actors/core/base/fifo.hpp"
#include "actors/core/files/bucket_job.hpp"
#include "actors/core/files/file_cache.hpp"
#include "actors/core/files/file_census.hpp"
#include "actors/core/mail/actions.hpp"
#include "persistence/files/file_store.hpp"
#include "persistence/store.hpp"
#include "schema/peer/file_message.hpp"
#include "schema/peer/peer_frame.hpp"

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace parley::core {

/// Whether another node can be asked for files.
enum class source_state {
  up,
  away, ///< It is unreachable, and may return with the only copy of a file.
  gone, ///< It will not return.
};

/// What a file replicator knows of the cluster; all of it may be a little old.
struct file_places {
  node_id self;
  std::function<bool(shard_id)> holds; ///< Whether the shard's rows are here.
  std::function<node_id(shard_id)> leader;
  std::function<size_t(shard_id)> copies; ///< Nodes that must have a file before it is stored.
  std::function<std::vector<node_id>()> others;

  /// Whether the shard's rows are to be here, and are not yet.
  std::function<bool(shard_id)> awaits = [](shard_id) { return false; };

  std::function<source_state(node_id)> state_of = [](node_id) { return source_state::up; };

  /// Shards of which some replica has not yet fetched its files.
  std::function<shard_set()> moving = [] { return shard_set{}; };

  /// Rises when all files are to be compared with the rows again.
  std::function<uint64_t()> recount = [] { return uint64_t{0}; };

  /// Returns true while an upload would be lost, because of this node's settings.
  std::function<bool()> refuses_uploads = [] { return false; };

  /// The shard's voters, if they are known.
  std::function<std::vector<node_id>(shard_id)> voters = [](shard_id) {
    return std::vector<node_id>{};
  };

  bool alone = false; ///< This node is in no cluster.
};

/// What follows from steps. The host carries it out.
struct file_replicator_actions {
  std::vector<std::pair<node_id, node_message>> messages;
  std::vector<parcel> parcels;
  std::vector<inbox_mail> inboxes;
  std::vector<outcome> outcomes;
  std::vector<bucket_job> bucket_jobs;
  std::vector<std::string> damaged; ///< Which files are not what they were, or cannot be.
  std::vector<std::string> mended;  ///< Files that came because they should be here.
  std::vector<missing_file> lost;   ///< Some files that no node has.

  void answer(const asker& to, wire::server_body body);

  /// To a client or an operator.
  void give_piece(const asker& to, const wire::file_piece& x);
  void refuse_piece(const asker& to, ec code);
};

/// Keeps the files of one node (persistence/files/file_store.hpp), and copies of them on
/// other nodes.
///
///   client --put_piece--> upload --+--> read <-- other nodes with the rows of its user
///                           |      |             (each its own upload of the same file)
///                      complete? check
///                           |
///                         whole --held by enough?--> file_held --> the user's inbox
///
/// The node that leads the user's shard takes the pieces; the others fetch what it has
/// got while more comes, one piece after the other, and each checks the whole. So a
/// node that becomes the leader in the middle goes on nearly where the last one was.
/// A file that should be here and is not is fetched likewise, from whoever has it
/// (file_census.hpp, file_replicator_mending.cpp).
///
/// With a bucket the nodes copy nothing to each other (file_replicator_bucket.cpp).
///
/// What is in memory is an index of what is on disk, and who waits. It blocks, as the
/// disk does.
class file_replicator {
public:
  file_replicator(file_store& files, const row_view& rows, file_places places, file_rules rules);

  void step(file_job&& x, moment now, file_replicator_actions& out);
  void step(bucket_job&& ended, moment now, file_replicator_actions& out);
  void hear(node_id from, const file_message& x, shard_id shard, moment now,
            file_replicator_actions& out);
  void tick(moment now, file_replicator_actions& out);

  /// Deletes a banned file without the grace. `unchanged`: a case names it, and it stays. `retry`:
  /// it is in use, or a shard is missing, for a moment. A success may have a warning as its text.
  status erase(std::string_view hash, file_replicator_actions& out);

  /// The same for a file without a ban. `unchanged`: somebody keeps it, and it stays.
  status erase_unkept(std::string_view hash, file_replicator_actions& out);

  /// Deletes the uploads of closed and deleted accounts. `retry`: one is being checked or stored.
  status erase_uploads_of_deleted_users(file_replicator_actions& out);

  /// Checks a part of a complete upload, and compares a page of rows with the disk.
  void check_some(moment now, file_replicator_actions& out);

  bool has_to_check() const noexcept {
    return !checks_.empty() || census_.has_to_read();
  }

  const file_census& census() const noexcept {
    return census_;
  }

  /// Counts the files on this disk that the bucket is not known to have.
  uint64_t files_to_move() const;

  /// Counts the files that rows name, and that neither the bucket nor this disk has.
  uint64_t lost_in_bucket() const;

  /// Until the next tick.
  std::chrono::microseconds pace() const;

private:
  using time = std::chrono::microseconds;

  /// Who waits until a file is on enough disks, for a user.
  struct end_asker : asker {
    user_id user;
  };

  /// A file that is coming, or has come.
  struct upload {
    shard_id shard; ///< Whose nodes are to have it.
    uint64_t length = 0;
    bool whole = false; ///< Checked, and among the contents.
    std::unique_ptr<file_store::completion> check;
    std::vector<end_asker> askers;

    node_id from;                ///< Where it is fetched; nobody: a client puts it.
    std::vector<node_id> others; ///< Who else may have it.
    time asked_at{};
    bool mends = false;  ///< It should be here.
    bool paused = false; ///< Its next piece is asked for in the next second.
    bool unsure = false; ///< Somebody who was asked did not answer.

    bool unnamed = false;                           ///< Nobody else can want it yet.
    bool grown = false;                             ///< Others have not been told.
    std::set<std::pair<shard_id, node_id>> holders; ///< Who has it, and which rows.
    std::map<node_id, uint64_t> readers;            ///< Who waits for the piece at which offset.
    time used_at{};

    shard_set putting{};    ///< It is being put into the bucket for these.
    bool downloads = false; ///< It comes from the bucket.

    bool is_coming() const noexcept {
      return check || downloads || (from && !whole);
    }
  };

  /// A piece that another node has.
  struct fetch {
    asker to;
    file_ref file;
    shard_id home;
    uint64_t offset = 0;
    std::vector<node_id> others; ///< Whom to ask next.
    node_id asked;               ///< Nobody: it waits for the bucket.
    time asked_at{};
    ec otherwise = ec::unknown_file; ///< If nobody has it.
    bool ended = false;
  };

  static constexpr unsigned buckets = 256; ///< Directories that files lie in.

  // Uploads.
  void on(put_piece&& x);
  void on(get_piece&& x);
  void on(copy_file&& x);
  upload& open(const upload_key& key, shard_id shard);
  void forget_damaged(const upload_key& key);
  void name(const upload_key& key, put_piece&& x);
  status add(const upload_key& key, upload& x, uint64_t offset, std::string_view data);
  void want(const file_ref& file);
  void go_on(const upload_key& key, upload& x);
  void check(const upload_key& key, upload& x);
  void check_next();
  void checked(const upload_key& key, upload& x, const status& result);
  bool has_enough(const upload& x, shard_id shard) const;
  void refuse_askers(upload& x, ec code);
  void look_after_uploads();

  // Copies (file_replicator_copies.cpp).
  void on_want(node_id from, const file_message& x, shard_id shard);
  void on_read(node_id from, const file_message& x, shard_id shard);
  void on_part(node_id from, const file_message& x);
  void on_absent(node_id from, const file_message& x);
  void want_copies(const upload_key& key, const upload& x);
  void serve_readers(const upload_key& key, upload& x);
  void ask_for_piece(const upload_key& key, upload& x);
  void ask_another(const upload_key& key, upload& x);
  void ask_another(fetch& x);
  void end(fetch& x, ec code);
  void look_after_fetches();
  bool read_content(const file_ref& file, uint64_t offset, std::string& out, ec& why);
  void say(node_id to, shard_id shard, file_word what, const upload_key& key, uint64_t offset = 0,
           std::string data = {});
  std::vector<node_id> who_may_have(shard_id home) const;

  // Missing files (file_replicator_mending.cpp).
  void update_census();
  void go_on_mending();
  void begin_mend(const missing_file& wanted);
  bool end_mend(const missing_file& wanted);
  void resume_mends();

  // The bucket (file_replicator_bucket.cpp).
  bool has_bucket() const noexcept {
    return rules_.cache_bytes.has_value();
  }

  shard_set shards_here() const;
  bool begin(bucket_job x);
  void put_for_askers(const upload_key& key, upload& x);
  void on_put(const bucket_job& ended);
  void download(const file_ref& file, shard_id home);
  void ask_for_part(const upload_key& key, upload& x, shard_id home, std::string copy);
  void on_got(const bucket_job& ended);
  void fetch_from_nodes(const upload_key& key, upload& x, shard_id home);
  void serve_fetches(const upload_key& key, const upload& x);
  void end_download(const upload_key& key, upload& x);
  void fail_download(const upload_key& key, upload& x, ec code);
  bool move_to_bucket(const file_ref& file);
  void evict();
  void sweep_bucket();
  void survey_bucket();
  void on_swept(const bucket_job& ended);
  status find_keeper(const file_ref& file, bool must_name) const;
  status erase_contents(const file_ref& file);
  status erase_in_bucket(const file_ref& file);

  // What should be here (file_replicator_sweep.cpp).
  void sweep();
  void sweep_banned();
  std::optional<time_us> banned_since(std::string_view hash, shard_id in) const;
  bool is_long_banned(std::string_view hash, shard_id in) const;

  file_store& files_;
  const row_view& rows_;
  file_places places_;
  file_rules rules_;

  std::map<upload_key, upload> uploads_;
  std::set<upload_key> copied_; ///< Uploads that are fetched while a client puts them, or were.
  fifo<upload_key> checks_;     ///< One step of each in turn.
  std::vector<fetch> fetches_;
  time began_at_ = never; ///< To tick.
  time look_at_{};
  time sweep_at_{};
  uint8_t next_banned_ = 0; ///< The first byte of the banned files to look for next.
  unsigned next_bucket_ = 0;
  unsigned hurry_;    ///< Buckets to look at soon.
  uint64_t held_ = 0; ///< Shards whose rows were here when it was looked last.

  file_census census_;
  std::array<node_id, shard_count> leaders_{}; ///< At the last look.
  std::vector<missing_file> mends_;            ///< Those that are being fetched.
  uint64_t mended_bytes_ = 0;                  ///< In this second.

  file_cache cache_;
  size_t client_jobs_ = 0;
  size_t background_jobs_ = 0;
  std::set<file_ref> moving_;
  std::array<uint64_t, buckets> to_move_{}; ///< The count of each directory's last sweep.
  std::map<file_ref, std::optional<bucket_job>> erasing_; ///< The job is set when it has ended.
  bool sweeping_ = false;
  size_t swept_ = 0; ///< Counts the shards whose turn has come.
  time sweep_bucket_at_{};

  /// The last comparison of a shard's rows with the bucket.
  struct survey {
    uint64_t lost = 0;
    time again_at = never; ///< Unless a sweep comes first.
  };
  std::array<survey, shard_count> surveys_{};

  moment now_;
  file_replicator_actions* out_ = nullptr;
};

} // namespace parley::core
