#include "tools/parleyctl/patient_connection.hpp"

#include "schema/limits.hpp"
#include "tools/parleyctl/console.hpp"
#include "tools/parleyctl/render_facts.hpp"

#include <chrono>
#include <thread>

namespace parley::ctl {

namespace {

/// Far longer than an election.
constexpr auto retry_for = std::chrono::seconds{20};

} // namespace

patient_connection::patient_connection(const options& how) : how_(how) {
  if (auto read = read_admin_key(how, key_); !read.ok())
    throw command_failed{failed, read.text};
}

facts patient_connection::ask(const admin::request_body& what) {
  for (auto until = std::chrono::steady_clock::now() + retry_for;;) {
    if (!node_)
      node_.emplace(how_, key_);
    auto said = node_->ask(what);
    if (auto found = std::get_if<facts>(&said.body))
      return std::move(*found);
    node_.reset();
    if (said.status == done)
      throw command_failed{failed, how_.node_text + ": that is no answer to the question"};
    if (said.code != ec::retry || std::chrono::steady_clock::now() >= until)
      throw command_failed{said.status, said.text};
    std::this_thread::sleep_for(limits::erasure_poll);
  }
}

facts patient_connection::wait_for(const admin::ask_erasure& what) {
  for (;;) {
    auto found = ask(what);
    auto state = text_in(found, "state");
    if (state != "hiding" && (what.purge == 0 || state != "hidden"))
      return found;
    std::this_thread::sleep_for(limits::erasure_poll);
  }
}

std::string text_in(const facts& in, std::string_view name) {
  auto found = find_fact(in, name);
  auto text = found != nullptr ? std::get_if<std::string>(&found->value) : nullptr;
  return text != nullptr ? *text : "";
}

} // namespace parley::ctl
