#include "actors/core/web/file_calls.hpp"

#include "actors/core/web/byte_range.hpp"
#include "actors/core/web/file_links.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/avatar.hpp"
#include "schema/identity.hpp"
#include "schema/limits.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <memory>
#include <optional>

namespace parley::core {

namespace {

/// Whether the same request may succeed in a moment.
bool is_busy(const wire::server_body& x) {
  auto refused = std::get_if<wire::error>(&x);
  return refused != nullptr && (refused->code == ec::no_credit || refused->code == ec::overloaded);
}

// -- uploads ----------------------------------------------------------------------------------

/// The bytes come before their hash can be known: so the upload has a name of its own until then.
struct upload {
  std::string name = make_token();
  uint64_t size = 0;
  uint64_t sent = 0;
  sha256 hash;
  std::string part;
  std::string found;
};

void put_next(http_call& x, const std::shared_ptr<upload>& all);

void put_part(http_call& x, const std::shared_ptr<upload>& all) {
  wire::put_file piece{all->name, all->size, all->sent, all->part, true, all->found};
  if (all->size == 0)
    piece = {all->found, 0, 0};
  x.try_to(piece, [&x, all](const wire::server_body& said) {
    if (is_busy(said))
      return x.later([&x, all] { put_part(x, all); });
    auto state = std::get_if<wire::file_state>(&said);
    if (state == nullptr)
      return x.reply(said);
    if (state->stored)
      return x.reply(201, {{"sha256", to_hex(all->found)}, {"size", all->size}});
    all->sent += all->part.size();
    put_next(x, all);
  });
}

void put_next(http_call& x, const std::shared_ptr<upload>& all) {
  x.next_part([&x, all](std::string part) {
    all->hash.feed(part);
    all->part = std::move(part);
    if (all->sent + all->part.size() == all->size)
      all->found = all->hash.finish();
    put_part(x, all);
  });
}

/// Of a file whose hash is known: it may come in several requests, and go on after a broken one.
struct known_upload {
  std::string hash;
  uint64_t size = 0;
  uint64_t next = 0;
  uint64_t end = 0; ///< Of what this request brings.
  std::string part;
};

void put_known_part(http_call& x, const std::shared_ptr<known_upload>& all) {
  x.try_to(wire::put_file{all->hash, all->size, all->next, all->part},
           [&x, all](const wire::server_body& said) {
             if (is_busy(said))
               return x.later([&x, all] { put_known_part(x, all); });
             auto state = std::get_if<wire::file_state>(&said);
             all->next += all->part.size();
             if (state == nullptr || state->stored || all->next == all->end)
               return x.reply(said);
             x.next_part([&x, all](std::string part) {
               all->part = std::move(part);
               put_known_part(x, all);
             });
           });
}

// -- downloads --------------------------------------------------------------------------------

/// What a browser may show. Everything else is a download, whatever its sender called it: a script
/// or a page of a stranger would be one of this host.
constexpr std::array<std::string_view, 14> shown_types{
  "image/png",  "image/jpeg", "image/gif", "image/webp", "image/avif", "video/mp4",   "video/webm",
  "audio/mpeg", "audio/ogg",  "audio/wav", "audio/webm", "video/ogg",  "audio/x-wav", "audio/mp4"};

/// As in RFC 6266 and 8187: every byte that is no plain letter in hexadecimal digits.
std::string name_field(std::string_view name) {
  constexpr std::string_view plain = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
                                     "0123456789.-_";
  std::string result = "filename*=UTF-8''";
  for (auto c : name)
    if (plain.find(c) != std::string_view::npos)
      result += c;
    else
      result += "%" + to_hex({&c, 1});
  return result;
}

http_answer head_of(const wire::file& x) {
  auto is_shown = std::find(shown_types.begin(), shown_types.end(), x.type) != shown_types.end();
  return {200,
          {{"Content-Type", is_shown ? std::string{x.type} : "application/octet-stream"},
           {"Content-Disposition", (is_shown ? "inline; " : "attachment; ") + name_field(x.name)},
           {"Content-Security-Policy", "sandbox; default-src 'none'"},
           {"Cache-Control", "no-store"}, // A cache would outlast the logout, and the user.
           {"Referrer-Policy", "no-referrer"},
           {"Accept-Ranges", "bytes"},
           {"ETag", "\"" + to_hex(x.hash) + "\""}}};
}

/// By its first bytes; empty if it is no picture that browsers show.
std::string_view type_of_picture(std::string_view bytes) {
  if (bytes.starts_with("\x89PNG"))
    return "image/png";
  if (bytes.starts_with("\xff\xd8\xff"))
    return "image/jpeg";
  if (bytes.starts_with("GIF8"))
    return "image/gif";
  return bytes.starts_with("RIFF") && bytes.find("WEBP") == 8 ? "image/webp" : "";
}

/// The request for the piece of a file that begins at an offset.
using piece_request = std::function<wire::client_body(uint64_t)>;

struct download {
  piece_request piece_at;
  byte_range left{};
};

void get_next(http_call& x, const std::shared_ptr<download>& all) {
  auto& left = all->left;
  if (left.from == left.to)
    return;
  x.try_to(all->piece_at(left.from), [&x, all](const wire::server_body& said) {
    if (is_busy(said))
      return x.later([&x, all] { get_next(x, all); });
    auto piece = std::get_if<wire::file_piece>(&said);
    if (piece == nullptr || piece->data.empty())
      return x.break_off(); // The client sees that bytes are missing.
    auto part = piece->data.substr(0, all->left.to - all->left.from);
    all->left.from += part.size();
    x.add_body(part);
  });
}

void show_file(http_call& x, const wire::file& what, piece_request piece_at) {
  auto all = std::make_shared<download>(download{std::move(piece_at)});
  auto head = head_of(what);
  auto tag = head.fields.back().second;
  if (x.asked().field("if-none-match") == tag) {
    head.status = 304;
    return x.reply(std::move(head));
  }
  all->left = {0, what.size};
  auto same = x.asked().field("if-range").value_or(tag) == tag;
  auto range = same ? read_range(x.asked().field("range").value_or(""), what.size) : std::nullopt;
  auto size = std::to_string(what.size);
  if (range && range->from == range->to && what.size != 0) {
    head.status = 416;
    head.fields.emplace_back("Content-Range", "bytes */" + size);
    return x.reply(std::move(head));
  }
  if (range && what.size != 0) {
    all->left = *range;
    head.status = 206;
    head.fields.emplace_back("Content-Range", "bytes " + std::to_string(range->from) + "-"
                                                + std::to_string(range->to - 1) + "/" + size);
  }
  head.length = all->left.to - all->left.from;
  x.reply(std::move(head), [&x, all] { get_next(x, all); });
}

/// Goes on with an answer of this type. Any other one ends the call.
template <class Answer, class Then>
void expect(http_call& x, wire::client_body what, Then then) {
  x.try_to(std::move(what), [&x, then = std::move(then)](const wire::server_body& said) {
    if (auto answer = std::get_if<Answer>(&said))
      then(*answer);
    else
      x.reply(said);
  });
}

/// With the token of the request, or with its ticket for `place`.
void log_in_for(http_call& x, const wire::cursor& place, const std::function<void()>& then) {
  auto ticket = x.arguments().value("ticket", std::string{});
  if (ticket.empty())
    return x.log_in(then);
  std::string proof;
  auto login = read_ticket(ticket, place, proof);
  if (!login)
    return x.refuse(ec::wrong_credentials, "the ticket is malformed");
  expect<wire::session>(x, *login, [then](const wire::session&) { then(); });
}

void show_avatar(http_call& x, const wire::user_profile& of) {
  auto file = avatar_file(of.shown.avatar);
  if (!file)
    return x.refuse(ec::unknown_file);
  auto piece_at = [name = std::string{of.name}, file](uint64_t offset) {
    return wire::get_avatar{name, file->hash_bytes(), offset};
  };
  expect<wire::file_piece>(x, piece_at(0), [&x, file, piece_at](const wire::file_piece& first) {
    show_file(x, {"avatar", type_of_picture(first.data), first.size, file->hash_bytes()}, piece_at);
  });
}

} // namespace

void upload_file(http_call& x) {
  auto all = std::make_shared<upload>();
  all->size = x.body_length();
  put_next(x, all);
}

void upload_part(http_call& x) {
  auto all = std::make_shared<known_upload>();
  auto number = [&x](const char* name) {
    auto text = x.arguments().value(name, std::string{"0"});
    uint64_t result = 0;
    auto [end, wrong] = std::from_chars(text.data(), text.data() + text.size(), result);
    return wrong == std::errc{} && end == text.data() + text.size() ? std::optional{result}
                                                                    : std::nullopt;
  };
  auto hash = from_hex(x.arguments()["sha256"].get<std::string>());
  auto size = number("size");
  auto from = number("from");
  if (!hash || !size || !from)
    return x.refuse(ec::malformed, "'sha256' is in hexadecimal digits, 'size' and 'from' in bytes");
  all->hash = *std::move(hash);
  all->size = *size;
  all->next = *from;
  all->end = all->next + x.body_length();
  x.next_part([&x, all](std::string part) {
    all->part = std::move(part);
    put_known_part(x, all);
  });
}

void download_file(http_call& x) {
  auto text = x.arguments()["seq"].get<std::string>();
  seq_t seq = 0;
  std::from_chars(text.data(), text.data() + text.size(), seq);
  log_in_for(x, {x.conversation(), seq}, [&x, seq] {
    auto in = x.conversation(); // What @bob means depends on the login.
    expect<wire::file_piece>(
      x, wire::get_file{in, seq, 0, true}, [&x, in, seq](const wire::file_piece& found) {
        show_file(x, found.about,
                  [in, seq](uint64_t offset) { return wire::get_file{in, seq, offset}; });
      });
  });
}

void download_avatar(http_call& x) {
  auto name = *normalize_name(x.arguments()["name"].get<std::string>().substr(1));
  log_in_for(x, avatar_place(user_of(name)), [&x, name] {
    expect<wire::user_profile>(x, wire::ask_profile{name},
                               [&x](const wire::user_profile& found) { show_avatar(x, found); });
  });
}

} // namespace parley::core
