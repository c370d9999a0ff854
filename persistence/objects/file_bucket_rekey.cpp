#include "persistence/files/file_completion.hpp"
#include "persistence/objects/file_bucket.hpp"
#include "persistence/objects/file_copies.hpp"
#include "schema/identity.hpp"
#include "schema/limits/secrets.hpp"

#include <mutex>

namespace parley {

/// One pass over a shard. A whole copy goes only after this pass has put a newer one, so nothing is
/// lost if two nodes take themselves for the leader, even with different first keys.
class file_bucket::rekeying {
public:
  rekeying(file_bucket& bucket, shard_id shard, const standing& by, time_us now)
      : bucket_(bucket), any_key_(bucket.objects_->under_present_keys()),
        first_key_(any_key_.under_first_key()), shard_(shard), by_(by), now_(now) {
    // nop
  }

  status run(const row_view& rows, const std::function<bool()>& may_go_on) {
    auto done = list_copies(any_key_.store(), shard_folder(shard_.value), copies_);
    if (done.ok())
      done = read_named_files(any_key_, shard_, rows, named_);
    for (auto at = copies_.begin(); done.ok() && at != copies_.end(); ++at)
      done = may_go_on() ? look_at(at->first, at->second)
                         : status{ec::retry, "the keys or the shard's leader have changed"};
    return done.ok() ? left_ : done;
  }

private:
  status look_at(const std::string& copy, const listed_copy& x) {
    auto named = named_.find(x.file);
    if (named == named_.end())
      return is_own(x) ? look_at_unnamed(copy, x) : status{};
    auto& file = named->second;
    auto wanted = prefixes_of(first_key_, shard_, file.hash_bytes()).front();
    auto has_moved = has_whole_copy(copies_, wanted);
    if (x.file == wanted || (!is_own(x) && (has_moved || !x.is_whole())))
      return {};
    if (!x.is_whole())
      return drop_partial(copy, x, has_moved);
    // A damaged later part would leave a partial copy behind at each attempt.
    file_ref unused;
    auto done = x.parts > 1 ? measure(copy, x, unused) : status{};
    if (done.ok())
      done = replace(copy, x, file);
    if (!is_unreadable(done))
      return done;
    if (has_moved && done.code != ec::unknown_file)
      return remove_copy(any_key_.store(), x);
    return leave(done.text + "; upload the file " + to_hex(file.hash_bytes())
                 + " again, or erase it");
  }

  /// Its row may be about to come, so it moves like the others.
  status look_at_unnamed(const std::string& copy, const listed_copy& x) {
    auto opens = false;
    if (auto tried = try_keys(first_key_, x, opens); !tried.ok() || opens)
      return tried;
    if (auto tried = try_keys(any_key_, x, opens); !tried.ok() || !opens)
      return tried;
    if (!x.is_whole())
      return drop_partial(copy, x, true);
    file_ref file;
    auto done = measure(copy, x, file);
    if (done.ok())
      done = replace(copy, x, file);
    return is_unreadable(done) ? leave(done.text) : done;
  }

  status drop_partial(const std::string& copy, const listed_copy& x, bool is_spare) {
    constexpr std::chrono::microseconds patience = limits::partial_copy_for;
    if (is_spare && x.put < now_ - patience.count())
      return remove_copy(any_key_.store(), x);
    return leave(any_key_.target() + "/" + copy + " lacks some of its parts");
  }

  status measure(const std::string& copy, const listed_copy& x, file_ref& out) {
    fast_sha256 hash;
    uint64_t size = 0;
    std::string bytes;
    for (uint64_t part = 0; part < x.parts; ++part) {
      if (auto read = any_key_.get(object_of(copy, part, x.parts), bytes); !read.ok())
        return read;
      hash.feed(bytes);
      size += bytes.size();
    }
    out = *file_ref::of(hash.finish(), size);
    return {};
  }

  status replace(const std::string& copy, const listed_copy& x, const file_ref& file) {
    std::lock_guard lock{bucket_.moving_};
    auto read = [this, &copy, &x](uint64_t part, std::string& out) {
      return any_key_.get(object_of(copy, part, x.parts), out);
    };
    auto done = bucket_.put(shard_, file, by_.self.id, now_, read);
    return done.ok() && is_own(x) ? remove_copy(any_key_.store(), x) : done;
  }

  /// The pass goes on, and reports this at its end.
  status leave(std::string why) {
    left_ = {ec::retry, std::move(why)};
    return {};
  }

  bool is_own(const listed_copy& x) const {
    return by_.inherits(x.writer, x.put);
  }

  static bool is_unreadable(const status& x) {
    return x.code == ec::unknown_file || x.code == ec::file_damaged || x.code == ec::forbidden;
  }

  file_bucket& bucket_;
  checked_objects any_key_;
  checked_objects first_key_;
  shard_id shard_;
  const standing& by_;
  time_us now_;
  listed_copies copies_;
  named_files named_;
  status left_;
};

status file_bucket::rekey(shard_id shard, const row_view& rows, const standing& by, time_us now,
                          const std::function<bool()>& may_go_on) {
  return rekeying{*this, shard, by, now}.run(rows, may_go_on);
}

} // namespace parley
