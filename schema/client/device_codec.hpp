#pragma once

#include "schema/client.capnp.h"
#include "schema/wire.hpp"

// Logins and devices between client.capnp and plain values. A part of the codec; nobody else
// includes this.

namespace parley::wire {

/// All but where to resume.
login read_login(schema::ClientFrame::Login::Reader x);
void write_login(schema::ClientFrame::Login::Builder out, const login& x);

device read_device(schema::ServerFrame::Device::Reader x);
void write_device(schema::ServerFrame::Device::Builder out, const device& x);

devices read_devices(schema::ServerFrame::Devices::Reader x);
void write_devices(schema::ServerFrame::Devices::Builder out, const devices& x);

} // namespace parley::wire
