#pragma once

#include "schema/frame.hpp"
#include "schema/ids.hpp"
#include "schema/json/tape.hpp"

#include <nlohmann/json.hpp>

#include <cstdint>
#include <stdexcept>
#include <string_view>

// Requests of clients in JSON. What a field is called, and what it holds, is the same in requests
// and in answers (json.hpp).

namespace parley::wire {

/// What is wrong with a request, in words for who wrote it.
class bad_json : public std::runtime_error {
public:
  using std::runtime_error::runtime_error;
};

/// Parses what a stranger wrote. Half of a surrogate pair is read as U+FFFD. Throws bad_json with
/// the cause if the text is no JSON, or is nested too deeply.
nlohmann::json parse_json(std::string_view text);

/// The same for one request or an array of them, whose refusals need their ids. What is nested too
/// deeply is emptied instead of refused, so call check_nesting for each request.
nlohmann::json parse_requests(std::string_view text);

/// Throws bad_json if the request is nested deeper than limits::json_nesting.
void check_nesting(const json_token& request);

/// What a request in JSON leaves to who takes it.
struct json_asker {
  user_id self{};       ///< Who asks: "@bob" is their chat with bob.
  uint64_t counter = 0; ///< For a request that should have one, and names none.
};

/// The frame of a request. `member` is that of client.capnp, in snake_case. Throws bad_json; a
/// member that is not known is one, too.
frame read_request(uint64_t number, std::string_view member, const nlohmann::json& fields,
                   const json_asker& by);
frame read_request(uint64_t number, std::string_view member, const json_token& fields,
                   const json_asker& by);

} // namespace parley::wire
