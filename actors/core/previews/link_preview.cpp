#include "actors/core/previews/link_preview.hpp"

#include "schema/client/content.hpp"
#include "schema/codec.hpp"
#include "schema/limits/additions.hpp"

#include <nlohmann/json.hpp>

namespace parley::core {

bool is_preview_picture(std::string_view bytes) {
  return bytes.size() <= limits::link_picture_bytes && !wire::picture_type(bytes).empty();
}

link_preview preview_of(std::string_view link, const page_head& head, std::string picture) {
  if (!is_preview_picture(picture))
    picture.clear();
  if (head.title.empty() && head.description.empty() && picture.empty())
    return {preview_outcome::empty};
  nlohmann::json data{{"url", link}};
  auto put = [&data](const char* name, const std::string& text) {
    if (!text.empty())
      data[name] = text;
  };
  put("title", head.title);
  put("description", head.description);
  put("site", head.site);
  return {preview_outcome::fetched,
          data.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace), std::move(picture)};
}

requests request_to_store(const preview_job& job, const link_preview& x) {
  auto bytes = wire::encode(wire::client_frame{
    0, wire::annotate{job.conversation, job.seq, wire::link_preview, x.data, x.picture}});
  auto body = std::move(wire::decode_client(bytes)->body);
  return {std::make_shared<const origin>(on_behalf_of(service_name, job.tenant)),
          {{0, std::move(body), bytes}}};
}

} // namespace parley::core
