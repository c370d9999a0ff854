// The English texts of polls, scheduled messages and unread threads, which load on demand.

export const enAdditions = {
  question: "Question",
  pollOption: "Answer {0}",
  severalVotes: "Allow several answers",
  votesAreOpen: "All members see who has voted for what.",
  chooseUpTo: "Choose up to {0}",
  voterCount: { one: "{0} person voted", other: "{0} people voted" },
  voteCount: { one: "{0} vote", other: "{0} votes" },
  votes: "Votes",
  pollEnded: "Ended",
  sendAt: "Send at",
  schedule: "Schedule",
  unschedule: "Do not send",
  searchEarlierMessages: "Search earlier messages",
  noScheduled: "No scheduled messages",
  noUnreadThreads: "No unread threads",
};
