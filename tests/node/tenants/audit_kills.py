"""Kills a node directly after a response, and looks for the audit record of the change."""
from audit_trail import Audited, summary
from webhook_receiver import wait_for


class Kills(Audited):
    def setUp(self):
        self.start_node("--sealed")
        self.desk = self.tenant()
        self.seen = set()

    def new_records(self):
        return [x for x in self.records() if x["id"] not in self.seen]

    def skip_records(self):
        """Leaves the records of a preparation out of the next check."""
        self.seen |= {x["id"] for x in self.records()}

    def assert_survives(self, action, actor, target, tenant="", also=()):
        """Kills the node. Only this record and `also` may be new, and none may be lost."""
        self.restart()
        records = self.records()
        earlier, self.seen = self.seen, {x["id"] for x in records}
        with self.subTest(action):
            self.assertLessEqual(earlier, self.seen)
            self.assertCountEqual([summary(x) for x in records if x["id"] not in earlier],
                                  [(action, actor, target, tenant), *also])

    def open_cases(self, count):
        """Returns a room whose messages with the returned seqs are reported."""
        self.author, bob = self.user_in(self.desk), self.user_in(self.desk)
        room = self.room_in(self.desk, self.author, bob)
        seqs = [self.send(self.author.token, room, "spam") for _ in range(count)]
        for seq in seqs:
            self.does(bob.token, "POST reports",
                      {"conversation": room, "seqs": [seq], "reason": "spam"})
        wait_for(lambda: len(self.all_of(self.desk, "cases", "cases")) == count)
        self.skip_records()
        return room, seqs
