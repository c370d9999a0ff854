#include "schema/generator/model.hpp"

#include <algorithm>
#include <cctype>

namespace parley::generator {

namespace {

namespace proto = capnp::schema;

/// What the compiler says, by the id of a node.
struct compiled {
  std::map<uint64_t, proto::Node::Reader> nodes;
  std::map<uint64_t, proto::Node::SourceInfo::Reader> comments;

  std::string name_of(uint64_t id) const {
    auto x = nodes.at(id);
    return x.getDisplayName().cStr() + x.getDisplayNamePrefixLength();
  }

  proto::Node::Reader file_of(proto::Node::Reader x) const {
    return x.isFile() ? x : file_of(nodes.at(x.getScopeId()));
  }

  annotations read(capnp::List<proto::Annotation>::Reader all) const {
    annotations result;
    for (auto x : all)
      result.texts[name_of(x.getId())] = x.getValue().isText() ? x.getValue().getText().cStr() : "";
    return result;
  }
};

std::string in_one_line(std::string text) {
  std::ranges::replace(text, '\n', ' ');
  return text.substr(0, text.find_last_not_of(' ') + 1);
}

void read_type(proto::Type::Reader in, std::map<uint64_t, node>& nodes, field& out) {
  static const std::map<proto::Type::Which, std::pair<kind, unsigned>> leaves{
    {proto::Type::VOID, {kind::nothing, 0}},   {proto::Type::BOOL, {kind::truth, 0}},
    {proto::Type::UINT8, {kind::number, 8}},   {proto::Type::UINT16, {kind::number, 16}},
    {proto::Type::UINT32, {kind::number, 32}}, {proto::Type::UINT64, {kind::number, 64}},
    {proto::Type::INT64, {kind::time, 0}},     {proto::Type::FLOAT64, {kind::real, 0}},
    {proto::Type::TEXT, {kind::text, 0}},      {proto::Type::DATA, {kind::data, 0}}};
  if (in.isList()) {
    out.is_list = true;
    read_type(in.getList().getElementType(), nodes, out);
  } else if (in.isStruct()) {
    out.type = kind::structure;
    out.of = &nodes[in.getStruct().getTypeId()];
  } else if (in.isEnum()) {
    out.type = kind::enumeration;
    out.of = &nodes[in.getEnum().getTypeId()];
  } else if (leaves.contains(in.which())) {
    std::tie(out.type, out.bits) = leaves.at(in.which());
  } else {
    throw bad_schema{"the field " + out.name + " has a type that the generator does not map"};
  }
}

/// The compiler lists fields by their numbers. Each goes to the place of its declaration.
void read_fields(const compiled& all, proto::Node::Reader in, std::map<uint64_t, node>& nodes) {
  auto& out = nodes[in.getId()].fields;
  auto comments = all.comments.at(in.getId()).getMembers();
  auto place = [&](auto x, unsigned index) -> field& {
    out.resize(comments.size());
    return out.at(x.getCodeOrder()) = {x.getName(), all.read(x.getAnnotations()),
                                       in_one_line(comments[index].getDocComment())};
  };
  if (in.isEnum()) {
    for (unsigned i = 0; i < comments.size(); ++i)
      place(in.getEnum().getEnumerants()[i], i).which = i;
    return;
  }
  for (unsigned i = 0; i < comments.size(); ++i) {
    auto x = in.getStruct().getFields()[i];
    auto& made = place(x, i);
    if (x.getDiscriminantValue() != proto::Field::NO_DISCRIMINANT)
      made.which = x.getDiscriminantValue();
    if (x.isSlot()) {
      read_type(x.getSlot().getType(), nodes, made);
      continue;
    }
    auto& group = nodes[x.getGroup().getTypeId()];
    group.is_group = true;
    group.notes = made.notes;
    made.type = kind::structure;
    made.of = &group;
  }
}

} // namespace

bool field::is_id() const {
  return of != nullptr && of->name == "Id";
}

std::string field::member() const {
  return "x." + notes.get("member", snake_case(name));
}

std::string field::json_name() const {
  return notes.get("json", snake_case(name));
}

std::string node::cpp_name() const {
  return (parent != nullptr ? parent->cpp_name() + "::" : "") + title_case(name);
}

bool node::is_in(std::string_view outer) const {
  return parent != nullptr && (parent->name == outer || parent->is_in(outer));
}

std::string node::json_name() const {
  auto is_own = parent == nullptr || parent->name.ends_with("Frame");
  return notes.get("json", is_own ? name : parent->name + name);
}

std::vector<const field*> node::union_fields() const {
  std::vector<const field*> result;
  for (auto& x : fields)
    if (x.which)
      result.push_back(&x);
  return result;
}

model::model(proto::CodeGeneratorRequest::Reader request) {
  compiled all;
  for (auto x : request.getNodes())
    all.nodes[x.getId()] = x;
  for (auto x : request.getSourceInfo())
    all.comments[x.getId()] = x;
  for (auto& [id, in] : all.nodes) {
    if (!in.isStruct() && !in.isEnum())
      continue;
    auto file = all.file_of(in);
    std::string path = file.getDisplayName();
    auto& out = nodes_[id];
    out.name = all.name_of(id);
    out.notes.texts.merge(all.read(in.getAnnotations()).texts);
    out.comment = in_one_line(all.comments.at(id).getDocComment());
    out.file = path.substr(0, path.find('.'));
    out.file_notes = all.read(file.getAnnotations());
    out.parent = in.getScopeId() == file.getId() ? nullptr : &nodes_[in.getScopeId()];
    out.is_enum = in.isEnum();
    read_fields(all, in, nodes_);
  }
}

std::vector<const node*> model::nodes_of(std::string_view file) const {
  std::vector<const node*> result;
  for (auto& [id, x] : nodes_)
    if (x.file == file)
      result.push_back(&x);
  std::ranges::sort(result, {}, &node::cpp_name);
  return result;
}

const node* model::find(std::string_view file, std::string_view cpp_name) const {
  for (auto& [id, x] : nodes_)
    if (x.file == file && x.cpp_name() == cpp_name)
      return &x;
  return nullptr;
}

std::string snake_case(std::string_view x) {
  std::string result;
  for (auto c : x) {
    if (std::isupper(c) != 0 && !result.empty())
      result += '_';
    result += static_cast<char>(std::tolower(c));
  }
  return result;
}

std::string title_case(std::string_view x) {
  std::string result;
  for (size_t i = 0; i < x.size(); ++i)
    if (x[i] != '_')
      result += i == 0 || x[i - 1] == '_' ? static_cast<char>(std::toupper(x[i])) : x[i];
  return result;
}

} // namespace parley::generator
