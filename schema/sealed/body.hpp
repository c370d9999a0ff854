#pragma once

#include "schema/sealed/credential.hpp"

// The body of a sealed message. DO NOT CHANGE: a test has golden bytes.
//
//   secret    = ExpandWithLabel(epoch key, "parley message", salt, 32)
//   check     = DeriveSecret(secret, "check")
//   said      = credential + public device key + target + framed Content + zeros
//   signature = SignWithLabel(device key, "parley message", conversation id + check + said)
//   body      = salt + check + AEAD(DeriveSecret(secret, "key"), zero nonce, signature + said)
//
// The salt is random, so a device whose state was restored or copied repeats no nonce. The check
// ties a body to one secret, so a reporter cannot make it open as something else. Zeros pad the
// plaintext to a multiple of 256 bytes.

namespace parley::sealing {

/// A device, as it signs.
struct author {
  signer key;
  bytes credential;
};

/// What a signature binds a content to.
struct placement {
  conversation_id conversation;
  seq_t target = 0; ///< The message that an edit changes; else 0.
};

struct opened_body {
  owner sender;
  seq_t target = 0;
  bytes content; ///< One framed Content, without padding.
};

/// Only tests choose the salt.
bytes seal_body(view epoch_key, const author& by, placement where, view content,
                view salt = random_bytes());

/// The size of the body that holds so many bytes of content.
size_t body_size(size_t content_size) noexcept;

/// Opens this body and no other one.
bytes secret_of(view epoch_key, view body);

/// Verifies the check and both signatures. The caller compares sender and target with the record.
opened_body open_body(view secret, conversation_id conversation, view body);

/// Names a body: two with the same check are one message. Empty if the body is too short.
view check_of(view body) noexcept;

// -- for reports; these do not throw ------------------------------------------------

/// Whether the body's check is that of `secret`.
bool is_secret_of(view secret, view body);

/// The framed Content of a reported message, without padding. Nothing if the secret is wrong or
/// the body does not open. Signatures are not verified: the stored record names the sender.
std::optional<std::string> disclose(view secret, view body);

} // namespace parley::sealing
