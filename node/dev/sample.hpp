#pragma once

#include <map>
#include <string>

namespace parley {

/// The users and the room with which a node for development begins.
struct sample {
  std::map<std::string, std::string> tokens; ///< By the app's ids of their users.
  std::string room;                          ///< Its id.
};

/// Makes them over HTTP, as a backend would. Throws std::runtime_error.
sample make_sample(const std::string& url, const std::string& api_key);

} // namespace parley
