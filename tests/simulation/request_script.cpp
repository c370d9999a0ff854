#include "tests/simulation/request_script.hpp"

#include <utility>

namespace parley::simulation {

void request_script::add(sender by, request make, patient_client::heard then) {
  auto accepts = [this, then = std::move(then)](const wire::server_body& said) {
    if (auto refused = std::get_if<wire::error>(&said); refused && refused->code != ec::unchanged)
      expect(false, "a scripted request is refused: " + std::string{refused->text});
    else
      then(said);
    return true;
  };
  repeat(std::move(by), std::move(make), accepts);
}

void request_script::repeat(sender by, request make,
                            std::function<bool(const wire::server_body&)> accepts) {
  steps_.push_back({std::move(by), std::move(make), std::move(accepts)});
}

void request_script::expect(bool holds, const std::string& failure) {
  if (!holds)
    failures_ += failure + "\n";
}

void request_script::advance() {
  if (is_asking_ || steps_.empty() || !failures_.empty())
    return;
  is_asking_ = true;
  steps_.front().by().ask(steps_.front().make(), [this](const wire::server_body& said) {
    if (steps_.front().accepts(said))
      steps_.pop_front();
    is_asking_ = false;
  });
}

wire::client_body vendor_in(std::string_view tenant) {
  wire::quiet_login result{{"vendor", {}, "key"}};
  result.tenant = tenant;
  return result;
}

} // namespace parley::simulation
