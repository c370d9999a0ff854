#include "actors/core/inbox/push/push_content.hpp"

#include "schema/identity.hpp"
#include "schema/limits/push.hpp"

namespace parley::core {

namespace {

std::string_view own_or(std::string_view own, std::string_view otherwise) {
  return own.empty() ? otherwise : own;
}

std::string_view words_of_push(const push_job& job, const wire::content* content, bool shows_text) {
  if (content == nullptr)
    return own_or(job.to.deleted_words, "Message deleted");
  if (job.kind == push_kind::ring)
    return own_or(job.to.call_words, "Incoming call");
  auto text =
    own_or(content->extra ? content->extra->summary : "", content->is_text() ? content->body : "");
  return own_or(shows_text ? text : "", own_or(job.to.message_words, "New message"));
}

} // namespace

push_kind kind_of_push(const record::alerted& x, record::need what) {
  static_assert(static_cast<int>(push_kind::deleted)
                  == static_cast<int>(record::alert_kind::deleted),
                "the kinds begin alike");
  return what == record::need::badge ? push_kind::badge : static_cast<push_kind>(x.kind);
}

void put_words(push_job& job, const record::mailbox& box, std::string_view sender,
               const wire::content* content, bool app_has_text) {
  auto is_direct = box.kind == wire::conversation_kind::direct;
  std::string text = is_direct || content == nullptr ? "" : std::string{sender} + ": ";
  auto shows_text =
    app_has_text && !job.to.hide_text && content != nullptr && content->expires() == 0;
  text += cut_to(words_of_push(job, content, shows_text), limits::push_text_bytes);
  auto own = content != nullptr && content->extra ? content->extra->push : wire::push_text{};
  if (!shows_text)
    own.title = own.text = {};
  job.title = cut_to(own_or(own.title, is_direct ? sender : box.title), limits::push_text_bytes);
  job.text = cut_to(own_or(own.text, text), limits::push_text_bytes);
  job.sound = own.sound;
}

} // namespace parley::core
