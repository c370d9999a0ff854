#pragma once

#include <string>
#include <string_view>

// Describes the API, from the table of routes, the table of requests and the schemas.

namespace parley::core {

class http_call;
struct request_row;

/// Answers with an OpenAPI 3.1 document.
void show_openapi(http_call& x);

/// Answers with a table of the routes for people.
void show_docs(http_call& x);

/// Returns the row of the request that JSON calls `member`; null if there is none.
const request_row* request_named(std::string_view member);

/// Returns the scopes that an API key needs for a request. Without any, it has to act for a user.
std::string scopes_of(std::string_view member);

} // namespace parley::core
