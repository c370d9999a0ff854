#pragma once

#include "schema/json/fields.hpp"
#include "schema/json/json.hpp"

// Privacy, bans, links, invitations and reports in JSON, each in both directions. A part of the
// JSON codec; nobody else includes this.

namespace parley::wire {

// Requests.
client_body read_privacy_change(fields& in);
client_body read_expel(fields& in);
client_body read_links_change(fields& in);
client_body read_report(fields& in);

named_json safety_json(const set_privacy& x);
named_json safety_json(const ask_privacy& x);
named_json safety_json(const expel& x);
named_json safety_json(const enter& x);
named_json safety_json(const change_links& x);
named_json safety_json(const read_room_log& x);
named_json safety_json(const list_invitations& x);
named_json safety_json(const report& x);
named_json safety_json(const list_reports& x);

// Answers.
privacy read_privacy(fields& in);
invitation read_invitation(fields& in);
links read_links(fields& in);
reports read_reports(fields& in);

} // namespace parley::wire
