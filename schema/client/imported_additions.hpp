#pragma once

#include "schema/client/content.hpp"
#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/wire.hpp"

#include <algorithm>
#include <set>
#include <string>

// How the ballots, annotations and marks of an imported message must fit together. The node and
// parleyctl both check this. Each function returns an empty text if nothing is wrong.

namespace parley::wire {

/// The poll has `offered` options, of which each voter chooses up to `most`.
inline std::string why_wrong_ballots(const std::vector<imported_ballot>& xs, size_t offered,
                                     size_t most) {
  std::set<std::string> voters;
  for (auto& [user, options] : xs) {
    if (!voters.insert(normalize_name(user).value_or(std::string{user})).second)
      return "a user has two ballots in one poll";
    if (options.empty() || options.size() > most)
      return "a ballot in this poll has at least 1 and at most " + std::to_string(most)
             + " 'options'";
    if (std::set<uint64_t> chosen(options.begin(), options.end());
        chosen.size() != options.size() || *chosen.rbegin() >= offered)
      return "the 'options' of a ballot are different positions in its poll, from 0 on";
  }
  return {};
}

inline std::string why_wrong_poll(const imported_message& x) {
  auto poll = x.content.as_poll();
  if (poll == nullptr)
    return x.ballots.empty() && !x.poll_ended ? "" : "'ballots' and 'poll_ended' need a 'poll'";
  if (x.edited)
    return "a poll is not 'edited'";
  return why_wrong_ballots(x.ballots, poll->options.size(), std::max(poll->votes, 1u));
}

inline std::string why_wrong_annotations(const std::vector<annotation>& xs) {
  std::set<std::string_view> names;
  size_t bytes = 0;
  for (auto& x : xs) {
    if (x.data.empty() || !names.insert(x.name).second)
      return "each annotation of a message has 'data' and a 'name' of its own";
    bytes += x.data.size();
  }
  if (xs.size() > limits::annotations_per_message || bytes > limits::annotation_bytes)
    return "a message has at most " + std::to_string(limits::annotations_per_message)
           + " annotations, with " + std::to_string(limits::annotation_bytes) + " bytes together";
  return {};
}

inline std::string why_wrong_additions(const imported_message& x) {
  auto& extra = x.content.extra;
  if (x.apart && (x.content.thread() == 0 || extra->also_in_room || extra->mention_all))
    return "a message that is 'apart' has a 'thread', and neither 'also_in_room' nor 'mention_all'";
  if (!x.picture.empty() && std::ranges::count(x.annotations, link_preview, &annotation::name) == 0)
    return "a 'picture' needs the annotation 'preview'";
  if (std::chrono::seconds{x.remind} > limits::timer_ahead_max)
    return "'remind' is at most the seconds of a year";
  auto why = why_wrong_poll(x);
  return why.empty() ? why_wrong_annotations(x.annotations) : why;
}

/// Returns true if the message has a field that only a message in a timeline has, apart from
/// reactions and ballots.
inline bool has_marks(const imported_message& x) {
  return x.pinned || x.edited || !x.annotations.empty() || x.poll_ended || x.apart
         || !x.picture.empty() || x.remind != 0;
}

inline std::string why_wrong_scheduled(const imported_message& x) {
  if (has_marks(x) || x.deleted || x.continues != 0 || x.seqs() != 1 || !files_of(x.content).empty()
      || (x.content.extra && x.content.extra->interrupted))
    return "a scheduled message has only 'sender', 'time' and the fields of a send, without files";
  return {};
}

} // namespace parley::wire
