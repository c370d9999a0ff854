#include "persistence/objects/bucket_owner.hpp"

#include "persistence/objects/fence.hpp"
#include "persistence/secrets.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"

#include <fstream>
#include <iterator>
#include <sstream>
#include <utility>
#include <vector>

namespace parley {

namespace {

const std::string owner_object = "OWNER";

} // namespace

struct bucket_owner::owner {
  std::string deployment; ///< In hexadecimal.
  time_us restored_from = 0;
  uint64_t id = incarnation::original;
  bool copy = false;

  static owner of(const standing& x) {
    auto is_original = x.self.id == incarnation::original;
    return {to_hex(x.deployment), is_original ? x.restored_from : x.self.restored_from, x.self.id,
            x.self.copy};
  }

  static owner parse(const std::string& text) {
    owner result;
    std::string word;
    std::istringstream{text} >> result.deployment >> result.restored_from >> std::hex >> result.id
      >> word;
    result.copy = word == "copy";
    return result;
  }

  std::string text() const {
    return deployment + " " + std::to_string(restored_from)
           + (id == incarnation::original ? "" : " " + in_hex(id)) + (copy ? " copy" : "");
  }

  /// Returns the owner that a copy writes while it is restored.
  owner before_its_start() const {
    return {deployment, restored_from, incarnation::undrawn, copy};
  }

  friend bool operator==(const owner&, const owner&) = default;
};

bucket_owner::bucket_owner(checked_objects& objects, std::filesystem::path note)
    : objects_(objects), note_(std::move(note)) {
  // nop
}

status bucket_owner::read(std::optional<owner>& out) const {
  std::string text;
  auto found = objects_.get(owner_object, text);
  if (found.ok())
    out = owner::parse(text);
  if (found.code == ec::forbidden)
    return {ec::conflict, found.text + " (--files-key)"};
  if (found.code == ec::file_damaged)
    return {ec::conflict, found.text + ": delete that object"};
  return found.code == ec::unknown_file ? status{} : found;
}

status bucket_owner::write(const owner& x) const {
  std::lock_guard lock{writing_};
  return objects_.put(owner_object, x.text());
}

// -- while the node runs ----------------------------------------------------------------------

status bucket_owner::admit(const standing& x, bucket_rights& out) {
  auto done = check_fence(objects_, x);
  if (done.ok())
    done = judge(x, out);
  std::lock_guard lock{mutex_};
  if (done.ok() && !note_.empty() && noted_place() != place())
    (void)replace_private(note_, place()); // A full disk must not stop downloads.
  if (done.ok() || done.code == ec::conflict || done.code == ec::revoked)
    verdict_ = done;
  return done;
}

status bucket_owner::admit_upload(const standing& x) {
  if (std::lock_guard lock{mutex_}; verdict_)
    return *verdict_;
  auto unused = bucket_rights::guest;
  return admit(x, unused);
}

bool bucket_owner::is_admitted() {
  std::lock_guard lock{mutex_};
  return verdict_ && verdict_->ok();
}

status bucket_owner::rekey() {
  std::lock_guard lock{writing_};
  std::string text;
  auto found = objects_.under_first_key().get(owner_object, text);
  if (found.code != ec::forbidden)
    return found;
  found = objects_.get(owner_object, text);
  return found.ok() ? objects_.put(owner_object, text) : found;
}

status bucket_owner::judge(const standing& x, bucket_rights& out) const {
  std::optional<owner> found;
  if (auto done = read(found); !done.ok())
    return done;
  auto self = owner::of(x);
  out = bucket_rights::owner;
  if (found == self)
    return {};
  if (!found || (x.self.copy && found == self.before_its_start())) {
    auto may_claim = found ? status{} : check_unowned(x);
    return may_claim.ok() ? write(self) : may_claim;
  }
  out = bucket_rights::guest;
  return refusal_by(*found, x);
}

status bucket_owner::check_unowned(const standing& x) const {
  auto before = noted_place();
  if (before.empty())
    return x.self.copy ? check_empty() : status{};
  if (before == place())
    return {};
  auto target = before.substr(0, before.find('\n'));
  auto why = target == objects_.target() ? "another key (--files-key)" : target + " (--files)";
  return {ec::conflict, objects_.target() + " has no object OWNER, and this node has used " + why
                          + " before; to move the files, copy all objects; to begin anew, delete "
                          + note_.string()};
}

status bucket_owner::check_empty() const {
  std::vector<std::string> names;
  std::vector<std::string> folders{"backups/"}; // The prefix may be a target of backups.
  for (uint8_t i = 0; i < shard_count; ++i)
    folders.push_back(shard_folder(i));
  for (auto& folder : folders) {
    if (auto listed = objects_.store().list(folder, names); !listed.ok())
      return listed;
    if (!names.empty())
      return {ec::conflict,
              objects_.target() + " is not empty: give this copy a prefix of its own (--files)"};
  }
  return {};
}

/// Succeeds if `x` may be the guest of `found`.
status bucket_owner::refusal_by(const owner& found, const standing& x) const {
  auto belongs_to = objects_.target() + " belongs to ";
  if (found.deployment != to_hex(x.deployment))
    return {
      ec::conflict,
      belongs_to
        + "another cluster: check --files, or, if that cluster is gone, delete the object OWNER"};
  auto name = found.id == incarnation::undrawn ? "another restore" : name_of_incarnation(found.id);
  if (x.self.copy)
    return {ec::conflict,
            belongs_to + name + ": give this copy an empty prefix of its own (--files)"};
  if (found.copy && found.id != x.self.parent)
    return {ec::conflict, belongs_to + name + ", which is a copy: check --files"};
  return {};
}

/// The name of the key reveals nothing of it.
std::string bucket_owner::place() const {
  return objects_.target() + "\n" + objects_.name_for("key") + "\n";
}

std::string bucket_owner::noted_place() const {
  std::ifstream in{note_};
  return {std::istreambuf_iterator<char>{in}, {}};
}

// -- restores ---------------------------------------------------------------------------------

status bucket_owner::begin_restore(const standing& x, size_t founders) {
  std::optional<owner> found;
  auto done = read(found);
  if (done.ok() && !found && x.self.copy) {
    auto is_empty = check_empty();
    done = read(found); // Another founder writes OWNER before its first file.
    if (done.ok() && !found)
      return is_empty.ok() ? write(owner::of(x)) : is_empty;
  }
  auto may_be_own = found && x.self.copy && found->before_its_start() == owner::of(x)
                    && (founders > 1 || found->id == incarnation::undrawn);
  if (done.ok() && found && !may_be_own)
    done = refusal_by(*found, x);
  return done;
}

status bucket_owner::fence_parent(const standing& x) {
  return put_fence(objects_, x, x.self.parent);
}

status bucket_owner::check_takeover(const standing& x) const {
  std::optional<owner> unused;
  return check_takeover(x, unused);
}

status bucket_owner::check_takeover(const standing& x, std::optional<owner>& found) const {
  auto done = check_fence(objects_, x);
  if (done.ok())
    done = read(found);
  if (done.ok())
    done = found ? refusal_by(*found, x) : check_unowned(x);
  return done;
}

status bucket_owner::take_over(const standing& x) {
  std::optional<owner> found;
  auto done = check_takeover(x, found);
  if (done.ok())
    done = put_fence(objects_, x, x.self.parent);
  if (done.ok() && found)
    done = put_fence(objects_, x, found->id);
  return done.ok() ? write(owner::of(x)) : done;
}

} // namespace parley
