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

void put_words(push_job& job, const record::mailbox& box, const push_sender& sender,
               const wire::content* content, bool app_has_text) {
  auto is_direct = box.kind == wire::conversation_kind::direct;
  auto shows_text =
    app_has_text && !job.to.hide_text && content != nullptr && content->expires() == 0;
  auto own = content != nullptr && content->extra ? content->extra->push : wire::push_text{};
  if (!shows_text)
    own.title = own.text = {};
  auto line = [&sender](bool names_sender, std::string_view words) {
    auto result = names_sender ? sender.name + ": " : std::string{};
    result += cut_to(words, limits::push_text_bytes);
    return std::string{cut_to(result, limits::push_text_bytes)};
  };
  auto in_title = !sender.is_service && !own.title.empty();
  auto in_text =
    !is_direct && content != nullptr && (sender.is_service ? own.text.empty() : !in_title);
  job.title = line(in_title, own_or(own.title, is_direct ? sender.name : box.title));
  job.text = line(in_text, own_or(own.text, words_of_push(job, content, shows_text)));
  job.sound = own.sound;
}

void put_anonymous_words(push_job& job, const wire::content* content) {
  job.text = words_of_push(job, content, false);
}

} // namespace parley::core
