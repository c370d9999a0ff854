// The numbers of the library. Times are milliseconds. This file imports nothing, so esbuild inlines them.

// -- the connection -------------------------------------------------------------------------------

export const maxSilence = 30_000;
export const pingTimeout = 15_000;
export const pingTimeoutOnWake = 3000;
/** The wall clock gains this much on the steady one only if the machine slept or the clock was set. */
export const clockLeap = 2000;
/** Characters of one WebSocket message; a node takes 192 KiB. */
export const maxBatch = 40_000;
/** Levels of objects and arrays in a request's fields. A node parses 16, and a batch and its frame take two. */
export const maxDepth = 14;
/** WebSockets in a row that did not open. Firefox delays the next one by less than a second then. */
export const failuresBeforeProbing = 3;
export const probeTimeout = 10_000;
/** Firefox forgets a failed WebSocket a minute after its delay has passed. */
export const socketPenaltyLasts = 70_000;
/** After a failed attempt to connect, `list` waits this long for the next one before it answers from the store. */
export const listPatience = 2000;
/** `signIn` asks so often for the name, which takes 6 to 11 seconds if the node is away. */
export const maxNameAttempts = 8;
export const logoutTimeout = 5000;
/** React's StrictMode closes and connects again at once. */
export const closeDelay = 1000;

// -- sending --------------------------------------------------------------------------------------

export const maxInFlight = 64;
export const keptResults = 256;
/** Slow mode and daily limits may ask for hours, and an entry that waits holds up all behind it. */
export const longestWait = 60_000;
/** A tab may close after it has saved an entry and before it has told the leader. */
export const ticksPerOutboxScan = 5;
/** A request of a closed connection may still be carried out this much later. */
export const lateArrival = 15_000;
/** Microseconds by which the clocks of two nodes may differ. */
export const clockSkew = 60e6;
/** Of an upload. A multiple of 64, for SHA-256. */
export const partBytes = 1 << 20;
/** The device may be about to renew a refused token. */
export const maxUnauthorized = 8;

// -- receiving ------------------------------------------------------------------------------------

/** As many cursors as fit into a login. */
export const maxResumed = 192;
/** The answer to a send may come this much later than the push of the next message. */
export const holeTimeout = 1000;
/** Timers stand still while the machine sleeps, so the time of a disappearing message is compared so often. */
export const expiryLookedAtEvery = 1000;
export const maxLiveMessages = 1000;
/** Larger rooms have neither receipts nor typing. */
export const maxMembersWithReceipts = 32;

// -- live lists and hooks -------------------------------------------------------------------------

export const listPageRows = 40;
export const maxListPageRows = 256;
/** A live list asks the node for its totals at most so often. */
export const totalsPause = 500;
export const listRetryAfter = 1000;
/** A node passes `typing` on every 2 s at most. */
export const typingLasts = 6000;

// -- the backend client ---------------------------------------------------------------------------

export const backendRetries = 3;
/** The time limit of one attempt with JSON. A feed may wait 30 s for events. */
export const backendTimeout = 60_000;

// -- messages that grow ---------------------------------------------------------------------------

export const maxTextBytes = 16_384;
/** What is appended within this time leaves together. */
export const growingPause = 50;
/** A node interrupts a message after 30 s without a piece. */
export const growingKeepalive = 5000;
/** A node sends a piece each second while a message grows. */
export const growingForgottenAfter = 10_000;
export const growingAskAgainAfter = 1000;
/** After a change of leader the room lacks the text until the writer has sent it again. */
export const stopAgainAfter = 250;
export const maxGrowing = 1024;

// -- sealed conversations -------------------------------------------------------------------------

export const ticksPerUpkeep = 10;
/** A writer asks for the members' devices again after this time, so a revoked device reads no longer. */
export const lookLasts = 5 * 60_000;
/** A commit that was on its way during the setup has a history copy, and no Welcome for the new device. */
export const secondLookAfter = 60_000;
/** A device replaces its key package, and a writer its leaf, after this time. */
export const renewAfter = 7 * 86_400_000;
/** A Welcome may still name a package this long after it was replaced. */
export const replacedPackageLasts = 30 * 86_400_000;
/** A writer that has lost so many races for a commit pauses. */
export const maxCommitRounds = 8;
/** A message that waits for keys or for the user is tried again after this time. */
export const sealAgainAfter = 1000;
/** Of a commit and its Welcome together. */
export const maxCommitBytes = 116 << 10;
export const namesPerKeys = 50;
export const namesPerPackages = 16;
/** A node copies so many records before each reported one. */
export const evidenceContext = 5;
export const maxSecrets = 300;
/** Of a conversation: the messages whose repeats are recognised, and the changes of its group that are shown. */
export const keptChecks = 1000;
export const keptChanges = 100;
/** Those of schema/limits.hpp, in bytes or items. */
export const contentLimits = {
  kind: 64, fileName: 256, fileType: 255, preview: 1024, label: 256, data: 2048, mentions: 32, attachments: 10,
  thumbnail: 262_144, waveform: 64,
};

// -- tabs and the store ---------------------------------------------------------------------------

/** A visible tab waits this long for the leader, and then takes the lead. */
export const answerTimeout = 1000;
export const requestTimeout = 30_000;
/** A suspended tab stays fenced for this many changes of the leader. */
export const keptTerms = 1000;
export const maxCachedMessages = 200;
export const maxCachedBytes = 50e6;
/** Pruning the cache reads all rows, so it makes room for a while. */
export const bytesAfterPruning = 40e6;
/** A journal is replaced by its rows when it has grown by their characters, and by at least so many. */
export const minJournalLength = 100_000;
/** Characters of one value in AsyncStorage. Each takes up to 3 bytes, and Android reads 2 MB. */
export const maxStoredPart = 400_000;
/** Bytes of a Unix socket's path on macOS. Node cuts a longer one without an error. */
export const maxSocketPath = 103;
