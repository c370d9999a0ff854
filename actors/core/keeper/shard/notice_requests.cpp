#include "actors/core/keeper/shard/notice_requests.hpp"

#include "actors/core/base/page.hpp"
#include "actors/core/timeline/named_rows.hpp"

namespace parley::core {

void notice_requests::decide(const waiting_request& x, const wire::read_notices& body) {
  if (!keeps_)
    return io_.refuse(x, ec::unsupported);
  query page{keys::notices({body.shard}), rows_of_page(body.limit), limits::page_bytes};
  io_.load({page}, [this, x, with_ids = body.app_ids](const rows& found) {
    std::vector<record::notification> notices;
    for (auto& row : found.results[0])
      if (auto notice = record::decode<record::notification>(row.value.bytes()))
        notices.push_back(*std::move(notice));
    if (!with_ids || notices.empty())
      return show(x, notices, {});
    named_ids named;
    for (auto& notice : notices) {
      named.add_user(notice.name);
      named.add_user(notice.sender);
      named.rooms.insert(notice.conversation);
    }
    io_.load_elsewhere(named.queries(),
                       [this, x, notices](const rows& more) { show(x, notices, more); });
  });
}

void notice_requests::show(const waiting_request& x,
                           const std::vector<record::notification>& notices, const rows& named) {
  if (named.code != ec::none)
    return io_.answer(x, wire::make_error(ec::retry));
  auto known = named_rows::of(named);
  wire::notices_page result;
  for (auto& what : notices)
    result.notices.push_back({{what.time, what.user, what.conversation, what.seq},
                              what.name,
                              what.kind,
                              what.title,
                              what.sender,
                              what.unread,
                              what.mentions,
                              what.mentioned,
                              known.id_of(what.name),
                              known.id_of(what.sender),
                              known.key_of(what.conversation)});
  io_.answer_from_memory(x, std::move(result));
}

void notice_requests::decide(const waiting_request& x, const wire::confirm_notices& body) {
  effect done;
  for (auto& at : body.notices)
    done.erase(keys::notification(at.time, at.user, at.conversation, at.seq));
  copies_.note_deletions(done);
  io_.commit_for(x, std::move(done), [this, x] { io_.answer(x, wire::done{}); });
}

} // namespace parley::core
