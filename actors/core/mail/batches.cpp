#include "actors/core/mail/batches.hpp"

namespace parley {

namespace {

struct shard_of_mail {
  template <class Mail>
  shard_id operator()(const Mail& x) const {
    return shard_of(x.to);
  }

  shard_id operator()(const relay_mail& x) const {
    return x.to;
  }

  shard_id operator()(const tell& x) const {
    return shard_of(x.to.front());
  }

  shard_id operator()(const parcel&) const {
    return {};
  }

  shard_id operator()(const outcome&) const {
    return {};
  }
};

} // namespace

sorted_mail sort_mail(std::vector<node_mail>&& mails) {
  sorted_mail result;
  for (auto& mail : mails)
    if (auto x = std::get_if<parcel>(&mail)) {
      result.parcels.push_back(std::move(*x));
    } else if (auto done = std::get_if<outcome>(&mail)) {
      result.outcomes.push_back(std::move(*done));
    } else if (auto told = std::get_if<tell>(&mail)) {
      std::map<shard_id, tell> parts; // One for each shard whose users are told.
      for (auto user : told->to)
        parts.try_emplace(shard_of(user), tell{told->conversation, {}, told->what})
          .first->second.to.push_back(user);
      for (auto& [shard, part] : parts)
        result.shards[shard].items.emplace_back(std::move(part));
    } else {
      result.shards[std::visit(shard_of_mail{}, mail)].items.push_back(std::move(mail));
    }
  return result;
}

} // namespace parley
