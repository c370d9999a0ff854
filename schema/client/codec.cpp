#include "schema/codec.hpp"

#include "schema/client.mapping.hpp"
#include "schema/client/content.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <string>

// What the generator leaves to be written by hand for client.capnp, and the functions of codec.hpp.

namespace parley::wire {

// -- rules ------------------------------------------------------------------------------------

bool map_unknown_code(error& x) {
  if (x.code >= ec::ec_count)
    x.code = ec::internal;
  return true;
}

bool limit_only_new_links(change_links& x) {
  if (x.what != link_change::make)
    x.seconds = x.uses = 0;
  return true;
}

bool drop_quiet_resume(login&) {
  return true;
}

bool drop_quiet_resume(quiet_login& x) {
  x.resume.clear();
  return true;
}

namespace schema {

static_assert(static_cast<int>(ec::ec_count) == static_cast<int>(ErrorCode::NOT_FOUND) + 1,
              "error.hpp and client.capnp name the same errors");

// -- closing ----------------------------------------------------------------------------------

bool get_closing(ServerFrame::Reader in, closing& x) {
  auto why = in.getClosing();
  return mapping::get(why, x.why) && mapping::get(why.getElsewhere(), x.elsewhere);
}

void put_closing(ServerFrame::Builder out, const closing& x) {
  auto why = out.initClosing();
  mapping::put(why, x.why);
  mapping::put(why.initElsewhere(count_of(x.elsewhere)), x.elsewhere);
}

// -- content ----------------------------------------------------------------------------------

namespace {

/// Reads what is no plain text and no custom body.
bool get_extra(Content::Reader in, content& x, content_extra& extra) {
  switch (in.which()) {
    case Content::TEXT:
      extra.interrupted = in.getInterrupted();
      return mapping::get(in.getText(), x.body);
    case Content::CUSTOM:
      return mapping::get(in.getCustom(), x);
    case Content::FILE:
      return mapping::get(in.getFile(), extra.thing.emplace<file>());
    case Content::LOCATION:
      return mapping::get(in.getLocation(), extra.thing.emplace<location>());
    case Content::SEALED:
      return mapping::get(in.getSealed(), extra.thing.emplace<sealed>());
    case Content::COMPOSED:
      auto around = in.getComposed();
      auto inner = around.getContent();
      extra.nested = inner.isComposed();
      if (!extra.nested && !(get_extra(inner, x, extra) && mapping::get(around, extra)))
        return false;
      if (!extra.attachments.empty())
        x.body.remove_suffix(std::min<size_t>(around.getFallback(), x.body.size()));
      return true;
  }
  return false;
}

void put_plain(Content::Builder out, const content& x) {
  auto thing = x.extra ? &x.extra->thing : nullptr;
  if (auto what = std::get_if<file>(thing))
    return mapping::put(out.initFile(), *what);
  if (auto where = std::get_if<location>(thing))
    return mapping::put(out.initLocation(), *where);
  if (auto what = std::get_if<sealed>(thing))
    return mapping::put(out.initSealed(), *what);
  if (!x.is_text())
    return mapping::put(out.initCustom(), x);
  mapping::put(out.initText(count_of(x.body)), x.body);
  out.setInterrupted(x.is_interrupted());
}

} // namespace

bool get_fields(Content::Reader in, content& x) {
  if (in.isText() && !in.getInterrupted())
    return mapping::get(in.getText(), x.body);
  if (in.isCustom())
    return mapping::get(in.getCustom(), x);
  auto extra = std::make_shared<content_extra>();
  x.extra = extra;
  return get_extra(in, x, *extra);
}

void put_fields(Content::Builder out, const content& x) {
  if (!x.extra || !x.extra->is_composed())
    return put_plain(out, x);
  auto around = out.initComposed();
  if (x.has_attachments() && x.is_text()) {
    auto line = fallback_line(x.extra->attachments.size(), !x.body.empty());
    auto text = std::string{x.body} + line;
    put_plain(around.initContent(), {{}, text, x.extra});
    around.setFallback(count_of(line));
  } else {
    put_plain(around.initContent(), x);
  }
  mapping::put(around, *x.extra);
}

} // namespace schema

// -- frames -----------------------------------------------------------------------------------

namespace {

/// Reads only the version: the other fields may mean something else, as in a hello of parleyctl.
std::optional<client_frame> hello_of_another_version(schema::ClientFrame::Reader in) {
  if (!in.isHello() || in.getHello().getVersion() == protocol_version)
    return std::nullopt;
  return client_frame{in.getRequestId(), hello{in.getHello().getVersion(), {}, {}}};
}

} // namespace

std::optional<client_frame> decode_client(const frame& bytes) {
  auto result = mapping::decode<schema::ClientFrame, client_frame>(bytes.bytes());
  if (!result)
    result = with_root<schema::ClientFrame>(bytes.bytes(), hello_of_another_version);
  return result;
}

std::optional<server_frame> decode_server(std::string_view bytes) {
  return mapping::decode<schema::ServerFrame, server_frame>(bytes);
}

std::optional<server_frame> decode_server(const frame& bytes) {
  return decode_server(bytes.bytes());
}

frame encode(const client_frame& x) {
  return mapping::encode<schema::ClientFrame>(x);
}

frame encode(const server_frame& x) {
  return mapping::encode<schema::ServerFrame>(x);
}

std::optional<content> decode_content(const frame& bytes) {
  return mapping::decode<schema::Content, content>(bytes.bytes());
}

frame encode_content(const content& x) {
  return mapping::encode<schema::Content>(x);
}

uint32_t peek_aside(const frame& record) {
  auto read = [](auto root) {
    return std::optional{root.isMessage() ? root.getMessage().getAside() : 0};
  };
  return with_root<schema::ServerFrame>(record.bytes(), read).value_or(0);
}

std::optional<uint64_t> peek_send(const frame& bytes) {
  return with_root<schema::ClientFrame>(bytes.bytes(), [](auto root) {
    return root.isSend() ? std::optional<uint64_t>{root.getRequestId()} : std::nullopt;
  });
}

std::string_view refusal(uint64_t request, ec code) {
  struct form {
    std::string bytes;
    size_t number_at = 0;
  };
  thread_local std::array<form, static_cast<size_t>(ec::ec_count)> forms;
  auto& x = forms[static_cast<size_t>(code)];
  if (x.bytes.empty()) {
    auto some = encode(server_frame{UINT64_MAX, make_error(code)});
    x.bytes = encode(server_frame{0, make_error(code)}).bytes();
    auto differ = std::mismatch(x.bytes.begin(), x.bytes.end(), some.bytes().begin());
    x.number_at = static_cast<size_t>(differ.first - x.bytes.begin());
  }
  std::memcpy(x.bytes.data() + x.number_at, &request, sizeof request);
  return x.bytes;
}

error make_error(ec code, std::string_view text) {
  auto after = retry_after(code);
  return {code, text.empty() ? text_of(code) : text, after.has_value(), after.value_or(0)};
}

} // namespace parley::wire
