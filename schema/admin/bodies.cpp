#include "schema/admin.hpp"

namespace parley {

template struct one_of<fact::value_type::variant>;
template struct one_of<command_body::variant>;
template struct one_of<admin::request_body::variant>;
template struct one_of<admin::reply_body::variant>;

} // namespace parley
