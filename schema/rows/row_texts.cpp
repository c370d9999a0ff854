#include "schema/rows/row_texts.hpp"

#include "schema/capnp_frame.hpp"

#include <capnp/any.h>

#include <algorithm>
#include <vector>

namespace parley {

namespace {

using text_list = std::vector<std::string_view>;

void collect_texts(capnp::AnyPointer::Reader in, text_list& out);

void collect_texts_of_struct(capnp::AnyStruct::Reader in, text_list& out) {
  for (auto pointer : in.getPointerSection())
    collect_texts(pointer, out);
}

void collect_texts(capnp::AnyPointer::Reader in, text_list& out) {
  if (in.isStruct())
    return collect_texts_of_struct(in.getAs<capnp::AnyStruct>(), out);
  if (!in.isList())
    return;
  auto list = in.getAs<capnp::AnyList>();
  auto size = list.getElementSize();
  if (size == capnp::ElementSize::BYTE)
    out.push_back(view(in.getAs<capnp::Data>()));
  else if (size == capnp::ElementSize::POINTER || size == capnp::ElementSize::INLINE_COMPOSITE)
    for (auto element : list.as<capnp::List<capnp::AnyStruct>>())
      collect_texts_of_struct(element, out);
}

std::optional<text_list> texts_of_record(std::string_view bytes) {
  return with_root<capnp::AnyStruct>(bytes, [](capnp::AnyStruct::Reader root) {
    std::optional result{text_list{}};
    collect_texts_of_struct(root, *result);
    std::erase_if(*result, [](auto x) { return x.find_first_not_of('\0') == x.npos; });
    std::ranges::sort(*result);
    return result;
  });
}

} // namespace

bool keeps_all_texts(std::string_view before, std::string_view after) {
  auto old_texts = texts_of_record(before);
  auto new_texts = after.empty() ? std::optional{text_list{}} : texts_of_record(after);
  return old_texts && new_texts && std::ranges::includes(*new_texts, *old_texts);
}

} // namespace parley
