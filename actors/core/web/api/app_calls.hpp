#pragma once

// The routes that create a user by an app's id, or a room by its key.

namespace parley::core {

class http_call;

void put_user(http_call& x);

/// Makes the request of the route, with the app's id if the path has one.
void ask_about_user(http_call& x);

void put_room(http_call& x);

} // namespace parley::core
