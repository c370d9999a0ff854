#pragma once

#include <array>
#include <cstdint>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace parley {

/// The troubles with which a node goes on, but should lead no group. Each is a sentence for the
/// operator. Any thread may use it.
class trouble_board {
public:
  enum class cause : uint8_t {
    disk,           ///< The disk is full, fails, or is very slow.
    clock,          ///< The clock differs from the majority's.
    bucket,         ///< The bucket has another key or owner. The node takes no uploads.
    vital_settings, ///< Options for files or logins differ. The node takes no uploads.
    other_settings, ///< Other options differ. The node leads all the same.
    key_files,      ///< A key file is not applied as it stands. The node leads all the same.
  };

  /// An empty text ends the trouble. Returns true if the text is another one than before.
  bool set(cause of, std::string text) {
    std::lock_guard lock{mutex_};
    auto& known = texts_[static_cast<size_t>(of)];
    return std::exchange(known, std::move(text)) != known;
  }

  std::string get(cause of) const {
    std::lock_guard lock{mutex_};
    return texts_[static_cast<size_t>(of)];
  }

  std::vector<std::string> all() const {
    std::lock_guard lock{mutex_};
    std::vector<std::string> result{texts_.begin(), texts_.end()};
    std::erase(result, "");
    return result;
  }

  bool refuses_uploads() const {
    return !get(cause::bucket).empty() || !get(cause::vital_settings).empty();
  }

  /// Returns an empty text if the node is fit to lead.
  std::string why_unfit() const {
    for (auto of : {cause::disk, cause::clock, cause::bucket, cause::vital_settings})
      if (auto text = get(of); !text.empty())
        return text;
    return {};
  }

private:
  mutable std::mutex mutex_;
  std::array<std::string, 6> texts_;
};

} // namespace parley
