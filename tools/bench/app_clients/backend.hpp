#pragma once

#include "schema/address.hpp"

#include <asio/connect.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read_until.hpp>
#include <asio/write.hpp>

#include <functional>
#include <stdexcept>
#include <string>
#include <utility>

namespace parley::bench {

/// One HTTP connection of an app's backend. It throws if the node rejects a message.
class backend {
public:
  backend(asio::io_context& context, const address& node, std::string key)
      : socket_(context), key_(std::move(key)) {
    asio::connect(socket_,
                  asio::ip::tcp::resolver{context}.resolve(node.host, std::to_string(node.port)));
  }

  void send(const std::string& user, const std::string& text, std::function<void()> done) {
    auto body = R"({"text":")" + text + R"("})";
    auto request = "POST /v1/conversations/@" + user + "/messages HTTP/1.1\r\nHost: localhost\r\n"
                   + "Authorization: Bearer " + key_ + "\r\nContent-Type: application/json\r\n"
                   + "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
    asio::write(socket_, asio::buffer(request));
    response_.clear();
    asio::async_read_until(socket_, asio::dynamic_buffer(response_), '}', // The JSON is flat.
                           [this, done = std::move(done)](std::error_code error, size_t) {
                             if (error || response_.find("HTTP/1.1 20") == std::string::npos)
                               throw std::runtime_error{"a send failed: " + response_};
                             done();
                           });
  }

private:
  asio::ip::tcp::socket socket_;
  std::string key_;
  std::string response_;
};

} // namespace parley::bench
