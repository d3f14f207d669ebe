"""The weekly budget of new cases. Beyond it, a case goes to the delegate or else to the manager, if they have room."""

from collections import Counter

from .company import MEMBERS


class Budget:
    def __init__(self, roles):
        self.roles, self.used = roles, Counter()  # by person and week

    def key(self, who):
        return who, self.roles.last_rows[who].day(self.roles.now).isocalendar().week

    def has_room(self, who):
        limit = self.roles.company.budget
        return not limit or who in MEMBERS or self.used[self.key(who)] < limit

    def taker(self, who, but):
        """Who gets a new case that is meant for this person. but: for whom that person stands in."""
        person = self.roles.last_rows[who]
        others = [other for other in (person.delegate, person.manager)
                  if other not in ("", but) and not self.roles.is_absent(other)]
        return next(filter(self.has_room, (who, *others)), who)

    def count(self, who):
        self.used[self.key(who)] += 1
