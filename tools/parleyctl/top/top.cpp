#include "tools/parleyctl/top/top.hpp"

#include "schema/admin/actor_rows.hpp"
#include "tools/parleyctl/ask.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/render/render.hpp"
#include "tools/parleyctl/render/render_actors.hpp"
#include "tools/parleyctl/render/render_facts.hpp"
#include "tools/parleyctl/top/top_screen.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <sstream>

#include <unistd.h>

namespace parley::ctl {

namespace {

constexpr auto stage_figure = "parley_stage_duration_seconds";

std::string with_commas(double x) {
  auto digits = std::to_string(std::llround(x));
  for (auto at = static_cast<int>(digits.size()) - 3; at > 0; at -= 3)
    digits.insert(static_cast<size_t>(at), 1, ',');
  return digits;
}

std::string in_ms(uint64_t us) {
  char text[32];
  std::snprintf(text, sizeof text, us < 100'000 ? "%.2f ms" : "%.0f ms",
                static_cast<double>(us) / 1000);
  return text;
}

template <class... Args>
std::string format(const char* how, const Args&... args) {
  char text[256];
  std::snprintf(text, sizeof text, how, args...);
  return text;
}

/// What `share` of all that came since `before` are below.
uint64_t percentile(const facts& now, const facts& before, double share) {
  auto count = [&](size_t i) {
    auto at = [i](const facts& x) {
      return i < x.size() ? std::get<int64_t>(x[i].value) : int64_t{0};
    };
    return at(now) - at(before);
  };
  if (now.empty())
    return 0;
  auto wanted = std::max(1.0, share * static_cast<double>(count(now.size() - 1)));
  for (size_t i = 0; i < now.size(); ++i)
    if (static_cast<double>(count(i)) >= wanted)
      return std::strtoull(now[i].name.c_str(), nullptr, 10);
  return 0;
}

} // namespace

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> result;
  std::istringstream in{text};
  for (std::string line; std::getline(in, line);)
    result.push_back(line);
  return result;
}

void top_view::add(facts figures, facts workers, double seconds) {
  before_ = std::exchange(now_, std::move(figures));
  workers_ = std::move(workers);
  seconds_ = seconds;
}

double top_view::rate(std::string_view counter) const {
  auto since = number_in(now_, counter) - number_in(before_, counter);
  return before_.empty() ? 0 : std::max(since, 0.0) / seconds_; // A node may have gone.
}

double top_view::refused() const {
  double result = 0;
  for (auto& x : facts_below(now_, "parley_requests_refused_total"))
    result += std::get<double>(x.value);
  for (auto& x : facts_below(before_, "parley_requests_refused_total"))
    result -= std::get<double>(x.value);
  return before_.empty() ? 0 : std::max(result, 0.0) / seconds_;
}

uint64_t top_view::unfinished_us(std::string_view stage) const {
  auto gauge = stage == "sync"     ? "parley_journal_oldest_seconds"
               : stage == "answer" ? "parley_requests_oldest_seconds"
                                   : "";
  return static_cast<uint64_t>(number_in(now_, gauge) * 1e6);
}

std::vector<top_view::stage_times> top_view::stages() const {
  std::vector<stage_times> result;
  auto& earlier = facts_below(before_, stage_figure);
  for (auto& x : facts_below(now_, stage_figure)) {
    auto& last = facts_below(earlier, x.name);
    result.push_back(
      {x.name,
       std::max(number_in(facts_below(now_, stage_figure), x.name) - number_in(earlier, x.name),
                0.0)
         / seconds_,
       percentile(x.facts, last, 0.5), percentile(x.facts, last, 0.99), unfinished_us(x.name)});
  }
  return result;
}

std::vector<std::string> top_view::head(const admin::list_workers& asked, size_t width,
                                        size_t most_kinds) const {
  auto number = [this](std::string_view name) { return number_in(now_, name); };
  auto bytes = [&number](std::string_view name) {
    return in_bytes(static_cast<uint64_t>(number(name)));
  };
  auto batches = rate("parley_journal_batches_total");
  auto appends = rate("parley_journal_appends_total");
  std::string silent;
  for (auto& node : facts_below(now_, "silent-nodes"))
    silent += "  node " + in_words(node.value) + " is silent";
  std::vector<std::string> result{
    format("%s  %s clients  awake %s rooms, %s inboxes%s",
           number("parley_ready") == 1 ? "ready" : "NOT READY",
           with_commas(number("parley_connections")).c_str(),
           with_commas(number("parley_rooms_awake")).c_str(),
           with_commas(number("parley_inboxes_awake")).c_str(), silent.c_str()),
    format("stored %s/s  pushed %s/s  again %s/s",
           with_commas(rate("parley_messages_stored_total")).c_str(),
           with_commas(rate("parley_messages_pushed_total")).c_str(),
           with_commas(rate("parley_messages_pushed_again_total")).c_str()),
    format("requests %s/s  refused %s/s  logins %s/s  stuck %s",
           with_commas(rate("parley_requests_total")).c_str(), with_commas(refused()).c_str(),
           with_commas(rate("parley_logins_total")).c_str(),
           with_commas(number("parley_requests_stuck")).c_str()),
    format("journal %.0f/s of %.1f, %s waiting", batches, batches == 0 ? 0 : appends / batches,
           with_commas(number("parley_journal_waiting")).c_str()),
    format("cpu %.0f%%  memory %s  files %.0f of %.0f  disk %s free",
           100 * rate("process_cpu_seconds_total"), bytes("process_resident_memory_bytes").c_str(),
           number("process_open_fds"), number("process_max_fds"),
           bytes("parley_store_free_bytes").c_str())};
  auto summary = lines_of(summary_lines(workers_, asked, width, most_kinds));
  auto times = stage_table();
  result.insert(result.begin() + 1, summary.begin(), summary.end());
  result.insert(result.end(), times.begin(), times.end());
  return result;
}

/// It has a column for each stage, which leaves most of a small terminal to the actors.
std::vector<std::string> top_view::stage_table() const {
  std::vector<std::string> result{"STAGE     ", "per second", "p50       ", "p99       ",
                                  "unfinished"};
  for (auto& x : stages()) {
    auto line = result.begin();
    for (auto& cell : {std::string{x.name}, with_commas(x.per_second), in_ms(x.p50_us),
                       in_ms(x.p99_us), x.unfinished_us == 0 ? "-" : in_ms(x.unfinished_us)})
      *line++ += format(" %8s", cell.c_str());
  }
  return result;
}

facts top_view::actors(admin::list_workers asked, size_t most) const {
  auto result = facts_below(workers_, "actors");
  asked.limit = static_cast<uint32_t>(std::min<size_t>(asked.limit, most));
  admin::keep_first_rows(result, asked);
  return result;
}

bool top_view::has_kind(std::string_view name) const {
  return find_fact(facts_below(workers_, "kinds"), admin::released_name_of(name)) != nullptr;
}

nlohmann::json top_view::json() const {
  auto result = facts_json(workers_);
  auto& stages_now = result["stages"] = nlohmann::json::object();
  for (auto& x : stages())
    stages_now[std::string{x.name}] = {{"per_second", x.per_second},
                                       {"p50_us", x.p50_us},
                                       {"p99_us", x.p99_us},
                                       {"unfinished_us", x.unfinished_us}};
  result["stuck_requests"] = std::llround(number_in(now_, "parley_requests_stuck"));
  auto& rates = result["per_second"] = nlohmann::json::object();
  for (auto& x : now_)
    if (x.name.ends_with("_total") && x.facts.empty())
      rates[x.name] = rate(x.name);
  rates["parley_requests_refused_total"] = refused();
  return result;
}

int run_top(const options& how) {
  std::string key;
  if (auto read = read_admin_key(how, key); !read.ok())
    return fail(failed, read.text);
  top_source source{how, key};
  if (!how.json && ::isatty(STDOUT_FILENO) != 0 && ::isatty(STDIN_FILENO) != 0)
    return show_top(source, how, key);
  top_view view;
  for (size_t round = 0; how.rounds == 0 || round < how.rounds; ++round) {
    if (auto wrong = source.next(view); wrong.status != done)
      return fail(wrong.status, wrong.text);
    std::string text;
    auto asked = source.chosen();
    for (auto& line : view.head(asked, width()))
      text += line + "\n";
    text += "\n" + actors_table(view.actors(asked), asked, width()) + "\n";
    if (auto printed = how.json ? print(view.json()) : print(text); printed != done)
      return printed;
  }
  return done;
}

} // namespace parley::ctl
