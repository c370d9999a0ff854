#pragma once

#include "schema/wire.hpp"

#include <nlohmann/json.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace parley::core {

/// Whether the text is id:ID or key:KEY.
bool is_app_name(std::string_view x) noexcept;

/// The ids and keys of an app in one HTTP request, and what they stand for. They may stand in the
/// fields that name users or rooms.
class app_names {
public:
  void find_in(const nlohmann::json& arguments);
  void add(std::string_view text);

  size_t size() const noexcept {
    return meanings_.size();
  }

  /// Returns one whose meaning is not known yet.
  std::optional<std::string> next_unknown() const;
  void learn(const std::string& text, const wire::resolved& x);

  /// Returns the name or the room's id for which the text stands, or else the text.
  std::string meaning_of(std::string_view text) const;
  void replace_in(nlohmann::json& arguments) const;

  /// Returns the text with the app's ids and keys in the place of what they stand for.
  std::string as_written(std::string_view text) const;

private:
  std::map<std::string, std::string, std::less<>> meanings_;
};

} // namespace parley::core
