#include "tools/parleyctl/commands/check_web.hpp"

#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/http_probe.hpp"

#include <CLI/CLI.hpp>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace parley::ctl {

namespace {

/// One thing that a browser needs.
struct finding {
  std::string_view what;
  std::string missing; ///< And what to do about it; empty: all is well.
};

class visitor {
public:
  visitor(std::string url, double patience) : url_(std::move(url)), timeout_(patience) {
    // nop
  }

  std::vector<finding> look() {
    auto first = get({});
    std::vector<finding> result{{"reached", reached(first)}};
    if (!result.front().missing.empty())
      return result;
    result.push_back({"pages", foreign(get({"Origin: " + url_}))});
    result.push_back({"WebSocket", upgraded()});
    result.push_back({"uploads", uploaded()});
    return result;
  }

private:
  probe_result get(std::vector<std::string> headers) const {
    return send_probe({url_ + "/v1/limits", timeout_, std::move(headers)});
  }

  static std::string reached(const probe_result& x) {
    if (x.status == 0)
      return x.text;
    if (x.text.find("--trusted-proxy") != std::string::npos)
      return "start the node with --trusted-proxy and the address of the proxy";
    if (x.status == 421)
      return "the node does not recognize this host name: start it with --trusted-proxy";
    if (x.status != 200 || x.text.find("parleyd") == std::string::npos)
      return "no Parley node answers here, but something with status " + std::to_string(x.status);
    return {};
  }

  static std::string foreign(const probe_result& x) {
    if (x.status == 200)
      return {};
    return "the node treats its own pages as cross-origin: the proxy must pass Host with its "
           "port (nginx: proxy_set_header Host $http_host;)";
  }

  std::string upgraded() {
    auto x = send_probe({url_ + "/v1/stream",
                         timeout_,
                         {"Upgrade: websocket", "Connection: Upgrade", "Sec-WebSocket-Version: 13",
                          "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="}});
    if (x.status == 101)
      return {};
    return "the proxy must pass Upgrade (nginx: proxy_http_version 1.1; proxy_set_header Upgrade "
           "$http_upgrade; proxy_set_header Connection $connection_upgrade;)";
  }

  /// Larger than what proxies let pass unless they are told. Without a token it is refused, but by
  /// the node.
  std::string uploaded() {
    constexpr size_t bytes = 2 << 20;
    auto put = [this](size_t sent) {
      return send_probe(
        {url_ + "/v1/files",
         timeout_,
         {"Content-Type: application/octet-stream", "Content-Length: " + std::to_string(bytes)},
         std::string(sent, 'x')});
    };
    auto x = put(bytes);
    if (x.status == 0) // Refused and closed while the body was written: send its first byte only.
      x = put(1);
    if (x.status == 401)
      return {};
    if (x.status == 413)
      return "the proxy refuses large files (nginx: client_max_body_size 0;)";
    return x.status == 0 ? x.text : "status " + std::to_string(x.status);
  }

  std::string url_;
  double timeout_;
};

int run(const options& how, const std::string& url) {
  auto found = visitor{url, how.timeout}.look();
  auto well = true;
  auto json = nlohmann::json::array();
  std::string lines;
  for (auto& x : found) {
    well = well && x.missing.empty();
    json.push_back({{"what", x.what}, {"ok", x.missing.empty()}, {"missing", x.missing}});
    lines += std::string{x.what} + ": " + (x.missing.empty() ? "ok" : x.missing) + "\n";
  }
  auto printed = how.json ? print(json) : print(lines);
  return well ? printed : failed;
}

} // namespace

void add_check_web(CLI::App& to, options& out) {
  auto url = std::make_shared<std::string>();
  auto command = to.add_subcommand(
    "check-web", "Tests a node as a browser would, and reports reverse proxy problems");
  command->fallthrough();
  command->add_option("URL", *url, "Public URL, such as https://chat.example.org")->required();
  command->callback(
    [url, &out] { out.job = [url](const options& how) { return run(how, *url); }; });
}

} // namespace parley::ctl
