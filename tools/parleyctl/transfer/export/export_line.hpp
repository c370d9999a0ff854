#pragma once

#include "schema/ids.hpp"
#include "schema/json/text.hpp"
#include "schema/wire.hpp"

#include <nlohmann/json.hpp>

#include <string>
#include <string_view>

namespace parley::ctl::transfer {

/// An object of an export. Its fields keep their order, and those with default values are left out.
using export_line = nlohmann::ordered_json;

inline std::string text_of_line(const export_line& x) {
  return x.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

inline void put_text(export_line& out, const char* name, std::string_view x) {
  if (!x.empty())
    out[name] = x;
}

inline void put_flag(export_line& out, const char* name, bool x) {
  if (x)
    out[name] = true;
}

inline void put_number(export_line& out, const char* name, uint64_t x) {
  if (x != 0)
    out[name] = x;
}

/// Times beyond the year 9999 have no date.
inline void put_time(export_line& out, const char* name, time_us x) {
  constexpr time_us year_10000 = 253'402'300'800'000'000;
  if (x != 0)
    out[name] = x >= year_10000 ? "forever" : wire::to_timestamp(x);
}

/// Its fields are sorted, as an import stores them.
inline void put_data(export_line& out, std::string_view text) {
  if (auto data = nlohmann::json::parse(text, nullptr, false); data.is_object())
    out["data"] = data;
}

/// The id of the nth exported message of a conversation, from 1 on.
inline std::string id_of_message(size_t n) {
  return "m" + std::to_string(n);
}

} // namespace parley::ctl::transfer
