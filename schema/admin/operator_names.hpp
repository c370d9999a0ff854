#pragma once

#include "schema/admin.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace parley::admin {

/// Turns an app's ids and keys, as an operator writes them, into Parley's own names and ids. Any
/// other text stays as it is, and costs no question.
class operator_names {
public:
  /// Gives a resolve_name to an inbox. It returns the name in the answer, nothing for
  /// `unknown_user`, and throws any other refusal.
  using asker = std::function<std::optional<std::string>(user_id to, std::string_view text)>;

  explicit operator_names(asker ask) : ask_(std::move(ask)) {
    // nop
  }

  /// Returns names for which id:ID and key:KEY are those of this tenant, unless it is empty.
  operator_names within(std::string_view tenant) const;

  /// Returns the name for id:ID. An ID of 32 hexadecimal digits is the internal id if such an
  /// account exists. It stays as it is if that account's name is not known.
  std::string user(std::string_view text) const;

  /// Returns the id for key:KEY, and NAME,NAME for two users with a comma between them.
  std::string conversation(std::string_view text) const;

private:
  std::string resolve(std::string_view text) const;

  asker ask_;
  std::string tenant_;
};

/// These return true for id:ID and for key:KEY, also behind tenant:NAME/.
bool is_marked_user(std::string_view text) noexcept;
bool is_marked_room(std::string_view text) noexcept;

/// Returns why a text is not the name of a tenant, or an empty text.
std::string why_no_tenant(std::string_view text);

/// Returns the name in an inbox's answer to a resolve_name.
std::string name_in(const facts& answer);

/// Returns the id for a result of operator_names::user(), or nothing if it is no name or id.
std::optional<user_id> id_of_user(std::string_view resolved);

} // namespace parley::admin
