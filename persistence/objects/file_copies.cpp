#include "persistence/objects/file_copies.hpp"

#include "persistence/backup/node/needed_files.hpp"

#include <charconv>
#include <sstream>

namespace parley {

namespace {

template <class Number>
bool read_leading_number(const std::string& text, int base, Number& out) {
  return std::from_chars(text.data(), text.data() + text.size(), out, base).ec == std::errc{};
}

/// Groups objects by the names of their copies. Objects with other names are left out.
listed_copies copies_among(const std::vector<std::string>& objects) {
  listed_copies result;
  for (auto& object : objects) {
    std::vector<std::string> fields;
    std::istringstream in{object};
    for (std::string field; std::getline(in, field, '.');)
      fields.push_back(field);
    listed_copy found;
    if (fields.size() != 4 || !read_leading_number(fields[1], 16, found.put)
        || !read_leading_number(fields[3], 10, found.parts))
      continue;
    if (auto last = fields[1].rfind('-'); last != fields[1].find('-'))
      read_leading_number(fields[1].substr(last + 1), 16, found.writer);
    found.file = fields[0] + ".";
    result.try_emplace(found.file + fields[1], found).first->second.objects.push_back(object);
  }
  return result;
}

} // namespace

status list_copies(object_store& in, const std::string& prefix, listed_copies& out) {
  std::vector<std::string> objects;
  auto listed = in.list(prefix, objects);
  out.merge(copies_among(objects));
  return listed;
}

bool has_whole_copy(const listed_copies& all, const std::string& file) {
  for (auto at = all.lower_bound(file); at != all.end() && at->second.file == file; ++at)
    if (at->second.is_whole())
      return true;
  return false;
}

status remove_copy(object_store& from, const listed_copy& x) {
  for (auto& name : x.objects)
    if (auto removed = from.remove(name); !removed.ok())
      return removed;
  return {};
}

std::string object_of(const std::string& copy, uint64_t part, uint64_t parts) {
  return copy + "." + std::to_string(part) + "." + std::to_string(parts);
}

std::vector<std::string> prefixes_of(const checked_objects& in, shard_id shard,
                                     std::string_view hash) {
  auto result = in.names_for(hash);
  for (auto& x : result)
    x.insert(0, shard_folder(shard.value)).push_back('.');
  return result;
}

status read_named_files(const checked_objects& in, shard_id shard, const row_view& rows,
                        named_files& out) {
  std::vector<file_ref> page;
  for (needed_files named{shard}; !named.ended();) {
    if (auto read = named.read_page(rows, page); !read.ok())
      return read;
    for (auto& file : page)
      for (auto& prefix : prefixes_of(in, shard, file.hash_bytes()))
        out.emplace(std::move(prefix), file);
  }
  return {};
}

status try_keys(checked_objects& in, const listed_copy& x, bool& opens) {
  std::string unused;
  auto read = in.get(x.objects.back(), unused);
  opens = read.ok();
  auto is_answer =
    read.code == ec::forbidden || read.code == ec::file_damaged || read.code == ec::unknown_file;
  return is_answer ? status{} : read;
}

} // namespace parley
