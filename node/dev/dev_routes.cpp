#include "node/dev/dev_routes.hpp"

#include "actors/core/web/http_status.hpp"
#include "schema/json/fields.hpp"
#include "schema/limits/development.hpp"
#include "schema/text/utc.hpp"

#include <charconv>

namespace parley {

namespace {

core::http_answer with_json_text(std::string text) {
  return {
    200, {{"Content-Type", "application/json"}, {"Cache-Control", "no-store"}}, std::move(text)};
}

core::http_answer show_captured(capture_log& from, wire::fields& in) {
  auto after = in.get<uint64_t>("after");
  auto text = in.get<std::string_view>("wait", "0");
  auto seconds = -1.0;
  auto end = std::from_chars(text.data(), text.data() + text.size(), seconds).ptr;
  std::chrono::duration<double> wait{seconds};
  if (end != text.data() + text.size() || !(seconds >= 0 && wait <= limits::capture_wait_max))
    in.refuse("wait", "0 to " + std::to_string(limits::capture_wait_max.count()) + " seconds");
  in.end();
  return with_json_text(from.page(after, std::chrono::ceil<std::chrono::microseconds>(wait)));
}

core::http_answer move_clock(movable_clock& clock, wire::fields& in) {
  std::chrono::seconds by{in.need<uint32_t>("seconds")};
  in.end();
  if (auto moved = clock.advance(by); !moved.ok())
    return core::http_answer::problem(core::http_status_of(moved.code), name_of(moved.code),
                                      moved.text);
  return with_json_text(R"({"now":")" + in_utc(wall_clock()) + "\"}");
}

} // namespace

core::http_answer answer_dev_call(const operator_call& x, captures& seen, movable_clock& clock) {
  auto arguments = x.method == "GET" ? x.query : wire::parse_json(x.body);
  wire::json_asker nobody{};
  wire::json_context context{nobody};
  wire::fields in{arguments, context};
  auto route = x.method + " " + x.path;
  if (route == "GET dev/webhooks")
    return show_captured(seen.webhooks, in);
  if (route == "GET dev/pushes")
    return show_captured(seen.pushes, in);
  if (route == "POST dev/clock")
    return move_clock(clock, in);
  return core::http_answer::problem(
    404, name_of(ec::unsupported),
    "there are GET /v1/dev/webhooks, GET /v1/dev/pushes and POST /v1/dev/clock");
}

} // namespace parley
