#include "persistence/log/tail_view.hpp"

#include <algorithm>

namespace parley {

tail_view::tail_view(std::span<const std::shared_ptr<const tail>> tails, tail::version as_of,
                     const row_view& bottom)
    : top_(*tails.back()), as_of_(as_of), cleared_(top_.cleared(as_of)),
      older_(tails.first(tails.size() - 1)), bottom_(bottom) {
  // nop
}

template <class Read>
status tail_view::below(Read read) const {
  return older_.empty() ? read(bottom_) : read(tail_view{older_, tail::newest, bottom_});
}

const tail::cleared_range* tail_view::cleared(std::string_view name,
                                              tail::version changed_in) const {
  auto found = std::ranges::find_if(cleared_, [&](auto& x) { return x.hides(name, changed_in); });
  return found == cleared_.end() ? nullptr : &*found;
}

bool tail_view::exists(const tail::entry& x) const {
  return !x.value().empty() && cleared(x.name.bytes(), x.number) == nullptr;
}

status tail_view::get(const key& at, const visitor& visit) const {
  auto recent = top_.find(at, as_of_);
  if (recent == nullptr && cleared(at.bytes()) == nullptr)
    return below([&](const row_view& rows) { return rows.get(at, visit); });
  if (recent != nullptr && exists(*recent))
    visit(at.bytes(), recent->value());
  return {};
}

status tail_view::scan(const key_range& range, const visitor& visit) const {
  auto recent = top_.first_in(range, as_of_);
  if (recent == nullptr && cleared_.empty())
    return below([&](const row_view& rows) { return rows.scan(range, visit); });
  auto goes_on = true;
  auto show_recent = [&] {
    goes_on = !exists(*recent) || visit(recent->name.bytes(), recent->value());
    recent = top_.next_in(range, *recent, as_of_);
  };
  auto merge = [&](std::string_view name, std::string_view value) {
    while (goes_on && recent != nullptr && recent->name.bytes() < name)
      show_recent();
    if (goes_on && recent != nullptr && recent->name.bytes() == name)
      show_recent();
    else if (goes_on && cleared(name) == nullptr)
      goes_on = visit(name, value);
    return goes_on;
  };
  auto done = below([&](const row_view& rows) { return rows.scan(range, merge); });
  while (done.ok() && goes_on && recent != nullptr)
    show_recent();
  return done;
}

/// Shows the last row below the tail that is in `range` and not cleared.
status tail_view::last_below(key_range range, const visitor& visit, bool& shown) const {
  while (!shown && range.from < range.to) {
    auto rest = range.from;
    auto look = [&](std::string_view name, std::string_view value) {
      if (auto hidden = cleared(name))
        rest = hidden->range.from;
      else
        shown = true;
      return shown && visit(name, value);
    };
    if (auto done = below([&](const row_view& rows) { return rows.last(range, look); }); !done.ok())
      return done;
    range.to = rest;
  }
  return {};
}

status tail_view::last(const key_range& range, const visitor& visit) const {
  for (auto rest = range;;) {
    auto recent = top_.last_in(rest, as_of_);
    key_range behind{recent != nullptr ? recent->name : rest.from, rest.to};
    auto overwritten = false;
    auto show_unless_recent = [&](std::string_view name, std::string_view value) {
      overwritten = recent != nullptr && name == recent->name.bytes();
      return !overwritten && visit(name, value);
    };
    auto shown = false;
    auto done = last_below(behind, show_unless_recent, shown);
    if (!done.ok() || (shown && !overwritten) || recent == nullptr)
      return done;
    if (exists(*recent)) {
      visit(recent->name.bytes(), recent->value());
      return {};
    }
    rest.to = recent->name;
  }
}

} // namespace parley
