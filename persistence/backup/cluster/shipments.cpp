#include "persistence/backup/cluster/shipments.hpp"

#include "schema/record.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cinttypes>
#include <cstdio>
#include <unordered_map>

namespace parley {

namespace {

constexpr size_t name_digits = 16;

std::string digits_of(uint64_t x) {
  std::array<char, name_digits + 1> text{};
  std::snprintf(text.data(), text.size(), "%016" PRIx64, x);
  return text.data();
}

/// Reads one number, and passes over the character behind it.
bool take_number(std::string_view& text, auto& out) {
  auto digits = text.substr(0, name_digits);
  text.remove_prefix(std::min(text.size(), name_digits + 1));
  auto read = std::from_chars(digits.begin(), digits.end(), out, 16);
  return digits.size() == name_digits && read.ec == std::errc{} && read.ptr == digits.end();
}

} // namespace

std::string shipment_name::path() const {
  return std::string{shipments::folder} + digits_of(incarnation) + "-" + digits_of(beat) + "-"
         + digits_of(previous) + "-" + digits_of(static_cast<uint64_t>(time));
}

std::string shipment_name::prefix_of(node_id node) const {
  return std::string{shipments::changes_folder} + digits_of(incarnation) + "-" + digits_of(beat)
         + "." + std::to_string(node.value) + ".";
}

std::optional<shipment_name> shipment_name::parse(const std::string& path) {
  auto rest = std::string_view{path}.substr(path.find('/') + 1);
  shipment_name x;
  auto is_valid = take_number(rest, x.incarnation) && take_number(rest, x.beat);
  if (is_valid && path.starts_with(shipments::folder))
    is_valid = take_number(rest, x.previous) && take_number(rest, x.time) && x.path() == path
               && x.previous < x.beat;
  return is_valid ? std::optional{x} : std::nullopt;
}

status shipments::list(backup_target& in, uint64_t incarnation, std::vector<shipment_name>& out) {
  std::vector<std::string> paths;
  auto listed = in.objects().store().list(std::string{folder} + digits_of(incarnation), paths);
  out.clear();
  for (auto& path : paths)
    if (auto name = shipment_name::parse(path))
      out.push_back(*name);
  return listed;
}

status shipments::read(backup_target& in, const shipment_name& name, shipment& out) {
  std::string bytes;
  if (auto found = in.objects().get(name.path(), bytes); !found.ok())
    return found;
  auto x = decode_shipment(frame{bytes}.bytes());
  if (!x || x->positions.size() != shard_count || x->moments.empty()
      || x->moments.back().beat != name.beat)
    return in.objects().damaged(name.path());
  if (x->format > record::format_version)
    return {ec::version, in.objects().target() + " has changes of disk format "
                           + std::to_string(x->format) + "; this program knows "
                           + std::to_string(record::format_version)};
  out = *std::move(x);
  return {};
}

std::vector<shipment_name> shipments::chain_after(const backup_manifest& backup,
                                                  const std::vector<shipment_name>& all) {
  std::unordered_map<uint64_t, shipment_name> reached;
  auto newest = backup.after;
  for (auto& x : all)
    if (x.previous != 0 && (x.previous == backup.after || reached.contains(x.previous)))
      reached[newest = x.beat] = x;
  std::vector<shipment_name> result;
  for (auto beat = newest; beat != backup.after; beat = result.back().previous)
    result.push_back(reached.at(beat));
  std::ranges::reverse(result);
  return result;
}

} // namespace parley
