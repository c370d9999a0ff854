#include "tests/simulation/own_data.hpp"

namespace parley::simulation {

namespace {

bool holds(const wire::set_privacy& made, const wire::privacy& shown) {
  switch (made.what) {
    case wire::privacy_change::write:
      return shown.write == made.who;
    case wire::privacy_change::add:
      return shown.add == made.who;
    case wire::privacy_change::mention:
      return shown.mention == made.who;
    default:
      return shown.receipts == made.receipts;
  }
}

} // namespace

void own_data::reported(const std::string& user, conversation_id in, seq_t seq) {
  users_[user].reports.emplace(in, seq);
}

void own_data::change_privacy(device& one, const wire::set_privacy& what) {
  if (!one.online())
    return;
  auto& x = users_[one.user()].settings[what.what];
  x.made.reset();
  one.ask(what, [&x, what, alone = x.open++ == 0, mine = ++x.changes] {
    --x.open;
    if (alone && x.changes == mine)
      x.made = what;
  });
}

void own_data::export_all(device& one) {
  if (!one.online())
    return;
  export_reports(one);
  export_privacy(one);
}

void own_data::export_reports(device& one) {
  auto compare = [this, &one, owed = users_[one.user()].reports](const wire::server_body& answer) {
    auto shown = std::get_if<wire::reports>(&answer);
    if (shown == nullptr)
      return;
    counted_["exported reports"] += owed.size();
    auto lacking = owed;
    for (auto& x : shown->all)
      lacking.erase({x.conversation, x.seq});
    if (!lacking.empty())
      why_ += "the export of " + one.user() + " lacks a report\n";
  };
  one.request(wire::list_reports{}, compare);
}

void own_data::export_privacy(device& one) {
  auto& now = users_[one.user()].settings;
  one.request(wire::ask_privacy{}, [this, &one, &now, then = now](const wire::server_body& answer) {
    auto shown = std::get_if<wire::privacy>(&answer);
    for (auto& [what, x] : then) {
      if (shown == nullptr || !x.made || now.at(what).changes != x.changes)
        continue;
      ++counted_["exported settings"];
      if (!holds(*x.made, *shown))
        why_ += "the export of " + one.user() + " has an old setting\n";
    }
  });
}

std::string own_data::broken_promises(tally& counted) const {
  for (auto& [what, count] : counted_)
    counted[what] += count;
  return why_;
}

} // namespace parley::simulation
