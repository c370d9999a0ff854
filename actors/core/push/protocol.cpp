#include "actors/core/push/protocol.hpp"

namespace parley::core {

std::unique_ptr<push_protocol> push_protocol::of(const push_app& app) {
  auto key = signing_key::read(app.key);
  if (!key)
    return nullptr;
  switch (app.provider) {
    case wire::push_provider::apns:
      return make_apns(app, *std::move(key));
    case wire::push_provider::fcm:
      return make_fcm(app, *std::move(key));
    case wire::push_provider::web:
      return make_web_push(app, *std::move(key));
  }
  return nullptr;
}

} // namespace parley::core
