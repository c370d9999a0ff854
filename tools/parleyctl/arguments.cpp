#include "tools/parleyctl/arguments.hpp"

#include "schema/app_ids.hpp"
#include "schema/identity.hpp"
#include "schema/json/times.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/rooms.hpp"
#include "tools/parleyctl/names.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <map>
#include <utility>

namespace parley::ctl {

time_us now() {
  using namespace std::chrono;
  return duration_cast<microseconds>(system_clock::now().time_since_epoch()).count();
}

std::string check_user(const std::string& text) {
  return admin::is_marked_user(text) || normalize_name(text)
           ? ""
           : text + " is neither a name nor id:ID";
}

std::string check_conversation(const std::string& text) {
  admin::operator_names any_names{[](user_id, std::string_view marked) {
    return marked.empty() ? std::nullopt : std::optional{resolved_text(make_token(), marked)};
  }};
  return read_conversation(any_names.conversation(text))
           ? ""
           : text + " is neither an id of 32 digits nor NAME,NAME nor key:KEY";
}

std::string check_sha256(const std::string& text) {
  auto hash = from_hex(text);
  return hash && hash->size() == limits::file_hash_bytes ? ""
                                                         : text
                                                             + " is not a SHA-256 hash of 64 "
                                                               "hexadecimal digits";
}

namespace {

/// Replaces a period such as 10m by its seconds. Returns what is wrong with it, or an empty text.
std::string to_seconds(std::string& text) {
  static const std::map<std::string, uint64_t> units{
    {"s", 1}, {"m", 60}, {"h", 3600}, {"d", 86400}};
  uint64_t count = 0;
  auto [end, wrong] = std::from_chars(text.data(), text.data() + text.size(), count);
  auto unit = CLI::detail::trim_copy(end);
  auto digits = std::to_string(count);
  if (wrong == std::errc{} && unit.empty())
    return text + " has no unit, and may mean seconds or days: write " + digits + "s, " + digits
           + "m, " + digits + "h or " + digits + "d";
  if (wrong == std::errc{} && unit == "M")
    return text + " may mean minutes or months: write " + digits + "m for minutes, or "
           + std::to_string(30 * count) + "d for months of 30 days";
  auto known = units.find(unit);
  if (wrong != std::errc{} || known == units.end())
    return "\"" + text
           + "\" is not a duration: write a whole number and s, m, h or d, as in 30m or 7d";
  if (count == 0 || count > limits::retention_seconds_max / known->second)
    return text + " is not between 1s and "
           + std::to_string(limits::retention_seconds_max / units.at("d")) + "d";
  text = std::to_string(count * known->second);
  return {};
}

} // namespace

CLI::Option* add_time(CLI::App& to, const char* name, uint64_t& out, const char* help) {
  return to.add_option(name, out, help)
    ->type_name("TIME")
    ->transform(CLI::Validator{to_seconds, ""});
}

CLI::Option* add_moment(CLI::App& to, const char* name, time_us& out, bool forward,
                        const char* help) {
  auto to_moment = [forward](std::string& text) {
    time_us at = 0;
    auto is_date = text.find('-') != std::string::npos;
    if (forward && text == "never") {
      text = std::to_string(wire::for_ever);
      return std::string{};
    }
    if (auto wrong = is_date ? wire::read_moment(text, at) : to_seconds(text); !wrong.empty())
      return wrong;
    if (!is_date)
      at = now() + std::stoll(text) * (forward ? 1'000'000 : -1'000'000);
    text = std::to_string(std::max<time_us>(at, 1));
    return std::string{};
  };
  return to.add_option(name, out, help)
    ->type_name("DATE|TIME")
    ->transform(CLI::Validator{to_moment, ""});
}

void add_text(CLI::App& to, const char* name, std::string& out, size_t most, const char* help) {
  to.add_option(name, out, help)->check([most](const std::string& text) {
    return text.size() <= most ? "" : "it has more than " + std::to_string(most) + " bytes";
  });
}

CLI::Option* add_tenant(CLI::App& to, std::string& out, const char* help) {
  return to.add_option("--tenant", out, help)
    ->type_name("NAME")
    ->check([](const std::string& text) { return admin::why_no_tenant(text); });
}

CLI::App* ask_first(CLI::App* command, options& out, decltype(options::warning) warning) {
  command->add_flag("--yes", out.yes, "Skips the confirmation prompt");
  return command->preparse_callback(
    [&out, warning = std::move(warning)](size_t) { out.warning = warning; });
}

void add_reason(CLI::App& to, std::string& out) {
  add_text(to, "--reason", out, limits::order_reason_bytes, "Reason to record in the audit log");
}

} // namespace parley::ctl
