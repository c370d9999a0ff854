#include "schema/client/device_codec.hpp"

#include "schema/client/message_codec.hpp"

namespace parley::wire {

login read_login(schema::ClientFrame::Login::Reader x) {
  login result;
  result.name = view(x.getName());
  if (x.isToken())
    result.token = view(x.getToken());
  else if (x.isJwt())
    result.jwt = view(x.getJwt());
  else if (x.isPassword())
    result.password = view(x.getPassword());
  result.kind = static_cast<device_kind>(x.getKind());
  result.label = view(x.getLabel());
  result.device = view(x.getDevice());
  result.temporary = x.getTemporary();
  return result;
}

void write_login(schema::ClientFrame::Login::Builder out, const login& x) {
  set_text(out.initName(count_of(x.name)), x.name);
  if (!x.jwt.empty())
    set_text(out.initJwt(count_of(x.jwt)), x.jwt);
  else if (x.token.empty())
    set_text(out.initPassword(count_of(x.password)), x.password);
  else
    out.setToken(as_data(x.token));
  out.setKind(static_cast<schema::DeviceKind>(x.kind));
  if (!x.label.empty())
    set_text(out.initLabel(count_of(x.label)), x.label);
  if (!x.device.empty())
    set_text(out.initDevice(count_of(x.device)), x.device);
  out.setTemporary(x.temporary);
}

device read_device(schema::ServerFrame::Device::Reader x) {
  return {device_id{x.getId()}, static_cast<device_kind>(x.getKind()),
          view(x.getLabel()),   x.getCreated(),
          x.getLastUsed(),      x.getExpires(),
          x.getOnline(),        x.getCurrent(),
          view(x.getAddress())};
}

void write_device(schema::ServerFrame::Device::Builder out, const device& x) {
  out.setId(x.id.value);
  out.setKind(static_cast<schema::DeviceKind>(x.kind));
  set_text(out.initLabel(count_of(x.label)), x.label);
  out.setCreated(x.created);
  out.setLastUsed(x.last_used);
  out.setExpires(x.expires);
  out.setOnline(x.online);
  out.setCurrent(x.current);
  if (!x.address.empty())
    set_text(out.initAddress(count_of(x.address)), x.address);
}

devices read_devices(schema::ServerFrame::Devices::Reader x) {
  devices result;
  for (auto y : x.getDevices())
    result.all.push_back(read_device(y));
  return result;
}

void write_devices(schema::ServerFrame::Devices::Builder out, const devices& x) {
  auto list = out.initDevices(count_of(x.all));
  for (capnp::uint i = 0; i < list.size(); ++i)
    write_device(list[i], x.all[i]);
}

} // namespace parley::wire
