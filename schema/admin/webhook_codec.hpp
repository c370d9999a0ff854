#pragma once

#include "schema/webhook.capnp.h"
#include "schema/webhook.hpp"

// For the codec of what operators ask.

namespace parley {

webhook read_webhook(webhook_schema::Webhook::Reader x);
void write_webhook(webhook_schema::Webhook::Builder out, const webhook& x);

} // namespace parley
