"""A ledger's calendar (docs/internals/corrections.md, rules 4 and 5)."""
import dataclasses
import datetime
import zoneinfo

from protocol import from_datetime, to_datetime

Date = datetime.date
DAY = datetime.timedelta(days=1)


@dataclasses.dataclass(frozen=True)
class Calendar:
    time_zone: str = "UTC"
    day_ends: str = "00:00"
    # The last closed day, and the calendar by which it was closed. Closed days keep their bounds.
    closed: "tuple[Date, Calendar] | None" = None

    @property
    def _shift(self) -> datetime.timedelta:
        """From local midnight to the start of the business day of the same date."""
        hours, minutes = map(int, self.day_ends.split(":"))
        return datetime.timedelta(hours=hours - 24 if hours >= 12 else hours, minutes=minutes)

    def day_of(self, moment: int) -> Date:
        local = to_datetime(moment).astimezone(zoneinfo.ZoneInfo(self.time_zone))
        day = (local.replace(tzinfo=None) - self._shift).date()
        if self.closed is None:
            return day
        through, earlier = self.closed
        return earlier.day_of(moment) if moment < earlier.end_of(through) else max(day, through + DAY)

    def start_of(self, day: Date) -> int:
        local = datetime.datetime.combine(day, datetime.time()) + self._shift
        start = from_datetime(local.replace(tzinfo=zoneinfo.ZoneInfo(self.time_zone)))
        if self.closed is None:
            return start
        through, earlier = self.closed
        return earlier.start_of(day) if day <= through + DAY else max(start, earlier.end_of(through))

    def end_of(self, day: Date) -> int:
        """The first moment after the day."""
        return self.start_of(day + DAY)

    def window(self, rule: str, moment: int) -> tuple[int, int]:
        """The bounds of the `day` or `month` that contains the moment."""
        day = self.day_of(moment)
        if rule == "day":
            return self.start_of(day), self.end_of(day)
        first = day.replace(day=1)
        return self.start_of(first), self.start_of((first + 31 * DAY).replace(day=1))
