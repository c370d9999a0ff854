#include "actors/core/web/http_reader.hpp"

#include "schema/limits/http.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>

#include <algorithm>
#include <charconv>
#include <utility>

namespace parley::core {

namespace http = boost::beast::http;

namespace {

constexpr std::string_view line_end = "\r\n";
constexpr std::string_view header_end = "\r\n\r\n";

/// A folded line, or one that ends with half of what ends lines.
bool has_odd_lines(std::string_view header) {
  for (size_t i = 0; i < header.size(); ++i) {
    auto ends = header[i] == '\r' && i + 1 < header.size() && header[i + 1] == '\n';
    if ((header[i] == '\r' && !ends) || (header[i] == '\n' && (i == 0 || header[i - 1] != '\r')))
      return true;
    if (ends && i + 2 < header.size() && (header[i + 2] == ' ' || header[i + 2] == '\t'))
      return true;
  }
  return false;
}

/// What another reader may understand in another way; empty if nothing.
std::string ambiguity_of(const http::request<http::empty_body>& x) {
  if (x.version() != 10 && x.version() != 11)
    return "this is neither HTTP/1.1 nor HTTP/1.0";
  if (x.count(http::field::host) != 1 && (x.version() == 11 || x.count(http::field::host) != 0))
    return "a request must have exactly one Host header";
  auto lengths = x.count(http::field::content_length);
  auto encodings = x.count(http::field::transfer_encoding);
  if (lengths > 1)
    return "a request must have at most one Content-Length header";
  if (encodings == 0)
    return {};
  auto encoding = x[http::field::transfer_encoding];
  if (encodings > 1 || lengths != 0 || x.version() != 11
      || !equal_words({encoding.data(), encoding.size()}, "chunked"))
    return "Transfer-Encoding must be exactly 'chunked', without Content-Length";
  return {};
}

} // namespace

void http_reader::refuse(unsigned status, std::string text) {
  refusal_ = {status, std::move(text)};
  request_.reset();
  std::string{}.swap(arrived_);
  std::string{}.swap(joined_);
  left_ = 0;
}

const http_request* http_reader::header() {
  return refusal_.status != 0 || (!request_ && !read_header()) ? nullptr : &*request_;
}

http_request http_reader::begin_parts() {
  return *std::exchange(request_, std::nullopt);
}

std::optional<body_part> http_reader::next_part(size_t size) {
  if (refusal_.status != 0 || (chunked_ && !read_chunks(size)))
    return std::nullopt;
  auto& from = chunked_ ? joined_ : arrived_;
  size = std::min<uint64_t>(size, chunked_ ? joined_.size() : left_);
  if (from.size() < size)
    return std::nullopt;
  body_part result{from.substr(0, size)};
  from.erase(0, size);
  if (!chunked_) {
    left_ -= size;
  } else if (joined_.empty()) { // Only the last part leaves nothing.
    chunked_ = false;
    joined_.shrink_to_fit();
  }
  result.last = !has_parts_left();
  return result;
}

std::optional<body_part> http_reader::next_arrived(size_t most) {
  if (auto whole = next_part(most))
    return whole;
  auto& from = chunked_ ? joined_ : arrived_;
  if (from.empty())
    return std::nullopt;
  left_ -= chunked_ ? 0 : from.size();
  return body_part{std::exchange(from, {})};
}

std::optional<http_request> http_reader::next(size_t max_body_bytes) {
  if (header() == nullptr)
    return std::nullopt;
  auto body = next_part(max_body_bytes);
  max_body_bytes_ = body ? limits::web_body_bytes : max_body_bytes;
  if (body ? !body->last : left_ > max_body_bytes - joined_.size())
    refuse(413, "the request body must be at most " + std::to_string(max_body_bytes) + " bytes");
  if (!body || refusal_.status != 0)
    return std::nullopt;
  request_->body = std::move(body->bytes);
  return std::exchange(request_, std::nullopt);
}

std::string http_reader::take_rest() {
  return std::exchange(arrived_, {});
}

// These three are false while something is missing, and if something is wrong.

bool http_reader::read_header() {
  size_t blank = 0; // Some clients send an empty line behind a body.
  while (std::string_view{arrived_}.substr(blank).starts_with(line_end))
    blank += line_end.size();
  arrived_.erase(0, blank);
  blank_bytes_ += blank;
  auto end = arrived_.find(header_end);
  if (blank_bytes_ + std::min(end, arrived_.size()) > limits::http_request_bytes)
    return refuse(431, "the request headers must be at most "
                         + std::to_string(limits::http_request_bytes) + " bytes"),
           false;
  if (end == std::string::npos)
    return false;
  end += header_end.size();
  http::request_parser<http::empty_body> parser;
  parser.skip(true); // The body is not its.
  parser.header_limit(static_cast<uint32_t>(limits::http_request_bytes + header_end.size()));
  boost::system::error_code code;
  auto odd = has_odd_lines(std::string_view{arrived_}.substr(0, end));
  if (!odd)
    parser.put(boost::asio::buffer(arrived_.data(), end), code);
  if (odd || code || !parser.is_header_done())
    return refuse(400, odd ? "header lines must end with CRLF and must not be folded"
                           : "this is not HTTP: " + code.message()),
           false;
  auto& read = parser.get();
  if (auto wrong = ambiguity_of(read); !wrong.empty())
    return refuse(400, wrong), false;
  request_ = {
    std::string{read.method_string()}, std::string{read.target()}, {}, {}, read.keep_alive()};
  for (auto& x : read)
    request_->fields.emplace_back(std::string{x.name_string()}, std::string{x.value()});
  chunked_ = parser.chunked();
  left_ = parser.content_length().value_or(0);
  next_line_ = chunk_line::size;
  blank_bytes_ = 0;
  arrived_.erase(0, end);
  return true;
}

/// Joins chunks until the body has ended, or more than `most` bytes are there.
bool http_reader::read_chunks(size_t most) {
  auto has_enough = [&] { return next_line_ == chunk_line::none || joined_.size() > most; };
  std::string_view rest = arrived_;
  while (!has_enough() && !rest.empty()) {
    auto data = rest.substr(0, std::min<uint64_t>(left_, most + 1));
    joined_ += data;
    left_ -= data.size();
    rest.remove_prefix(data.size());
    if (data.empty() && !read_chunk_line(rest))
      break;
  }
  if (refusal_.status != 0)
    return false;
  arrived_.erase(0, arrived_.size() - rest.size());
  return has_enough();
}

/// RFC 9112, 7.1, without extensions and trailers, which nobody here reads.
bool http_reader::read_chunk_line(std::string_view& rest) {
  constexpr size_t longest_size = 16;
  auto longest = (next_line_ == chunk_line::size ? longest_size : 0) + line_end.size();
  auto end = rest.substr(0, longest).find(line_end);
  if (end == std::string_view::npos && rest.size() < longest)
    return false;
  if (next_line_ != chunk_line::size) {
    if (end != 0)
      return refuse(400, "a chunk must match its declared size, and trailers are not supported"),
             false;
    next_line_ = next_line_ == chunk_line::end_of_chunk ? chunk_line::size : chunk_line::none;
  } else {
    auto text = rest.substr(0, std::min(end, longest));
    auto [last, wrong] = std::from_chars(text.begin(), text.end(), left_, 16);
    if (end == std::string_view::npos || wrong != std::errc{} || last != text.end())
      return refuse(400, "a chunk must begin with its size"), false;
    next_line_ = left_ == 0 ? chunk_line::end_of_body : chunk_line::end_of_chunk;
  }
  rest.remove_prefix(end + line_end.size());
  return true;
}

} // namespace parley::core
