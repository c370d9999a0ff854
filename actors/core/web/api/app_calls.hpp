#pragma once

// The routes that create a user by an app's id.

namespace parley::core {

class http_call;

void put_user(http_call& x);

/// Makes the request of the route, with the app's id if the path has one.
void ask_about_user(http_call& x);

} // namespace parley::core
