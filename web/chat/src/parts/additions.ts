import "../shell/shell.js";

export { FilesPanel, SharedMedia } from "../additions/files.js";
export { NewPoll } from "../additions/new_poll.js";
export { Poll } from "../additions/poll.js";
export { NewScheduled, ScheduledList } from "../additions/scheduled.js";
export { UnreadThreads } from "../additions/unread_threads.js";
