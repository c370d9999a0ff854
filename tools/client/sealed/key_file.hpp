#pragma once

#include "tools/client/sealed/key_store.hpp"

#include <filesystem>

namespace parley::sealing {

/// Keys in a file that only its owner reads (mode 0600). A save writes FILE.new, syncs it and
/// renames it, under a lock on FILE.lock. Nothing is created before the first change.
class key_file final : public key_store {
public:
  explicit key_file(std::filesystem::path file);

  status load(std::optional<bytes>& newer) override;
  status save(view state) override;
  status lock() override;
  void unlock() noexcept override;

private:
  class descriptor {
  public:
    descriptor() = default;
    descriptor(const std::filesystem::path& file, int flags);
    descriptor(descriptor&&) = delete;
    descriptor& operator=(descriptor&& other) noexcept;
    ~descriptor();

    int number = -1;
  };

  status failure(std::string_view verb) const;

  std::filesystem::path file_;
  descriptor known_; ///< Stays open, so that no newer file gets the same inode.
  descriptor lock_;
};

} // namespace parley::sealing
