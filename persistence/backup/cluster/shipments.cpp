#include "persistence/backup/cluster/shipments.hpp"

#include "persistence/objects/agreement.hpp"
#include "schema/id_text.hpp"
#include "schema/record.hpp"

#include <algorithm>
#include <unordered_map>

namespace parley {

namespace {

constexpr size_t name_digits = 16;

/// Reads one number, and passes over the character behind it.
bool take_number(std::string_view& text, auto& out) {
  auto number = parse_hex_number(text.substr(0, name_digits));
  text.remove_prefix(std::min(text.size(), name_digits + 1));
  out = static_cast<std::remove_reference_t<decltype(out)>>(number.value_or(0));
  return number.has_value();
}

} // namespace

std::string shipment_name::path() const {
  return std::string{shipments::folder} + in_hex(incarnation) + "-" + in_hex(beat) + "-"
         + in_hex(previous) + "-" + in_hex(static_cast<uint64_t>(time));
}

std::string shipment_name::prefix_of(node_id node) const {
  return std::string{shipments::changes_folder} + in_hex(incarnation) + "-" + in_hex(beat) + "."
         + std::to_string(node.value) + ".";
}

std::optional<shipment_name> shipment_name::parse(const std::string& path) {
  auto is_note = path.starts_with(shipments::damage_prefix);
  auto rest = std::string_view{path}.substr(path.find(is_note ? '-' : '/') + 1);
  shipment_name x;
  auto is_valid = take_number(rest, x.incarnation) && take_number(rest, x.beat);
  if (is_valid && path.starts_with(shipments::folder))
    is_valid = take_number(rest, x.previous) && take_number(rest, x.time) && x.path() == path
               && x.previous < x.beat;
  return is_valid ? std::optional{x} : std::nullopt;
}

status shipments::list(backup_target& in, uint64_t incarnation, std::vector<shipment_name>& out) {
  std::vector<std::string> paths;
  auto listed = in.objects().store().list(std::string{folder} + in_hex(incarnation), paths);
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

std::vector<shipment_name>
shipments::chain_after(uint64_t after, const std::vector<shipment_name>& all, uint64_t last) {
  std::unordered_map<uint64_t, shipment_name> reached;
  auto newest = after;
  for (auto& x : all)
    if (x.previous != 0 && x.beat <= last && (x.previous == after || reached.contains(x.previous)))
      reached[newest = x.beat] = x;
  std::vector<shipment_name> result;
  for (auto beat = newest; beat != after; beat = result.back().previous)
    result.push_back(reached.at(beat));
  std::ranges::reverse(result);
  return result;
}

status shipments::note_damage(backup_target& in, uint64_t incarnation, const std::string& why) {
  std::vector<shipment_name> all;
  if (auto listed = list(in, incarnation, all); !listed.ok() || all.empty())
    return listed;
  return in.objects().store().put(
    std::string{damage_prefix} + in_hex(incarnation) + "-" + in_hex(all.back().beat), why);
}

status shipments::find_damage(backup_target& in, uint64_t incarnation, uint64_t& beat) {
  std::vector<std::string> notes;
  auto listed = in.objects().store().list(std::string{damage_prefix} + in_hex(incarnation), notes);
  beat = notes.empty() ? 0 : shipment_name::parse(notes.back()).value_or(shipment_name{}).beat;
  return listed;
}

} // namespace parley
