#include "tools/client/engine.hpp"

#include "schema/identity.hpp"

#include <utility>

// Which token goes to which node, where a token_source knows that.

namespace parley::client {

void engine::choose_token() {
  offers_.clear();
  if (options_.tokens && !by_password_)
    offers_ = options_.tokens->tokens_for(here_);
  offer_token();
}

/// The next one that may go to this node; if there is none, the password.
void engine::offer_token() {
  if (offers_.empty()) {
    token_.clear();
    if (options_.password.empty() && options_.jwt.empty())
      return refuse(wire::make_error(ec::wrong_credentials));
    return log_in();
  }
  auto next = std::move(offers_.front());
  offers_.erase(offers_.begin());
  if (!next.trusted)
    return have_proved(std::move(next.token));
  token_ = std::move(next.token);
  log_in();
}

/// A node says to belong to a deployment that has a token of ours; anybody can say so.
void engine::have_proved(std::string token) {
  auto hash = hash_token(token);
  auto challenge = make_token();
  auto expected = proof_of(hash, bound_challenge(challenge, link_->peer_digest()));
  ask_now(wire::prove{options_.name, token_name(hash), challenge},
          [this, token = std::move(token), expected](const wire::server_body& body) {
            auto proof = std::get_if<wire::proof>(&body);
            if (proof == nullptr || !same_secret(proof->bytes, expected))
              return offer_token();
            token_ = token;
            log_in();
          });
}

void engine::token_accepted() {
  by_password_ = false;
  if (options_.tokens && !token_.empty())
    options_.tokens->accepted(here_, token_);
}

void engine::token_refused(ec why) {
  auto no_good = why == ec::wrong_credentials || why == ec::token_expired || why == ec::revoked;
  if (options_.tokens && no_good && !token_.empty())
    options_.tokens->refused(here_, token_);
}

/// A token may have ended with what granted it, and a restored node knows neither short tokens nor
/// devices from after its backup. Returns whether another login has begun, with the password or the
/// JSON Web Token.
bool engine::replace_lost_token() {
  if (!doubts_token_ || token_.empty() || (options_.password.empty() && options_.jwt.empty()))
    return false;
  token_refused(ec::wrong_credentials);
  token_.clear();
  log_in();
  return true;
}

/// Of a deployment whose token may go to this node, it may go there as well.
void engine::nodes_named(const std::vector<address>& others) {
  here_.others.insert(here_.others.end(), others.begin(), others.end());
  if (!options_.tokens)
    return;
  options_.tokens->named(here_);
  if (online())
    token_accepted(); // So that it is kept.
}

} // namespace parley::client
