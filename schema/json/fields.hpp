#pragma once

#include "schema/json/request.hpp"
#include "schema/json/words.hpp"
#include "schema/wire.hpp"

#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace parley::wire {

/// What the fields of a request have in common.
struct json_context {
  const json_asker& by;
  std::list<std::string> kept{}; ///< What was made of texts, for views to point to.
  std::vector<frame> kept_frames{};
  std::list<json_tape> kept_tapes{};
  std::list<nlohmann::json> kept_trees{};

  /// Answers are read leniently: their times are surely microseconds, and they may have fields that
  /// this build does not know.
  bool is_request = true;
};

/// Throws bad_json with the name of a field, what it must be, and what it is.
[[noreturn]] void refuse_value(std::string_view name, std::string_view right,
                               const nlohmann::json& value);

/// The fields of one object, read by name. Numbers and truths may be strings, as they are in the
/// query of a URL. A field that is null counts as not given. Views point into the object, or into
/// what the context keeps.
class fields {
public:
  fields(const json_token& from, json_context& context);
  fields(const nlohmann::json& from, json_context& context);

  bool has(std::string_view name) const;

  /// What it holds; `otherwise` if there is none.
  template <class T>
  T get(std::string_view name, T otherwise = {}) {
    auto value = find(name);
    if (value != nullptr)
      read(name, *value, otherwise);
    return otherwise;
  }

  /// The same, where there must be one.
  template <class T>
  T need(std::string_view name) {
    require(name);
    return get<T>(name);
  }

  /// Throws if the field is not given.
  void require(std::string_view name) const;

  /// Returns the index of the field's text among `words`; `otherwise` if there is none.
  size_t get_word(std::string_view name, word_list words, size_t otherwise = 0);

  /// Returns whether the field is missing or an empty text, as in `?page=`. A blank one counts as
  /// read.
  bool is_blank(std::string_view name);

  /// Returns the time at which a range ends, or 0. A day alone stands for its last microsecond.
  time_us get_end(std::string_view name);

  /// Calls refuse_value() for a field that was given.
  [[noreturn]] void refuse(std::string_view name, std::string_view right);

  /// Bytes in hexadecimal digits.
  std::string_view get_bytes(std::string_view name);

  /// A view of `x` that lasts as long as those of fields.
  std::string_view keep(std::string x) {
    return context_.kept.emplace_back(std::move(x));
  }

  std::string_view keep(frame x) {
    return context_.kept_frames.emplace_back(std::move(x)).bytes();
  }

  /// The fields of an object in this one.
  fields inner(std::string_view name);

  /// The same, where names are no fields.
  const nlohmann::json& object(std::string_view name);

  /// The value of a field that must be there, whatever its type.
  const nlohmann::json& value(std::string_view name) {
    require(name);
    return context_.kept_trees.emplace_back(find(name)->tree());
  }

  /// The objects of a list; none if there is no list.
  std::vector<fields> list(std::string_view name);

  /// The one of these that there is. Throws if there is none, or another one.
  std::string_view only_of(std::initializer_list<std::string_view> names) const;

  /// Throws if a field of a request was not read: nobody knows it here.
  void end() const;

  /// Lets all fields count as read.
  void skip_rest();

  const json_asker& by() const noexcept {
    return context_.by;
  }

private:
  /// Returns null if the field is not given. Otherwise the field counts as read.
  const json_token* find(std::string_view name);
  const json_token& need_object(std::string_view name);

  template <class T>
  void read_items(std::string_view name, const json_token& x, std::vector<T>& out);

  void read(std::string_view name, const json_token& x, std::string_view& out);
  void read(std::string_view name, const json_token& x, bool& out);
  void read(std::string_view name, const json_token& x, double& out);
  void read(std::string_view name, const json_token& x, uint64_t& out);
  void read(std::string_view name, const json_token& x, uint32_t& out);
  void read(std::string_view name, const json_token& x, time_us& out);
  void read(std::string_view name, const json_token& x, conversation_id& out);
  void read(std::string_view name, const json_token& x, user_id& out);
  void read(std::string_view name, const json_token& x, std::vector<conversation_id>& out);
  void read(std::string_view name, const json_token& x, std::vector<user_id>& out);
  void read(std::string_view name, const json_token& x, device_id& out);
  void read(std::string_view name, const json_token& x, std::vector<std::string_view>& out);
  void read(std::string_view name, const json_token& x, std::vector<uint64_t>& out);
  void read(std::string_view name, const json_token& x, std::vector<device_id>& out);

  template <has_words Enum>
  void read(std::string_view name, const json_token&, Enum& out) {
    out = static_cast<Enum>(get_word(name, words_of(out)));
  }

  const json_token& from_;
  json_context& context_;
  std::vector<const json_token*> read_;
  bool skips_rest_ = false;
};

/// A user, with or without the @ that stands before names in paths.
std::string_view user_in(fields& in, std::string_view field);

} // namespace parley::wire
