#include "actors/core/push/protocol.hpp"

#include "schema/limits/push.hpp"
#include "tests/actors/core/push/push_samples.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>
#include <openssl/ec.h>

// tests/node has receivers that decrypt and verify with other libraries.

BOOST_AUTO_TEST_SUITE(protocol_test)

using namespace parley;
using namespace parley::push_samples;
using namespace std::chrono_literals;

using nlohmann::json;

struct protocol_of {
  explicit protocol_of(push_app x)
      : app(std::move(x)), protocol(core::push_protocol::of(app)), job(job_for(app.name)) {
    // nop
  }

  void pass(std::chrono::microseconds time) {
    now += time.count();
  }

  json send() {
    made = protocol->prepare(job, now);
    BOOST_REQUIRE_MESSAGE(made.request, made.instead.reason);
    return json::parse(made.request->body, nullptr, false);
  }

  std::string refusal() {
    made = protocol->prepare(job, now);
    BOOST_REQUIRE(!made.request && made.instead.outcome == push_outcome::refused);
    return made.instead.reason;
  }

  std::string header(const std::string& name) const {
    for (auto& x : made.request->headers)
      if (x.starts_with(name + ": "))
        return x.substr(name.size() + 2);
    return "none";
  }

  core::push_verdict answer(uint16_t status, const json& body = {},
                            std::chrono::seconds wait = {}) {
    return protocol->judge(job, {.status = status, .body = body.dump(), .retry_after = wait},
                           made.credential);
  }

  /// Checks the signature with the app's key, and returns the header and the claims.
  json verified(const std::string& jwt) const {
    auto first = jwt.find('.');
    auto last = jwt.rfind('.');
    auto signature = decoded(jwt.substr(last + 1));
    auto bytes = [](std::string& x) { return reinterpret_cast<unsigned char*>(x.data()); };
    if (signature.size() == 64) {
      auto numbers = ECDSA_SIG_new();
      ECDSA_SIG_set0(numbers, BN_bin2bn(bytes(signature), 32, nullptr),
                     BN_bin2bn(bytes(signature) + 32, 32, nullptr));
      signature.resize(i2d_ECDSA_SIG(numbers, nullptr));
      auto to = bytes(signature);
      i2d_ECDSA_SIG(numbers, &to);
      ECDSA_SIG_free(numbers);
    }
    auto in = BIO_new_mem_buf(app.key.c_str(), -1);
    auto key = PEM_read_bio_PrivateKey(in, nullptr, nullptr, nullptr);
    auto context = EVP_MD_CTX_new();
    auto text = jwt.substr(0, last);
    EVP_DigestVerifyInit(context, nullptr, EVP_sha256(), nullptr, key);
    BOOST_TEST(EVP_DigestVerify(context, bytes(signature), signature.size(), bytes(text), last)
               == 1);
    EVP_MD_CTX_free(context);
    EVP_PKEY_free(key);
    BIO_free(in);
    auto result = json::parse(decoded(text.substr(0, first)));
    result.update(json::parse(decoded(text.substr(first + 1))));
    return result;
  }

  push_app app;
  std::unique_ptr<core::push_protocol> protocol;
  push_job job;
  time_us now = noon;
  core::push_protocol::prepared made;
};

struct apns : protocol_of {
  apns() : protocol_of(ios_app()) {
    // nop
  }

  std::string signature() {
    send();
    return header("authorization");
  }
};

struct fcm : protocol_of {
  fcm() : protocol_of(android_app()) {
    BOOST_TEST(grant("first") == "");
  }

  std::string grant(const std::string& token) {
    json body{{"access_token", token}, {"expires_in", 3600}};
    return protocol->take_credential({.status = 200, .body = body.dump()}, now);
  }

  static json error(const char* status, const char* code = nullptr) {
    json result{{"error", {{"status", status}, {"message", "about c0ffee0123"}}}};
    if (code != nullptr)
      result["error"]["details"] = {{{"fieldViolations", 1}}, {{"errorCode", code}}};
    return result;
  }
};

struct web : protocol_of {
  web() : protocol_of(web_app()) {
    // nop
  }
};

bool is(const core::push_verdict& x, push_outcome outcome, bool pauses = false) {
  return x.outcome == outcome && x.pauses == pauses;
}

// -- APNs ------------------------------------------------------------------------

BOOST_FIXTURE_TEST_CASE(apns_gets_an_alert_that_replaces_that_of_its_conversation, apns) {
  auto sent = send();
  sent.erase("body");
  BOOST_TEST(sent == json::parse(R"({"user": "ada", "seq": 7, "kind": "message", "badge": 3,
    "conversation": "00000000000000ab00000000000000cd", "sent": 1800000000000000,
    "aps": {"alert": {"title": "Bob", "body": "Lunch?"}, "badge": 3, "sound": "default",
            "thread-id": "00000000000000ab00000000000000cd", "mutable-content": 1,
            "interruption-level": "active"}})"));
  BOOST_TEST(made.request->url == "https://apns.invalid/3/device/c0ffee0123");
  BOOST_TEST(header("apns-topic") == "org.example.chat");
  BOOST_TEST(header("apns-push-type") == "alert");
  BOOST_TEST(header("apns-priority") == "10");
  BOOST_TEST(header("apns-collapse-id") == chat_in_hex);
  BOOST_TEST(header("apns-expiration") == "1800086400");
}

BOOST_FIXTURE_TEST_CASE(expo_finds_the_facts_under_body, apns) {
  auto facts = send();
  auto body = facts["body"];
  facts.erase("aps");
  facts.erase("body");
  BOOST_TEST(body == facts);
}

BOOST_FIXTURE_TEST_CASE(a_silent_alert_is_passive, apns) {
  job.kind = push_kind::mention;
  BOOST_TEST(send()["aps"]["interruption-level"] == "time-sensitive");
  job.sounds = false;
  BOOST_TEST(send()["aps"]["interruption-level"] == "passive");
  BOOST_TEST(!send()["aps"].contains("sound"));
}

BOOST_FIXTURE_TEST_CASE(what_shows_nothing_displaces_no_stored_alert, apns) {
  job.kind = push_kind::withdrawal;
  BOOST_TEST(send()["aps"] == json::parse(R"({"badge": 3, "content-available": 1})"));
  BOOST_TEST(header("apns-expiration") == "1800086400");
  job.others_remain = true;
  send();
  BOOST_TEST(header("apns-expiration") == "0");
  job.kind = push_kind::badge;
  BOOST_TEST(send()["aps"] == json::parse(R"({"badge": 3})"));
  BOOST_TEST(header("apns-expiration") == "0");
  BOOST_TEST(header("apns-collapse-id") == "none");
}

BOOST_FIXTURE_TEST_CASE(a_voip_token_gets_only_rings, apns) {
  job.to.voip = true;
  BOOST_TEST(refusal() == "a VoIP token gets only rings");
  job.kind = push_kind::ring;
  BOOST_TEST(send()["title"] == "Bob");
  BOOST_TEST(header("apns-push-type") == "voip");
  BOOST_TEST(header("apns-topic") == "org.example.chat.voip");
  BOOST_TEST(header("apns-expiration") == "0");
}

BOOST_FIXTURE_TEST_CASE(only_a_hexadecimal_token_goes_into_the_path, apns) {
  for (auto token : {"", "../x", "ab?c", "ab\r\n"}) {
    job.to.address = token;
    BOOST_TEST(refusal().find("hexadecimal") != std::string::npos);
  }
}

BOOST_FIXTURE_TEST_CASE(the_signature_is_renewed_after_45_minutes, apns) {
  auto first = signature();
  BOOST_TEST(verified(first.substr(7)) == json::parse(R"({"alg": "ES256", "kid": "KEY1234567",
    "iss": "TEAM123456", "iat": 1800000000})"));
  pass(44min);
  BOOST_TEST(signature() == first);
  pass(1min);
  BOOST_TEST(verified(signature().substr(7))["iat"] == 1'800'002'700);
}

BOOST_FIXTURE_TEST_CASE(an_expired_signature_is_renewed_once, apns) {
  json expired{{"reason", "ExpiredProviderToken"}};
  auto first = signature();
  answer(200);
  BOOST_TEST(is(answer(403, expired), push_outcome::later));
  auto second = signature();
  BOOST_TEST(second != first);
  BOOST_TEST(is(answer(403, expired), push_outcome::later, true));
  BOOST_TEST(signature() == second);
}

BOOST_FIXTURE_TEST_CASE(only_410_of_apns_ends_a_token, apns) {
  send();
  BOOST_TEST(is(answer(200), push_outcome::sent));
  BOOST_TEST(is(answer(410, {{"reason", "Unregistered"}}), push_outcome::gone));
  BOOST_TEST(is(answer(403, {{"reason", "Forbidden"}}), push_outcome::refused));
  BOOST_TEST(is(answer(429), push_outcome::later));
  BOOST_TEST(is(answer(403, {{"reason", "InvalidProviderToken"}}), push_outcome::later, true));
  auto bad = answer(400, {{"reason", "BadDeviceToken"}});
  BOOST_TEST(is(bad, push_outcome::refused));
  BOOST_TEST(bad.reason.starts_with("BadDeviceToken: a development build needs --sandbox"));
}

BOOST_FIXTURE_TEST_CASE(apple_gets_15_minutes_after_its_own_failure, apns) {
  BOOST_TEST((answer(503).retry_after == 15min));
  BOOST_TEST((answer(503, {}, 7s).retry_after == 7s));
  BOOST_TEST((answer(429).retry_after == 0s));
  BOOST_TEST((answer(429, {}, 1000h).retry_after == 1h));
}

BOOST_FIXTURE_TEST_CASE(a_reason_has_nothing_of_an_answer_but_a_name, apns) {
  job.to.address = "deadbeef";
  for (auto& said : {json("deadbeef"), json("no deadbeef"), json("\x1b[2J"), json(7), json{1, 2},
                     json(std::string(5000, 'x'))}) {
    BOOST_TEST(answer(400, {{"reason", said}}).reason == "status 400");
    BOOST_TEST(answer(400, said).reason == "status 400");
  }
  BOOST_TEST(answer(400, {{"reason", "SomethingNew"}}).reason == "SomethingNew (status 400)");
}

// -- FCM -------------------------------------------------------------------------

BOOST_FIXTURE_TEST_CASE(fcm_gets_a_notification_with_a_tag_and_a_block_for_iphones, fcm) {
  auto message = send()["message"];
  BOOST_TEST(made.request->url == "https://fcm.invalid/v1/projects/chat-1/messages:send");
  BOOST_TEST(header("authorization") == "Bearer first");
  BOOST_TEST(message["apns"]["headers"]["apns-collapse-id"] == chat_in_hex);
  BOOST_TEST(message["apns"]["payload"]["aps"]["badge"] == 3);
  message.erase("apns");
  BOOST_TEST(message == json::parse(R"({"token": "c0ffee0123",
    "notification": {"title": "Bob", "body": "Lunch?"},
    "data": {"user": "ada", "seq": "7", "kind": "message", "badge": "3",
             "sent": "1800000000000000",
             "conversation": "00000000000000ab00000000000000cd"},
    "android": {"priority": "HIGH", "ttl": "86400s", "notification": {"channel_id": "messages",
                "tag": "00000000000000ab00000000000000cd", "default_sound": true}}})"));
  job.to.kind = record::token_kind::fid;
  job.sounds = false;
  message = send()["message"];
  BOOST_TEST((message["fid"] == "c0ffee0123" && !message.contains("token")));
  BOOST_TEST(message["android"]["notification"]["channel_id"] == "silent");
}

BOOST_FIXTURE_TEST_CASE(rings_withdrawals_and_data_only_devices_get_data_messages, fcm) {
  auto as_data = [this](push_kind kind, bool data_only, const char* priority) {
    job.kind = kind;
    job.to.data_only = data_only;
    auto message = send()["message"];
    BOOST_TEST((!message.contains("notification") && !message["android"].contains("notification")));
    BOOST_TEST(message["android"]["priority"] == priority);
    return message;
  };
  BOOST_TEST(as_data(push_kind::ring, false, "HIGH")["data"]["silent"] == "false");
  BOOST_TEST(!as_data(push_kind::withdrawal, false, "NORMAL")["data"].contains("text"));
  auto own = as_data(push_kind::message, true, "HIGH");
  BOOST_TEST(own["data"]["text"] == "Lunch?");
}

BOOST_FIXTURE_TEST_CASE(an_iphone_behind_fcm_gets_alerts_also_with_data_only, fcm) {
  auto usual = send()["message"]["apns"];
  job.to.data_only = true;
  BOOST_TEST(send()["message"]["apns"] == usual);
  BOOST_TEST(usual["payload"]["aps"]["alert"]["body"] == "Lunch?");
}

BOOST_FIXTURE_TEST_CASE(expo_can_show_a_data_message, fcm) {
  job.to.data_only = true;
  job.sounds = false;
  auto data = send()["message"]["data"];
  BOOST_TEST((data["title"] == "Bob" && data["message"] == "Lunch?"));
  BOOST_TEST((data["tag"] == chat_in_hex && data["channelId"] == "silent"));
}

BOOST_FIXTURE_TEST_CASE(fcm_gets_a_minute_after_429_unless_it_names_a_time, fcm) {
  BOOST_TEST((answer(429).retry_after == 60s));
  BOOST_TEST((answer(429, {}, 7s).retry_after == 7s));
  BOOST_TEST((answer(503).retry_after == 0s));
}

BOOST_FIXTURE_TEST_CASE(an_access_token_is_renewed_before_it_ends, fcm) {
  pass(47min);
  BOOST_TEST(!protocol->ask_for_credential(now));
  pass(1min);
  auto asked = protocol->ask_for_credential(now).value();
  BOOST_TEST(asked.url == app.token_url);
  BOOST_TEST(verified(asked.body.substr(asked.body.rfind('=') + 1))
             == json::parse(R"({"alg": "RS256", "typ": "JWT", "kid": "0123abcd",
    "iss": "sender@example.org", "aud": "https://oauth.invalid/token", "iat": 1800002880,
    "exp": 1800006480, "scope": "https://www.googleapis.com/auth/firebase.messaging"})"));
  BOOST_TEST(protocol->is_authorized(now));
  BOOST_TEST(!protocol->ask_for_credential(now));
  pass(6min);
  BOOST_TEST(!protocol->is_authorized(now));
}

BOOST_FIXTURE_TEST_CASE(an_access_token_cannot_add_headers, fcm) {
  BOOST_TEST(grant("x\r\nhost: other") != "");
  for (auto body : {"", "[]", R"({"access_token": 1})", R"({"access_token":"x","expires_in":-1})"})
    BOOST_TEST(protocol->take_credential({.status = 200, .body = body}, now) != "");
  send();
  BOOST_TEST(header("authorization") == "Bearer first");
}

BOOST_FIXTURE_TEST_CASE(only_unregistered_of_fcm_ends_a_token, fcm) {
  send();
  BOOST_TEST(is(answer(404, error("NOT_FOUND", "UNREGISTERED")), push_outcome::gone));
  BOOST_TEST(is(answer(404, error("NOT_FOUND")), push_outcome::refused));
  BOOST_TEST(is(answer(400, error("INVALID_ARGUMENT")), push_outcome::refused));
  BOOST_TEST(is(answer(500), push_outcome::later));
  BOOST_TEST((answer(429, error("RESOURCE_EXHAUSTED", "QUOTA_EXCEEDED"), 60s).retry_after == 60s));
}

BOOST_FIXTURE_TEST_CASE(no_token_of_fcm_pauses_its_lane, fcm) {
  send();
  auto foreign = answer(403, error("PERMISSION_DENIED", "SENDER_ID_MISMATCH"));
  BOOST_TEST(is(foreign, push_outcome::refused));
  BOOST_TEST(foreign.reason.starts_with("SENDER_ID_MISMATCH: the token is of another"));
  BOOST_TEST(
    is(answer(401, error("UNAUTHENTICATED", "THIRD_PARTY_AUTH_ERROR")), push_outcome::refused));
  BOOST_TEST(protocol->is_authorized(now));
  BOOST_TEST(is(answer(403, error("PERMISSION_DENIED")), push_outcome::later, true));
}

BOOST_FIXTURE_TEST_CASE(a_refused_access_token_pauses_only_if_it_never_worked, fcm) {
  send();
  answer(200);
  BOOST_TEST(is(answer(401, error("UNAUTHENTICATED")), push_outcome::later));
  BOOST_TEST(!protocol->is_authorized(now));
  grant("second");
  answer(401, error("UNAUTHENTICATED")); // A late one, to the first.
  BOOST_TEST(protocol->is_authorized(now));
  send();
  BOOST_TEST(is(answer(401, error("UNAUTHENTICATED")), push_outcome::later, true));
}

// -- Web Push --------------------------------------------------------------------

BOOST_FIXTURE_TEST_CASE(web_push_is_encrypted_and_signed_for_its_host, web) {
  send();
  BOOST_TEST(made.request->by_user);
  BOOST_TEST(made.request->body.find("Lunch") == std::string::npos);
  BOOST_TEST(header("content-encoding") == "aes128gcm");
  BOOST_TEST(header("ttl") == "86400");
  BOOST_TEST(header("urgency") == "high");
  auto claims = [this] {
    send();
    auto line = header("authorization");
    BOOST_TEST((line.starts_with("vapid t=") && line.ends_with(", k=" + app.public_key)));
    return verified(line.substr(8, line.find(',') - 8));
  };
  auto first = json::parse(R"({"alg": "ES256", "typ": "JWT", "aud": "https://push.invalid",
    "exp": 1800043200, "sub": "mailto:ops@example.org"})");
  BOOST_TEST(claims() == first);
  pass(5h);
  BOOST_TEST(claims() == first);
  pass(1h);
  BOOST_TEST(claims()["exp"] == 1'800'064'800);
  job.to.address = "https://other.invalid:8443/x";
  BOOST_TEST(claims()["aud"] == "https://other.invalid:8443");
}

BOOST_FIXTURE_TEST_CASE(the_topic_differs_by_conversation_and_device_and_apple_gets_none, web) {
  auto topic = [this] {
    send();
    return header("topic");
  };
  auto first = topic();
  BOOST_TEST(first.size() == 32);
  BOOST_TEST(topic() == first);
  job.to.secret.assign(16, 'x');
  auto second = topic();
  BOOST_TEST(second != first);
  job.conversation = {1, 1};
  BOOST_TEST(topic() != second);
  job.to.address = "https://web.push.apple.com/x";
  BOOST_TEST(topic() == "none");
}

BOOST_FIXTURE_TEST_CASE(chrome_gets_no_topic_and_a_minute_after_429, web) {
  BOOST_TEST((answer(429).retry_after == 0s));
  for (auto url :
       {"https://fcm.googleapis.com/fcm/send/x", "https://jmt17.google.com/fcm/send/x"}) {
    job.to.address = url;
    send();
    BOOST_TEST(header("topic") == "none");
    BOOST_TEST((answer(429).retry_after == 60s));
  }
}

BOOST_FIXTURE_TEST_CASE(edge_throttles_with_406, web) {
  auto verdict = answer(406, {}, 7s);
  BOOST_TEST((is(verdict, push_outcome::later) && verdict.retry_after == 7s));
  BOOST_TEST(verdict.reason == "status 406: the push service has had too many notifications");
}

BOOST_FIXTURE_TEST_CASE(browsers_get_no_withdrawals, web) {
  for (auto kind : {push_kind::withdrawal, push_kind::badge}) {
    made = protocol->prepare(job_for("web", kind), now);
    BOOST_TEST((!made.request && is(made.instead, push_outcome::sent)));
  }
}

BOOST_FIXTURE_TEST_CASE(a_subscription_is_checked_again_when_it_is_used, web) {
  job.to.public_key.back() ^= 1;
  BOOST_TEST(refusal().find("P-256") != std::string::npos);
  job = job_for("web");
  for (auto url : {"https://else.invalid/secret-path", "http://push.invalid/secret-path", "x"}) {
    job.to.address = url;
    BOOST_TEST(refusal().find("secret-path") == std::string::npos);
  }
}

BOOST_FIXTURE_TEST_CASE(only_404_and_410_end_a_subscription, web) {
  BOOST_TEST(is(answer(201), push_outcome::sent));
  for (uint16_t status : {404, 410})
    BOOST_TEST(is(answer(status), push_outcome::gone));
  for (uint16_t status : {301, 400, 401, 403, 413})
    BOOST_TEST(is(answer(status), push_outcome::refused));
  for (uint16_t status : {429, 500, 503})
    BOOST_TEST(is(answer(status), push_outcome::later));
}

// -- all -------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(no_text_makes_a_payload_too_large_or_malformed) {
  std::string faces = "x";
  for (int i = 0; i < 2000; ++i)
    faces += "\U0001f600";
  apns apple;
  fcm google;
  web browser;
  apple.job.to.address = google.job.to.address = std::string(limits::push_token_bytes, 'a');
  for (auto& text : {faces, std::string(9000, '\1'), std::string(9000, '\xff')})
    for (auto kind : {push_kind::message, push_kind::ring})
      for (protocol_of* x : std::initializer_list<protocol_of*>{&apple, &google, &browser}) {
        x->job.kind = kind;
        x->job.title = x->job.text = text;
        auto is_json = x->send().is_object();
        auto& body = x->made.request->body;
        BOOST_TEST((is_json || x == &browser));
        BOOST_TEST(body.size() <= (x == &browser ? 4096 : limits::push_payload_bytes));
        if (is_json && text == faces)
          BOOST_TEST(body.find("\ufffd") == std::string::npos);
      }
}

BOOST_AUTO_TEST_SUITE_END()
