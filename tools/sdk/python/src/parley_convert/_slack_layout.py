"""Finds the users and conversations of one workspace, or of all workspaces of an Enterprise Grid.

A Grid has org_users.json and the conversations of the whole organization at its top, and a folder
like the export of one workspace for each `teams/WORKSPACE`. Ids are unique in the organization.
"""

from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass, field

from ._shapes import ExportError, Object
from ._slack_files import CONVERSATION, USER, Export, Folder, composed

_KINDS = ("channels", "groups", "mpims", "dms")
_ROSTERS = ("users.json", "org_users.json")
_LISTS = frozenset({*_ROSTERS, *(f"{x}.json" for x in _KINDS)})


@dataclass(slots=True)
class Conversation:
    about: Object
    kind: str
    folders: list[Folder] = field(default_factory=list)
    workspaces: list[str] = field(default_factory=list)
    """Those in `teams/` that list it."""

    def merge(self, about: Object, kind: str) -> None:
        """Adds another workspace's copy. If one copy is private, the channel is."""
        lists = {x: self.about.get(x, []) + about.get(x, []) for x in ("members", "pins")}
        self.about = about | self.about | lists
        if self.kind == "channels":
            self.kind = kind


class Layout:
    def __init__(self, export: Export, open_workspaces: Collection[str]) -> None:
        self._export = export
        self._top = self._find_top()
        self._teams = {x[-1]: x for x, files in sorted(export.folders.items())
                       if x[:-1] == (*self._top, "teams") and files.keys() & _LISTS}
        self._open = set(map(composed, open_workspaces))
        if unknown := self._open - self._teams.keys():
            raise ExportError(f"{export.path} has no workspace {min(unknown)!r} in teams/")
        self._unclaimed = set(export.folders)
        self.users: dict[str, Object] = {}
        self.guests: set[str] = set()
        self._rosters: dict[str, set[str]] = {}  # The active users of each workspace.
        self._read_users()
        self._staff = {x for x, user in self.users.items() if x not in self.guests
                       and not user.get("deleted") and not user.get("is_bot")}
        self.conversations: dict[str, Conversation] = {}
        for workspace, folder in {"": self._top, **self._teams}.items():
            self._read_conversations(workspace, folder)
        self._names = Counter(x.about.get("name") for x in self.conversations.values())

    def title(self, x: Conversation) -> str:
        name: str = x.about.get("name", "")
        is_ambiguous = name and x.workspaces and self._names[name] > 1
        return f"{name} ({', '.join(x.workspaces)})" if is_ambiguous else name

    def has_outsiders(self, x: Conversation) -> bool:
        """Whether some users could not join this public channel, being in other workspaces."""
        if not x.workspaces or self._open.intersection(x.workspaces):
            return False
        return bool(self._staff.difference(*(self._rosters[y] for y in x.workspaces),
                                           x.about.get("members", [])))

    def strays(self) -> dict[str, Folder]:
        """Returns the folders with messages that stand beside those of the conversations."""
        homes = {self._top, *self._teams.values()}
        return {"/".join(x[len(self._top):]): x for x in sorted(self._unclaimed)
                if x[:-1] in homes and x not in homes and self._export.days(x)}

    def _find_top(self) -> Folder:
        """A zip file may hold the export in a folder."""
        found = [x for x, files in self._export.folders.items()
                 if len(x) <= 1 and files.keys() & _ROSTERS]
        if not found:
            raise ExportError(f"{self._export.path} has no users.json or org_users.json")
        return min(found, key=len)

    def _load_users(self, folder: Folder) -> list[Object]:
        users = [x for name in _ROSTERS for x in self._export.load(folder, name, USER)]
        self.guests.update(x["id"] for x in users if any(
            map(x.get, ("is_restricted", "is_ultra_restricted", "is_stranger"))))
        return users

    def _read_users(self) -> None:
        """The organization's copy wins. A user may be deactivated in only one workspace."""
        for user in self._load_users(self._top):
            self.users.setdefault(user["id"], user)
        of_organization = set(self.users)
        for workspace, folder in self._teams.items():
            users = self._load_users(folder)
            self._rosters[workspace] = {x["id"] for x in users if not x.get("deleted")}
            for user in (x for x in users if x["id"] not in of_organization):
                if self.users.setdefault(user["id"], user).get("deleted"):
                    self.users[user["id"]] = user

    def _read_conversations(self, workspace: str, home: Folder) -> None:
        ids = set()
        for listed in _KINDS:
            for about in self._export.load(home, f"{listed}.json", CONVERSATION):
                if about["id"] in ids:
                    raise ExportError(f"{about['place']} has the id of an earlier conversation")
                ids.add(about["id"])
                # Some tools list all channels in channels.json.
                kind = "groups" if listed == "channels" and about.get("is_private") else listed
                if x := self.conversations.get(about["id"]):
                    x.merge(about, kind)
                else:
                    x = self.conversations[about["id"]] = Conversation(about, kind)
                x.workspaces += filter(None, [workspace])
                folders = ((*home, composed(y)) for y in (about.get("name"), about["id"]) if y)
                if folder := next((y for y in folders if y in self._unclaimed), None):
                    self._unclaimed.remove(folder)
                    x.folders.append(folder)
