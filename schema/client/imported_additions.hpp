#pragma once

#include "schema/identity.hpp"
#include "schema/limits/additions.hpp"
#include "schema/wire.hpp"

#include <algorithm>
#include <set>
#include <string>

// How the ballots, annotations and marks of an imported message must fit together. The node and
// parleyctl both check this. Each function returns an empty text if nothing is wrong.

namespace parley::wire {

inline std::string why_wrong_ballots(const imported_message& x) {
  auto poll = x.content.as_poll();
  if (poll == nullptr)
    return x.ballots.empty() && !x.poll_ended ? "" : "'ballots' and 'poll_ended' need a 'poll'";
  if (x.edited)
    return "a poll is not 'edited'";
  std::set<std::string> voters;
  for (auto& [user, options] : x.ballots) {
    if (!voters.insert(normalize_name(user).value_or(std::string{user})).second)
      return "a user has two ballots in one poll";
    if (auto most = std::max(poll->votes, 1u); options.empty() || options.size() > most)
      return "a ballot in this poll has at least 1 and at most " + std::to_string(most)
             + " 'options'";
    if (std::set<uint64_t> chosen(options.begin(), options.end());
        chosen.size() != options.size() || *chosen.rbegin() >= poll->options.size())
      return "the 'options' of a ballot are different positions in its poll, from 0 on";
  }
  return {};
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
  auto why = why_wrong_ballots(x);
  return why.empty() ? why_wrong_annotations(x.annotations) : why;
}

} // namespace parley::wire
