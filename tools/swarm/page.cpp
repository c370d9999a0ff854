#include "tools/swarm/page.hpp"

#include "tools/swarm/markup.hpp"
#include "tools/swarm/page_style.hpp"
#include "tools/swarm/plot.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace parley::swarm {

namespace {

using nlohmann::json;

/// What a promise that was not kept is called in a result, and what it says.
struct fault {
  const char* key;
  const char* name;
  const char* meaning;
};

constexpr fault faults[] = {
  {"lost", "lost", "acknowledged, and a member's device never got it"},
  {"missing", "missing", "not acknowledged; some devices got it and one did not"},
  {"gaps", "gaps", "places at which nobody ever saw anything"},
  {"duplicated", "duplicated", "stored at two places, or shown twice"},
  {"reordered", "reordered", "out of order, or devices disagree about a place"},
  {"forged", "forged", "nobody sent it, or not so, or not to this device"},
  {"unread_wrong", "unread counts", "not what the user has not read"},
  {"receipts_wrong", "receipts", "of what nobody got or read, that go back, or never come"},
  {"versions_wrong", "versions", "of edited messages: made by nobody, or not the last"},
  {"members_wrong", "members", "in a room by one list and not by the other"},
  {"files_wrong", "files", "not what was sent"},
  {"threads_wrong", "threads", "other replies than were acknowledged"},
  {"expiries_wrong", "expiries", "messages that disappeared early or never"},
  {"presence_wrong", "presence", "watchers see something else"},
  {"unanswered", "unanswered", "questions at the end"},
};

double number(const json& x, const char* key) {
  return x.at(key).get<double>();
}

double in_ms(const json& x, const char* key) {
  return number(x, key) / 1000;
}

double per_second(const json& slice, const char* key) {
  return number(slice, key) / (number(slice, "to") - number(slice, "from"));
}

using cells = std::vector<std::string>;

std::string row(const char* tag, const cells& x) {
  std::string result = "<tr>";
  for (auto& cell : x)
    result += std::string{"<"} + tag + ">" + escaped(cell) + "</" + tag + ">";
  return result + "</tr>\n";
}

/// `look` is its class. Scrolls by itself where it is too wide.
std::string table(const char* look, const cells& head, const std::vector<cells>& rows) {
  std::string result = std::string{"<div class='wide' tabindex='0'><table class='"} + look
                       + "'><thead>" + row("th", head) + "</thead><tbody>\n";
  for (auto& x : rows)
    result += row("td", x);
  return result + "</tbody></table></div>\n";
}

// -- verdict ----------------------------------------------------------------------------

std::string verdict_of(const json& x) {
  std::string broken;
  for (auto& f : faults)
    if (auto count = number(x, f.key); count > 0)
      broken += (broken.empty() ? "" : ", ") + std::string{f.name} + " " + in_digits(count);
  if (broken.empty() && !x.at("drained").get<bool>())
    broken = "not drained";
  std::string result = broken.empty()
                         ? "<p class='verdict'>Every promise was kept.</p>\n"
                         : "<p class='verdict broken'>Promises were broken: " + broken + ".</p>\n";
  if (!x.at("drained").get<bool>())
    result += "<p>Not everything had come when the patience after the load was over.</p>\n";
  return result;
}

std::string faults_of(const json& x) {
  std::vector<cells> rows;
  for (auto& f : faults)
    rows.push_back({f.name, in_digits(number(x, f.key)), f.meaning});
  auto result = "<h2>Verdict</h2>\n" + table("words", {"fault", "count", "what it means"}, rows);
  for (auto& example : x.at("examples"))
    result += "<p>" + escaped(example.get<std::string>()) + "</p>\n";
  return result;
}

// -- figures ----------------------------------------------------------------------------

std::string latencies_of(const json& x) {
  std::vector<cells> rows;
  for (auto [name, key] : {std::pair{"from send to delivery", "latency_us"},
                           {"from send to acknowledgement", "acknowledgement_us"}}) {
    cells cells{name};
    for (auto share : {"p50", "p90", "p99", "p999", "max"})
      cells.push_back(in_digits(in_ms(x.at(key), share)));
    rows.push_back(std::move(cells));
  }
  return table("", {"milliseconds", "p50", "p90", "p99", "p99.9", "max"}, rows);
}

/// A table of all that `x` has of these keys, each with its words.
std::string counts_of(const json& x) {
  std::vector<cells> rows;
  for (auto [key, name] : {std::pair{"rate_msgs_per_s", "messages acknowledged a second"},
                           {"deliveries_per_s", "messages delivered a second"},
                           {"sent", "messages sent"},
                           {"acked", "acknowledged"},
                           {"refused", "refused"},
                           {"unknown", "without an answer"},
                           {"delivered", "delivered"},
                           {"repeated", "pushed again, and not shown"},
                           {"logins", "logins"},
                           {"logins_per_s", "logins a second, at the begin"},
                           {"reconnects", "reconnects"},
                           {"drain_seconds", "seconds after the load until all had come"},
                           {"stored", "stored for who was away"},
                           {"store_per_s", "of them a second"},
                           {"drain_per_s", "drained a second"},
                           {"rooms", "rooms"},
                           {"membership_changes", "changes of members"},
                           {"stumbles", "connections broken off"}})
    if (auto at = x.find(key); at != x.end())
      rows.push_back({name, in_digits(at->get<double>())});
  for (auto& [code, count] : x.at("errors").items())
    rows.push_back({"errors: " + code, in_digits(count.get<double>())});
  return table("", {"what", "count"}, rows);
}

/// As they are given.
std::string options_of(const json& x) {
  std::vector<cells> rows;
  for (auto& [name, value] : x.at("options").items())
    rows.push_back({"--" + name, value.is_string() ? value.get<std::string>() : value.dump()});
  return "<h2>Options</h2>\n" + table("", {"option", "value"}, rows);
}

std::string series_of(const json& x) {
  std::vector<cells> rows;
  for (auto& slice : x.at("series")) {
    auto& latency = slice.at("latency_us");
    rows.push_back({in_digits(number(slice, "from")), in_digits(per_second(slice, "acked")),
                    in_digits(per_second(slice, "delivered")), in_digits(number(slice, "online")),
                    in_digits(number(slice, "errors")), in_digits(in_ms(latency, "p50")),
                    in_digits(in_ms(latency, "p99")), in_digits(in_ms(latency, "max"))});
  }
  return "<details><summary>The plots over time as a table</summary>\n"
         + table("",
                 {"from second", "acknowledged/s", "delivered/s", "online", "errors", "p50 ms",
                  "p99 ms", "max ms"},
                 rows)
         + "</details>\n";
}

// -- plots ------------------------------------------------------------------------------

/// The time of a run in seconds, minutes or hours.
struct time_axis {
  explicit time_axis(const json& x) {
    auto seconds = number(x.at("series").back(), "to");
    if (seconds > 600) {
      unit = seconds > 36'000 ? "hours" : "minutes";
      length = seconds > 36'000 ? 3600 : 60;
    }
    along = scale::up_to(seconds / length);
    auto load = number(x, "seconds");
    if (load < seconds * 0.95)
      marks.push_back({load / length, "end of the load"});
  }

  std::string unit = "seconds";
  double length = 1;
  scale along;
  std::vector<mark> marks;
};

/// `value` is asked for each slice; nothing interrupts the curve.
template <class Value>
curve curve_of(const json& x, const time_axis& time, const char* look, const char* name,
               Value value) {
  curve result{look, name, {}};
  for (auto& slice : x.at("series"))
    result.points.push_back(
      {(number(slice, "from") + number(slice, "to")) / 2 / time.length, value(slice)});
  return result;
}

double highest_of(const std::vector<curve>& curves) {
  double result = 0;
  for (auto& c : curves)
    for (auto& at : c.points)
      result = std::max(result, at.y.value_or(0));
  return result;
}

std::string over_time(const time_axis& time, const char* title, const char* unit,
                      std::vector<curve> curves) {
  auto top = std::max(highest_of(curves), 1.);
  return draw({title, time.unit + " since the load began", unit, time.along, scale::over(top),
               std::move(curves), time.marks});
}

std::string latency_plot(const json& x, const time_axis& time) {
  auto of = [](const char* share) {
    return [share](const json& slice) -> std::optional<double> {
      auto ms = in_ms(slice.at("latency_us"), share);
      return ms > 0 ? std::optional{ms} : std::nullopt;
    };
  };
  std::vector<curve> curves{curve_of(x, time, "third", "max", of("max")),
                            curve_of(x, time, "second", "p99", of("p99")),
                            curve_of(x, time, "first", "p50", of("p50"))};
  auto lowest = highest_of(curves);
  for (auto& at : curves.back().points)
    lowest = std::min(lowest, at.y.value_or(lowest));
  return draw({"Latency from send to delivery", time.unit + " since the load began",
               "milliseconds, logarithmic", time.along, scale::around(lowest, highest_of(curves)),
               std::move(curves), time.marks});
}

std::string rate_plots(const json& x, const time_axis& time) {
  auto rate_of = [](const char* key) {
    return [key](const json& slice) { return per_second(slice, key); };
  };
  return over_time(time, "Messages", "messages a second",
                   {curve_of(x, time, "second broad", "delivered", rate_of("delivered")),
                    curve_of(x, time, "first", "acknowledged", rate_of("acked"))})
         + over_time(time, "Who is online", "connections",
                     {curve_of(x, time, "first", "online",
                               [](const json& slice) { return number(slice, "online"); })});
}

/// Above the highest bar.
constexpr double room_for_names = 1.35;

/// Each bar is a step of one area.
std::string distribution_plot(const json& x) {
  auto& bars = x.at("latency_bars");
  double total = 0;
  double highest = 0;
  for (auto& bar : bars) {
    total += number(bar, "count");
    highest = std::max(highest, number(bar, "count"));
  }
  curve area{"area", "", {}};
  for (auto& bar : bars) {
    auto from = std::max(in_ms(bar, "from_us"), 0.001);
    auto to = in_ms(bar, "to_us") + 0.001;
    auto share = 100 * number(bar, "count") / total;
    area.points.insert(area.points.end(), {{from, 0}, {from, share}, {to, share}, {to, 0}});
  }
  auto along = scale::around(area.points.front().x, area.points.back().x);
  std::vector<mark> marks;
  for (auto [key, name] : {std::pair{"p50", "p50"}, {"p99", "p99"}, {"p999", "p99.9"}}) {
    auto ms = in_ms(x.at("latency_us"), key);
    marks.push_back({ms, std::string{name} + " " + in_digits(ms) + " ms"});
  }
  return draw({"Distribution of latencies",
               "milliseconds, logarithmic",
               "% of messages, eight bars to a doubling",
               std::move(along),
               scale::over(room_for_names * 100 * highest / total),
               {std::move(area)},
               std::move(marks)});
}

std::string plots_of(const json& x) {
  if (x.at("series").empty())
    return {};
  time_axis time{x};
  auto rates = rate_plots(x, time);
  if (x.at("latency_bars").empty())
    return rates
           + "<p>No message was delivered to who was online, so there are no latencies.</p>\n";
  return latency_plot(x, time) + rates + distribution_plot(x);
}

} // namespace

std::string to_page(const json& x) {
  auto title = "parley-swarm: " + escaped(x.at("scenario").get<std::string>());
  auto began = x.at("began").get<std::string>(); // As in 2026-11-30T21:10:13Z.
  return "<!doctype html>\n<html lang='en'>\n<head>\n<meta charset='utf-8'>\n"
         "<meta name='viewport' content='width=device-width'>\n<title>"
         + title + "</title>\n<style>" + page_style + "</style>\n</head>\n<body>\n<h1>" + title
         + "</h1>\n<p>" + in_digits(number(x, "users")) + " users, "
         + in_digits(number(x, "seconds")) + " seconds of load, begun on " + began.substr(0, 10)
         + " at " + began.substr(11, 8) + " UTC</p>\n" + verdict_of(x) + plots_of(x)
         + "<h2>Figures</h2>\n" + latencies_of(x) + counts_of(x) + series_of(x) + faults_of(x)
         + options_of(x) + "</body>\n</html>\n";
}

} // namespace parley::swarm
