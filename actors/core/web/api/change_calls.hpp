#pragma once

// The routes of PATCH (change_steps.hpp).

namespace parley::core {

class http_call;

/// Changes the fields in the order of the route's table.
void change_each(http_call& x);

void change_profile(http_call& x);

} // namespace parley::core
