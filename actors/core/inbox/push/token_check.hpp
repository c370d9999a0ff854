#pragma once

#include "actors/core/base/complaint.hpp"
#include "schema/push_app.hpp"
#include "schema/record.hpp"

namespace parley::core {

/// Returns why the request has no token for this app.
complaint check_token(const wire::set_push& x, const push_app& app);

/// Returns the token of a request that has passed, without its time.
/// It has the options of `before` that the request omits.
record::push_token token_of(const wire::set_push& x, const push_app& app,
                            const record::push_token& before);

/// Returns true if the provider of the app takes tokens of this kind.
bool fits(record::token_kind kind, const push_app& app);

/// Returns the id by which the owner of a token is found.
token_id id_of(const record::push_token& x);

} // namespace parley::core
