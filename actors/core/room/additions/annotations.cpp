#include "actors/core/room/additions/annotations.hpp"

#include "actors/core/access/forbidden.hpp"
#include "actors/core/room/additions/plain_refusal.hpp"
#include "schema/limits/additions.hpp"

#include <algorithm>

namespace parley::core {

bool annotations::ready(const waiting_request&, const wire::annotate& body) {
  return known_.know(body.seq);
}

void annotations::decide(const waiting_request& x, const wire::annotate& body) {
  if (rates_.admits(x)) {
    auto wrong = annotate(*x.from, body);
    wrong == ec::none ? log_.answer(x, wire::done{}) : log_.refuse(x, wrong);
  }
  known_.forget_some();
}

complaint annotations::annotate(const origin& from, const wire::annotate& body) {
  auto of = known_.message_for(from, body.seq);
  if (of == nullptr)
    return ec::unknown_message;
  auto removes_preview = body.data.empty() && body.name == wire::link_preview;
  if (!from.is_service() && !(removes_preview && of->by == from.user))
    return forbidden("only backends annotate messages",
                     "use an API key, unless you remove the link preview of your own message");
  if (!body.data.empty())
    return set(from, body, *of);
  remove_annotation(room_, log_, from, body.seq, *of, body.name);
  known_.write(body.seq);
  return ec::none;
}

complaint annotations::set(const origin& from, const wire::annotate& body, subject& of) {
  if (room_.is_sealed())
    return would_be_plain("annotations");
  if (room_.conversation->dissolved)
    return ec::dissolved;
  auto& all = of.now.annotations;
  auto at = std::ranges::find(all, body.name, &record::annotation::name);
  if (!from.session && (of.now.no_preview || at != all.end())) // The node's preview comes too late.
    return ec::unchanged;
  auto is_repeat = at != all.end() && at->data == body.data && !at->picture && body.picture.empty()
                   && (of.now.edits.empty() || of.now.edits.back() < at->seq);
  if (is_repeat)
    return ec::none;
  if (at == all.end() && all.size() >= limits::annotations_per_message)
    return {ec::too_many, "a message has at most " + std::to_string(limits::annotations_per_message)
                            + " annotations"};
  auto bytes = body.data.size();
  for (auto& other : all)
    bytes += other.name == body.name ? 0 : other.data.size();
  if (bytes > limits::annotation_bytes)
    return over(limits::annotation_bytes, "bytes in all annotations of a message");
  auto& stored = at == all.end() ? all.emplace_back() : *at;
  if (!body.picture.empty())
    log_.rows().put(keys::picture(room_.id, body.seq),
                    record::encode(record::picture{std::string{body.picture}}));
  else if (stored.picture)
    log_.rows().erase(keys::picture(room_.id, body.seq));
  stored = {std::string{body.name}, std::string{body.data}, room_.head + 1, !body.picture.empty(),
            static_cast<uint32_t>(body.picture.size())};
  known_.write(body.seq);
  log_.store_aside(from, {.members{}, .target = body.seq, .annotation = body.name});
  return ec::none;
}

void remove_annotation(room_state& room, room_log& log, const origin& from, seq_t target,
                       subject& of, std::string_view name) {
  of.now.no_preview |= name == wire::link_preview;
  auto at = std::ranges::find(of.now.annotations, name, &record::annotation::name);
  if (at == of.now.annotations.end())
    return;
  if (at->picture)
    log.rows().erase(keys::picture(room.id, target));
  of.now.annotations.erase(at);
  log.store_aside(from, {.members{}, .target = target, .annotation = name});
}

} // namespace parley::core
