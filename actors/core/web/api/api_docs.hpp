#pragma once

namespace parley::core {

class http_call;

// What all routes are, made from their table.

/// As an OpenAPI 3.1 document.
void show_openapi(http_call& x);

/// As a page for people.
void show_docs(http_call& x);

} // namespace parley::core
