#include "persistence/objects/file_bucket.hpp"

#include "persistence/backup/node/needed_files.hpp"
#include "schema/id_text.hpp"
#include "schema/identity.hpp"

#include <charconv>
#include <map>
#include <set>
#include <sstream>
#include <vector>

namespace parley {

namespace {

struct listed_copy {
  std::string file; ///< SHARD/FILE.
  time_us put = 0;
  uint64_t parts = 0; ///< The number that a whole copy has.
  std::vector<std::string> objects;

  bool is_whole() const noexcept {
    return objects.size() == parts;
  }
};

template <class Number>
bool read_leading_number(const std::string& text, int base, Number& out) {
  return std::from_chars(text.data(), text.data() + text.size(), out, base).ec == std::errc{};
}

/// Groups objects by the names of their copies, which sort by file and then by age. Objects with
/// other names are left out.
std::map<std::string, listed_copy> copies_among(const std::vector<std::string>& objects) {
  std::map<std::string, listed_copy> result;
  for (auto& object : objects) {
    std::vector<std::string> fields;
    std::istringstream in{object};
    for (std::string field; std::getline(in, field, '.');)
      fields.push_back(field);
    listed_copy found;
    if (fields.size() != 4 || !read_leading_number(fields[1], 16, found.put)
        || !read_leading_number(fields[3], 10, found.parts))
      continue;
    found.file = fields[0] + ".";
    result.try_emplace(found.file + fields[1], found).first->second.objects.push_back(object);
  }
  return result;
}

std::string object_of(const std::string& copy, const file_ref& file, uint64_t part) {
  return copy + "." + std::to_string(part) + "." + std::to_string(parts_of(file));
}

status remove_objects(object_store& from, const std::vector<std::string>& names) {
  for (auto& name : names)
    if (auto removed = from.remove(name); !removed.ok())
      return removed;
  return {};
}

} // namespace

std::string file_bucket::prefix_of(shard_id shard, std::string_view hash) const {
  return shard_folder(shard.value) + objects_->name_for(hash) + ".";
}

status file_bucket::put(shard_id shard, const file_ref& file, time_us now,
                        const part_reader& read) {
  auto copy = prefix_of(shard, file.hash_bytes()) + in_hex(static_cast<uint64_t>(now)) + "-"
              + in_hex(random_number());
  status done;
  std::string bytes;
  for (uint64_t part = 0; done.ok() && part < parts_of(file); ++part)
    if (done = read(part, bytes); done.ok())
      done = objects_->put(object_of(copy, file, part), bytes);
  return done;
}

status file_bucket::put_if_absent(shard_id shard, const file_ref& file, time_us now,
                                  const part_reader& read) {
  std::string copy;
  auto found = find(shard, file, copy);
  return found.code == ec::unknown_file ? put(shard, file, now, read) : found;
}

status file_bucket::find(shard_id shard, const file_ref& file, std::string& copy) {
  std::vector<std::string> objects;
  if (auto listed = objects_->store().list(prefix_of(shard, file.hash_bytes()), objects);
      !listed.ok())
    return listed;
  copy.clear();
  for (auto& [name, x] : copies_among(objects))
    if (x.is_whole())
      copy = name;
  if (copy.empty())
    return {ec::unknown_file, objects_->target() + " lacks the file " + to_hex(file.hash_bytes())};
  return {};
}

status file_bucket::get(const std::string& copy, const file_ref& file, uint64_t part,
                        std::string& out) {
  auto name = object_of(copy, file, part);
  auto read = objects_->get(name, out);
  return read.ok() && out.size() != size_of_part(file, part) ? objects_->damaged(name) : read;
}

status file_bucket::erase(shard_id shard, std::string_view hash) {
  std::vector<std::string> objects;
  auto listed = objects_->store().list(prefix_of(shard, hash), objects);
  return listed.ok() ? remove_objects(objects_->store(), objects) : listed;
}

/// The rows are read after the listing, and a row that comes later has a copy that is not listed.
status file_bucket::sweep(shard_id shard, const row_view& rows, time_us before) {
  std::vector<std::string> objects;
  if (auto listed = objects_->store().list(shard_folder(shard.value), objects); !listed.ok())
    return listed;
  std::set<std::string> needed;
  std::vector<file_ref> page;
  for (needed_files named{shard}; !objects.empty() && !named.ended();) {
    if (auto read = named.read_page(rows, page); !read.ok())
      return read;
    for (auto& file : page)
      needed.insert(prefix_of(shard, file.hash_bytes()));
  }
  auto copies = copies_among(objects);
  for (auto at = copies.rbegin(); at != copies.rend(); ++at) {
    auto& x = at->second;
    // A needed file keeps all that is newer than its newest whole copy, for a listing may miss
    // parts.
    auto is_kept = x.is_whole() ? needed.erase(x.file) != 0 : needed.contains(x.file);
    if (!is_kept && x.put < before)
      if (auto removed = remove_objects(objects_->store(), x.objects); !removed.ok())
        return removed;
  }
  return {};
}

status file_bucket::claim(const std::string& owner) {
  constexpr auto name = "OWNER";
  std::string found;
  auto read = objects_->get(name, found);
  if (read.code == ec::unknown_file)
    return objects_->put(name, owner);
  if (read.ok() && found != owner)
    return {ec::conflict, objects_->target()
                            + " belongs to another cluster, or to this one before"
                              " a restore, so no file is swept there; if that cluster is gone,"
                              " delete the object OWNER"};
  return read;
}

} // namespace parley
