#include "actors/core/web/api/change_steps.hpp"

#include "actors/core/web/http_call.hpp"
#include "schema/codec.hpp"
#include "schema/json/json.hpp"

#include <algorithm>
#include <memory>

namespace parley::core {

namespace {

using json = nlohmann::json;

struct change_plan {
  std::vector<change_step> steps;
  after_changes finish;
  size_t next = 0;
  json done = json::array();
};

void change_next(http_call& x, const std::shared_ptr<change_plan>& plan) {
  auto& step = plan->steps[plan->next++];
  x.try_to(step.member, step.fields, [&x, plan, &step](const wire::server_body& said) {
    auto refused = std::get_if<wire::error>(&said);
    if (refused != nullptr && refused->code != ec::unchanged
        && !(refused->code == ec::unsupported && step.is_skipped_if_unsupported))
      return x.refuse(*refused, {{"done", plan->done}});
    for (auto& name : step.names)
      plan->done.push_back(name);
    if (plan->next == plan->steps.size())
      plan->finish(said);
    else
      change_next(x, plan);
  });
}

/// Returns what the session would find wrong with the fields of this step.
complaint check_step(const http_call& x, const change_step& step) {
  try {
    auto bytes = wire::read_request(1, step.member, step.fields, x.by());
    auto request = wire::decode_client(bytes);
    return request ? check_request(request->body) : ec::too_large;
  } catch (const wire::bad_json& wrong) {
    return {ec::malformed, wrong.what()};
  }
}

std::string changeable_fields(const http_call& x) {
  std::string result;
  for (auto& field : fields_in(x.way().body))
    result.append(result.empty() ? "" : ", ").append(field.name);
  return result;
}

} // namespace

void refuse_whole(http_call& x, const complaint& why) {
  x.refuse(wire::make_error(why.code, why.text), {{"done", json::array()}});
}

void refuse_unknown(http_call& x, const std::string& name) {
  refuse_whole(
    x, {ec::malformed, "'" + name + "' cannot be changed here, only " + changeable_fields(x)});
}

bool check_steps(http_call& x, const std::vector<change_step>& steps) {
  for (auto& step : steps)
    if (auto wrong = check_step(x, step); wrong != ec::none) {
      refuse_whole(x, wrong);
      return false;
    }
  return true;
}

void run_steps(http_call& x, std::vector<change_step> steps, after_changes then) {
  change_next(x, std::make_shared<change_plan>(std::move(steps), std::move(then)));
}

void check_and_run_steps(http_call& x, std::vector<change_step> steps, after_changes then) {
  if (steps.empty())
    return refuse_whole(
      x, {ec::malformed, "there is nothing to change: give one of " + changeable_fields(x)});
  if (check_steps(x, steps))
    run_steps(x, std::move(steps), std::move(then));
}

bool has_only_known_fields(http_call& x) {
  auto changeable = fields_in(x.way().body);
  auto in_path = x.path_parameters();
  for (auto& [name, value] : x.arguments().items())
    if (!in_path.contains(name) && std::ranges::count(changeable, name, &route_field::name) == 0) {
      refuse_unknown(x, name);
      return false;
    }
  return true;
}

} // namespace parley::core
