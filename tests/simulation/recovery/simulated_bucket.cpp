#include "tests/simulation/recovery/simulated_bucket.hpp"

#include <utility>

namespace parley::simulation {

using namespace std::chrono_literals;

class simulated_bucket::client final : public object_store {
public:
  client(simulated_bucket& bucket, process_ptr by) : bucket_(bucket), by_(std::move(by)) {
    // nop
  }

  status put(const std::string& name, std::string_view bytes) override {
    return bucket_.request(by_, true,
                           [&all = bucket_.objects, by = by_, name, copy = std::string{bytes}] {
                             all[name] = copy;
                             if (by)
                               by->on_put(name);
                           });
  }

  status get(const std::string& name, std::string& out) override {
    status found;
    auto done = bucket_.request(by_, false, [&] {
      if (auto at = bucket_.objects.find(name); at != bucket_.objects.end())
        out = at->second;
      else
        found = {ec::unknown_file, name + " is missing"};
    });
    return done.ok() ? found : done;
  }

  status list(const std::string& prefix, std::vector<std::string>& out) override {
    out.clear();
    return bucket_.request(by_, false, [&] {
      for (auto at = bucket_.objects.lower_bound(prefix);
           at != bucket_.objects.end() && at->first.starts_with(prefix); ++at)
        out.push_back(at->first);
    });
  }

  status remove(const std::string& name) override {
    return remove_all({&name, 1});
  }

  status remove_all(std::span<const std::string> names) override {
    return bucket_.request(
      by_, true, [&all = bucket_.objects, copy = std::vector(names.begin(), names.end())] {
        for (auto& name : copy)
          all.erase(name);
      });
  }

  std::launch launch_policy() const override {
    return std::launch::deferred;
  }

  std::string warning_of_versions() override {
    return {};
  }

private:
  simulated_bucket& bucket_;
  process_ptr by_;
};

std::shared_ptr<backup_target> simulated_bucket::open(const process_ptr& by,
                                                      const shared_keys& keys) {
  return std::make_shared<backup_target>(std::make_unique<checked_objects>(
    std::make_shared<client>(*this, by), std::string{name}, shared_keys{keys.get()}));
}

timekeeper simulated_bucket::clock_of(const process_ptr& x) {
  return {[this] { return now(); },
          [this, x](std::chrono::microseconds time) {
            time_.sleep(time);
            return x->is_running;
          }};
}

status simulated_bucket::request(const process_ptr& by, bool writes, std::function<void()> effect) {
  if (!by) {
    effect();
    return {};
  }
  auto up_to = [this](fibers::duration most) { return fibers::duration{dice_() % most.count()}; };
  auto is_unlucky = [this] { return state == health::flaky && dice_() % 64 == 0; };
  auto delay = [&] { return up_to(is_unlucky() ? fibers::duration{8s} : 4ms); };
  status ended{ec::stopping, "the process has ended"};
  status timeout{ec::retry, "the store gives no answer"};
  if (!by->is_running)
    return ended;
  if (by->is_cut_off || state == health::down) {
    time_.sleep(5s);
    return timeout;
  }
  if (is_unlucky()) {
    if (writes && dice_() % 2 == 0)
      time_.after(up_to(late_write_within), std::move(effect));
    time_.sleep(up_to(2s));
    return timeout;
  }
  time_.sleep(delay());
  effect();
  time_.sleep(delay());
  return by->is_running ? status{} : ended;
}

} // namespace parley::simulation
