#include "actors/core/push/payload.hpp"
#include "actors/core/push/protocol.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"

#include <algorithm>
#include <array>

namespace parley::core {

namespace {

constexpr auto fcm_errors = std::to_array<payload::advice>({
  {"UNREGISTERED", "the app was removed from the device, or its token has expired"},
  {"INVALID_ARGUMENT", "this is no token or installation id of FCM"},
  {"SENDER_ID_MISMATCH", "the token is of another Firebase project than the service account"},
  {"THIRD_PARTY_AUTH_ERROR", "the Firebase project has no valid APNs key for this iPhone"},
  {"QUOTA_EXCEEDED", "the project or the device has had too many notifications"},
  {"NOT_FOUND", "FCM does not know the project"},
  {"UNAUTHENTICATED", "FCM refuses the access token of the service account"},
  {"PERMISSION_DENIED", "the service account may not send, or the project has the FCM API off"},
});

constexpr auto oauth_errors = std::to_array<payload::advice>({
  {"invalid_grant", "the service account or its key was deleted, or this node's clock is wrong"},
  {"invalid_client", "Google does not know the service account"},
  {"disabled_client", "the service account is disabled"},
});

const char* android_channel_of(const push_job& x) {
  if (!x.sounds)
    return "silent";
  return x.kind == push_kind::mention ? "mentions" : "messages";
}

nlohmann::json android_notification_of(const push_job& x) {
  nlohmann::json result;
  if (x.conversation)
    result["tag"] = payload::conversation_of(x);
  result["channel_id"] = android_channel_of(x);
  if (x.sounds && !x.sound.empty())
    result["sound"] = x.sound;
  else if (x.sounds)
    result["default_sound"] = true;
  else
    result["notification_priority"] = "PRIORITY_LOW";
  return result;
}

/// Expo shows a data message itself, by `title`, `message`, `channelId` and `tag`.
nlohmann::json data_to_show(const push_job& x, time_us now, payload::words said) {
  auto result = payload::facts_of(x, now, said);
  result["message"] = said.text;
  result["channelId"] = android_channel_of(x);
  if (x.conversation)
    result["tag"] = payload::conversation_of(x);
  return result;
}

nlohmann::json fcm_body_of(const push_job& x, payload::words said, time_us now) {
  auto shown = payload::is_shown(x);
  auto by_app = x.to.data_only || x.kind == push_kind::ring;
  nlohmann::json result;
  auto& message = result["message"];
  message[x.to.kind == record::token_kind::fid ? "fid" : "token"] = x.to.address;
  message["data"] = shown && by_app ? data_to_show(x, now, said) : payload::facts_of(x, now);
  for (auto& value : message["data"])
    if (!value.is_string())
      value = value.dump();
  message["android"]["priority"] = shown ? "HIGH" : "NORMAL";
  message["android"]["ttl"] = std::to_string(payload::time_to_live(x, now)) + "s";
  if (shown && !by_app) {
    message["notification"]["title"] = said.title;
    message["notification"]["body"] = said.text;
    message["android"]["notification"] = android_notification_of(x);
  }
  auto apple = payload::apple_parts(x, now, said);
  message["apns"]["headers"] = std::move(apple.headers);
  message["apns"]["payload"] = std::move(apple.payload);
  return result;
}

/// FCM's own errors concern the message or its token. Those of Google's front end have no code.
std::string fcm_code_in(const nlohmann::json& error, std::string_view token) {
  for (auto& detail : payload::member(error, "details"))
    if (auto code = payload::error_name(payload::member(detail, "errorCode"), token); !code.empty())
      return code;
  return {};
}

class fcm_protocol final : public push_protocol {
public:
  fcm_protocol(push_app app, signing_key key) : app_(std::move(app)), key_(std::move(key)) {
    // nop
  }

  prepared prepare(const push_job& job, time_us now) override {
    if (job.to.kind == record::token_kind::subscription)
      return payload::refusal("FCM needs a token or an installation id, not a subscription");
    auto body =
      payload::fitted(job, [&job, now](payload::words x) { return fcm_body_of(job, x, now); });
    if (body.empty())
      return payload::refusal("the token is too long for a request");
    return {.request =
              push_request{
                .url = app_.url + "/v1/projects/" + app_.topic + "/messages:send",
                .headers = {"authorization: Bearer " + access_, "content-type: application/json"},
                .body = std::move(body)},
            .credential = accesses_};
  }

  push_verdict judge(const push_job& job, const push_answer& x, uint64_t credential) override {
    if (x.status / 100 == 2) {
      accepted_ = std::max(accepted_, credential);
      return {};
    }
    auto said = nlohmann::json::parse(x.body, nullptr, false);
    auto& error = payload::member(said, "error");
    auto code = fcm_code_in(error, job.to.address);
    auto name =
      code.empty() ? payload::error_name(payload::member(error, "status"), job.to.address) : code;
    auto result = payload::verdict_by_status(x, payload::explain(name, x.status, fcm_errors));
    if (code == "UNREGISTERED")
      result.outcome = push_outcome::gone;
    if (x.status == 429 && result.retry_after.count() == 0)
      result.retry_after = limits::fcm_retry_after;
    if (!code.empty() || (x.status != 401 && x.status != 403))
      return result;
    if (x.status == 401 && credential == accesses_)
      access_.clear();
    result.outcome = push_outcome::later;
    result.pauses = x.status == 403 || credential > accepted_; // Or a new access token may help.
    return result;
  }

  bool is_authorized(time_us now) const override {
    return !access_.empty() && now < ends_;
  }

  std::optional<push_request> ask_for_credential(time_us now) override {
    if (is_authorized(now) && now < renew_at_)
      return std::nullopt;
    auto issued = payload::in_seconds(now);
    nlohmann::json header{{"alg", "RS256"}, {"typ", "JWT"}};
    if (!app_.key_id.empty())
      header["kid"] = app_.key_id;
    nlohmann::json claims{{"iss", app_.issuer},
                          {"scope", "https://www.googleapis.com/auth/firebase.messaging"},
                          {"aud", app_.token_url},
                          {"iat", issued},
                          {"exp", issued + std::chrono::seconds{limits::fcm_access_for}.count()}};
    renew_at_ = now + std::chrono::microseconds{limits::push_lane_probe_every}.count();
    return push_request{
      .url = app_.token_url,
      .headers = {"content-type: application/x-www-form-urlencoded"},
      .body = "grant_type=urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer&assertion="
              + key_.sign_jwt(payload::text_of(header), payload::text_of(claims))};
  }

  std::string take_credential(const push_answer& x, time_us now) override {
    auto said = nlohmann::json::parse(x.body, nullptr, false);
    if (x.status != 200)
      return payload::explain(payload::error_name(payload::member(said, "error"), {}), x.status,
                              oauth_errors);
    auto& token = payload::member(said, "access_token");
    auto& life = payload::member(said, "expires_in");
    auto text = token.is_string() ? token.get<std::string>() : "";
    if (text.empty() || !std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; })
        || !life.is_number_unsigned() || life.get<uint64_t>() == 0)
      return "the answer of the token URL is not one of OAuth 2.0";
    auto most = static_cast<uint64_t>(std::chrono::seconds{limits::fcm_access_for}.count());
    auto lasts = static_cast<time_us>(std::min(life.get<uint64_t>(), most)) * 1'000'000;
    access_ = std::move(text);
    renew_at_ = now + lasts / 10 * 8;
    ends_ = now + lasts / 10 * 9; // Requests under way must not outlive it.
    ++accesses_;
    return {};
  }

private:
  push_app app_;
  signing_key key_;
  std::string access_;
  time_us renew_at_ = 0;
  time_us ends_ = 0;
  uint64_t accesses_ = 0; ///< The number of the present access token.
  uint64_t accepted_ = 0; ///< The number of the last one that FCM has accepted.
};

} // namespace

std::unique_ptr<push_protocol> make_fcm(const push_app& app, signing_key key) {
  return std::make_unique<fcm_protocol>(app, std::move(key));
}

} // namespace parley::core
