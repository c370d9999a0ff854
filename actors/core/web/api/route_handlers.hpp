#pragma once

namespace parley::core {

class http_call;

// What routes do. Most ask one request with all that path, query and body say, and answer what
// that says.

void ask_request(http_call& x);
void annotate_message(http_call& x);

/// Creates a room, or finds the one that this Idempotency-Key has made.
void create_room(http_call& x);

void take_message_back(http_call& x);
void send_to_many(http_call& x);
void close_account(http_call& x);
void show_health(http_call& x);
void show_readiness(http_call& x);
void show_limits(http_call& x);
void show_chat(http_call& x);
void show_library(http_call& x);
void show_sealed_library(http_call& x);
void show_schema(http_call& x);
void show_way(http_call& x);

} // namespace parley::core
