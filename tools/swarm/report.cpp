#include "tools/swarm/report.hpp"

#include <cstdio>

namespace parley::swarm {

namespace {

double per_second(uint64_t count, double seconds) {
  return seconds > 0 ? static_cast<double>(count) / seconds : 0;
}

std::string in_utc(std::time_t x) {
  std::tm parts{};
  gmtime_r(&x, &parts);
  char words[32];
  return {words, std::strftime(words, sizeof words, "%Y-%m-%dT%H:%M:%SZ", &parts)};
}

nlohmann::json to_json(const slice& x) {
  return {{"from", x.from},
          {"to", x.to},
          {"acked", x.acked},
          {"delivered", x.delivered},
          {"errors", x.errors},
          {"online", x.online},
          {"latency_us", percentiles(x.latency)}};
}

nlohmann::json bars_of(const histogram& x) {
  auto result = nlohmann::json::array();
  for (auto& bar : x.bars())
    result.push_back({{"from_us", bar.lowest}, {"to_us", bar.highest}, {"count", bar.count}});
  return result;
}

/// By the names of the command line; no secrets, and not where the report goes.
nlohmann::json to_json(const options& how) {
  std::string nodes;
  for (auto& x : how.nodes) {
    auto host = x.host.find(':') == std::string::npos ? x.host : "[" + x.host + "]";
    nodes += (nodes.empty() ? "" : ",") + host + ":" + std::to_string(x.port);
  }
  return {
    {"connect", nodes},       {"tls", how.tls != nullptr},  {"websocket", how.websocket},
    {"in_json", how.in_json}, {"scenario", how.scenario},   {"users", how.users},
    {"seconds", how.seconds}, {"rate", how.rate},           {"window", how.window},
    {"size", how.size},       {"room-size", how.room_size}, {"publishers", how.publishers},
    {"absent", how.absent},   {"stay", how.stay},           {"drain-seconds", how.drain_seconds},
    {"tag", how.tag},         {"open-loop", how.open_loop}};
}

} // namespace

nlohmann::json percentiles(const histogram& x) {
  return {{"p50", x.percentile(0.5)},
          {"p90", x.percentile(0.9)},
          {"p99", x.percentile(0.99)},
          {"p999", x.percentile(0.999)},
          {"max", x.max()}};
}

nlohmann::json to_json(const options& how, const phases& took, const tally& counted,
                       const course& second_by_second, const checker::verdict& judged) {
  auto series = nlohmann::json::array();
  for (auto& x : second_by_second.slices())
    series.push_back(to_json(x));
  nlohmann::json errors = nlohmann::json::object();
  for (auto& [code, count] : counted.errors)
    errors[std::string{name_of(code)}] = count;
  return {
    {"scenario", how.scenario},
    {"users", how.users},
    {"began", in_utc(took.began)},
    {"seconds", took.load_seconds},
    {"rate", how.rate},
    {"window", how.window},
    {"size", how.size},
    {"sent", counted.sent},
    {"acked", counted.acked},
    {"refused", counted.refused},
    {"unknown", judged.unknown},
    {"delivered", counted.delivered},
    {"repeated", counted.repeated},
    {"lost", judged.lost},
    {"missing", judged.missing},
    {"gaps", judged.gaps},
    {"duplicated", judged.duplicated},
    {"reordered", judged.reordered},
    {"forged", judged.forged},
    {"rate_msgs_per_s", per_second(took.acked_in_load, took.load_seconds)},
    {"deliveries_per_s", per_second(took.delivered_in_load, took.load_seconds)},
    {"latency_us", percentiles(counted.latency)},
    {"acknowledgement_us", percentiles(counted.acknowledgement)},
    {"round_trip_us", percentiles(counted.round_trip)},
    {"logins", counted.logins},
    {"logins_per_s", per_second(took.initial_logins, took.login_seconds)},
    {"reconnects", counted.reconnects},
    {"drained", took.drained},
    {"drain_seconds", took.drain_seconds},
    {"revised", counted.revised},
    {"unread_checked", counted.unread_checked},
    {"unread_wrong", judged.unread},
    {"receipts_checked", counted.receipts_checked},
    {"receipts_wrong", judged.receipts},
    {"versions_wrong", judged.versions},
    {"members_checked", counted.members_checked},
    {"members_wrong", judged.members},
    {"unanswered", counted.unanswered},
    {"files_checked", counted.files_checked},
    {"files_wrong", counted.files_wrong},
    {"threads_checked", counted.threads_checked},
    {"threads_wrong", counted.threads_wrong},
    {"expiries_checked", counted.expiries_checked},
    {"expiries_wrong", counted.expiries_wrong},
    {"presence_checked", counted.presence_checked},
    {"presence_wrong", counted.presence_wrong},
    {"typing", counted.typing},
    {"errors", errors},
    {"examples", judged.examples},
    {"passed", passed(took, counted, judged)},
    {"series", series},
    {"latency_bars", bars_of(counted.latency)},
    {"options", to_json(how)},
  };
}

std::string to_text(const nlohmann::json& x, const checker::verdict& judged) {
  char words[1024];
  auto number = [&x](const char* key) { return x[key].get<double>(); };
  auto latency = [&x](const char* key) { return x["latency_us"][key].get<double>() / 1000; };
  std::snprintf(
    words, sizeof words,
    "%s: %.0f users, %.1f s: %.0f messages/s acknowledged, %.0f deliveries/s\n"
    "  sent %.0f, acknowledged %.0f, refused %.0f, delivered %.0f, reconnects %.0f\n"
    "  latency ms: p50 %.2f, p90 %.2f, p99 %.2f, p999 %.2f, max %.2f\n"
    "  lost %.0f, missing %.0f, gaps %.0f, duplicated %.0f, reordered %.0f, "
    "forged %.0f\n"
    "  wrong: unread counts %.0f, receipts %.0f, versions %.0f, members %.0f, files %.0f, "
    "presence %.0f, threads %.0f, expiries %.0f; unanswered %.0f\n",
    x["scenario"].get<std::string>().c_str(), number("users"), number("seconds"),
    number("rate_msgs_per_s"), number("deliveries_per_s"), number("sent"), number("acked"),
    number("refused"), number("delivered"), number("reconnects"), latency("p50"), latency("p90"),
    latency("p99"), latency("p999"), latency("max"), number("lost"), number("missing"),
    number("gaps"), number("duplicated"), number("reordered"), number("forged"),
    number("unread_wrong"), number("receipts_wrong"), number("versions_wrong"),
    number("members_wrong"), number("files_wrong"), number("presence_wrong"),
    number("threads_wrong"), number("expiries_wrong"), number("unanswered"));
  std::string result = words;
  if (auto seen = x.find("watchers"); seen != x.end()) {
    auto count = [&seen](const char* key) { return seen->at(key).dump(); };
    result += "  " + count("count") + " watchers: delivered " + count("delivered") + ", "
              + count("in_gaps") + " more in " + count("gaps") + " marked gaps\n";
  }
  if (x.contains("dropped"))
    result += "  dropped " + x["dropped"].dump() + "\n";
  if (!x["drained"].get<bool>())
    result += "  not drained: users were offline, or messages outstanding, after --drain-seconds\n";
  for (auto& example : judged.examples)
    result += "  " + example + "\n";
  if (!x["errors"].empty())
    result += "  errors: " + x["errors"].dump() + "\n";
  return result;
}

bool passed(const phases& took, const tally& counted, const checker::verdict& judged) {
  return took.drained && judged.ok() && counted.unanswered == 0 && counted.files_wrong == 0
         && counted.presence_wrong == 0 && counted.threads_wrong == 0
         && counted.expiries_wrong == 0;
}

} // namespace parley::swarm
