#include "tools/client/transfer.hpp"

#include "schema/client/content.hpp"
#include "schema/codec.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/requests.hpp"

#include <asio/post.hpp>

#include <algorithm>
#include <utility>

namespace parley::client {

namespace {

/// Pieces on their way: half of the credit, so that messages have the other.
constexpr size_t pieces_in_flight = limits::credit_bytes / limits::file_piece_bytes / 2;

/// No retry is sooner than this, whatever the server advises.
constexpr auto shortest_piece_retry = std::chrono::milliseconds{20};

wire::error local_error(std::string_view text) {
  return wire::make_error(ec::internal, text);
}

} // namespace

// -- transfer -----------------------------------------------------------------------

void transfer::heard(const wire::error& error) {
  if (error.code == ec::none || ended_)
    return;
  if (!is_waited_out(error))
    return finish(error);
  wait(std::max<std::chrono::milliseconds>(std::chrono::milliseconds{error.retry_after_ms},
                                           shortest_piece_retry));
}

/// What else was on its way is refused as well, or its answer helps.
void transfer::wait(std::chrono::milliseconds pause) {
  if (std::exchange(waits_, true))
    return;
  timer_.expires_after(pause);
  timer_.async_wait([self = shared_from_this()](const asio::error_code& error) {
    self->waits_ = false;
    if (!error && !self->ended_ && !self->all_.expired())
      self->go_on();
  });
}

void transfer::soon() {
  wait(std::chrono::milliseconds{0});
}

void transfer::finish(const wire::error& why) {
  if (std::exchange(ended_, true))
    return;
  if (auto count = all_.lock())
    --*count;
  end(why);
}

// -- upload -------------------------------------------------------------------------

upload::upload(client& node, asio::io_context& context, std::weak_ptr<size_t> all,
               const std::filesystem::path& path, handler<file_ref> done)
    : transfer(node, context, std::move(all)), in_(path, std::ios::binary), done_(std::move(done)) {
  // nop
}

void upload::go_on() {
  if (!hashed_)
    return hash_some();
  in_flight_ = 0;
  ask<wire::file_state>(wire::put_file{file_.hash_bytes(), file_.size, 0},
                        [this](const wire::file_state& x) {
                          next_ = x.held;
                          heard_state(x);
                        });
}

void upload::hash_some() {
  if (!in_)
    return finish(local_error("cannot read the file"));
  std::string bytes(limits::file_step_bytes, '\0');
  in_.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  bytes.resize(static_cast<size_t>(in_.gcount()));
  hash_.feed(bytes);
  file_.size += bytes.size();
  if (in_.eof()) {
    file_ = *file_ref::of(hash_.finish(), file_.size);
    hashed_ = true;
    in_.clear();
  }
  soon();
}

void upload::send_some() {
  while (in_flight_ < pieces_in_flight && next_ < file_.size) {
    std::string bytes(std::min<uint64_t>(limits::file_piece_bytes, file_.size - next_), '\0');
    in_.seekg(static_cast<std::streamoff>(next_));
    if (!in_.read(bytes.data(), static_cast<std::streamsize>(bytes.size())))
      return finish(local_error("the file has changed"));
    ++in_flight_;
    ask<wire::file_state>(wire::put_file{file_.hash_bytes(), file_.size, next_, bytes},
                          [this](const wire::file_state& x) {
                            in_flight_ -= in_flight_ != 0;
                            heard_state(x);
                          });
    next_ += bytes.size();
  }
}

void upload::heard_state(const wire::file_state& x) {
  if (x.stored)
    return finish({});
  if (in_flight_ == 0)
    next_ = x.held; // A piece that came out of turn was passed over.
  send_some();
}

void upload::end(const wire::error& why) {
  done_(why, file_);
}

// -- download -----------------------------------------------------------------------

download::download(client& node, asio::io_context& context, std::weak_ptr<size_t> all,
                   conversation_id in, seq_t seq, which_file which, std::filesystem::path to,
                   handler<saved_file> done)
    : transfer(node, context, std::move(all)), in_(in), seq_(seq), which_(which),
      to_(std::move(to)), part_(to_.string() + ".part"), done_(std::move(done)) {
  // nop
}

void download::go_on() {
  if (decryption_)
    return decrypt_some();
  if (known_ && have_ == file_.size)
    return check_some();
  if (known_) {
    next_ = have_;
    early_.clear();
    return ask_some();
  }
  ask<wire::history_page>(wire::read_history{.conversation = in_,
                                             .from = seq_,
                                             .to = seq_,
                                             .limit = 1,
                                             .shared = node_.has_feature(wire::feature_apps)},
                          [this](const wire::history_page& page) {
                            if (page.records.empty())
                              return finish(wire::make_error(ec::unknown_file));
                            frame record{page.records[0]};
                            if (auto x = wire::decode_server(record))
                              found(std::get<wire::message>(x->body));
                            else
                              finish(wire::make_error(ec::unknown_file));
                          });
}

/// A message names the files of its last edit. Only a sealed edit repeats attachments.
void download::found(const wire::message& x) {
  how_ = node_.protection_of(x);
  if (is_unreadable(how_))
    return finish(wire::make_error(ec::no_keys, "this device cannot read the message"));
  auto revised = std::get_if<wire::revised>(&x.body);
  auto content = std::holds_alternative<wire::revision>(x.body) ? nullptr : wire::content_of(x);
  auto file =
    content != nullptr ? wire::file_at(*content, which_.index, which_.thumbnail) : std::nullopt;
  auto ref = file ? file_ref::of(file->hash, file->size) : std::nullopt;
  if (!ref)
    return finish(wire::make_error(ec::unknown_file));
  if (revised != nullptr && revised->edited != 0
      && (!content->has_attachments() || !file->key.empty()))
    seq_ = revised->edited;
  auto all = wire::files_of(*content);
  index_ =
    static_cast<uint32_t>(std::ranges::find(all, file->hash, &wire::file::hash) - all.begin());
  file_ = *ref;
  key_ = file->key;
  known_ = true;
  open_part();
}

void download::open_part() {
  out_.open(part_, std::ios::binary | std::ios::in | std::ios::out | std::ios::app);
  out_.seekg(0, std::ios::end);
  have_ = out_ ? static_cast<uint64_t>(out_.tellg()) : 0;
  if (!out_)
    return finish(local_error("cannot write the file"));
  if (have_ > file_.size)
    return begin_anew(); // It was of another file.
  resumed_ = have_ != 0;
  go_on();
}

void download::begin_anew() {
  out_.close();
  std::error_code failed;
  std::filesystem::remove(part_, failed);
  if (failed)
    return finish(local_error("cannot write the file"));
  hash_ = {};
  hashed_ = 0;
  open_part();
}

void download::ask_some() {
  constexpr uint64_t piece = limits::file_piece_bytes;
  while (next_ < file_.size && next_ / piece - have_ / piece < pieces_in_flight) {
    ask<wire::file_piece>(wire::get_file{in_, seq_, next_, false, index_},
                          [this](const wire::file_piece& x) { heard_piece(x); });
    next_ = (next_ / piece + 1) * piece;
  }
}

void download::heard_piece(const wire::file_piece& x) {
  if (x.offset >= have_)
    early_[x.offset] = x.data;
  for (auto next = early_.find(have_); next != early_.end(); next = early_.find(have_)) {
    auto& data = next->second;
    if (data.empty() || !out_.write(data.data(), static_cast<std::streamsize>(data.size())))
      return finish(local_error("cannot write the file"));
    have_ += data.size();
    early_.erase(next);
  }
  if (have_ == file_.size)
    go_on();
  else
    ask_some();
}

void download::check_some() {
  std::string bytes(std::min<uint64_t>(limits::file_step_bytes, file_.size - hashed_), '\0');
  out_.flush();
  out_.seekg(static_cast<std::streamoff>(hashed_));
  if (!bytes.empty() && !out_.read(bytes.data(), static_cast<std::streamsize>(bytes.size())))
    return finish(local_error("cannot read what was written"));
  hash_.feed(bytes);
  hashed_ += bytes.size();
  if (hashed_ < file_.size)
    return soon();
  auto whole = hash_.finish() == file_.hash_bytes();
  if (!whole && resumed_)
    return begin_anew(); // What was there before was of another file.
  out_.close();
  std::error_code failed;
  if (!whole) {
    std::filesystem::remove(part_, failed);
    return finish(wire::make_error(ec::bad_file));
  }
  if (key_.empty())
    return put_in_place(part_);
  decrypt_some();
}

/// Nothing stands under the file's name before its last piece has proved it whole.
void download::decrypt_some() {
  std::filesystem::path decrypted = part_.string() + ".plain";
  if (!decryption_)
    decryption_.emplace(sealing::file_cipher::decrypting(key_), part_, decrypted);
  auto outcome = decryption_->step();
  if (!outcome)
    return soon();
  std::error_code ignored;
  std::filesystem::remove(part_, ignored);
  if (outcome->code == ec::none)
    return put_in_place(decrypted);
  std::filesystem::remove(decrypted, ignored);
  finish(*outcome);
}

void download::put_in_place(const std::filesystem::path& whole) {
  std::error_code failed;
  std::filesystem::rename(whole, to_, failed);
  finish(failed ? local_error("cannot rename the file") : wire::error{});
}

void download::end(const wire::error& why) {
  auto size = key_.empty() ? file_.size : sealing::file_cipher::plain_size(file_.size);
  done_(why, {file_, size, how_});
}

// -- keeping ------------------------------------------------------------------------

keeping::keeping(client& node, asio::io_context& context, std::weak_ptr<size_t> all,
                 conversation_id in, seq_t seq, which_file which, handler<wire::file_state> done)
    : transfer(node, context, std::move(all)), in_(in), seq_(seq), which_(which),
      done_(std::move(done)) {
  // nop
}

void keeping::go_on() {
  ask<wire::file_state>(wire::keep_file{in_, seq_, which_.index, which_.thumbnail},
                        [this](const wire::file_state&) { finish({}); });
}

void keeping::end(const wire::error& why) {
  done_(why, {});
}

// -- of the client ------------------------------------------------------------------

void client::upload(const std::filesystem::path& path, handler<file_ref> done) {
  std::make_shared<parley::client::upload>(*this, context_, transfers_, path, std::move(done))
    ->go_on();
}

void client::download(conversation_id in, seq_t seq, const std::filesystem::path& to,
                      handler<file_ref> done) {
  save_file(in, seq, to, [done = std::move(done)](const wire::error& why, const saved_file& x) {
    done(why, x.file);
  });
}

void client::save_file(conversation_id in, seq_t seq, const std::filesystem::path& to,
                       handler<saved_file> done) {
  save_file(in, seq, {}, to, std::move(done));
}

void client::save_file(conversation_id in, seq_t seq, which_file which,
                       const std::filesystem::path& to, handler<saved_file> done) {
  std::make_shared<parley::client::download>(*this, context_, transfers_, in, seq, which, to,
                                             std::move(done))
    ->go_on();
}

void client::keep_file(conversation_id in, seq_t seq, handler<wire::file_state> done) {
  keep_file(in, seq, {}, std::move(done));
}

void client::keep_file(conversation_id in, seq_t seq, which_file which,
                       handler<wire::file_state> done) {
  std::make_shared<keeping>(*this, context_, transfers_, in, seq, which, std::move(done))->go_on();
}

} // namespace parley::client
