#pragma once

#include "schema/client.capnp.h"
#include "schema/wire.hpp"

// The members and settings of rooms and their changes, between client.capnp and plain values. A
// part of the codec; nobody else includes this.

namespace parley::wire {

client_body read_change(schema::ClientFrame::ChangeRoom::Reader x);
void write_change(schema::ClientFrame::ChangeRoom::Builder out, const change_room& x);

client_body read_change(schema::ClientFrame::ChangeMembers::Reader x);
void write_change(schema::ClientFrame::ChangeMembers::Builder out, const change_members& x);

members_page read_members_page(schema::ServerFrame::MembersPage::Reader x);
void write_members_page(schema::ServerFrame::MembersPage::Builder out, const members_page& x);

} // namespace parley::wire
