#include "schema/admin.hpp"

#include "schema/admin.capnp.h"
#include "schema/admin/webhook_codec.hpp"
#include "schema/capnp_frame.hpp"

#include <algorithm>

// What operators ask.

namespace parley::admin {

namespace {

join_node read_node(schema::Change::Node::Reader x) {
  return {{x.getId()}, {x.getHost(), x.getPort()}, x.getZone()};
}

void write_node(schema::Change::Node::Builder out, const join_node& x) {
  out.setId(x.node.value);
  out.setHost(x.at.host);
  out.setPort(x.at.port);
  out.setZone(x.zone);
}

std::optional<cluster_change> read_change(schema::Change::Reader x) {
  using which = schema::Change;
  switch (x.which()) {
    case which::JOIN:
      return read_node(x.getJoin());
    case which::LEAVE:
      return leave_node{{x.getLeave()}};
    case which::REPLACE:
      return replace_node{{x.getReplace().getNode()}, read_node(x.getReplace().getBy())};
    case which::MOVE: {
      auto y = x.getMove();
      return move_replica{{y.getShard()}, {y.getFrom()}, {y.getTo()}};
    }
    case which::REBALANCE:
      return rebalance{};
    case which::NONE:
      break;
  }
  return std::nullopt;
}

std::optional<addressee> read_addressee(schema::Command::To::Reader x) {
  using which = schema::Command::To;
  switch (x.which()) {
    case which::USER:
      return std::string{view(x.getUser())};
    case which::USER_ID:
      return read_id<user_id>(x.getUserId());
    case which::CONVERSATION:
      return read_id<conversation_id>(x.getConversation());
    case which::SESSION:
      return session_id{x.getSession()};
    case which::SHARD:
      return shard_id{x.getShard()};
    case which::JOURNAL:
      return the_journal{};
    case which::PEER:
      return node_id{x.getPeer()};
    case which::EVERY_SHARD:
      return every_shard{};
    case which::NONE:
      break;
  }
  return std::nullopt;
}

ask_dispatcher read_question(schema::Command::AskDispatcher::Reader x) {
  ask_dispatcher result{static_cast<ask_dispatcher::verb>(x.getWhat()), {x.getId()}};
  for (auto answer : x.getAnswers())
    result.answers.push_back({answer.getRequest(), answer.getStatus()});
  return result;
}

count_erasures read_subject(schema::Command::Subject::Reader x) {
  return {read_id<conversation_id>(x.getConversation()), read_id<user_id>(x.getUser())};
}

void write_subject(schema::Command::Subject::Builder out, const count_erasures& x) {
  write_id(out.initConversation(), x.conversation);
  write_id(out.initUser(), x.user);
}

std::optional<decltype(command::what)> read_what(schema::Command::Reader whole) {
  using which = schema::Command::What;
  auto x = whole.getWhat();
  switch (x.which()) {
    case which::LOOK:
      return inspect_state{};
    case which::DOZE:
      return passivate{};
    case which::LOCK:
      return lock_account{x.getLock()};
    case which::RESET_PASSWORD:
      return reset_password{std::string{view(x.getResetPassword())}};
    case which::KICK:
      return disconnect_devices{device_id{x.getKick()}};
    case which::DISSOLVE:
      return dissolve{};
    case which::ADD_KEY:
      return add_key{{}, std::string{view(x.getAddKey().getName())}, x.getAddKey().getScopes()};
    case which::REMOVE_KEY:
      return remove_key{std::string{view(x.getRemoveKey())}};
    case which::CLOSE:
      return close_for_good{};
    case which::ERASE_MESSAGES:
      return erase_messages{read_numbers(x.getEraseMessages())};
    case which::ERASE_USER:
      return erase_user{x.getEraseUser()};
    case which::ERASE_UNLISTED:
      return erase_unlisted{read_id<user_id>(x.getEraseUnlisted().getUser()),
                            x.getEraseUnlisted().getSince()};
    case which::ERASE_FILE:
      return erase_file{std::string{view(x.getEraseFile())}};
    case which::COUNT_ERASURES:
      return read_subject(whole.getAbout());
    case which::LIST_CASES:
      return list_cases{x.getListCases().getDecided(), x.getListCases().getLimit()};
    case which::SHOW_CASE:
      return show_case{x.getShowCase()};
    case which::DECIDE_CASE: {
      auto y = x.getDecideCase();
      return decide_case{y.getSeq(), y.getVersion(),
                         static_cast<record::case_decision>(y.getDecision()), y.getUntil(),
                         std::string{view(y.getTell())}};
    }
    case which::KEEP_CASE:
      return keep_case{x.getKeepCase().getSeq(), x.getKeepCase().getUntil()};
    case which::SUSPEND:
      return suspend_account{x.getSuspend()};
    case which::READ_CASE_FILE: {
      auto y = x.getReadCaseFile();
      return read_case_file{y.getSeq(), std::string{view(y.getHash())}, y.getOffset()};
    }
    case which::CHANGE_WEBHOOK: {
      auto y = x.getChangeWebhook();
      return change_webhook{static_cast<change_webhook::verb>(y.getWhat()),
                            read_webhook(y.getValues()), y.getSets()};
    }
    case which::COPY_WEBHOOKS:
      return copy_webhooks{x.getCopyWebhooks()};
    case which::SHOW_WEBHOOKS:
      return show_webhooks{{x.getShowWebhooks()}};
    case which::ASK_DISPATCHER:
      return read_question(x.getAskDispatcher());
    case which::DEAD_LETTERS:
      return dead_letters{{x.getDeadLetters().getId()}, x.getDeadLetters().getAgain()};
    case which::CHECK_KEY:
      return check_key{std::string{view(x.getCheckKey())}};
  }
  return std::nullopt;
}

trace_rule read_rule(schema::Follow::Reader x) {
  trace_rule result{{}, std::max(x.getEvery(), 1u), x.getUntil()};
  if (x.isUser())
    result.whom = std::string{view(x.getUser())};
  else
    result.whom = read_id<conversation_id>(x.getConversation());
  return result;
}

list_workers read_workers(schema::Workers::Reader x) {
  return {std::string{view(x.getKind())}, std::string{view(x.getOf())},
          static_cast<worker_order>(x.getSort()), x.getLimit(), x.getOverMs()};
}

ask_way read_way(schema::Way::Reader x) {
  return {read_id<conversation_id>(x.getConversation()),
          {x.getSeq(), device_id{x.getDevice()}, x.getCounter()}};
}

request_body read_body(schema::AdminRequest::Reader x) {
  using which = schema::AdminRequest;
  switch (x.which()) {
    case which::HELLO: {
      auto y = x.getHello();
      return hello{y.getVersion(), view(y.getAgent()), view(y.getKey())};
    }
    case which::STATUS:
      return ask_status{};
    case which::DRAIN:
      return start_drain{};
    case which::CLUSTER:
      return ask_cluster{};
    case which::CHANGE:
      if (auto change = read_change(x.getChange()))
        return change_cluster{*std::move(change)};
      break;
    case which::COMMAND: {
      auto to = read_addressee(x.getCommand().getTo());
      auto what = read_what(x.getCommand());
      if (to && what)
        return give_command{*std::move(to), *std::move(what),
                            std::string{view(x.getCommand().getReason())}};
      break;
    }
    case which::WORKERS:
      return read_workers(x.getWorkers());
    case which::FIGURES:
      return ask_figures{};
    case which::FOLLOW:
      return follow{read_rule(x.getFollow())};
    case which::STOP_FOLLOWING:
      return stop_following{};
    case which::WAY:
      return read_way(x.getWay());
    case which::RENEW:
      return renew{static_cast<renewed>(x.getRenew())};
    case which::COMPACT:
      return compact{};
    case which::LOG:
      return change_log{std::string{view(x.getLog())}};
    case which::ERASURE:
      return ask_erasure{x.getErasure().getPurge(), std::string{view(x.getErasure().getFile())},
                         read_subject(x.getErasure().getAbout())};
    case which::BACKUP: {
      auto y = x.getBackup();
      return make_backup{view(y.getDirectory()), y.getRate(), y.getKeep(),
                         y.getAllowMissingFiles()};
    }
    case which::NONE:
      break;
  }
  return unknown{static_cast<uint16_t>(x.which())};
}

struct change_writer {
  schema::Change::Builder out;

  void operator()(const join_node& x) {
    write_node(out.initJoin(), x);
  }

  void operator()(const leave_node& x) {
    out.setLeave(x.node.value);
  }

  void operator()(const replace_node& x) {
    auto y = out.initReplace();
    y.setNode(x.node.value);
    write_node(y.initBy(), x.by);
  }

  void operator()(const move_replica& x) {
    auto y = out.initMove();
    y.setShard(x.group.value);
    y.setFrom(x.from.value);
    y.setTo(x.to.value);
  }

  void operator()(const rebalance&) {
    out.setRebalance();
  }
};

struct addressee_writer {
  schema::Command::To::Builder out;

  void operator()(const std::string& user) {
    out.setUser(user);
  }

  void operator()(user_id x) {
    write_id(out.initUserId(), x);
  }

  void operator()(conversation_id x) {
    write_id(out.initConversation(), x);
  }

  void operator()(session_id x) {
    out.setSession(x.value);
  }

  void operator()(shard_id x) {
    out.setShard(x.value);
  }

  void operator()(the_journal) {
    out.setJournal();
  }

  void operator()(node_id x) {
    out.setPeer(x.value);
  }

  void operator()(every_shard) {
    out.setEveryShard();
  }
};

struct command_writer {
  schema::Command::What::Builder out;

  void operator()(const inspect_state&) {
    out.setLook();
  }

  void operator()(const inspect_message&) {
    out.setLook(); // Asked for by ask_way.
  }

  void operator()(const passivate&) {
    out.setDoze();
  }

  void operator()(const lock_account& x) {
    out.setLock(x.until);
  }

  void operator()(const add_key& x) {
    auto y = out.initAddKey();
    set_text(y.initName(count_of(x.name)), x.name);
    y.setScopes(x.allows);
  }

  void operator()(const remove_key& x) {
    set_text(out.initRemoveKey(count_of(x.name)), x.name);
  }

  void operator()(const close_for_good&) {
    out.setClose();
  }

  void operator()(const reset_password& x) {
    out.setResetPassword(x.password);
  }

  void operator()(const disconnect_devices& x) {
    out.setKick(x.device.value);
  }

  void operator()(const dissolve&) {
    out.setDissolve();
  }

  void operator()(const erase_messages& x) {
    write_numbers(out.initEraseMessages(count_of(x.seqs)), x.seqs);
  }

  void operator()(const erase_user& x) {
    out.setEraseUser(x.since);
  }

  void operator()(const erase_unlisted& x) {
    auto what = out.initEraseUnlisted();
    write_id(what.initUser(), x.user);
    what.setSince(x.since);
  }

  void operator()(const erase_file& x) {
    out.setEraseFile(as_data(x.hash));
  }

  void operator()(const count_erasures&) {
    out.setCountErasures();
  }

  void operator()(const list_cases& x) {
    auto y = out.initListCases();
    y.setDecided(x.decided);
    y.setLimit(x.limit);
  }

  void operator()(const show_case& x) {
    out.setShowCase(x.seq);
  }

  void operator()(const decide_case& x) {
    auto y = out.initDecideCase();
    y.setSeq(x.seq);
    y.setVersion(x.version);
    y.setDecision(static_cast<record::schema::Case::Decision>(x.decision));
    y.setUntil(x.until);
    set_text(y.initTell(count_of(x.tell)), x.tell);
  }

  void operator()(const keep_case& x) {
    auto y = out.initKeepCase();
    y.setSeq(x.seq);
    y.setUntil(x.until);
  }

  void operator()(const suspend_account& x) {
    out.setSuspend(x.until);
  }

  void operator()(const read_case_file& x) {
    auto y = out.initReadCaseFile();
    y.setSeq(x.seq);
    y.setHash(as_data(x.hash));
    y.setOffset(x.offset);
  }

  void operator()(const change_webhook& x) {
    auto y = out.initChangeWebhook();
    y.setWhat(static_cast<schema::Command::ChangeWebhook::Verb>(x.what));
    write_webhook(y.initValues(), x.values);
    y.setSets(x.sets);
  }

  void operator()(const copy_webhooks& x) {
    out.setCopyWebhooks(x.version);
  }

  void operator()(const show_webhooks& x) {
    out.setShowWebhooks(x.id.value);
  }

  void operator()(const ask_dispatcher& x) {
    auto y = out.initAskDispatcher();
    y.setWhat(static_cast<schema::Command::AskDispatcher::Verb>(x.what));
    y.setId(x.id.value);
    auto answers = y.initAnswers(count_of(x.answers));
    for (capnp::uint i = 0; i < answers.size(); ++i) {
      answers[i].setRequest(x.answers[i].request);
      answers[i].setStatus(x.answers[i].status);
    }
  }

  void operator()(const dead_letters& x) {
    auto y = out.initDeadLetters();
    y.setId(x.id.value);
    y.setAgain(x.again);
  }

  void operator()(const check_key& x) {
    out.setCheckKey(as_data(x.token));
  }
};

struct request_writer {
  schema::AdminRequest::Builder out;

  void operator()(const unknown&) {
    out.setNone();
  }

  void operator()(const hello& x) {
    auto y = out.initHello();
    y.setVersion(x.version);
    set_text(y.initAgent(count_of(x.agent)), x.agent);
    y.setKey({reinterpret_cast<const kj::byte*>(x.key.data()), x.key.size()});
  }

  void operator()(const ask_status&) {
    out.setStatus();
  }

  void operator()(const start_drain&) {
    out.setDrain();
  }

  void operator()(const ask_cluster&) {
    out.setCluster();
  }

  void operator()(const change_cluster& x) {
    std::visit(change_writer{out.initChange()}, x.what);
  }

  void operator()(const give_command& x) {
    auto y = out.initCommand();
    std::visit(addressee_writer{y.getTo()}, x.to);
    std::visit(command_writer{y.getWhat()}, x.what);
    if (auto count = std::get_if<count_erasures>(&x.what))
      write_subject(y.initAbout(), *count);
    if (!x.reason.empty())
      set_text(y.initReason(count_of(x.reason)), x.reason);
  }

  void operator()(const ask_erasure& x) {
    auto y = out.initErasure();
    y.setPurge(x.purge);
    y.setFile(as_data(x.file));
    write_subject(y.initAbout(), x.about);
  }

  void operator()(const list_workers& x) {
    auto y = out.initWorkers();
    y.setKind(x.kind);
    y.setOf(x.of);
    y.setSort(static_cast<schema::Workers::Sort>(x.sort));
    y.setLimit(x.limit);
    y.setOverMs(x.over_ms);
  }

  void operator()(const ask_figures&) {
    out.setFigures();
  }

  void operator()(const follow& x) {
    auto y = out.initFollow();
    if (auto user = std::get_if<std::string>(&x.rule.whom))
      y.setUser(*user);
    else
      write_id(y.initConversation(), std::get<conversation_id>(x.rule.whom));
    y.setEvery(x.rule.every);
    y.setUntil(x.rule.until);
  }

  void operator()(const stop_following&) {
    out.setStopFollowing();
  }

  void operator()(const ask_way& x) {
    auto y = out.initWay();
    write_id(y.initConversation(), x.conversation);
    y.setSeq(x.which.seq);
    y.setDevice(x.which.device.value);
    y.setCounter(x.which.counter);
  }

  void operator()(const renew& x) {
    out.setRenew(static_cast<schema::AdminRequest::Renew>(x.what));
  }

  void operator()(const compact&) {
    out.setCompact();
  }

  void operator()(const change_log& x) {
    set_text(out.initLog(count_of(x.level)), x.level);
  }

  void operator()(const make_backup& x) {
    auto y = out.initBackup();
    set_text(y.initDirectory(count_of(x.directory)), x.directory);
    y.setRate(x.rate);
    y.setKeep(x.keep);
    y.setAllowMissingFiles(x.allow_missing_files);
  }
};
} // namespace

std::optional<request> decode_request(const frame& bytes) {
  return with_root<schema::AdminRequest>(bytes.bytes(), [](auto root) -> std::optional<request> {
    return request{root.getRequestId(), read_body(root)};
  });
}

frame encode(const request& x) {
  return build<schema::AdminRequest>([&x](auto root) {
    root.setRequestId(x.number);
    std::visit(request_writer{root}, x.body);
  });
}

} // namespace parley::admin
