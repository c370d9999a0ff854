#include "schema/rows/record_parts.hpp"

// Rows of links, invitations, mentions, reports and wipes.

namespace parley::record {

frame encode(const links& x) {
  return build<schema::Links>([&x](schema::Links::Builder out) {
    auto list = out.initLinks(count_of(x.all));
    for (capnp::uint i = 0; i < list.size(); ++i) {
      list[i].setHash(as_data(x.all[i].hash));
      write_id(list[i].initBy(), x.all[i].by);
      list[i].setCreated(x.all[i].created);
      list[i].setUntil(x.all[i].until);
      list[i].setUses(x.all[i].uses);
    }
  });
}

template <>
std::optional<links> decode<links>(std::string_view bytes) {
  return with_root<schema::Links>(bytes, [](schema::Links::Reader in) -> std::optional<links> {
    links x;
    for (auto y : in.getLinks())
      x.all.push_back({string(y.getHash()), read_id<user_id>(y.getBy()), y.getCreated(),
                       y.getUntil(), y.getUses()});
    return x;
  });
}

void write_invitation(schema::Invitation::Builder out, const invitation& x) {
  write_id(out.initRoom(), x.room);
  set_text(out.initTitle(count_of(x.title)), x.title);
  set_text(out.initBy(count_of(x.by)), x.by);
  out.setUntil(x.until);
  out.setMembers(x.members);
  out.setIsNote(x.is_note);
}

invitation read_invitation(schema::Invitation::Reader in) {
  return {read_id<conversation_id>(in.getRoom()),
          string(in.getTitle()),
          string(in.getBy()),
          in.getUntil(),
          in.getMembers(),
          in.getIsNote()};
}

frame encode(const invitation& x) {
  return build<schema::Invitation>([&x](auto out) { write_invitation(out, x); });
}

template <>
std::optional<invitation> decode<invitation>(std::string_view bytes) {
  return with_root<schema::Invitation>(bytes,
                                       [](auto in) { return std::optional{read_invitation(in)}; });
}

frame encode(const mention& x) {
  return build<schema::Mention>([&x](schema::Mention::Builder out) {
    out.setValue(1);
    write_id(out.initBy(), x.by);
  });
}

template <>
std::optional<mention> decode<mention>(std::string_view bytes) {
  return with_root<schema::Mention>(
    bytes, [](auto in) { return std::optional{mention{read_id<user_id>(in.getBy())}}; });
}

// -- reports --------------------------------------------------------------------------------

frame encode(const report_case& x) {
  return build<schema::Case>([&x](schema::Case::Builder out) {
    out.setVersion(x.version);
    out.setAbout(static_cast<schema::Case::About>(x.about));
    set_text(out.initUser(count_of(x.user)), x.user);
    set_text(out.initTitle(count_of(x.title)), x.title);
    write_numbers(out.initSeqs(count_of(x.seqs)), x.seqs);
    out.setOpened(x.opened);
    out.setUntil(x.until);
    out.setHeld(x.held);
    out.setCount(x.count);
    auto reports = out.initReports(count_of(x.reports));
    for (capnp::uint i = 0; i < reports.size(); ++i) {
      auto& y = x.reports[i];
      set_text(reports[i].initBy(count_of(y.by)), y.by);
      reports[i].setTime(y.time);
      reports[i].setReason(static_cast<wire::schema::Reason>(y.reason));
      set_text(reports[i].initText(count_of(y.text)), y.text);
    }
    out.setDecision(static_cast<schema::Case::Decision>(x.decision));
    out.setDecided(x.decided);
    auto files = out.initFiles(count_of(x.files));
    for (capnp::uint i = 0; i < files.size(); ++i) {
      write_id(files[i].initKeeper(), x.files[i].keeper);
      files[i].setSeq(x.files[i].seq);
      files[i].setHash(as_data(x.files[i].what.hash_bytes()));
      files[i].setSize(x.files[i].what.size);
    }
  });
}

template <>
std::optional<report_case> decode<report_case>(std::string_view bytes) {
  return with_root<schema::Case>(bytes, [](schema::Case::Reader in) -> std::optional<report_case> {
    report_case x{in.getVersion(),
                  static_cast<case_subject>(in.getAbout()),
                  string(in.getUser()),
                  string(in.getTitle()),
                  read_numbers(in.getSeqs()),
                  in.getOpened(),
                  in.getUntil(),
                  in.getHeld(),
                  in.getCount(),
                  {},
                  static_cast<case_decision>(in.getDecision()),
                  in.getDecided()};
    for (auto y : in.getReports())
      x.reports.push_back({string(y.getBy()), y.getTime(),
                           static_cast<wire::report_reason>(y.getReason()), string(y.getText())});
    for (auto y : in.getFiles())
      if (auto file = file_ref::of(view(y.getHash()), y.getSize()))
        x.files.push_back({read_id<user_id>(y.getKeeper()), y.getSeq(), *file});
    return x;
  });
}

frame encode(const evidence& x) {
  return build<schema::Evidence>([&x](schema::Evidence::Builder out) {
    auto list = out.initRecords(count_of(x.records));
    for (capnp::uint i = 0; i < list.size(); ++i)
      list.set(i, as_data(x.records[i].bytes()));
    out.setCut(x.cut);
  });
}

template <>
std::optional<evidence> decode<evidence>(std::string_view bytes) {
  return with_root<schema::Evidence>(bytes,
                                     [](schema::Evidence::Reader in) -> std::optional<evidence> {
                                       evidence x{{}, in.getCut()};
                                       for (auto y : in.getRecords())
                                         if (auto copy = frame_in(y))
                                           x.records.push_back(*std::move(copy));
                                       return x;
                                     });
}

void write_report(schema::ReportsMade::Made::Builder out, const report_made& x) {
  out.setTime(x.time);
  write_id(out.initConversation(), x.conversation);
  out.setSeq(x.seq);
  set_text(out.initUser(count_of(x.user)), x.user);
  out.setReason(static_cast<wire::schema::Reason>(x.reason));
}

report_made read_report(schema::ReportsMade::Made::Reader in) {
  return {in.getTime(), read_id<conversation_id>(in.getConversation()), in.getSeq(),
          string(in.getUser()), static_cast<wire::report_reason>(in.getReason())};
}

frame encode(const reports_made& x) {
  return build<schema::ReportsMade>([&x](schema::ReportsMade::Builder out) {
    auto list = out.initReports(count_of(x.all));
    for (capnp::uint i = 0; i < list.size(); ++i)
      write_report(list[i], x.all[i]);
  });
}

template <>
std::optional<reports_made> decode<reports_made>(std::string_view bytes) {
  return with_root<schema::ReportsMade>(
    bytes, [](schema::ReportsMade::Reader in) -> std::optional<reports_made> {
      reports_made x;
      for (auto y : in.getReports())
        x.all.push_back(read_report(y));
      return x;
    });
}

// -- wipes ----------------------------------------------------------------------------------

void write_wipe(schema::Wipe::Builder out, const wipe& x) {
  set_text(out.initBy(count_of(x.by)), x.by);
  write_numbers(out.initSeqs(count_of(x.seqs)), x.seqs);
  write_ids(out.initUsers(count_of(x.users)), x.users);
  out.setSince(x.since);
  out.setUntil(x.until);
  out.setFile(as_data(x.file));
  out.setForget(x.forget);
  out.setAllWords(x.all_words);
  if (x.addressee)
    write_id(out.initAddressee(), x.addressee);
  out.setTitles(x.titles);
}

wipe read_wipe(schema::Wipe::Reader in) {
  return {string(in.getBy()),
          read_numbers(in.getSeqs()),
          read_ids<user_id>(in.getUsers()),
          in.getSince(),
          in.getUntil(),
          string(in.getFile()),
          in.getForget() && in.getUsers().size() == 1,
          in.getAllWords(),
          read_id<user_id>(in.getAddressee()),
          in.getTitles()};
}

} // namespace parley::record
