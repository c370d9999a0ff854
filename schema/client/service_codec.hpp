#pragma once

#include "schema/client.capnp.h"
#include "schema/wire.hpp"

#include <optional>

// What service accounts ask for, between client.capnp and plain values. A part of the codec;
// nobody else includes this.

namespace parley::wire {

/// Nothing if the content is of a kind that this side does not know.
std::optional<broadcast> read_broadcast(schema::ClientFrame::Broadcast::Reader x);
void write_broadcast(schema::ClientFrame::Broadcast::Builder out, const broadcast& x);

confirm_notices read_confirmation(schema::ClientFrame::ConfirmNotices::Reader x);
void write_confirmation(schema::ClientFrame::ConfirmNotices::Builder out, const confirm_notices& x);

accounts_page read_accounts_page(schema::ServerFrame::AccountsPage::Reader x);
void write_accounts_page(schema::ServerFrame::AccountsPage::Builder out, const accounts_page& x);

rooms_page read_rooms_page(schema::ServerFrame::RoomsPage::Reader x);
void write_rooms_page(schema::ServerFrame::RoomsPage::Builder out, const rooms_page& x);

notices_page read_notices_page(schema::ServerFrame::NoticesPage::Reader x);
void write_notices_page(schema::ServerFrame::NoticesPage::Builder out, const notices_page& x);

} // namespace parley::wire
