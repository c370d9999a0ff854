#include "node/issuer.hpp"

#include "actors/log.hpp"
#include "actors/webhooks/http_client.hpp"
#include "node/steady_time.hpp"
#include "schema/limits/logins.hpp"
#include "schema/text/text_file.hpp"

#include <algorithm>

namespace parley {

namespace {

/// Random bytes have some, and may be a secret.
bool has_controls(std::string_view x) {
  return std::ranges::any_of(x, [](unsigned char c) { return c < ' ' && c != '\n'; });
}

void end_load(key_ring& ring, const status& loaded, jwt_keys keys) {
  auto count = keys.size();
  auto is_news = ring.end_load(loaded.ok() ? std::optional{std::move(keys)} : std::nullopt);
  if (!loaded.ok())
    log::error("event=jwt-keys-not-loaded text={}", loaded.text);
  else if (is_news)
    log::info("event=jwt-keys-loaded keys={}", count);
}

status named(const std::string& source, status x) {
  if (!x.ok())
    x.text = source + ": " + x.text;
  return x;
}

} // namespace

issuer::issuer(const issuer_options& options)
    : options_(options),
      keys_(std::make_shared<key_ring>(options.rules, options.key_set.empty()
                                                        ? key_ring::renewal::on_order
                                                        : key_ring::renewal::automatic)) {
  if (options.is_url())
    http_ = std::make_shared<http_client>(http_client::options{.authorities = options.authorities});
}

status issuer::open() {
  if (http_) {
    look_after();
    return {};
  }
  jwt_keys keys;
  auto read = read_file(keys);
  if (read.ok() && keys_->begin_load(steady_time()))
    end_load(*keys_, read, std::move(keys));
  return read;
}

void issuer::look_after() {
  if (!keys_->begin_load(steady_time()))
    return;
  if (http_)
    return fetch();
  jwt_keys keys;
  auto read = read_file(keys);
  end_load(*keys_, read, std::move(keys));
}

status issuer::read_file(jwt_keys& out) const {
  auto& path = options_.key_set.empty() ? options_.key_file : options_.key_set;
  text_file read;
  auto is_text = read_text_file(path, read);
  if (!is_text.ok() && read.bytes.empty())
    return is_text;
  auto bytes = is_text.ok() && !has_controls(read.text) ? read.text : read.bytes;
  if (!options_.key_set.empty())
    return named(path, read_key_set(bytes, out));
  if (bytes.ends_with('\n'))
    bytes.pop_back(); // Editors leave it behind a secret.
  return named(path, read_key_file(bytes, options_.algorithm, out));
}

void issuer::fetch() {
  http_post request;
  request.url = options_.key_set;
  request.within = limits::jwks_within;
  request.is_get = true;
  http_->post(request, [ring = keys_, url = request.url](const http_result& answer) {
    jwt_keys keys;
    auto read =
      answer.status == 200 ? read_key_set(answer.body, keys) : status{ec::retry, answer.in_words()};
    end_load(*ring, named(url, read), std::move(keys));
  });
}

} // namespace parley
