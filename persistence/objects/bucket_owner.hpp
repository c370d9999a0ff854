#pragma once

#include "persistence/objects/checked_objects.hpp"
#include "schema/incarnation.hpp"

#include <filesystem>
#include <mutex>
#include <optional>
#include <string>

namespace parley {

/// The rights of an incarnation in a bucket of users' files.
enum class bucket_rights : uint8_t {
  guest, ///< It adds files, and sweeps none. Another incarnation of its deployment is the owner.
  owner,
};

/// Reads and writes the object OWNER of a bucket. DO NOT CHANGE its text:
///
///   DEPLOYMENT RESTORED-FROM[ INCARNATION[ copy]]
///
/// An original has the first two words only, as release 0.3.0 compares them. Any thread may use
/// it; all calls block.
class bucket_owner {
public:
  /// The file `note` remembers the bucket and the key with which this node was last admitted, so
  /// that a mistyped --files claims no empty place. An empty path remembers nothing.
  bucket_owner(checked_objects& objects, std::filesystem::path note);

  /// Looks at the bucket, and claims it if it has no owner. Returns `revoked` if `x` is fenced, and
  /// `conflict` if it must not write there.
  status admit(const standing& x, bucket_rights& out);

  /// Repeats the last verdict of admit(), and looks only if there was none.
  status admit_upload(const standing& x);

  /// Returns true if the last verdict of admit() was good.
  bool is_admitted();

  /// Encrypts OWNER with the first key. Call it only when no file needs another: until then, OWNER
  /// keeps out a node that lacks the older key.
  status rekey();

  /// Checks, before a restore loads files, that the bucket can take them. A copy reserves the
  /// bucket. Other `founders` may have started already.
  status begin_restore(const standing& x, size_t founders);

  /// Fences the parent of a restore that has no id yet.
  status fence_parent(const standing& x);

  /// Returns why take_over() would be refused. Writes nothing.
  status check_takeover(const standing& x) const;

  /// Fences the parent and the present owner, and becomes the owner.
  status take_over(const standing& x);

private:
  struct owner;

  status read(std::optional<owner>& out) const;
  status write(const owner& x) const;
  status judge(const standing& x, bucket_rights& out) const;
  status check_takeover(const standing& x, std::optional<owner>& found) const;
  status check_unowned(const standing& x) const;
  status check_empty() const;
  status refusal_by(const owner& found, const standing& x) const;
  std::string place() const;
  std::string noted_place() const;

  checked_objects& objects_;
  std::filesystem::path note_;
  mutable std::mutex writing_; ///< A slow write with an older key must not end after rekey().
  std::mutex mutex_;
  std::optional<status> verdict_;
};

} // namespace parley
