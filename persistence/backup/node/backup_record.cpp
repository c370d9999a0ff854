#include "persistence/backup/node/backup_record.hpp"

#include "persistence/mount_check.hpp"
#include "persistence/secrets.hpp"
#include "schema/identity.hpp"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <system_error>

namespace parley {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view half_made = ".partial";
constexpr size_t sum_digits = 64;

std::optional<uint64_t> number_in(std::string_view text) {
  uint64_t result = 0;
  auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), result);
  if (text.empty() || error != std::errc{} || end != text.data() + text.size())
    return std::nullopt;
  return result;
}

/// The value behind a word at the start of a line.
std::string_view value_of(std::string_view text, std::string_view word) {
  while (!text.empty()) {
    auto line = text.substr(0, text.find('\n'));
    if (line.starts_with(word) && line.substr(word.size()).starts_with(' '))
      return line.substr(word.size() + 1);
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return {};
}

/// The last line has the sum of those before it.
const std::string own_sum = "record ";

std::string sum_of(std::string_view text) {
  sha256 hash;
  hash.feed(text);
  return to_hex(hash.finish());
}

/// NAME=VALUE, separated by commas. The values are in hexadecimal, because they may contain
/// anything.
std::string options_line(const option_values& all) {
  std::string result;
  for (auto& [name, value] : all)
    result += (result.empty() ? "" : ",") + name + "=" + to_hex(value);
  return result;
}

option_values options_in(std::string_view line) {
  option_values result;
  while (!line.empty()) {
    auto item = line.substr(0, line.find(','));
    if (auto sign = item.find('='); sign != item.npos)
      result.push_back(
        {std::string{item.substr(0, sign)}, from_hex(item.substr(sign + 1)).value_or("")});
    line.remove_prefix(std::min(line.size(), item.size() + 1));
  }
  return result;
}

std::optional<backup_record> read_record(const fs::path& backup) {
  std::ifstream in{record_path(backup), std::ios::binary};
  return parse_backup_record(std::string{std::istreambuf_iterator<char>{in}, {}});
}

/// What an entry stands for; nothing if it is none of ours.
std::optional<known_backup> backup_at(const fs::path& path) {
  auto name = path.filename().string();
  std::string_view digits{name};
  auto whole = !digits.ends_with(half_made);
  if (!whole)
    digits.remove_suffix(half_made.size());
  auto number = number_in(digits);
  if (!number)
    return std::nullopt;
  return known_backup{*number, whole, whole ? read_record(path) : std::nullopt};
}

} // namespace

std::string to_text(const backup_record& x) {
  auto line = [](const char* word, const auto& value) {
    return std::string{word} + " " + value + "\n";
  };
  auto number = [&line](const char* word, auto value) { return line(word, std::to_string(value)); };
  auto text = number("format", x.format) + number("time", x.time) + number("node", x.node.value)
              + number("clustered", int{x.clustered}) + number("encrypted", int{x.encrypted})
              + number("files", x.files) + number("bytes", x.bytes) + number("copied", x.copied)
              + line("sums", x.sums);
  if (x.missing != 0)
    text += number("missing", x.missing);
  if (x.incarnation != incarnation::original)
    text += number("incarnation", x.incarnation) + number("of-copy", int{x.of_copy});
  if (!x.options.empty())
    text += line("options", options_line(x.options));
  return text + own_sum + sum_of(text) + "\n";
}

std::optional<backup_record> parse_backup_record(std::string_view text) {
  auto whole = true;
  auto number = [&](std::string_view word) {
    auto value = number_in(value_of(text, word));
    whole = whole && value;
    return value.value_or(0);
  };
  backup_record x;
  x.format = number("format");
  if (whole && x.format > backup_record::known_format)
    return x;
  x.time = static_cast<time_us>(number("time"));
  x.node = {number("node")};
  x.clustered = number("clustered") != 0;
  x.encrypted = number("encrypted") != 0;
  x.files = number("files");
  x.bytes = number("bytes");
  x.copied = number("copied");
  x.sums = value_of(text, "sums");
  x.missing = number_in(value_of(text, "missing")).value_or(0);
  x.incarnation = number_in(value_of(text, "incarnation")).value_or(incarnation::original);
  x.of_copy = value_of(text, "of-copy") == "1";
  x.options = options_in(value_of(text, "options"));
  auto end = std::min(text.find(own_sum), text.size());
  auto unchanged = value_of(text, "record") == sum_of(text.substr(0, end));
  return whole && unchanged ? std::optional{x} : std::nullopt;
}

status list_backups(const fs::path& dir, std::vector<known_backup>& out) {
  out.clear();
  if (auto mounted = check_mounted(dir); !mounted.ok())
    return mounted;
  std::error_code error;
  for (auto i = fs::directory_iterator{dir, error}; !error && i != fs::directory_iterator{};
       i.increment(error))
    if (auto found = backup_at(i->path()))
      out.push_back(*std::move(found));
  if (error)
    return {ec::storage_failed, "cannot read " + dir.string() + ": " + error.message()};
  std::sort(out.begin(), out.end(), [](auto& a, auto& b) { return a.number < b.number; });
  return {};
}

bool is_backup(const fs::path& dir) {
  std::error_code error;
  return fs::exists(record_path(dir), error);
}

namespace {

constexpr auto backup_note = "last-backup"; // A number, in microseconds since 1970.

} // namespace

status note_backup(const fs::path& data_dir, time_us now) {
  return replace_private(data_dir / backup_note, std::to_string(now) + "\n");
}

time_us last_backup_of(const fs::path& data_dir) {
  time_us result = 0;
  std::ifstream{data_dir / backup_note} >> result;
  return result;
}

fs::path backup_path(const fs::path& dir, uint64_t number) {
  return dir / std::to_string(number);
}

fs::path half_made_path(const fs::path& dir, uint64_t number) {
  return dir / (std::to_string(number) + std::string{half_made});
}

fs::path record_path(const fs::path& backup) {
  return backup / "BACKUP";
}

fs::path sums_path(const fs::path& backup) {
  return backup / "SHA256SUMS";
}

sums_reader::sums_reader(const fs::path& backup) : in_(sums_path(backup), std::ios::binary) {
  // nop
}

std::optional<summed_file> sums_reader::next() {
  std::string line;
  if (!std::getline(in_, line) || line.size() <= sum_digits + 2
      || line.compare(sum_digits, 2, "  ") != 0)
    return std::nullopt;
  return summed_file{line.substr(sum_digits + 2), line.substr(0, sum_digits)};
}

bool sums_reader::ended() const {
  return in_.eof();
}

} // namespace parley
