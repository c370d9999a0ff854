#pragma once

// Includes all limits, for the programs of Parley's users. Each number that bounds what clients,
// nodes and the engine may do stands in one of these parts, with its unit and its reason. Parley's
// own sources include only the parts that they need, so that a changed limit compiles few of them.

#include "schema/limits/additions.hpp"
#include "schema/limits/apps.hpp"
#include "schema/limits/backups.hpp"
#include "schema/limits/cluster.hpp"
#include "schema/limits/connections.hpp"
#include "schema/limits/delivery.hpp"
#include "schema/limits/development.hpp"
#include "schema/limits/disk.hpp"
#include "schema/limits/engine.hpp"
#include "schema/limits/files.hpp"
#include "schema/limits/growing.hpp"
#include "schema/limits/http.hpp"
#include "schema/limits/logins.hpp"
#include "schema/limits/messages.hpp"
#include "schema/limits/operators.hpp"
#include "schema/limits/people.hpp"
#include "schema/limits/policy.hpp"
#include "schema/limits/previews.hpp"
#include "schema/limits/push.hpp"
#include "schema/limits/push_providers.hpp"
#include "schema/limits/raft.hpp"
#include "schema/limits/requests.hpp"
#include "schema/limits/rich.hpp"
#include "schema/limits/rooms.hpp"
#include "schema/limits/safety.hpp"
#include "schema/limits/sealed.hpp"
#include "schema/limits/shipping.hpp"
#include "schema/limits/webhooks.hpp"
