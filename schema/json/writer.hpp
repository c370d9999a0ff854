#pragma once

#include "schema/wire.hpp"

#include <nlohmann/json_fwd.hpp>

#include <string>
#include <string_view>
#include <utility>

namespace parley::wire {

/// Gives the addresses at which one reader may download files. An empty text is no address.
class file_addresses {
public:
  /// Returns the address of a message's first file.
  virtual std::string of_message(const cursor& at) const = 0;

  virtual std::string of_avatar(std::string_view user, std::string_view avatar) const = 0;

protected:
  ~file_addresses() = default;
};

/// The ways in which the JSON of one answer differs from reader to reader.
struct json_style {
  const file_addresses* addresses = nullptr;

  /// The reader shows no attachments, so a text ends with a line that stands for them.
  bool has_fallback_lines = false;

  /// A Boolean field that is left out, because HTTP says the same in another way.
  std::string_view omitted_flag{};
};

/// Writes JSON as text, from left to right, and puts the commas in:
///
///   out.object([&] { out.key("seq").number(seq); });
class json_writer {
public:
  explicit json_writer(json_style style = {}) : style(style) {
    // nop
  }

  /// Begins a member whose name needs no escapes.
  json_writer& key(std::string_view name) {
    *put_quoted(name, begin_value(name.size() + 3)) = ':';
    needs_comma_ = false;
    return *this;
  }

  /// Begins a member whose name a user chose.
  json_writer& escaped_key(std::string_view name);

  /// Bytes that are not UTF-8 become U+FFFD.
  void string(std::string_view x);

  void number(uint64_t x);
  void number(int64_t x);

  /// Writes one string with 16 hexadecimal digits for each number.
  void hex(std::initializer_list<uint64_t> xs);

  /// Writes a text that is JSON already.
  void raw(std::string_view json);

  void tree(const nlohmann::json& x);

  template <class WriteMembers>
  void object(const WriteMembers& write) {
    open('{');
    write();
    close('}');
  }

  template <class Range, class WriteItem>
  void list(const Range& xs, const WriteItem& write) {
    open('[');
    for (auto& x : xs)
      write(x);
    close(']');
  }

  std::string take() &&;

  const json_style style;

  /// A message leaves this for its files, because the code between the two is generated.
  struct {
    std::string first_address; ///< Empty if the reader gets none.
    size_t written = 0;
  } files;

  /// The message that is being written, for the address of its link preview's picture.
  cursor message{};

private:
  /// Writes the comma before a value or a key if one is due. Returns the place of the next `bytes`.
  char* begin_value(size_t bytes) {
    if (size_ + bytes >= buffer_.size())
      grow(size_ + bytes + 1);
    auto at = buffer_.data() + size_;
    size_t comma = std::exchange(needs_comma_, true);
    size_ += comma + bytes;
    *at = ',';
    return at + comma;
  }

  static char* put_quoted(std::string_view x, char* at) {
    *at++ = '"';
    at += x.copy(at, x.size());
    *at++ = '"';
    return at;
  }

  void grow(size_t needed);
  void open(char bracket);
  void close(char bracket);

  std::string buffer_;
  size_t size_ = 0;
  bool needs_comma_ = false;
};

} // namespace parley::wire
