#pragma once

#include "actors/core/jobs/job.hpp"

// The steps that most jobs are made of.

namespace parley::core {

using page_handler = std::function<void(job_host&, const std::vector<row>&)>;

/// Runs `work` once.
job_step once(std::string_view name, std::function<void(job_host&)> work);

/// Passes each page of a range of the owner's shard to `handle`.
job_step for_each_page(std::string_view name, const key_range& range, page_handler handle);

/// The same for several ranges, in the order of their keys. One read covers all of them, so small
/// ranges cost no round trip of their own.
job_step for_each_page(std::string_view name, std::vector<key_range> ranges, page_handler handle);

/// The same for the records of a conversation from `first` to `last`. A read splits a row of
/// several messages, so the cursor is a seq.
job_step for_each_message(std::string_view name, conversation_id id, seq_t first, seq_t last,
                          page_handler handle);

/// Deletes all rows of the ranges.
job_step erase_rows(std::string_view name, std::vector<key_range> ranges);

/// Makes a step wait until the owner's earlier orders are carried out.
job_step after_outbox(job_step step);

/// Only waits for that.
job_step await_outbox(std::string_view name);

/// Returns the part of a range that follows a cursor's `after`.
key_range rest_of(key_range all, std::string_view after);

} // namespace parley::core
