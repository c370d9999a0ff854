#include "schema/rows/record_parts.hpp"

namespace parley::record {

namespace {

void write_keys(capnp::List<schema::Account::Key>::Builder out, const std::vector<api_key>& xs) {
  for (capnp::uint i = 0; i < out.size(); ++i) {
    set_text(out[i].initName(count_of(xs[i].name)), xs[i].name);
    out[i].setTokenHash(as_data(xs[i].token_hash));
    out[i].setScopes(xs[i].scopes);
    out[i].setCreated(xs[i].created);
    out[i].setLastUsed(xs[i].last_used);
  }
}

std::vector<api_key> read_keys(capnp::List<schema::Account::Key>::Reader xs) {
  std::vector<api_key> result;
  for (auto x : xs)
    result.push_back({string(x.getName()), string(x.getTokenHash()), x.getScopes(), x.getCreated(),
                      x.getLastUsed()});
  return result;
}

} // namespace

frame encode(const account& x) {
  return build<schema::Account>([&x](schema::Account::Builder out) {
    set_text(out.initName(count_of(x.name)), x.name);
    out.setRole(static_cast<schema::Account::Role>(x.role));
    set_text(out.initPasswordHash(count_of(x.password_hash)), x.password_hash);
    auto devices = out.initDevices(static_cast<capnp::uint>(x.devices.size()));
    for (capnp::uint i = 0; i < devices.size(); ++i) {
      auto& device = x.devices[i];
      devices[i].setId(device.id.value);
      auto hash = devices[i].initTokenHash(count_of(device.token_hash));
      std::memcpy(hash.begin(), device.token_hash.data(), hash.size());
      devices[i].setLastUsed(device.last_used);
      devices[i].setSeeded(device.seeded);
      devices[i].setKind(static_cast<uint16_t>(device.kind));
      set_text(devices[i].initLabel(count_of(device.label)), device.label);
      devices[i].setCreated(device.created);
      devices[i].setSession(device.session);
      devices[i].setSessionStart(device.session_start);
      devices[i].setSessionOpen(device.session_open);
      devices[i].setTenure(static_cast<uint8_t>(device.tenure));
      if (!device.address.empty())
        set_text(devices[i].initAddress(count_of(device.address)), device.address);
    }
    out.setCreated(x.created);
    out.setVisibility(static_cast<wire::schema::Visibility>(x.visibility));
    out.setLastSeen(x.last_seen);
    if (auto& shown = x.profile; !shown.display_name.empty() || !shown.avatar.empty()) {
      auto profile = out.initProfile();
      set_text(profile.initDisplayName(count_of(shown.display_name)), shown.display_name);
      set_text(profile.initAvatar(count_of(shown.avatar)), shown.avatar);
    }
    out.setSessions(x.sessions);
    out.setLockedUntil(x.locked_until);
    if (!x.subject.empty())
      set_text(out.initSubject(count_of(x.subject)), x.subject);
    if (!x.keys.empty())
      write_keys(out.initKeys(count_of(x.keys)), x.keys);
    out.setClosed(x.closed);
    out.setWrite(static_cast<wire::schema::Audience>(x.privacy.write));
    out.setAdd(static_cast<wire::schema::Audience>(x.privacy.add));
    out.setMention(static_cast<wire::schema::Audience>(x.privacy.mention));
    out.setNoReceipts(!x.privacy.receipts);
    out.setRegistered(x.registered);
    out.setReachedOn(x.reached_on);
    if (!x.reached.empty())
      write_numbers(out.initReached(count_of(x.reached)), x.reached);
  });
}

template <>
std::optional<account> decode<account>(std::string_view bytes) {
  return with_root<schema::Account>(
    bytes, [](schema::Account::Reader in) -> std::optional<account> {
      account x{string(in.getName()),
                static_cast<role>(in.getRole()),
                string(in.getPasswordHash()),
                {},
                in.getCreated(),
                static_cast<wire::visibility>(in.getVisibility()),
                in.getLastSeen(),
                {string(in.getProfile().getDisplayName()), string(in.getProfile().getAvatar())},
                in.getSessions(),
                in.getLockedUntil(),
                string(in.getSubject()),
                read_keys(in.getKeys()),
                in.getClosed(),
                {static_cast<wire::audience>(in.getWrite()),
                 static_cast<wire::audience>(in.getAdd()),
                 static_cast<wire::audience>(in.getMention()), !in.getNoReceipts()},
                in.getRegistered(),
                in.getReachedOn(),
                read_numbers(in.getReached())};
      for (auto device : in.getDevices())
        x.devices.push_back({device_id{device.getId()}, string(device.getTokenHash()),
                             device.getLastUsed(), device.getSeeded(),
                             static_cast<wire::device_kind>(device.getKind()),
                             string(device.getLabel()), device.getCreated(), device.getSession(),
                             device.getSessionStart(), device.getSessionOpen(),
                             static_cast<tenure>(device.getTenure()), string(device.getAddress())});
      return x;
    });
}

} // namespace parley::record
