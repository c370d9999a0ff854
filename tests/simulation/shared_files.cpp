#include "tests/simulation/shared_files.hpp"

#include "schema/codec.hpp"
#include "schema/identity.hpp"
#include "schema/keys.hpp"
#include "tests/support/disk_search.hpp"

#include <algorithm>
#include <utility>

namespace parley::simulation {

namespace {

constexpr std::string_view type_of_files = "text/plain";

/// A node sweeps its files by the first byte of their hashes, one value a second from its start on.
constexpr unsigned char swept_soon = 16;

bool is_retry(const wire::server_body& answer) {
  auto refusal = std::get_if<wire::error>(&answer);
  return refusal != nullptr && refusal->retryable;
}

} // namespace

shared_files::file::file(size_t number) : name("file " + std::to_string(number)) {
  for (unsigned i = 0; i == 0 || static_cast<unsigned char>(ref.hash[0]) >= swept_soon; ++i) {
    bytes = name + ": some more bytes, " + std::to_string(i);
    sha256 hash;
    hash.feed(bytes);
    ref = *file_ref::of(hash.finish(), bytes.size());
  }
}

shared_files::shared_files(scene& where, eraser& waiting) : scene_(where), eraser_(waiting) {
  files_.emplace_back(1);
}

// -- people -----------------------------------------------------------------------------------

void shared_files::share(device& one, const std::string& other) {
  if (!one.online())
    return;
  auto& x = files_[files_.size() - 1 - scene_.roll(std::min<size_t>(files_.size(), 2))];
  put(one, x, 0, scene_.roll(3) == 0 ? x.bytes.size() / 2 : x.bytes.size(), other);
}

/// It is sent whatever came of the upload: the user may have had it before.
void shared_files::put(device& one, const file& x, size_t from, size_t to,
                       const std::string& other) {
  auto go_on = [this, &one, &x, to, other,
                banned = x.is_banned()](const wire::server_body& answer) {
    auto state = std::get_if<wire::file_state>(&answer);
    if (state != nullptr && !state->stored && to < x.bytes.size())
      return put(one, x, to, x.bytes.size(), other);
    judge_upload(one, x, banned, answer);
    wire::file what{x.name, type_of_files, x.ref.size, x.ref.hash_bytes()};
    if (one.rooms().empty() || scene_.roll(2) == 0)
      return one.send_file(one.chat_with(other), what);
    one.send_file(*std::next(one.rooms().begin(), scene_.roll(one.rooms().size())), what);
  };
  auto piece = std::string_view{x.bytes}.substr(from, to - from);
  one.request(wire::put_file{x.ref.hash_bytes(), x.ref.size, from, piece}, go_on);
}

/// Of a file that is banned.
void shared_files::put_again(device& one, const file& x) {
  one.request(
    wire::put_file{x.ref.hash_bytes(), x.ref.size, 0, x.bytes},
    [this, &one, &x](const wire::server_body& answer) { judge_upload(one, x, true, answer); });
}

/// `banned`: it was so before the request.
void shared_files::judge_upload(const device& one, const file& x, bool banned,
                                const wire::server_body& answer) {
  auto state = std::get_if<wire::file_state>(&answer);
  if (state != nullptr && state->stored && banned)
    why_ += one.user() + " has uploaded '" + x.name + "', which is banned\n";
  ++counted_[banned ? "banned uploads" : "uploads"];
}

void shared_files::received(device& by, std::string_view bytes) {
  if (bytes.find(type_of_files) == std::string_view::npos)
    return;
  frame whole{bytes};
  auto decoded = wire::decode_server(whole);
  if (auto message = std::get_if<wire::message>(&decoded->body))
    for (auto& x : files_)
      if (has_text(bytes, x.name))
        copies_.push_back({&by, &x, {message->conversation, message->seq}});
}

const shared_files::copy* shared_files::some_copy() {
  return copies_.empty() ? nullptr : &copies_[scene_.roll(copies_.size())];
}

void shared_files::fetch(const copy& x) {
  if (x.at->online())
    x.at->request(x.request, [this, &x, hidden = eraser_.is_hidden(x.of->name)](auto& answer) {
      judge_answer(x, hidden, answer);
    });
}

void shared_files::fetch_all() {
  for (auto& x : copies_)
    if (x.at->online()) {
      ++fetching_;
      fetch_if_shown(x);
    }
}

/// A message that was recalled gets the same refusal as bytes that were lost.
void shared_files::fetch_if_shown(const copy& x) {
  auto about = x.request;
  about.about = true;
  x.at->request(about, [this, &x](const wire::server_body& answer) {
    if (std::holds_alternative<wire::file_piece>(answer))
      return fetch_whole(x);
    if (is_retry(answer) && x.at->online())
      return fetch_if_shown(x);
    --fetching_;
  });
}

void shared_files::fetch_whole(const copy& x) {
  x.at->request(x.request, [this, &x, hidden = eraser_.is_hidden(x.of->name)](auto& answer) {
    if (is_retry(answer) && x.at->online())
      return fetch_whole(x);
    --fetching_;
    judge_answer(x, hidden, answer);
    if (std::holds_alternative<wire::file_piece>(answer))
      ++counted_["files fetched in the end"];
    else if (!x.of->erased)
      why_ += x.at->user() + " sees '" + x.of->name + "' and cannot fetch it\n";
  });
}

/// `hidden`: it was so before the request.
void shared_files::judge_answer(const copy& x, bool hidden, const wire::server_body& answer) {
  auto piece = std::get_if<wire::file_piece>(&answer);
  if (piece == nullptr)
    counted_["hidden files refused"] += hidden && !is_retry(answer);
  else if (hidden)
    why_ += x.at->user() + " has fetched '" + x.of->name + "' after `hidden`\n";
  else if (piece->data != x.of->bytes)
    why_ += x.at->user() + " has fetched other bytes than those of '" + x.of->name + "'\n";
}

// -- the operator -----------------------------------------------------------------------------

void shared_files::erase() {
  auto& x = files_.back();
  auto shards = scene_.all_shards();
  x.erased = true;
  x.unanswered.insert(shards.begin(), shards.end());
  order(x);
  files_.emplace_back(files_.size() + 1);
}

void shared_files::look_after() {
  if (!again_.is_due(scene_.time()))
    return;
  for (auto& x : files_)
    order(x);
  for (auto& x : copies_)
    if (x.at->online() && eraser_.is_hidden(x.of->name)
        && !std::exchange(x.tried_when_hidden, true)) {
      fetch(x);
      put_again(*x.at, *x.of);
    }
}

void shared_files::order(file& x) {
  for (auto shard : x.unanswered)
    scene_.order(nobody_in(shard), erase_file{std::string{x.ref.hash_bytes()}},
                 [this, &x, shard](const outcome& done) {
                   if (done.code != ec::none || x.unanswered.erase(shard) == 0)
                     return;
                   counted_["keepers of erased files"] += std::get<int64_t>(done.facts.at(0).value);
                   if (x.is_banned())
                     eraser_.ordered({x.name});
                 });
}

bool shared_files::delete_bytes(const std::set<std::string>& names,
                                const scene::purging_node& node) {
  for (auto& x : files_) {
    if (!names.contains(x.name))
      continue;
    auto places = [&x, &node] { return testing::places_of(x.name + ":", node.directory); };
    auto had = !places().empty();
    core::file_replicator_actions for_bucket;
    auto done = node.files.erase(x.ref.hash_bytes(), for_bucket);
    if (done.code == ec::retry)
      return false;
    auto in_case = cases_of(x, node.disk) != 0;
    if (done.code != (in_case ? ec::unchanged : ec::none))
      why_ += "a node that is to " + std::string{in_case ? "keep '" : "delete '"} + x.name
              + "' says: " + std::string{text_of(done.code)} + "\n";
    else if (had && places().empty() == in_case)
      why_ += in_case ? "after `kept`: '" + x.name + "' is gone\n"
                      : "after `erased`: '" + x.name + "' is in " + places().front() + "\n";
    counted_[in_case ? "files kept for cases" : "files deleted"] += had;
  }
  return true;
}

// -- judgement --------------------------------------------------------------------------------

uint64_t shared_files::cases_of(const file& x, const store& disk) const {
  uint64_t count = 0;
  for (auto shard : scene_.all_shards())
    (void)disk.scan(rows_of_kind(shard, 'x'), [&](auto, std::string_view value) {
      auto found = record::decode<record::report_case>(value);
      count += std::ranges::count(found->files, x.ref, &record::report_case::file::what);
      return true;
    });
  return count;
}

std::string shared_files::judge_names(const file& x, const store& disk) const {
  uint64_t names = 0;
  for (auto shard : scene_.all_shards())
    (void)disk.scan(keys::keepers(shard, x.ref.id()), [&](auto, std::string_view value) {
      names += record::decode<record::kept_file>(value)->names;
      return true;
    });
  auto in_cases = cases_of(x, disk);
  if (names == in_cases)
    return {};
  return "'" + x.name + "' has " + std::to_string(names) + " names, and is in "
         + std::to_string(in_cases) + " cases\n";
}

std::string shared_files::broken_promises(tally& counted) {
  for (auto& x : files_) {
    if (!x.unanswered.empty())
      why_ += "a shard never bans '" + x.name + "'\n";
    if (x.erased)
      scene_.look_at_disks([&](const store& disk) { why_ += judge_names(x, disk); });
  }
  if (!are_all_fetched())
    why_ += "a request for a file is never answered\n";
  for (auto& [what, count] : counted_)
    counted[what] += count;
  return why_;
}

} // namespace parley::simulation
