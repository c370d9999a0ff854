#pragma once

#include <capnp/schema.capnp.h>

#include <cstdint>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

// The structs and enums of .capnp files as plain values. client.capnp explains the annotations.

namespace parley::generator {

struct node;

/// The annotations of a node or a field, by name. Those without a text have an empty one.
struct annotations {
  std::map<std::string, std::string> texts;

  bool has(const std::string& name) const {
    return texts.contains(name);
  }

  std::string get(const std::string& name, const std::string& otherwise = {}) const {
    return has(name) ? texts.at(name) : otherwise;
  }
};

enum class kind { nothing, truth, number, time, real, text, data, enumeration, structure };

/// A field of a struct, or a value of an enum.
struct field {
  std::string name;
  annotations notes;
  std::string comment;
  kind type = kind::nothing; ///< Of the elements, if it is a list. Every Int64 is a time.
  bool is_list = false;
  unsigned bits = 0;               ///< Of a number.
  const node* of = nullptr;        ///< The struct, group or enum.
  std::optional<unsigned> which{}; ///< Its number in the union or in the enum.

  /// Returns whether it is the struct Id of client.capnp.
  bool is_id() const;

  /// Returns the C++ expression for its value, where `x` is the plain struct.
  std::string member() const;

  /// Returns an empty text if it has no place in JSON.
  std::string json_name() const;
};

/// A struct, a group or an enum.
struct node {
  std::string name;
  annotations notes;
  std::string comment;
  std::string file; ///< Without ".capnp".
  annotations file_notes;
  const node* parent = nullptr;
  bool is_enum = false;
  bool is_group = false;
  std::vector<field> fields; ///< In the order of their declaration.

  /// Returns the class of Cap'n Proto without its namespace, as in ClientFrame::Send.
  std::string cpp_name() const;

  /// Returns whether it is declared somewhere in a struct of that name.
  bool is_in(std::string_view outer) const;

  /// Returns the name of its type in JSON, as in ContactState.
  std::string json_name() const;

  std::vector<const field*> union_fields() const;
};

/// All nodes that the compiler has read.
class model {
public:
  explicit model(capnp::schema::CodeGeneratorRequest::Reader request);
  model(const model&) = delete; // Nodes point to each other.
  model& operator=(const model&) = delete;

  /// Returns the nodes of a file, sorted by their C++ names.
  std::vector<const node*> nodes_of(std::string_view file) const;

  /// Returns null if the file has no such node.
  const node* find(std::string_view file, std::string_view cpp_name) const;

private:
  std::map<uint64_t, node> nodes_;
};

/// A mistake in a .capnp file that only the generator can see.
struct bad_schema : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// changeRoom and ChangeRoom become change_room.
std::string snake_case(std::string_view x);

/// changeRoom and change_room become ChangeRoom.
std::string title_case(std::string_view x);

} // namespace parley::generator
