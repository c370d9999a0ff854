#pragma once

#include "tests/simulation/device.hpp"
#include "tests/simulation/eraser.hpp"

#include <deque>

namespace parley::simulation {

/// People upload the same few files and send them, and the operator erases one after the other.
///
/// - Once all shards have banned a file, nobody can upload it.
/// - After `erased` no row or log has a message that names it, whenever that was sent.
/// - After `hidden` nobody gets its bytes.
/// - A node that says `erased` has none of its bytes. It says `kept` if a case names the file.
/// - In the end every message that still shows a file yields all of its bytes.
/// - In the end only cases count as its names, so that its bytes may go.
class shared_files {
  struct file;

public:
  /// A message with a file, and a device that got it.
  struct copy {
    device* at;
    const file* of;
    wire::get_file request;
    bool tried_when_hidden = false;
  };

  shared_files(scene& where, eraser& waiting);

  void share(device& one, const std::string& other);

  /// Of each frame that a device gets.
  void received(device& by, std::string_view bytes);

  /// Null if nobody has got any.
  const copy* some_copy();

  /// Asks for the bytes.
  void fetch(const copy& x);

  /// For all copies.
  void fetch_all();

  bool are_all_fetched() const noexcept {
    return fetching_ == 0;
  }

  /// As actors/storage/purger.cpp does, for the files among the names. False: one is in use.
  bool delete_bytes(const std::set<std::string>& names, const scene::purging_node& node);

  /// The newest one, and another takes its place.
  void erase();

  /// Orders again where there was no answer. People fetch and upload what has become hidden.
  void look_after();

  /// When everything has healed.
  std::string broken_promises(tally& counted);

private:
  struct file {
    explicit file(size_t number);

    std::string name;
    std::string bytes; ///< Begin with the name.
    file_ref ref;
    bool erased = false;
    std::set<shard_id> unanswered{};

    bool is_banned() const noexcept {
      return erased && unanswered.empty();
    }
  };

  void put(device& one, const file& x, size_t from, size_t to, const std::string& other);
  void put_again(device& one, const file& x);
  void judge_upload(const device& one, const file& x, bool banned, const wire::server_body& answer);
  void fetch_if_shown(const copy& x);
  void fetch_whole(const copy& x);
  void judge_answer(const copy& x, bool hidden, const wire::server_body& answer);
  void order(file& x);
  uint64_t cases_of(const file& x, const store& disk) const;
  std::string judge_names(const file& x, const store& disk) const;

  scene& scene_;
  eraser& eraser_;
  std::deque<file> files_;
  std::deque<copy> copies_;
  size_t fetching_ = 0;
  pace again_;
  tally counted_;
  std::string why_;
};

} // namespace parley::simulation
