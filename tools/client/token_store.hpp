#pragma once

#include "tools/client/token_source.hpp"

#include <filesystem>

namespace parley::client {

/// The tokens of one device of one user, by deployment, in files that only their owner reads:
///
///   USER@DEPLOYMENT.DEVICE.token     the token in hexadecimal; then, a line each,
///                                    "deployment ID" and "node HOST:PORT"
///   USER@DEPLOYMENT.DEVICE.keys      its keys for sealed conversations, once it has any
///
/// A token is trusted to an address that it came from, that stands in one list of nodes with
/// such an address, or that the deployment named. Whose file names no nodes has them in its
/// own name (USER@HOST:PORT,HOST:PORT.DEVICE.token), as releases before wrote it.
class token_store final : public token_source {
public:
  struct owner {
    std::filesystem::path folder;
    std::string user;
    std::string device;
    std::vector<address> nodes; ///< The list that this program was given.
    std::string reads_as{};     ///< Another device, whose keys it reads with if it has none.
  };

  explicit token_store(owner who);

  std::vector<offer> tokens_for(const node_identity& node) override;
  void named(const node_identity& node) override;
  void accepted(const node_identity& node, std::string_view token) override;
  void refused(const node_identity& node, std::string_view token) override;
  std::filesystem::path key_file(const node_identity& node) const override;

  /// Whether there is any token for this device.
  bool empty() const noexcept {
    return kept_.empty();
  }

  /// The file that could not be written last; empty if there is none.
  const std::filesystem::path& unwritten() const noexcept {
    return unwritten_;
  }

private:
  struct entry {
    std::filesystem::path file;
    std::string token;
    std::string deployment;
    std::vector<address> nodes;
    bool changed = false; ///< Since it was written.
  };

  void read(const std::filesystem::path& file, std::string_view place);
  void write(entry& x);
  bool is_trusted(const entry& x, const address& at) const;

  owner who_;
  std::vector<entry> kept_;
  std::filesystem::path unwritten_;
};

} // namespace parley::client
