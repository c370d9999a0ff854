#include "tests/simulation/shared_files.hpp"

#include "schema/identity.hpp"
#include "schema/keys.hpp"

#include <algorithm>

namespace parley::simulation {

namespace {

constexpr std::string_view bytes_of_files = "bytes";

} // namespace

shared_files::file::file(size_t number) : name("file " + std::to_string(number)) {
  ref.hash.fill(static_cast<char>(number));
  ref.size = bytes_of_files.size();
}

shared_files::shared_files(scene& where, eraser& waiting) : scene_(where), eraser_(waiting) {
  files_.emplace_back(1);
}

/// It is sent whatever came of the upload: the user may have had it before.
void shared_files::share(device& one, const std::string& other) {
  if (!one.online())
    return;
  auto& x = files_[files_.size() - 1 - scene_.roll(std::min<size_t>(files_.size(), 2))];
  auto send = [this, &one, &x, other, banned = x.is_banned()](const wire::server_body& answer) {
    auto stored = std::holds_alternative<wire::file_state>(answer);
    if (stored && banned)
      why_ += one.user() + " has uploaded '" + x.name + "', which is banned\n";
    ++counted_[banned ? "banned uploads" : "uploads"];
    wire::file what{x.name, "text/plain", x.ref.size, x.ref.hash_bytes()};
    if (one.rooms().empty() || scene_.roll(2) == 0)
      return one.send_file(one.chat_with(other), what);
    one.send_file(*std::next(one.rooms().begin(), scene_.roll(one.rooms().size())), what);
  };
  one.request(wire::put_file{x.ref.hash_bytes(), x.ref.size, 0, bytes_of_files}, send);
}

void shared_files::erase() {
  auto& x = files_.back();
  auto shards = scene_.all_shards();
  x.erased = true;
  x.unanswered.insert(shards.begin(), shards.end());
  order(x);
  files_.emplace_back(files_.size() + 1);
}

void shared_files::look_after() {
  if (again_.is_due(scene_.time()))
    for (auto& x : files_)
      order(x);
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

std::string shared_files::judge_names(const file& x, const store& disk) const {
  uint64_t names = 0;
  uint64_t in_cases = 0;
  for (auto shard : scene_.all_shards()) {
    (void)disk.scan(keys::keepers(shard, x.ref.id()), [&](auto, std::string_view value) {
      names += record::decode<record::kept_file>(value)->names;
      return true;
    });
    (void)disk.scan(rows_of_kind(shard, 'x'), [&](auto, std::string_view value) {
      auto found = record::decode<record::report_case>(value);
      in_cases += std::ranges::count(found->files, x.ref, &record::report_case::file::what);
      return true;
    });
  }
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
  for (auto& [what, count] : counted_)
    counted[what] += count;
  return why_;
}

} // namespace parley::simulation
