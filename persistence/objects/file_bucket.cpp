#include "persistence/objects/file_bucket.hpp"

#include "persistence/objects/file_copies.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"

#include <algorithm>
#include <charconv>
#include <set>
#include <vector>

namespace parley {

/// A copy whose key has stopped writing meanwhile may come too late for rekey(), so another
/// follows.
status file_bucket::put(shard_id shard, const file_ref& file, uint64_t writer, time_us now,
                        const part_reader& read) {
  status done;
  std::string prefix;
  while (done.ok() && prefix != prefixes_of(*objects_, shard, file.hash_bytes()).front()) {
    auto objects = objects_->under_first_key();
    prefix = prefixes_of(objects, shard, file.hash_bytes()).front();
    auto copy = prefix + in_hex(static_cast<uint64_t>(now)) + "-" + in_hex(random_number())
                + (writer == incarnation::original ? "" : "-" + in_hex(writer));
    std::string bytes;
    for (uint64_t part = 0; done.ok() && part < parts_of(file); ++part)
      if (done = read(part, bytes); done.ok())
        done = objects.put(object_of(copy, part, parts_of(file)), bytes);
  }
  return done;
}

status file_bucket::put_if_absent(shard_id shard, const file_ref& file, uint64_t writer,
                                  time_us now, const part_reader& read) {
  std::string copy;
  auto found = find(shard, file, copy);
  return found.code == ec::unknown_file ? put(shard, file, writer, now, read) : found;
}

/// The first key comes last, so a file that moves to it meanwhile is not missed.
status file_bucket::find(shard_id shard, const file_ref& file, std::string& copy) {
  copy.clear();
  auto prefixes = prefixes_of(*objects_, shard, file.hash_bytes());
  std::ranges::reverse(prefixes);
  for (auto& prefix : prefixes) {
    listed_copies copies;
    if (auto listed = list_copies(objects_->store(), prefix, copies); !listed.ok())
      return listed;
    for (auto& [name, x] : copies)
      if (x.is_whole())
        copy = name;
  }
  if (copy.empty())
    return {ec::unknown_file, objects_->target() + " lacks the file " + to_hex(file.hash_bytes())};
  return {};
}

status file_bucket::get(const std::string& copy, const file_ref& file, uint64_t part,
                        std::string& out) {
  auto name = object_of(copy, part, parts_of(file));
  auto read = objects_->get(name, out);
  if (read.code == ec::unknown_file && objects_->is_encrypted()) {
    shard_id shard{};
    std::from_chars(copy.data(), copy.data() + copy.size(), shard.value);
    if (std::string moved; find(shard, file, moved).ok()) {
      name = object_of(moved, part, parts_of(file));
      read = objects_->get(name, out);
    }
  }
  return read.ok() && out.size() != size_of_part(file, part) ? objects_->damaged(name) : read;
}

status file_bucket::erase(shard_id shard, std::string_view hash, const may_remove& removable,
                          bool& some_stay) {
  std::shared_lock lock{moving_};
  listed_copies copies;
  status done;
  for (auto& prefix : prefixes_of(*objects_, shard, hash))
    if (done.ok())
      done = list_copies(objects_->store(), prefix, copies);
  for (auto& [name, x] : copies)
    if (!removable(x.writer, x.put))
      some_stay = true;
    else if (done.ok())
      done = remove_copy(objects_->store(), x);
  return done;
}

namespace {

status remove_surplus(checked_objects& objects, const listed_copies& copies,
                      const named_files& named, time_us before,
                      const file_bucket::may_remove& removable) {
  status done;
  std::string_view last_whole;
  for (auto at = copies.rbegin(); done.ok() && at != copies.rend(); ++at) {
    auto& x = at->second;
    if (!removable(x.writer, x.put))
      continue; // Nor does it replace an older copy, for its writer may remove it.
    // A named file keeps all that is newer than its newest whole copy, for a listing may miss
    // parts.
    auto is_named = named.contains(x.file);
    auto goes = x.put < before && (!is_named || x.file == last_whole);
    if (x.is_whole())
      last_whole = x.file;
    if (goes && !is_named && objects.is_encrypted())
      done = try_keys(objects, x, goes);
    if (goes)
      done = remove_copy(objects.store(), x);
  }
  return done;
}

void strike_off(const listed_copies& copies, const named_files& named, std::set<file_ref>& files) {
  for (auto& [name, x] : copies)
    if (auto at = named.find(x.file); at != named.end() && x.is_whole())
      files.erase(at->second);
}

} // namespace

/// The rows are read after the listing, and a row that comes later has a copy that is not listed.
/// So a file counts as missing only if a second listing lacks it, too.
status file_bucket::sweep(shard_id shard, const row_view& rows, time_us before,
                          const may_remove& removable, std::vector<file_ref>& missing) {
  auto objects = objects_->under_present_keys();
  listed_copies copies;
  named_files named;
  auto done = list_copies(objects.store(), shard_folder(shard.value), copies);
  if (done.ok())
    done = read_named_files(objects, shard, rows, named);
  if (done.ok())
    done = remove_surplus(objects, copies, named, before, removable);
  if (!done.ok())
    return done;
  std::set<file_ref> lacking;
  for (auto& [prefix, file] : named)
    lacking.insert(file);
  strike_off(std::exchange(copies, {}), named, lacking);
  if (!lacking.empty())
    done = list_copies(objects.store(), shard_folder(shard.value), copies);
  strike_off(copies, named, lacking);
  missing.insert(missing.end(), lacking.begin(), lacking.end());
  return done;
}

part_reader parts_in_bucket(file_bucket& from, shard_id shard, const file_ref& file) {
  return [&from, shard, file, copy = std::string{}](uint64_t part, std::string& bytes) mutable {
    auto found = copy.empty() ? from.find(shard, file, copy) : status{};
    return found.ok() ? from.get(copy, file, part, bytes) : found;
  };
}

} // namespace parley
