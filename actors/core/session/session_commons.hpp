#pragma once

#include "actors/core/session/admission_control.hpp"
#include "actors/core/session/logged_reads.hpp"
#include "actors/core/session/name_misses.hpp"
#include "actors/core/session/reserved_names.hpp"
#include "actors/core/session/trusted_logins.hpp"
#include "actors/core/session/unanswered_requests.hpp"
#include "actors/core/session/user_rates.hpp"
#include "actors/core/telemetry/meters.hpp"
#include "schema/error.hpp"
#include "schema/incarnation.hpp"
#include "schema/record.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace parley::core {

/// What all client connections of a node have in common: what they ask for together, and what they
/// are told of the node. Safe to share.
struct session_commons {
  /// Requests that were accepted and have no answer yet, and their bytes; and those of pieces of
  /// files among them.
  unanswered_requests requests_unanswered;
  std::atomic<int64_t> credit_used{0};
  std::atomic<int64_t> pieces_used{0};

  /// The lowest format of rows that any node of the cluster has marked its own with: what needs a
  /// later one is neither written nor taken.
  std::atomic<uint16_t> agreed_format{record::format_released};

  /// The newest that all nodes may come to soon: what needs a later one has to wait for a node to
  /// be upgraded or to come back, not for a moment.
  std::atomic<uint16_t> possible_format{record::format_version};

  /// Why a client or an operator cannot have what needs this format; none if they can.
  ec refusal_for(uint16_t format) const noexcept {
    if (format <= agreed_format)
      return ec::none;
    return format <= possible_format ? ec::retry : ec::unsupported;
  }

  /// Names this node, or its cluster, to clients, whatever its addresses; none while a node that
  /// joins a cluster has not heard it.
  std::atomic<std::shared_ptr<const std::string>> deployment;

  /// Null until a node that joins, or a founder of a restored cluster, has it from the map. Until
  /// then the node serves no client and runs no shard. Both secrets are filled in.
  std::atomic<std::shared_ptr<const parley::incarnation>> incarnation{
    std::make_shared<const parley::incarnation>()};

  /// SHA-256 of the certificate that clients are shown; none: they speak plain text.
  std::atomic<std::shared_ptr<const std::string>> certificate;

  /// See app_ids.hpp. There is none until a session has needed it.
  std::atomic<std::shared_ptr<const std::string>> id_secret;

  /// Returns the subject of a JSON Web Token, without checking the token. Null: none are taken.
  std::function<std::string(std::string_view)> subject_of_jwt;

  /// The same for the claim that names the tenant. Null: tokens name none.
  std::function<std::string(std::string_view)> tenant_of_jwt;

  /// Returns true unless a client with this address is a direct caller on loopback, at a node that
  /// is not set up for others. Null: there are no other clients.
  std::function<bool(std::string_view)> is_remote;

  /// As in the newest settings that this node knows.
  std::atomic<std::shared_ptr<const issuer_ends>> issuers;

  /// The version of the room types and profiles of rights that this node knows.
  std::atomic<uint64_t> rights_version{0};

  /// The app's settings turn search on, whatever the option `search` says.
  std::atomic<bool> app_has_search{false};

  bool has_search() const noexcept {
    return search || app_has_search.load(std::memory_order_relaxed);
  }

  admission_control admission;

  core::trusted_logins trusted_logins;
  core::name_misses name_misses;
  core::logged_reads logged_reads;

  /// What operators see.
  parley::meters meters;

  // What the operator wants.
  bool search = false;          ///< Messages can be searched.
  bool search_prefixes = false; ///< Also by the beginnings of their words.
  bool notices = false;         ///< There is a feed of members who were away.
  bool sealing = false;         ///< Users may seal conversations.
  bool registrations = true;    ///< Else accounts come with their first JSON Web Token.
  bool jwt_ids = false;         ///< The subjects of these are an app's ids, and no names.
  bool keep_addresses = true;   ///< From which devices logged in.
  core::reserved_names reserved_names;
  core::user_rates user_rates; ///< How much each user may ask for.
};

} // namespace parley::core
