"""What a move, an erasure and `store check` do with each kind of row in schema/keys.hpp.

row_kinds_test.py fails until a new kind has its line here, and tries each line on a real row.
A kind that depends on another shard also needs a step in tools/parleyctl/rescue/mending.hpp.
"""
import enum
from typing import NamedTuple


class Move(enum.Enum):
    """What `parleyctl export` and `import` do with such rows."""

    KEPT = "the new deployment has them, and move_test.py compares what they mean"
    LEFT = "the new deployment has none, and docs/build/import.md says so"
    OWN = "they belong to a deployment or a node, and mean nothing in another"


class Erasure(enum.Enum):
    """What is left once accounts are closed, and rooms, cases, webhooks and tenants are deleted."""

    GONE = "no such row"
    BLANK = "such rows may stay, but have no word or name of a user"


class Check(enum.Enum):
    """What `store check` does with such a row."""

    DECODES = "it decodes the row"
    COMPARES = "it also compares the row with others"


class Kind(NamedTuple):
    move: Move
    erasure: Erasure
    check: Check = Check.DECODES
    untried: str = ""  # Why the test has no such row.


KEPT, LEFT, OWN = Move
GONE, BLANK = Erasure
COMPARES = Check.COMPARES

# By the letter and the operands that the grammar has.
OF_SHARDS = {
    "a user": Kind(KEPT, BLANK),
    "b user conversation": Kind(KEPT, GONE, COMPARES),
    "4 user view number conversation": Kind(OWN, GONE, untried="it needs a long list"),
    "5 user scope": Kind(OWN, GONE, untried="it needs a long list"),
    "k user user": Kind(KEPT, GONE, COMPARES),  # Only blocks move.
    "v user device conversation": Kind(LEFT, GONE, COMPARES),
    "c conversation": Kind(KEPT, BLANK, COMPARES),
    "m conversation user": Kind(KEPT, BLANK, COMPARES),
    "t conversation seq": Kind(KEPT, BLANK, COMPARES),
    "d conversation user device slot": Kind(LEFT, BLANK),
    "i conversation user day name": Kind(LEFT, BLANK),
    "o conversation version": Kind(OWN, BLANK, untried="it lasts only until others confirm it"),
    "e conversation seq": Kind(KEPT, BLANK),
    "r conversation seq user": Kind(KEPT, GONE),
    "j conversation term -seq": Kind(KEPT, GONE),
    "w conversation user": Kind(KEPT, GONE),  # Only bans move.
    "q conversation user seq": Kind(KEPT, GONE),
    "h conversation user seq": Kind(KEPT, GONE),
    "6 conversation user seq": Kind(KEPT, GONE),
    "Z conversation seq": Kind(KEPT, BLANK),
    "P conversation root seq": Kind(KEPT, GONE),
    "N conversation user -root": Kind(LEFT, GONE),
    "1 conversation seq": Kind(KEPT, GONE),
    "2 label -time conversation": Kind(KEPT, GONE),
    "3 conversation user number": Kind(KEPT, GONE),  # Only those that wait move.
    "Y owner time number": Kind(OWN, BLANK),
    "T user time owner is-user": Kind(OWN, BLANK),
    "l conversation -index": Kind(LEFT, GONE),
    "L conversation": Kind(LEFT, GONE),
    "x conversation seq": Kind(LEFT, GONE),
    "E conversation seq": Kind(LEFT, GONE),
    "X user": Kind(LEFT, GONE),
    "0 user": Kind(OWN, BLANK, untried="privacy_requests_test.py deletes an erasure's tenant"),
    "K user": Kind(LEFT, GONE),
    "A user slot": Kind(LEFT, GONE),
    "Q user": Kind(LEFT, GONE),
    "J user conversation": Kind(LEFT, GONE, untried="it needs a push provider"),
    "O token": Kind(LEFT, GONE, untried="it needs a push provider"),
    "G conversation epoch": Kind(LEFT, GONE),
    "f user conversation": Kind(LEFT, GONE),
    "U user conversation": Kind(OWN, GONE),
    "B file": Kind(LEFT, BLANK),
    "y file user": Kind(KEPT, BLANK, COMPARES),
    "z user conversation seq": Kind(KEPT, BLANK, COMPARES),
    "g user [[file] tag]": Kind(KEPT, BLANK),
    "u user slot2": Kind(OWN, GONE),
    "p user conversation": Kind(OWN, BLANK, untried="rests_test.py has a list that is long enough"),
    "s conversation": Kind(OWN, BLANK),
    "n time user conversation2 seq": Kind(LEFT, GONE),
    "H user": Kind(OWN, BLANK),
    "R user webhook": Kind(OWN, BLANK, untried="Raft's rows are counted under this letter"),
    "S user": Kind(OWN, BLANK),
    "D directory word (user | conversation)": Kind(KEPT, GONE),
    "M tenant": Kind(KEPT, GONE),  # A suspension does not move.
    # A tombstone stays. Neither it nor the app's lists move.
    "C (tenant | type | app) slot": Kind(KEPT, BLANK),
    "I tenant entry (user | conversation) [seq]": Kind(KEPT, GONE, COMPARES),
    "_ [topic [time] owner]": Kind(KEPT, BLANK, COMPARES),
    "W conversation": Kind(OWN, BLANK),
    "V user webhook time": Kind(OWN, GONE),
    "F source webhook number": Kind(OWN, GONE, untried="it needs a receiver that refuses"),
    "7 tag part rest": Kind(OWN, GONE),
    "8 period tag": Kind(OWN, GONE),
    "9 owner": Kind(OWN, GONE, untried="it is only ever deleted"),
    "! owner job number": Kind(OWN, GONE, untried="it lasts only until the job has finished"),
    "# owner user day file2": Kind(OWN, BLANK),
    "$ user file": Kind(KEPT, BLANK),
    "% conversation user seq": Kind(KEPT, GONE),
    "& user conversation": Kind(OWN, BLANK),
    "* tag time number": Kind(OWN, BLANK),
    "+ user conversation": Kind(LEFT, GONE, untried="conversation_deletion_test.py keeps a mute"),
}

# These are all Kind(OWN, BLANK). The entries of Raft's log lose their words when it is cut.
OF_RAFT = {"h", "l index", "s", "i", "x"}
OF_NODES = {"f", "a", "n", "c", "r", "b", "w", "m", "p", "d", "e", "t", "o",
            "z reach owner number"}

# The fields of record.capnp that a move keeps, perhaps by other means, and those that it leaves.
FIELDS = {
    "Account": (
        "name profile lockedUntil subject lockedByApp confined directory data listed tenant "
        "rights deactivated moderator avatarTrusted",
        "role passwordHash devices created visibility lastSeen sessions keys closed write add "
        "mention noReceipts registered reachedOn reached tokenKey hasPush keysVersion listLog "
        "renewedToken earlierTokens listIndex metered activeUntil erasure wiping "
        "shortTokenGrants"),
    "Conversation": (
        "kind title open created access quiet dissolved announcement keep orphaned inviters slow "
        "newcomers managed sharedFrom key data tags directory sealable pins membersMentionAll "
        "disappearing disappearingBy tenant type picture active",
        "pair first firstTime gone request creator offeredTo offeredUntil logged due dissolvedAt "
        "titledBy titledAt titledBefore noted importUntil importFingerprint imported sealing timer "
        "toNote importsInviters revisions picturedBy reorders listedUpto filesFrom termsFrom "
        "recent meteredFrom deletion deleted notifiedUpto involvedFrom pictureBytes receipt "
        "sortTime sortOrdinal indexedTime members indexed"),
    "Member": (
        "name owner joined left read earlier admin mutedUntil trulyRead vouched removed before "
        "waitsFrom blocks data senior appRole outsider",
        "delivered trulyDelivered since returnedOn returns discreet headstart commitsIn commits "
        "hides rests hasNote threadsRead own threadMentions"),
    "Mailbox": (
        "kind title joined left readSeq readOrdinal earlier tags picture",
        "version since settings guest imported sealed rest stamp restOfFormat12 large "
        "addedByPerson tenant sortTime"),
}
