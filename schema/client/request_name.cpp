#include "schema/client/request_name.hpp"

#include "schema/capnp_frame.hpp"
#include "schema/client.capnp.h"

#include <capnp/dynamic.h>

namespace parley::wire {

std::string request_name(const frame& bytes) {
  auto name = with_root<schema::ClientFrame>(
    bytes.bytes(), [](capnp::DynamicStruct::Reader root) -> std::optional<std::string> {
      KJ_IF_MAYBE (member, root.which())
        return std::string{view(member->getProto().getName())};
      return std::nullopt;
    });
  return name.value_or("unknown");
}

} // namespace parley::wire
