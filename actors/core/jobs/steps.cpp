#include "actors/core/jobs/steps.hpp"

#include "schema/limits/requests.hpp"

#include <algorithm>

namespace parley::core {

key_range rest_of(key_range all, std::string_view after) {
  if (!after.empty())
    all.from = std::clamp(key::from(after).byte(0), all.from, all.to);
  return all;
}

job_step once(std::string_view name, std::function<void(job_host&)> work) {
  return {name, [work = std::move(work)](step_input in) {
            work(in.host);
            return progress::next_step();
          }};
}

job_step for_each_page(std::string_view name, const key_range& range, page_handler handle) {
  return for_each_page(name, std::vector{range}, std::move(handle));
}

/// The ranges are handled in order, so one key is enough as the cursor. All but the first are only
/// probed, and a run ends with the first one that may have more rows.
job_step for_each_page(std::string_view name, std::vector<key_range> ranges, page_handler handle) {
  constexpr size_t probed_rows = 8;
  std::ranges::sort(ranges, {}, &key_range::from);
  auto reads = [ranges = std::move(ranges)](const record::job& at) {
    std::vector<query> result;
    for (auto& range : ranges)
      if (auto rest = rest_of(range, at.after); rest.from < rest.to)
        result.push_back(result.empty() ? query{rest, limits::page_rows, limits::page_bytes}
                                        : query{rest, probed_rows});
    return result;
  };
  auto run = [handle = std::move(handle)](step_input in) {
    for (auto& page : in.found) {
      if (page.empty())
        continue;
      handle(in.host, page);
      in.cursor.after = page.back().key.bytes();
      in.cursor.done += page.size();
      if (&page == &in.found.front() || page.size() == probed_rows)
        return progress::again();
    }
    return progress::next_step();
  };
  return {name, std::move(run), std::move(reads)};
}

job_step for_each_message(std::string_view name, conversation_id id, seq_t first, seq_t last,
                          page_handler handle) {
  auto reads = [id, first, last](const record::job& at) {
    auto from = std::max(at.seq, first);
    return from > last ? std::vector<query>{}
                       : std::vector<query>{
                           {keys::messages(id, from, last), limits::page_rows, limits::page_bytes}};
  };
  auto run = [handle = std::move(handle)](step_input in) {
    if (in.found.empty() || in.found[0].empty())
      return progress::next_step();
    auto& page = in.found[0];
    handle(in.host, page);
    in.cursor.seq = keys::seq_at_end(page.back().key.bytes()) + 1;
    in.cursor.done += page.size();
    return progress::again();
  };
  return {name, std::move(run), reads};
}

job_step erase_rows(std::string_view name, std::vector<key_range> ranges) {
  return for_each_page(name, std::move(ranges), [](job_host& host, const std::vector<row>& page) {
    for (auto& x : page)
      host.changes().erase(x.key);
  });
}

job_step after_outbox(job_step step) {
  step.follows_outbox = true;
  return step;
}

job_step await_outbox(std::string_view name) {
  return after_outbox(once(name, [](job_host&) {}));
}

} // namespace parley::core
