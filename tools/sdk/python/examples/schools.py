"""The backend of a vendor whose customers are schools. docs/build/tenants.md explains it.

Run it with the node's URL, and with an API key in PARLEY_KEY.
"""

import os
import sys
from collections.abc import Iterable

from parley_chat import Backend, models, pages

PEOPLE = {
    "north": {"1": "Ms Okafor", "2": "Ada", "3": "Bob"},
    "south": {"1": "Mr Lindqvist", "2": "Cleo"},
}
TEACHERS = {"1"}


def set_rules(vendor: Backend) -> None:
    vendor.put_room_type("announcements", hide_member_events=True, push_every_message=True, roles=[
        models.TypedRoleInput(name="member", can=["react"]),
        models.TypedRoleInput(name="teacher", can=["write", "attach", "edit", "pin", "announce",
                                                   "recall_own", "see_members"]),
    ])
    vendor.put_rights_profile("pupil", deny=["create_rooms", "change_profile"])


def set_up(school: Backend, people: dict[str, str]) -> None:
    for number, name in people.items():
        school.put_user(f"id:{number}", display_name=name,
                        rights="" if number in TEACHERS else "pupil")
    set_announcements(school, people)
    school.put_room("key:yard", title="Schoolyard", access="open", history="shared")
    school.put_words("mask", "darn\nheck")
    school.put_words("flag", "beat you up")


def set_announcements(school: Backend, numbers: Iterable[str]) -> None:
    members = [models.RosterEntryInput(user=f"id:{x}", app_role="teacher" if x in TEACHERS else "")
               for x in numbers]
    school.put_room("key:news", title="Announcements", type="announcements", members=members,
                    exact_members=True)


def token_for(school: Backend, number: str) -> models.ShortToken:
    return school.issue_token(f"id:{number}")


def open_cases(school: Backend) -> list[models.Case]:
    return [case for page in pages(school.list_cases) for case in page.cases]


def erase(school: Backend, case: models.Case) -> None:
    school.decide_case(case.conversation, case.seq, decision="erased", version=case.version)


def call_support(vendor: Backend, school: Backend) -> None:
    vendor.put_user("id:sam", display_name="Sam of support")
    school.put_room("key:help", title="Help", members=[f"id:{x}" for x in TEACHERS])
    school.add_outsiders("key:help", outsiders=["id:sam"])


def main(url: str, key: str) -> None:
    with Backend(url, key) as vendor:
        set_rules(vendor)
        for name, people in PEOPLE.items():
            set_up(vendor.in_tenant(name), people)


if __name__ == "__main__":
    main(sys.argv[1], os.environ["PARLEY_KEY"])
