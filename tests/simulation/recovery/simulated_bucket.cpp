#include "tests/simulation/recovery/simulated_bucket.hpp"

#include "persistence/objects/retrier.hpp"

#include <utility>

namespace parley::simulation {

using namespace std::chrono_literals;

class simulated_bucket::client final : public object_store {
public:
  client(simulated_bucket& bucket, process_ptr by, retry_options retries)
      : bucket_(bucket), by_(std::move(by)),
        retrier_(std::move(retries),
                 {[&bucket] { return bucket.time_.now().count(); }, bucket.clock_of(by_).pause},
                 [&bucket] { return bucket.dice_(); }) {
    // nop
  }

  status put(const std::string& name, std::string_view bytes) override {
    return write(name, bytes, false);
  }

  status put_marker(const std::string& name, std::string_view bytes) override {
    return write(name, bytes, true);
  }

  status get(const std::string& name, std::string& out) override {
    status found;
    auto done = request(false, [&] {
      if (auto at = bucket_.objects.find(name); at != bucket_.objects.end())
        out = at->second;
      else
        found = {ec::unknown_file, name + " is missing"};
    });
    return done.ok() ? found : done;
  }

  status list(const std::string& prefix, std::vector<std::string>& out) override {
    out.clear();
    return request(false, [&] {
      for (auto at = bucket_.objects.lower_bound(prefix);
           at != bucket_.objects.end() && at->first.starts_with(prefix); ++at)
        out.push_back(at->first);
    });
  }

  status remove(const std::string& name) override {
    return remove_all({&name, 1});
  }

  status remove_all(std::span<const std::string> names) override {
    return request(true, [&all = bucket_.objects, copy = std::vector(names.begin(), names.end())] {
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
  status write(const std::string& name, std::string_view bytes, bool is_marker) {
    auto effect = [&all = bucket_.objects, by = by_, name, copy = std::string{bytes}] {
      all[name] = copy;
      if (by)
        by->on_put(name);
    };
    return request(true, effect, name, is_marker);
  }

  /// A timeout stands for a request whose retries have failed, too.
  status request(bool writes, const std::function<void()>& effect, const std::string& written = {},
                 bool is_marker = false) {
    if (!by_)
      return bucket_.request(by_, writes, effect);
    status answer;
    auto done = retrier_.run([&]() -> attempt_result {
      if (!by_->is_running || by_->is_cut_off || !bucket_.throttles(written))
        answer = bucket_.request(by_, writes, effect);
      else if (!is_marker || !bucket_.objects.contains(written) || bucket_.throttles({}))
        return {{ec::retry, "503 SlowDown"}, true};
      return {};
    });
    return done.ok() ? answer : done;
  }

  simulated_bucket& bucket_;
  process_ptr by_;
  retrier retrier_;
};

std::shared_ptr<backup_target>
simulated_bucket::open(const process_ptr& by, const shared_keys& keys, retry_options retries) {
  return std::make_shared<backup_target>(
    std::make_unique<checked_objects>(std::make_shared<client>(*this, by, std::move(retries)),
                                      std::string{name}, shared_keys{keys.get()}));
}

timekeeper simulated_bucket::clock_of(const process_ptr& x) {
  return {[this] { return now(); },
          [this, x](std::chrono::microseconds time) {
            time_.sleep(time);
            return x->is_running;
          }};
}

bool simulated_bucket::throttles(const std::string& written) {
  if (state != health::throttling)
    return false;
  auto now = time_.now();
  if (now >= slow_until_ && dice_() % 256 == 0)
    slow_until_ = now + fibers::duration{dice_() % fibers::duration{6s}.count()};
  auto result = now < slow_until_ || (!written.empty() && now < writable_at_[written]);
  if (!result && !written.empty())
    writable_at_[written] = now + 1s;
  throttled += result ? 1 : 0;
  return result;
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
