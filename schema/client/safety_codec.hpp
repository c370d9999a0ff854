#pragma once

#include "schema/client.capnp.h"
#include "schema/wire.hpp"

// Privacy, bans, links, invitations and reports, between client.capnp and plain values. A part of
// the codec; nobody else includes this.

namespace parley::wire {

client_body read_safety(schema::ClientFrame::SetPrivacy::Reader x);
client_body read_safety(schema::ClientFrame::Expel::Reader x);
client_body read_safety(schema::ClientFrame::LinksRequest::Reader x);
client_body read_safety(schema::ClientFrame::Report::Reader x);

void write_safety(schema::ClientFrame::SetPrivacy::Builder out, const set_privacy& x);
void write_safety(schema::ClientFrame::Expel::Builder out, const expel& x);
void write_safety(schema::ClientFrame::LinksRequest::Builder out, const change_links& x);
void write_safety(schema::ClientFrame::Report::Builder out, const report& x);

privacy read_safety(schema::ServerFrame::Privacy::Reader x);
invitation read_safety(schema::ServerFrame::Invitation::Reader x);
invitations_page read_safety(schema::ServerFrame::InvitationsPage::Reader x);
links read_safety(schema::ServerFrame::Links::Reader x);
room_log_page read_safety(schema::ServerFrame::RoomLogPage::Reader x);
reports read_safety(schema::ServerFrame::Reports::Reader x);

void write_safety(schema::ServerFrame::Privacy::Builder out, const privacy& x);
void write_safety(schema::ServerFrame::Invitation::Builder out, const invitation& x);
void write_safety(schema::ServerFrame::InvitationsPage::Builder out, const invitations_page& x);
void write_safety(schema::ServerFrame::Links::Builder out, const links& x);
void write_safety(schema::ServerFrame::RoomLogPage::Builder out, const room_log_page& x);
void write_safety(schema::ServerFrame::Reports::Builder out, const reports& x);

} // namespace parley::wire
