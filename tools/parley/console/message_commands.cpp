#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/limits/rich.hpp"
#include "tools/parley/console/commands.hpp"
#include "tools/parley/sealed_words.hpp"
#include "tools/render/render.hpp"

#include <cstdlib>
#include <filesystem>

// Writing messages, and what becomes of them.

namespace parley::chat {

namespace {

/// As a shell has it: perhaps in quotes, and ~ is the user's own folder.
std::filesystem::path path_in(std::string_view text) {
  auto rest = text;
  auto word = take_word(rest);
  std::string path{rest.empty() && text.starts_with('"') ? word : text};
  auto home = std::getenv("HOME");
  if (path.starts_with("~/") && home != nullptr)
    path.replace(0, 1, home);
  return path;
}

wire::content with(wire::content what, wire::content_extra extra) {
  what.extra = std::make_shared<const wire::content_extra>(std::move(extra));
  return what;
}

} // namespace

// -- writing ------------------------------------------------------------------------

void commands::write(const std::string& text, wire::content_extra extra) {
  extra.mentions = mentions_in(text);
  wire::content what{{}, text};
  auto files = attached_.extract(view_.here() ? view_.here()->id : conversation_id{});
  if (files)
    for (auto& [name, put] : files.mapped())
      extra.attachments.push_back(file_named(name, put));
  write(extra.is_composed() ? with(what, std::move(extra)) : what);
}

void commands::write(wire::content what) {
  if (!node_.started())
    return view_.say("! /login first");
  if (!view_.here())
    return view_.say("! to whom? Start with /msg NAME TEXT or /room ROOM TEXT");
  check(send_to(*view_.here(), std::move(what)).code);
}

client::sending commands::send_to(const place& where, wire::content what) {
  return where.peer.empty() ? node_->send(where.id, std::move(what))
                            : node_->send_to(where.peer, std::move(what));
}

void commands::check(ec code) {
  if (code != ec::none)
    view_.say("! not sent: " + std::string{text_of(code)});
}

void commands::reply(const command& x) {
  auto to = message_of(x);
  if (to && x.words.size() > 1)
    write(x.text_after(1), {.reply_to = *to});
}

void commands::write_to_all(const command& x) {
  if (x.line.empty())
    return view_.say("! /all TEXT");
  write(x.line, {.mention_all = true});
}

void commands::write_file(const command& x) {
  upload(x, [this](const place& to, const std::string& name, const client::attachment& put) {
    check(send_to(to, with({}, {file_named(name, put)})).code);
  });
}

/// The next lines wait for the upload, for one of them takes the file along.
void commands::attach(const command& x) {
  if (x.line.empty() && view_.here() && attached_.contains(view_.here()->id))
    return write(x.line);
  if (x.line.empty())
    return view_.say("! /attach PATH");
  upload(x, [this](const place& to, const std::string& name, const client::attachment& put) {
    attached_[to.id].emplace_back(name, put);
    view_.say("  " + printable(name) + " goes with your next message here");
  });
}

void commands::upload(const command& x,
                      std::function<void(const place&, std::string, client::attachment)> use) {
  if (!node_.started() || !view_.here())
    return write(x.line); // Which says why not.
  auto path = path_in(x.line);
  auto name = path.filename().string();
  if (!is_utf8(name))
    return view_.say("! " + printable(name) + ": the name of the file is not UTF-8; rename it");
  auto waits = x.verb == "attach";
  ++files_;
  if (waits)
    begin_turn();
  node_->upload_for(view_.here()->id, path,
                    [this, name, to = *view_.here(), waits, use = std::move(use)](
                      const wire::error& error, const client::attachment& put) {
                      --files_;
                      if (error.code == ec::none)
                        use(to, name, put);
                      else
                        view_.say("! " + printable(name) + ": " + printable(error.text));
                      if (waits)
                        end_turn();
                      program_.settled();
                    });
}

/// `17.2` names the second attachment of message 17.
void commands::save(const command& x) {
  auto named = x;
  auto dot = x.words.empty() ? std::string::npos : x.words[0].find('.');
  auto nth = dot == std::string::npos ? 1 : number_in(x.words[0].substr(dot + 1)).value_or(0);
  if (dot != std::string::npos)
    named.words[0].resize(dot);
  auto seq = message_of(named);
  auto path = path_in(x.text_after(1)).string();
  if (!seq || !node_.started())
    return;
  if (path.empty() || nth == 0 || nth > limits::attachments_per_message)
    return view_.say("! /save N PATH");
  node_->save_file(view_.here()->id, *seq, {static_cast<uint32_t>(nth - 1)}, path,
                   [this, path](const wire::error& error, const client::saved_file& file) {
                     if (error.code != ec::none)
                       view_.say("! " + path + ": " + printable(error.text));
                     else
                       view_.say("  saved " + path + ", " + std::to_string(file.size) + " bytes");
                     if (auto warning = warning_about(file);
                         error.code == ec::none && !warning.empty())
                       view_.say("! " + warning);
                     program_.settled();
                   });
}

void commands::write_location(const command& x) {
  if (x.words.size() < 2)
    return view_.say("! /location LAT LON LABEL");
  auto label = x.text_after(2);
  write(with(
    {}, {wire::location{std::atof(x.words[0].c_str()), std::atof(x.words[1].c_str()), label}}));
}

// -- changing -----------------------------------------------------------------------

void commands::revise(wire::revision what) {
  if (!node_.started())
    return view_.say("! /login first");
  check(node_->revise(view_.here()->id, std::move(what)).code);
}

std::optional<seq_t> commands::message_of(const command& x) {
  if (view_.here() && !x.words.empty()) {
    std::string_view word = x.words[0];
    word.remove_prefix(word.starts_with('#') ? 1 : 0);
    if (auto seq = number_in(word); seq.value_or(0) != 0)
      return seq;
  }
  view_.say("! which message? The number behind its time, as in /" + x.verb + " 17");
  return std::nullopt;
}

void commands::edit(const command& x) {
  auto text = x.text_after(1);
  if (auto seq = message_of(x); seq && !text.empty())
    revise({*seq, wire::revision_kind::edit, {{}, text}});
}

void commands::recall(const command& x) {
  if (auto seq = message_of(x))
    revise({*seq, wire::revision_kind::recall});
}

void commands::react(const command& x) {
  auto with = x.text_after(1);
  if (auto seq = message_of(x); seq && !with.empty())
    revise({*seq, wire::revision_kind::react, {}, with});
}

void commands::unreact(const command& x) {
  auto with = x.text_after(1);
  if (auto seq = message_of(x); seq && !with.empty())
    revise({*seq, wire::revision_kind::unreact, {}, with});
}

void commands::readers(const command& x) {
  auto seq = message_of(x);
  if (!seq)
    return;
  ask_pages<wire::readers_page, wire::list_readers>({view_.here()->id, *seq},
                                                    [this](const auto& page, auto& next) {
                                                      for (auto& reader : page.readers) {
                                                        view_.say("  " + printable(reader.name));
                                                        next.after = reader.user;
                                                      }
                                                      if (page.more && !page.readers.empty())
                                                        return true;
                                                      view_.say("  " + counts_of(page));
                                                      return false;
                                                    });
}

void commands::versions(const command& x) {
  auto seq = message_of(x);
  if (!seq)
    return;
  ask<wire::versions_page>(wire::read_versions{view_.here()->id, *seq},
                           [this](const wire::versions_page& page) {
                             for (auto record : page.records)
                               show_record(record);
                           });
}

void commands::hide(const command& x) {
  if (auto seq = message_of(x))
    ask<wire::done>(wire::hide{view_.here()->id, {*seq}}, [this, seq](const wire::done&) {
      view_.say("  hidden #" + std::to_string(*seq));
    });
}

/// Each file must be one's own before another message can name it. So many are `kept` already.
void commands::send_on(const std::string& to, wire::cursor from, const frame& content,
                       uint32_t kept) {
  auto what = *wire::decode_content(content);
  if (kept == wire::files_of(what).size())
    return check(node_->send_to(to, std::move(what)).code);
  node_->keep_file(
    from.conversation, from.seq, {kept},
    [this, to, from, content, kept](const wire::error& error, const wire::file_state&) {
      if (error.code != ec::none)
        return view_.say("! " + printable(error.text));
      send_on(to, from, content, kept + 1);
      program_.settled();
    });
}

void commands::forward(const command& x) {
  auto seq = message_of(x);
  auto to = x.words.size() > 1 ? normalize_name(x.words[1]) : std::nullopt;
  if (!seq || !to)
    return;
  ask<wire::history_page>(
    wire::read_history{.conversation = view_.here()->id,
                       .from = *seq,
                       .to = *seq,
                       .limit = 1,
                       .shared = node_->has_feature(wire::feature_apps)},
    [this, to](const wire::history_page& page) {
      auto found = page.records.empty() ? std::nullopt : wire::decode_server(page.records[0]);
      auto message = found ? std::get_if<wire::message>(&found->body) : nullptr;
      auto now = message ? std::get_if<wire::revised>(&message->body) : nullptr;
      auto content = now       ? &now->content
                     : message ? std::get_if<wire::content>(&message->body)
                               : nullptr;
      if (content == nullptr || content->as_sealed() != nullptr)
        return view_.say("! there is nothing to send on");
      // The label has the user's own name, because the node cannot check another author.
      wire::content_extra extra{.forwarded = how_.user};
      if (content->extra) {
        extra.thing = content->extra->thing;
        extra.attachments = content->extra->attachments;
      }
      auto seq =
        now && now->edited != 0 && !content->has_attachments() ? now->edited : message->seq;
      send_on(*to, {message->conversation, seq},
              wire::encode_content(with({content->kind, content->body}, std::move(extra))));
    });
}

} // namespace parley::chat
