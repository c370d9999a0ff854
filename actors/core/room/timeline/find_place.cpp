#include "actors/core/room/timeline/find_place.hpp"

#include "schema/codec.hpp"

namespace parley::core {

void find_place(const row_reader& read, conversation_id in, seq_t low, seq_t high,
                std::function<bool(const wire::message&)> reached,
                std::function<void(seq_t)> then) {
  if (low > high)
    return then(low);
  auto middle = low + (high - low) / 2;
  read({{keys::messages(in, middle, middle)}},
       [read, in, low, high, middle, reached = std::move(reached),
        then = std::move(then)](const rows& found) {
         auto stored =
           found.results[0].empty() ? std::nullopt : wire::decode_server(found.results[0][0].value);
         if (stored && reached(std::get<wire::message>(stored->body)))
           find_place(read, in, low, middle - 1, reached, then);
         else
           find_place(read, in, middle + 1, high, reached, then);
       });
}

void find_time(const row_reader& read, conversation_id in, seq_t low, seq_t high, time_us at,
               std::function<void(seq_t)> then) {
  auto reached = [at](const wire::message& x) { return x.time >= at; };
  find_place(read, in, low, high, reached, std::move(then));
}

} // namespace parley::core
