#include "tools/parleyctl/arguments.hpp"

#include "schema/identity.hpp"
#include "schema/limits.hpp"
#include "tools/parleyctl/names.hpp"

#include <chrono>
#include <map>

namespace parley::ctl {

time_us now() {
  using namespace std::chrono;
  return duration_cast<microseconds>(system_clock::now().time_since_epoch()).count();
}

std::string check_user(const std::string& text) {
  return read_user(text) ? "" : text + " is neither a name nor id:ID";
}

std::string check_conversation(const std::string& text) {
  return read_conversation(text) ? "" : text + " is neither an id of 32 digits nor NAME,NAME";
}

std::string check_sha256(const std::string& text) {
  auto hash = from_hex(text);
  return hash && hash->size() == limits::file_hash_bytes ? ""
                                                         : text + " is no SHA-256 of 64 digits";
}

CLI::Option* add_time(CLI::App& to, const char* name, uint64_t& out, const char* help) {
  std::map<std::string, uint64_t> units{{"s", 1}, {"m", 60}, {"h", 3600}, {"d", 86400}};
  return to.add_option(name, out, help)
    ->type_name("TIME")
    ->transform(CLI::AsNumberWithUnit(std::move(units), CLI::AsNumberWithUnit::UNIT_REQUIRED))
    ->check(CLI::Range(uint64_t{1}, limits::retention_seconds_max));
}

void add_text(CLI::App& to, const char* name, std::string& out, size_t most, const char* help) {
  to.add_option(name, out, help)->check([most](const std::string& text) {
    return text.size() <= most ? "" : "it has more than " + std::to_string(most) + " bytes";
  });
}

void add_reason(CLI::App& to, std::string& out) {
  add_text(to, "--reason", out, limits::order_reason_bytes, "Why, for the audit log");
}

} // namespace parley::ctl
