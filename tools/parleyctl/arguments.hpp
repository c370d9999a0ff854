#pragma once

#include "schema/ids.hpp"
#include "tools/parleyctl/options.hpp"

#include <CLI/CLI.hpp>

#include <cstdint>
#include <string>

// What several commands take.

namespace parley::ctl {

time_us now();

/// In words what is wrong with it; nothing if it is well.
std::string check_user(const std::string& text);
std::string check_conversation(const std::string& text);
std::string check_sha256(const std::string& text);

/// In seconds, from 30s, 10m, 12h or 7d.
CLI::Option* add_time(CLI::App& to, const char* name, uint64_t& out, const char* help);

/// A time from a date, or from a duration that counts from now: forward, or else back.
CLI::Option* add_moment(CLI::App& to, const char* name, time_us& out, bool forward,
                        const char* help);

/// An option whose text has at most so many bytes.
void add_text(CLI::App& to, const char* name, std::string& out, size_t most, const char* help);

/// Adds --tenant, which refuses an empty name.
CLI::Option* add_tenant(CLI::App& to, std::string& out, const char* help);

/// Has a command ask at a terminal before it does what cannot be undone, and adds --yes.
CLI::App* ask_first(CLI::App* command, options& out, decltype(options::warning) warning);

/// --reason, for the audit log.
void add_reason(CLI::App& to, std::string& out);

} // namespace parley::ctl
