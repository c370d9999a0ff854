#include "actors/core/inbox/push/alert_summary.hpp"

#include "actors/core/inbox/list/list_layout.hpp"

#include <array>

namespace parley::core {

namespace {

/// Each field is a row with its index as the number; 0 has no row. DO NOT CHANGE: it is on disk.
constexpr std::array summary_fields{&alert_summary::badge, &alert_summary::shown,
                                    &alert_summary::reviews_all, &alert_summary::epoch,
                                    &alert_summary::thread_badge};

} // namespace

query alert_summary::query_of(user_id user) {
  return {keys::list_view(user, list_layout::alerts)};
}

alert_summary alert_summary::in(const std::vector<row>& found) {
  alert_summary result;
  for (auto& x : found)
    if (auto i = keys::number_of_list_entry(x.key.bytes()); i < summary_fields.size())
      result.*summary_fields[i] =
        record::decode<record::counter>(x.value.bytes()).value_or(record::counter{}).value;
  return result;
}

/// A new epoch writes all rows, because the last write may have been dropped.
void alert_summary::put(user_id user, const alert_summary& before, effect& to) const {
  for (size_t i = 0; i < summary_fields.size(); ++i)
    if (auto value = this->*summary_fields[i];
        value != before.*summary_fields[i] || epoch != before.epoch)
      to.put(keys::list_entry(user, list_layout::alerts, i, {}),
             value == 0 ? frame{} : record::encode(record::counter{value}));
}

} // namespace parley::core
