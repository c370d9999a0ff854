#include "actors/core/web/api/file_calls.hpp"

#include "actors/core/web/api/file_links.hpp"
#include "actors/core/web/byte_range.hpp"
#include "actors/core/web/http_call.hpp"
#include "schema/avatar.hpp"
#include "schema/client/content.hpp"
#include "schema/identity.hpp"
#include "schema/json/fields.hpp"
#include "schema/limits/files.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <utility>

namespace parley::core {

namespace {

/// Whether the same request may succeed in a moment.
bool is_busy(const wire::server_body& x) {
  auto refused = std::get_if<wire::error>(&x);
  return refused != nullptr
         && (refused->code == ec::no_credit || refused->code == ec::overloaded
             || refused->code == ec::too_fast);
}

// -- uploads ----------------------------------------------------------------------------------

/// The bytes come before their hash can be known: so the upload has a name of its own until then.
struct upload {
  std::string name = make_token();
  uint64_t size = 0; ///< limits::file_bytes_max for a stream, which ends with its last part.
  uint64_t sent = 0;
  sha256 hash;
  std::string part;
  std::string found;      ///< The hash, with the last part.
  std::string over_quota; ///< The text of that refusal. From then on the parts are only hashed.
};

void put_next(http_call& x, const std::shared_ptr<upload>& all);

void reply_stored(http_call& x, const upload& all) {
  x.reply(201, {{"sha256", to_hex(all.found)}, {"size", all.sent}});
}

void ask_if_stored(http_call& x, const std::shared_ptr<upload>& all) {
  x.try_to(wire::put_file{all->found, all->sent, 0}, [&x, all](const wire::server_body& said) {
    if (is_busy(said))
      return x.later([&x, all] { ask_if_stored(x, all); });
    auto state = std::get_if<wire::file_state>(&said);
    if (state == nullptr)
      return x.reply(said);
    state->stored ? reply_stored(x, *all) : x.refuse(ec::quota_exceeded, all->over_quota);
  });
}

/// A file that the user already has needs no quota, but only its hash shows that.
void skip_part(http_call& x, const std::shared_ptr<upload>& all) {
  all->sent += all->part.size();
  auto least = all->size == limits::file_bytes_max ? all->sent : all->size;
  if (least > limits::upload_hashed_over_quota_bytes)
    return x.refuse(ec::quota_exceeded, all->over_quota);
  all->found.empty() ? put_next(x, all) : ask_if_stored(x, all);
}

void put_part(http_call& x, const std::shared_ptr<upload>& all) {
  if (!all->over_quota.empty())
    return skip_part(x, all);
  wire::put_file piece{all->name, all->size, all->sent, all->part, true, all->found};
  if (all->size == 0)
    piece = {all->found, 0, 0};
  x.try_to(piece, [&x, all](const wire::server_body& said) {
    if (is_busy(said))
      return x.later([&x, all] { put_part(x, all); });
    if (auto error = std::get_if<wire::error>(&said); error && error->code == ec::quota_exceeded) {
      all->over_quota = error->text.empty() ? text_of(error->code) : error->text;
      return skip_part(x, all);
    }
    auto state = std::get_if<wire::file_state>(&said);
    if (state == nullptr)
      return x.reply(said);
    all->sent += all->part.size();
    if (state->stored)
      return reply_stored(x, *all);
    if (state->held != all->sent || !all->found.empty())
      return x.refuse(ec::overloaded, "the start of this upload was dropped (a user has up to "
                                        + std::to_string(limits::uploads_per_user)
                                        + " at a time): send the file again");
    put_next(x, all);
  });
}

void put_next(http_call& x, const std::shared_ptr<upload>& all) {
  x.next_part([&x, all](body_part part) {
    all->hash.feed(part.bytes);
    all->part = std::move(part.bytes);
    if (part.last)
      all->found = all->hash.finish();
    if (part.last && all->sent == 0)
      all->size = all->part.size();
    put_part(x, all);
  });
}

/// Of a file whose hash is known: it may come in several requests, and go on after a broken one.
struct known_upload {
  std::string hash;
  uint64_t size = 0;
  uint64_t next = 0;
  body_part part{};
};

void put_known_part(http_call& x, const std::shared_ptr<known_upload>& all) {
  x.try_to(wire::put_file{all->hash, all->size, all->next, all->part.bytes},
           [&x, all](const wire::server_body& said) {
             if (is_busy(said))
               return x.later([&x, all] { put_known_part(x, all); });
             auto state = std::get_if<wire::file_state>(&said);
             all->next += all->part.bytes.size();
             if (state == nullptr || state->stored || all->part.last)
               return x.reply(said);
             x.next_part([&x, all](body_part part) {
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

/// Returns the name twice (RFC 6266, appendix D): in plain letters for clients that read no other
/// form, and exactly, with every other byte in hexadecimal digits (RFC 8187).
std::string name_field(std::string_view name) {
  constexpr std::string_view plain = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
                                     "0123456789.-_";
  std::string simple;
  std::string exact;
  for (auto c : name) {
    auto is_plain = plain.find(c) != std::string_view::npos;
    simple += is_plain || c == ' ' || c == '(' || c == ')' ? c : '_';
    exact += is_plain ? std::string{c} : "%" + to_hex({&c, 1});
  }
  if (simple.starts_with('.')) // The sender must not name a hidden file such as .profile.
    simple.front() = '_';
  return "filename=\"" + simple + "\"; filename*=UTF-8''" + exact;
}

http_answer head_of(const wire::file& x) {
  auto type = media_type(x.type);
  auto is_shown = std::find(shown_types.begin(), shown_types.end(), type) != shown_types.end();
  return {200,
          {{"Content-Type", is_shown ? type : "application/octet-stream"},
           {"Content-Disposition", (is_shown ? "inline; " : "attachment; ") + name_field(x.name)},
           {"Content-Security-Policy", "sandbox; default-src 'none'"},
           {"Referrer-Policy", "no-referrer"},
           {"Accept-Ranges", "bytes"},
           {"ETag", "\"" + to_hex(x.hash) + "\""}}};
}

bool take_flag(http_call& x, const std::string& name) {
  auto text = x.take_text(name);
  if (!text.empty() && text != "true" && text != "false")
    wire::refuse_value(name, "true or false", text);
  return text == "true";
}

/// The request for the piece of a file that begins at an offset.
using piece_request = std::function<wire::client_body(uint64_t)>;

struct download {
  piece_request piece_at;
  byte_range left{};
  std::optional<http_answer> head{}; ///< Waits for the first piece: the file may be on no disk.
};

void get_next(http_call& x, const std::shared_ptr<download>& all) {
  auto& left = all->left;
  if (left.from == left.to)
    return;
  x.try_to(all->piece_at(left.from), [&x, all](const wire::server_body& said) {
    if (is_busy(said))
      return x.later([&x, all] { get_next(x, all); });
    auto piece = std::get_if<wire::file_piece>(&said);
    auto is_missing = piece == nullptr || piece->data.empty();
    if (is_missing && all->head)
      return piece == nullptr ? x.reply(said) : x.refuse(ec::file_damaged);
    if (is_missing)
      return x.break_off(); // The client sees that bytes are missing.
    if (all->head)
      x.reply(*std::exchange(all->head, std::nullopt), [&x, all] { get_next(x, all); });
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
  if (what.size == 0)
    return x.reply(std::move(head));
  all->head = std::move(head);
  get_next(x, all);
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
  auto ticket = x.take_text("ticket");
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
    show_file(x, {"avatar", wire::picture_type(first.data), first.size, file->hash_bytes()},
              piece_at);
  });
}

} // namespace

void upload_file(http_call& x) {
  auto all = std::make_shared<upload>();
  all->size = x.body_length().value_or(limits::file_bytes_max);
  put_next(x, all);
}

void upload_part(http_call& x) {
  auto all = std::make_shared<known_upload>();
  all->hash = from_hex(x.take_text("sha256")).value_or("");
  all->size = x.take_number("size");
  all->next = x.take_number("from");
  x.next_part([&x, all](body_part part) {
    all->part = std::move(part);
    put_known_part(x, all);
  });
}

void download_file(http_call& x) {
  auto seq = x.take_number("seq");
  auto index = static_cast<uint32_t>(std::min<uint64_t>(x.take_number("index"), UINT32_MAX));
  wire::get_file asked{{}, seq, 0, true, index, take_flag(x, "thumbnail"), take_flag(x, "picture")};
  log_in_for(x, {x.conversation(), seq}, [&x, asked]() mutable {
    asked.conversation = x.conversation(); // What @bob means depends on the login.
    expect<wire::file_piece>(x, asked, [&x, asked](const wire::file_piece& found) {
      show_file(x, found.about, [asked](uint64_t offset) {
        auto piece = asked;
        piece.about = false;
        piece.offset = offset;
        return piece;
      });
    });
  });
}

void export_file(http_call& x) {
  auto digits = x.take_text("sha256");
  auto file = file_ref::of(from_hex(digits).value_or(""), 0);
  if (!file)
    return x.refuse(ec::malformed, "'sha256' must be 64 hexadecimal digits");
  auto name = x.arguments()["name"].get<std::string>().substr(1);
  auto piece_at = [name, file](uint64_t offset) {
    return wire::export_user{name, {}, file->hash_bytes(), offset};
  };
  expect<wire::file_piece>(x, piece_at(0),
                           [&x, digits, file, piece_at](const wire::file_piece& first) {
                             show_file(x, {digits, {}, first.size, file->hash_bytes()}, piece_at);
                           });
}

void download_avatar(http_call& x) {
  auto name = [&x] { // What id:ID means is known after the login.
    return normalize_name(x.arguments()["name"].get<std::string>().substr(1)).value_or("?");
  };
  log_in_for(x, avatar_place(user_of(name())), [&x, name] {
    expect<wire::user_profile>(x, wire::ask_profile{name()},
                               [&x](const wire::user_profile& found) { show_avatar(x, found); });
  });
}

} // namespace parley::core
