#pragma once

#include "schema/client/message_codec.hpp"

// Growing messages, between client.capnp and plain values. A part of the codec; nobody else
// includes this.

namespace parley::wire {

/// `unknown` if its content is of a kind that this side does not know.
client_body read_grow(schema::ClientFrame::Grow::Reader x);
void write_grow(schema::ClientFrame::Grow::Builder out, const grow& x);

read_growing read_growing_request(schema::ClientFrame::GrowingRequest::Reader x);
void write_growing_request(schema::ClientFrame::GrowingRequest::Builder out, const read_growing& x);

piece read_piece(schema::ServerFrame::Piece::Reader x);
void write_piece(schema::ServerFrame::Piece::Builder out, const piece& x);

} // namespace parley::wire
