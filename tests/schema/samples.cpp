#include "tests/schema/samples.hpp"

#include "schema/identity.hpp"

namespace parley::testing {

namespace {

const conversation_id room{0x1112131415161718, 0x2122232425262728};
const user_id alice{0x3132333435363738, 0x4142434445464748};

wire::conversation sample_conversation() {
  return {room,
          wire::conversation_kind::room,
          "the title",
          9,
          7,
          2,
          3,
          8,
          "12345678",
          1,
          1'700'000'000'000'000,
          true,
          wire::for_ever,
          true,
          true};
}

wire::content with(wire::content x, wire::content_extra extra) {
  x.extra = std::make_shared<const wire::content_extra>(std::move(extra));
  return x;
}

wire::content sample_file() {
  return with({}, {wire::file{"a.png", "image/png", 77, "a hash of thirty-two bytes ....."}});
}

wire::content sample_sealed() {
  return with(
    {},
    {wire::sealed{1'700'000'000'000'000, "\xff a body", {{"a hash of thirty-two bytes .....", 77}}},
     3});
}

wire::content sample_album() {
  wire::file photo{"a.png", "image/png", 77, "a hash of thirty-two bytes ....."};
  photo.thumbnail = {"image/webp", 9, "another hash of thirty-two bytes"};
  wire::file note{.name = "note.ogg",
                  .type = "audio/ogg",
                  .size = 78,
                  .hash = photo.hash,
                  .duration_ms = 6200,
                  .waveform = "\x01\xff"};
  return with({{}, "look"},
              {.reply_to = 3, .attachments = {photo, note}, .thread = 3, .mention_all = true});
}

wire::content sample_place() {
  return with({}, {wire::location{48.25, -11.5, "home"}, 3, {"bob", "carol"}, "dave"});
}

} // namespace

wire::message sample_message() {
  return {room,
          5,
          4,
          1'700'000'000'000'000,
          alice,
          "alice",
          device_id{0x5152535455565758},
          6,
          wire::content{{}, "hello, world"}};
}

namespace {

constexpr time_us then = 1'709'283'600'000'000;

const auto head =
  std::make_shared<const wire::conversation_head>(wire::conversation_head{then,
                                                                          "the title",
                                                                          "news",
                                                                          wire::room_access::open,
                                                                          false,
                                                                          1,
                                                                          {60, 5},
                                                                          {"sale"},
                                                                          R"({"a":1})",
                                                                          "acme"});

const wire::imported_message imported{"alice", then, {{}, "Sold?"}, {{"bob", "+1"}}};

const wire::member_state member{"bob",       wire::room_role::admin, {{1, 3}, {5, 0}}, 6, {2}, then,
                                R"({"a":1})"};

} // namespace

std::vector<wire::client_frame> client_samples() {
  std::vector<wire::client_body> bodies{
    wire::hello{1, "a test", "alice"},
    wire::register_account{"alice", "correct horse"},
    wire::login{"alice", "correct horse", {}, {{room, 3}, {room, 4}}},
    wire::login{"alice", {}, "a token of thirty-two bytes .....", {}},
    wire::logout{},
    wire::change_password{"correct horse", "battery staple"},
    wire::import_account{"robot"},
    wire::send{room, {}, 12, 11, {{}, "hello"}},
    wire::send{{}, "bob", 12, 11, {"game/move", "e2-e4"}},
    wire::ack{{{room, 3}, {room, 4}, {room, 5}}},
    wire::read{{room, 17}},
    wire::list_conversations{room, 50},
    wire::read_history{room, 1, 100, 20},
    wire::create_room{77, "the title", {"alice", "bob"}, true},
    wire::invite{room, {"carol", "dave"}},
    wire::kick{room, {"carol"}},
    wire::join{room},
    wire::leave{room},
    wire::list_members{room, alice, 30},
    wire::ping{},
    wire::pong{},
    wire::revise{room, 12, 11, {5, wire::revision_kind::edit, {{}, "hello"}}},
    wire::revise{room, 12, 11, {5, wire::revision_kind::recall}},
    wire::revise{room, 12, 11, {5, wire::revision_kind::react, {}, "+1"}},
    wire::revise{room, 12, 11, {5, wire::revision_kind::unreact, {}, "+1"}},
    wire::read_versions{room, 5},
    wire::hide{room, {5, 6}},
    wire::typing{room, {}},
    wire::send{room, {}, 12, 11, sample_file()},
    wire::send{room, {}, 12, 11, sample_place()},
    wire::create_room{77, "the title", {"alice"}, false, wire::room_access::by_request},
    wire::list_members{room, alice, 30, wire::member_list::banned},
    wire::change_room{room, wire::room_change::title, "a title"},
    wire::change_room{room, wire::room_change::announcement, "news"},
    wire::change_room{room, wire::room_change::access, {}, wire::room_access::by_request},
    wire::change_room{room, wire::room_change::quiet, {}, {}, true},
    wire::change_room{room, wire::room_change::transfer, "bob"},
    wire::change_room{room, wire::room_change::dissolve},
    wire::change_members{room, {"bob"}, wire::member_change::ban},
    wire::change_members{room, {"bob"}, wire::member_change::unban},
    wire::change_members{room, {"bob"}, wire::member_change::role, wire::room_role::admin},
    wire::change_members{room, {"bob"}, wire::member_change::mute, {}, 1'700'000'000'000'000},
    wire::change_members{room, {"bob", "carol"}, wire::member_change::approve},
    wire::change_members{room, {"bob"}, wire::member_change::refuse},
    wire::put_file{"a hash of thirty-two bytes .....", 77, 64, "some bytes"},
    wire::get_file{room, 5, 64},
    wire::keep_file{room, 5},
    wire::change_contact{"bob", wire::contact_change::request, "hello"},
    wire::change_contact{"bob", wire::contact_change::withdraw},
    wire::change_contact{"bob", wire::contact_change::accept},
    wire::change_contact{"bob", wire::contact_change::reject},
    wire::change_contact{"bob", wire::contact_change::remove},
    wire::change_contact{"bob", wire::contact_change::block},
    wire::change_contact{"bob", wire::contact_change::unblock},
    wire::change_contact{"bob", wire::contact_change::remark, "from work"},
    wire::list_contacts{alice, 30, wire::contact_list::blocked},
    wire::set_presence{wire::presence_change::active},
    wire::set_presence{wire::presence_change::away},
    wire::set_presence{wire::presence_change::visibility, wire::visibility::nobody},
    wire::ask_presence{{"bob", "carol"}, wire::presence_wish::watch},
    wire::list_conversations{room, 50, wire::conversation_list::hidden, 77, true},
    wire::change_conversation{room, wire::conversation_change::pin, true},
    wire::change_conversation{room, wire::conversation_change::mute, false, wire::for_ever},
    wire::change_conversation{room, wire::conversation_change::hide, true},
    wire::list_readers{room, 5, alice, 30},
    wire::read_history{room, 1, 100, 20, true, 77, 78},
    wire::create_room{77, "the title", {"alice"}, false, wire::room_access::closed, true},
    wire::login{"alice", "correct horse", {}, {}, wire::device_kind::mobile, "pocket"},
    wire::list_devices{},
    wire::revoke{{7, 8}, true},
    wire::set_profile{{"Alice L.", "a picture"}},
    wire::ask_profile{"bob"},
    wire::read_online_times{"bob", 77, 78},
    wire::search{room, "two words", 77, 30},
    wire::change_room{room, wire::room_change::keep, {}, {}, false, {86'400, 1000}},
    wire::broadcast{12, 11, {{}, "to all"}},
    wire::read_notices{63, 30},
    wire::confirm_notices{{{77, alice, room, 9}, {78, alice, room, 9}}},
    wire::prove{"bob", 77, "a challenge of thirty-two bytes"},
    wire::quiet_login{{"bob", "correct horse", {}, {}, {}, {}, {}, "kiosk", true}},
    wire::ticket_login{"bob", {7}, {room, 5}, 77, "a proof"},
    wire::act_for{"bob"},
    wire::list_accounts{alice, 30},
    wire::list_rooms{room, 30},
    wire::close_account{"bob"},
    wire::put_file{"a name of thirty-two bytes .....", 77, 64, "the last bytes", true,
                   "a hash of thirty-two bytes ....."},
    wire::get_file{room, 5, 0, true},
    wire::get_avatar{"bob", "a hash of thirty-two bytes .....", 64},
    wire::send{room,
               {},
               7,
               0,
               with({}, {wire::file{"a.png", "image/png", 77, "a hash of thirty-two bytes .....",
                                    640, 480, "tiny"}})},
    wire::set_privacy{wire::privacy_change::add, wire::audience::contacts},
    wire::set_privacy{wire::privacy_change::receipts, {}, false},
    wire::ask_privacy{},
    wire::expel{room, {"bob", "carol"}, 77, "a reason", 600},
    wire::enter{room, "sixteen bytes ..", true},
    wire::change_links{room, wire::link_change::make, "sixteen bytes ..", 600, 5},
    wire::change_links{room, wire::link_change::revoke, {}, 0, 0, 77},
    wire::read_room_log{room, 7, 30},
    wire::list_invitations{room, 30},
    wire::report{room, {5, 6}, "bob", wire::report_reason::threat, "some words"},
    wire::list_reports{},
    wire::grow{{}, "bob", 77, wire::grow_step::end, 0, with({{}, "whole"}, {.reply_to = 3})},
    wire::grow{room, {}, 77, wire::grow_step::interrupt},
    wire::grow{room, {}, 77, wire::grow_step::piece, 5, {{}, "more"}},
    wire::read_growing{room, alice, 77},
    wire::resolve{"id:auth0|64f1"},
    wire::get_room{room},
    wire::put_user{{}, "auth0|64f1", {"Alice L.", "a picture"}, true, {true, true, true}},
    wire::issue_token{{}, "auth0|64f1", 600, "phone"},
    wire::ask_people{{"alice", "bob"}, {"data"}},
    wire::find_people{{"lov", "acme"}},
    wire::find_rooms{{"bik", "acme"}},
    wire::list_blocks{"alice", alice, 10},
    wire::stop_growing{{room, alice, 77}},
    wire::import_batch{{}, "order-17", {}, 99, head, 2, {imported}, {}, {}, false, false},
    wire::import_batch{room, {}, {}, 99, {}, 9, {}, {member}, {{"eve", then, "spam"}}, true, true},
    wire::export_page{room, alice},
    wire::list_chats{{room, 10}},
    wire::pull{3, 5, 1000, 60, 4},
    wire::settle{3, "a cursor", 60},
    wire::change_room{.room = room, .what = wire::room_change::data, .text = R"({"price":80})"},
    wire::change_room{.room = room, .what = wire::room_change::tags, .tags = {"sale", "bike"}},
    wire::send{room, {}, 7, 0, with({{}, "priced"}, {.data = R"({"price":80})"})},
    wire::set_keys{"an identity", true, "a device's key", "a package"},
    wire::ask_keys{{"alice", "bob"}, true, room},
    wire::commit_keys{{}, "bob", then, 9, "a commit", "a Welcome", {{alice, "a copy"}}},
    wire::commit_keys{.conversation = room, .user = {}, .readers = "a tag"},
    wire::create_room{.nonce = 1, .title = "secrets", .members = {}, .live = true, .sealed = true},
    wire::read_key_log{room, then, true},
    wire::send{room, {}, 7, 0, sample_sealed()},
    wire::report{room, {5}, {}, wire::report_reason::abuse, {}, {{5, "a secret"}}},
    wire::change_room{.room = room, .what = wire::room_change::sealable, .sealable = true},
    wire::pin_message{room, 5, true},
    wire::set_disappearing{{}, "bob", 60},
    wire::list_reactions{room, 5, alice, 10},
    wire::list_threads{room, 9, 10},
    wire::change_thread{room, 5, wire::thread_change::read, 9},
    wire::change_thread{room, 5, wire::thread_change::following, 0, true},
    wire::send{room, {}, 7, 0, sample_album()},
    wire::read_history{.conversation = room, .thread = 5, .pinned = true},
    wire::get_file{room, 5, 0, false, 1, true},
    wire::change_conversation{.id = room, .what = wire::conversation_change::mark_unread, .seq = 5},
    wire::change_room{
      .room = room, .what = wire::room_change::members_mention_all, .members_mention_all = true},
    wire::set_push{.app = "ios",
                   .token = "0a1b",
                   .voip = true,
                   .hide_text = true,
                   .words = {"Neu", "Weg", "Anruf"}},
    wire::set_push{.app = "web", .subscription = {"https://push.example/a", {"a key", "a secret"}}},
    wire::ask_push{},
    wire::use_vault{wire::vault_slot::passkeys, 7, "some keys"},
    wire::put_tenant{"school", true},
    wire::get_tenant{"school"},
    wire::delete_tenant{{"school"}},
    wire::list_tenants{{alice, 7}},
    wire::add_outsiders{room, {"sam"}},
    wire::room_type{"class", {{"teacher", {"write", "pin"}, 30}}, true},
    wire::delete_room_type{"class"},
    wire::rights_profile{"pupil", {"close_account"}, {"block"}},
    wire::delete_profile{"pupil"},
    wire::ask_rights{},
    wire::set_roster{room,
                     "7b",
                     {{"ada", wire::room_role::member, "teacher"}},
                     "class",
                     wire::room_access::open,
                     {"a tag"},
                     R"({"a":1})",
                     "rooms"},
    wire::put_words{{wire::word_action::mask, "class"}, "darn\nheck"},
    wire::ask_words{wire::word_action::flag, "class"},
    wire::find_cases{"a page", 7, true, {"people"}},
    wire::get_case{room, 7, {"people"}},
    wire::judge_case{room, 7, wire::case_decision::erased, 2, "erased"},
    wire::annotate{room, 7, "preview", R"({"title":"A"})", "GIF8"},
    wire::vote{room, 7, {0, 2}},
    wire::end_poll{room, 7},
    wire::send_signal{room, "thinking", R"({"step":1})"},
    wire::schedule{
      room,
      {},
      7,
      1'800'000'000'000'000,
      wire::content{{}, "lunch?"}.with([](wire::content_extra& x) {
        x.summary = "A poll";
        x.push = {"Lunch", "Vote now", "bell"};
        x.poll = std::make_shared<const wire::poll>(wire::poll{{"a", "b"}, 2});
        x.also_in_room = true;
      })},
    wire::unschedule{room, 7},
    wire::list_scheduled{room, "a page"},
    wire::remind{room, 7, 900},
    wire::list_files{room, 7, 9, {"people"}, "bob", wire::file_filter::pictures},
    wire::search_all{"tea", true, "bob", wire::file_filter::any, "a page", 9, {"people"}},
    wire::unread_threads{"a page"},
    wire::read_all{},
    wire::query_rooms{{"open"}, "ticket", "bob", "a page", 9},
    wire::ask_delivery{room, 7, "bob"},
    wire::delete_conversation{room},
    wire::export_user{"bob", "a page"},
    wire::erase_account{"bob"},
    wire::get_erasure{{"bob"}},
    wire::get_usage{"school", "2027-01"},
    wire::put_quotas{"school", {5, 7, 9}},
    wire::quiet_hours{"22:00", "07:00", "Europe/Berlin"},
    wire::change_conversation{.id = room,
                              .what = wire::conversation_change::notify,
                              .notify = wire::notify_level::mentions},
    wire::send{room, {}, 7, 0, with({{}, "call me"}, {.alert = wire::alert::ring})},
  };
  std::vector<wire::client_frame> result;
  result.reserve(bodies.size());
  for (auto& body : bodies)
    result.push_back({result.size() + 1, body});
  return result;
}

wire::contact sample_contact() {
  return {alice,       "alice", wire::contact_state::asked, 1'700'000'000'000'000, "hello",
          "from work", true};
}

wire::presence sample_presence() {
  return {alice, "alice", wire::presence_state::away, 1'700'000'000'000'000};
}

std::vector<wire::server_frame> server_samples() {
  auto event = sample_message();
  event.body = wire::event{wire::event_kind::added, {"bob", "carol"},        "text", 5,
                           wire::room_role::admin,  wire::room_access::open, {60, 7}};
  auto custom = sample_message();
  custom.body = wire::content{"game/move", "e2-e4"};
  auto revision = sample_message();
  revision.body = wire::revision{4, wire::revision_kind::react, {}, "+1", 2};
  auto edit = sample_message();
  edit.body = wire::revision{4, wire::revision_kind::edit, sample_place()};
  auto revised = sample_message();
  revised.body = wire::revised{sample_file(), 9, {{"+1", 2}, {"-1", 1}}};
  auto gone = sample_message();
  gone.body = wire::tombstone{wire::tombstone_kind::hidden, 9};
  wire::error error{ec::overloaded, "too busy", true, 1000};
  std::vector<wire::server_body> bodies{
    sample_message(),
    event,
    custom,
    wire::sent{room, 5, 1'700'000'000'000'000},
    wire::done{},
    error,
    wire::welcome{1,
                  "parley",
                  1 << 20,
                  16 << 10,
                  64,
                  256 << 10,
                  30,
                  {"host:1", "host:2"},
                  "host:2",
                  {"one"},
                  "a deployment"},
    wire::session{alice, device_id{9}, "a token", 1'700'000'000'000'000},
    wire::conversations_page{{sample_conversation(), sample_conversation()}, true, 4, 5, 6, 7},
    wire::history_page{room, 9, {"12345678", "abcdefgh"}, true, 5},
    wire::change{room, 5, true, true},
    wire::members_page{{{alice, "alice", true, 4, 3, wire::room_role::owner, 9}},
                       1,
                       true,
                       wire::room_access::by_request,
                       true,
                       "news",
                       {60, 7}},
    sample_conversation(),
    wire::receipt{room, alice, 4, 3},
    wire::closing{error, {"host:1", "host:2"}},
    wire::ping{},
    wire::pong{},
    wire::versions_page{room, 5, {"12345678"}},
    wire::hidden{room, {5, 6}},
    wire::typing{room, alice},
    revision,
    edit,
    revised,
    gone,
    wire::file_state{64, true},
    wire::file_piece{77, 64, "some bytes"},
    sample_contact(),
    wire::contacts_page{{sample_contact()}, true, 7},
    sample_presence(),
    wire::presences{{sample_presence()}, wire::visibility::everyone},
    wire::presence_forgotten{},
    wire::readers_page{room, 5, 4, 3, 2, {{user_of("alice"), "alice"}}, true},
    wire::live_message{sample_message()},
    wire::dropped{room, 7},
    wire::devices{{{{7}, wire::device_kind::web, "kiosk", 1, 2, 3, true, true}}},
    wire::user_profile{alice, "alice", {"Alice L.", "a picture"}, true},
    wire::online_times{{{{7}, 1, 2, true}}, {{3, 4}}},
    wire::found{room, {"a record"}, 7},
    wire::notices_page{{{{77, alice, room, 9},
                         "alice",
                         wire::conversation_kind::room,
                         "the title",
                         "bob",
                         8,
                         7,
                         true}}},
    wire::proof{"a proof"},
    wire::sent{room, 5, 1'700'000'000'000'000, true},
    wire::change{room, 1, false, false, true},
    wire::session{alice, device_id{9}, {}, 1'700'000'000'000'000, "a key"},
    wire::file_piece{77, 0, {}, {"a.png", "image/png", 77, "a hash of thirty-two bytes ....."}},
    wire::accounts_page{{{alice, "alice", true, 1, 2, true}}, alice},
    wire::rooms_page{{{room, "the title", 1, wire::room_access::open, true, true}}, room},
    wire::privacy{wire::audience::contacts, wire::audience::nobody, wire::audience::contacts,
                  false},
    wire::invitation{room, "the title", "bob", 77, 3},
    wire::invitations_page{{{room, "the title", "bob", 77, 3}}, true},
    wire::links{room, {{7, "bob", 5, 77, 3, "sixteen bytes .."}}},
    wire::room_log_page{room, {"a record"}, 7},
    wire::logged{sample_message()},
    wire::device_added{{.id = device_id{9}, .address = "192.0.2.1"}},
    wire::reports{{{77, room, 5, "bob", wire::report_reason::threat}}},
    wire::grown{9},
    wire::piece{room, alice, "alice", 77, 5, "more", 3, true},
    wire::message{room,
                  5,
                  4,
                  77,
                  alice,
                  "alice",
                  {7},
                  77,
                  with({{}, "half"}, {.reply_to = 3, .interrupted = true})},
    wire::resolved{"alice", room},
    wire::room{room, "the title", 1, wire::room_access::open, true, true, true,
               wire::history_access::shared, "order-17"},
    wire::app_user{"alice", "auth0|64f1", {"Alice L.", "a picture"}, true, true},
    wire::short_token{"alice", "a token", then},
    wire::profiles{
      {{alice, "alice", {"Alice L.", "a picture"}, false, "7", R"({"verified":true})"}}},
    wire::imported{room, 9, true},
    wire::exported{room, "order-17", false, true, *head, {member}, alice},
    wire::feed_batches{
      {{"a cursor", R"([{"data":{"webhook":3},"id":"1","time":1,"type":"webhook.test"}])"}},
      UINT64_MAX,
      40},
    wire::keys_page{{{alice, "alice", "an identity", {"a key", "another"}, {"a package", "too"}}}},
    wire::keys_page{{{alice, "alice", "an identity", {}, {}, "a history key"}}},
    wire::key_log_page{.epoch = then, .readers = "a tag"},
    wire::vault{then, "some keys", true},
    wire::tenant{"school", then, wire::tenant_state::deleting, 7, 3},
    wire::tenants_page{{{"school", then}}, alice},
    wire::rights{{{"class", {{"teacher", {"write"}, 20}}, true}},
                 {{"pupil", {"close_account"}, {"block"}}}},
    wire::listed_words{"darn\nheck"},
    wire::cases_page{{{room, 7, 1, "message", "alice"}}, "a page"},
    wire::report_case{room,
                      7,
                      2,
                      "message",
                      "alice",
                      "7b",
                      then,
                      then,
                      1,
                      {{"bob", then, wire::report_reason::spam, "why"}},
                      wire::case_decision::erased,
                      then,
                      {},
                      {{7, "words"}}},
    wire::can_change{room, {"write", "pin"}, true},
    wire::tally{{1, 2}, 3, true, {1}, 9},
    wire::signal{room, alice, "alice", "thinking", R"({"step":1})"},
    wire::scheduled{room, 7, then, wire::scheduled_state::refused, {}, 0, "muted", "a reason"},
    wire::scheduled_page{{{room, 7, then}}, "a page"},
    wire::found_all{{}, "a page"},
    wire::unread_threads_page{{{room, 5, 2, 9, 7, 1, true}}, "a page"},
    wire::active_rooms{{{.id = room, .title = "tea", .picture = 7, .active = then}}, "a page"},
    wire::delivery_report{{wire::delivery_state::yes},
                          {wire::delivery_state::pending, "offline", "a reason"},
                          {},
                          {wire::delivery_state::unknown}},
    wire::user_export{R"({"files":[]})", {}, "a page"},
    wire::erasure{wire::erasure_state::erased, then, then},
    wire::usage{"school", "2027-01", {1, 2, 3, 5, 4}, {{"2027-01-01", {1, 2, 3, 5, 4}}}, true},
    wire::key_log_page{
      then, 9, true, {"alice"}, {{then, 1, 8, alice, "a commit", "a Welcome", "a copy"}}, true},
    wire::message{room, 5, 4, 77, alice, "alice", {7}, 77, sample_sealed()},
    wire::reactions_page{room, 5, {{alice, "alice", {"+1", "wow"}}}, true},
    wire::threads_page{{{room, 5, 4, 12, 9, 1, true}}, 5},
    wire::thread{room, 5, 4, 12, 9, 1, true},
    wire::message{
      room, 5, 4, 77, alice, "alice", {7}, 77, wire::revised{sample_album(), 0, {}, 4, 12}},
    wire::message{room, 5, 4, 77, alice, "alice", {7}, 77, wire::tombstone{{}, 0, true, 4, 12}},
    wire::push_state{{{"web", wire::push_provider::web, "a key", true}},
                     {"22:00", "07:00", "Europe/Berlin"}},
  };
  std::vector<wire::server_frame> result;
  result.reserve(bodies.size());
  for (auto& body : bodies)
    result.push_back({result.size(), body});
  return result;
}

std::vector<admin::request> admin_requests() {
  return {
    {1, admin::hello{admin::protocol_version, "a test", "a key of thirty-two bytes ......"}},
    {2, admin::ask_status{}},
    {3, admin::start_drain{}},
    {4, admin::ask_cluster{}},
    {5, admin::change_cluster{join_node{{4}, {"host", 7804}, "left"}}},
    {6, admin::change_cluster{leave_node{{2}}}},
    {7, admin::change_cluster{replace_node{{2}, {{5}, {"host", 7805}, ""}}}},
    {8, admin::change_cluster{move_replica{{64}, {1}, {5}}}},
    {9, admin::change_cluster{rebalance{}}},
    {10, admin::give_command{std::string{"ada"}, inspect_state{}}},
    {11, admin::give_command{conversation_id{1, 2}, dissolve{}}},
    {12, admin::give_command{session_id{3}, disconnect_devices{}}},
    {13, admin::give_command{shard_id{4}, inspect_state{}}},
    {14, admin::give_command{admin::the_journal{}, inspect_state{}}},
    {15, admin::give_command{node_id{5}, inspect_state{}}},
    {16, admin::give_command{std::string{"ada"}, lock_account{6}}},
    {17, admin::give_command{std::string{"ada"}, reset_password{"secret"}}},
    {18, admin::give_command{std::string{"ada"}, disconnect_devices{{7}}}},
    {19, admin::give_command{std::string{"ada"}, passivate{}}},
    {20, admin::list_workers{"room", "ada", admin::worker_order::memory, 8, 9}},
    {21, admin::ask_figures{}},
    {22, admin::follow{{conversation_id{1, 2}, 10, 11}}},
    {23, admin::follow{{std::string{"ada"}, 12, 13}}},
    {24, admin::stop_following{}},
    {25, admin::ask_way{{1, 2}, {14, {15}, 16}}},
    {26, admin::renew{admin::renewed::admin_key}},
    {27, admin::compact{}},
    {28, admin::change_log{"debug"}},
    {29, admin::give_command{user_id{1, 2}, inspect_state{}}},
    {90, admin::ask_erasure{7, "a hash of thirty-two bytes .....", {{1, 2}, {3, 4}}}},
    {89, admin::give_command{admin::every_shard{}, count_erasures{{1, 2}, {3, 4}}}},
    {91, admin::give_command{conversation_id{1, 2}, erase_messages{{3, 4}}}},
    {92, admin::give_command{std::string{"ada"}, erase_user{5}}},
    {93, admin::give_command{conversation_id{1, 2},
                             decide_case{3, 4, record::case_decision::locked, 5, "why"}}},
    {94, admin::give_command{user_id{1, 2}, erase_unlisted{{3, 4}, 5}}},
    {30, admin::make_backup{"/backups", 11, 12}},
    {31, admin::at_nodes{{{2}},
                         admin::encode(admin::request{1, admin::ask_status{}}),
                         true,
                         {"here", admin::key_kind::moderator, "operator/ada", 1}}},
    {32, admin::ask_steps{{1, 2}, 3}},
    {33, admin::list_entries{admin::list_entries::kind::keys, "shop", {1, 2}, 3}},
    {34, admin::ask_log{true, "event="}},
    {35, admin::ask_operators{}},
    {36, admin::ask_backups{}},
    {37, admin::open_dashboard{}},
    {50, admin::ask_secrets{}},
    {51, admin::give_command{user_id{1, 2}, change_service_token{true, 3}}},
    {38, admin::preview_change{leave_node{{2}}}},
    {39, admin::cluster_backup{admin::cluster_backup::verb::verify, {"s3://a", 1, 2, 3, true}}},
    {40, admin::backup_step{admin::backup_step::verb::copy, 1, {"/backups"}, "a key's name"}},
    {41, admin::give_command{admin::every_shard{},
                             change_operations{change_operations::verb::add_operator,
                                               {"ada", operator_role::admin}}}},
    {42, admin::give_command{nobody_in({0}), resolve_name{"id:7"}}}};
}

std::vector<admin::reply> admin_replies() {
  admin::shard_status led{false, node_id{7}, 16, 17, 18};
  admin::shard_status stuck{true, {}, 0, 0, 0};
  return {
    {1, admin::welcome{admin::protocol_version, "parleyd"}},
    {2,
     admin::node_status{
       "1.2.3", node_id{7}, 8, 9, true, 10, 11, 12, {false, 13, 14, 15}, {led, stuck}}},
    {3, admin::draining{10, true}},
    {4, admin::error{ec::wrong_credentials, "wrong admin key"}},
    {5, admin::cluster_status{{1},
                              7,
                              3,
                              {{{1}, "host:7801", "left", false, true, true}},
                              {{{1}, 9, {{1}, {2}}, {{1}}, {{2}, {3}}}}}},
    {6, facts{{"text", "words"},
              {"number", -1},
              {"real", 2.5},
              {"yes", true},
              {"bytes", fact::bytes{3}},
              {"duration", std::chrono::microseconds{4}},
              {"moment", fact::moment{5}},
              {"list", fact::list{6}, {{"item", 7}, fact{"item"}}}}},
    {7, admin::backup_status{admin::backup_status::state::failed, 8, "/backups", 9, 10, 11, 12, 13,
                             "no room"}},
    {8, admin::node_answers{{{{2}, admin::encode(admin::reply{1, admin::draining{}})}}, {1}}},
    {9, admin::backup_part{shard_set{5}, true, 1, 2, {{"an index", 3, 4, 5, 6}}}},
  };
}

} // namespace parley::testing
