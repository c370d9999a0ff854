#include "persistence/objects/fence.hpp"

#include "schema/id_text.hpp"
#include "schema/identity.hpp"
#include "schema/text/utc.hpp"

namespace parley {

namespace {

std::string name_of_fence(const standing& x, uint64_t whom) {
  return "fenced/" + to_hex(x.deployment) + "-" + in_hex(whom);
}

} // namespace

status put_fence(checked_objects& in, const standing& by, uint64_t whom) {
  if (whom == by.self.id || whom == incarnation::undrawn)
    return {};
  return in.store().put_marker(name_of_fence(by, whom), "A restore of the backup of "
                                                          + in_utc(by.self.restored_from)
                                                          + " has taken over.\n");
}

status put_lost_fence(checked_objects& in, const standing& x) {
  return in.store().put_marker(name_of_fence(x, x.self.id), "A competing takeover has won.\n");
}

status check_fence(checked_objects& in, const standing& x) {
  std::string unused;
  auto name = name_of_fence(x, x.self.id);
  auto read = in.store().get(name, unused);
  if (!read.ok())
    return read.code == ec::unknown_file ? status{} : read;
  return {ec::revoked, "a restored deployment has taken over from " + name_of_incarnation(x.self.id)
                         + ", so this node must not write any more; " + in.target() + "/" + name
                         + " says so"};
}

} // namespace parley
