"""The course of a flood, its figures, and the limits that they must keep."""
from collections import Counter
from dataclasses import dataclass

from flood_clients import Attempt, Outcome

# Seconds since the clients began. The load is light before and after the flood.
FLOOD_BEGINS, FLOOD_ENDS, SETTLED, RUN_ENDS = 3, 15, 17, 25
FLOOD_LOAD, LIGHT_LOAD = 3.0, 0.5  # of the capacity
GOODPUT_MIN, IN_DOUBT_MAX = 0.70, 0.01


def phases(capacity: float) -> list[tuple[float, float]]:
    return [(FLOOD_BEGINS, LIGHT_LOAD * capacity),
            (FLOOD_ENDS - FLOOD_BEGINS, FLOOD_LOAD * capacity),
            (RUN_ENDS - FLOOD_ENDS, LIGHT_LOAD * capacity)]


@dataclass
class Check:
    holds: bool
    text: str


def goodput(attempts: list[Attempt], capacity: float) -> Check:
    rate = sum(one.outcome is Outcome.ACKNOWLEDGED and FLOOD_BEGINS <= one.ended < FLOOD_ENDS
               for one in attempts) / (FLOOD_ENDS - FLOOD_BEGINS)
    return Check(rate >= GOODPUT_MIN * capacity,
                 f"goodput: {rate / capacity:.1%} of the capacity, {rate:.0f} writes a second "
                 f"(at least {GOODPUT_MIN:.0%})")


def doubt(attempts: list[Attempt]) -> Check:
    """Also of the seconds in which the cluster settles, which no other check covers."""
    flood = [one for one in attempts if FLOOD_BEGINS <= one.write.due < SETTLED]
    count = sum(one.outcome in (Outcome.IN_DOUBT, Outcome.UNANSWERED) for one in flood)
    return Check(count <= IN_DOUBT_MAX * len(flood),
                 f"in doubt: {count / len(flood):.2%}, {count} of {len(flood)} attempts for "
                 f"{sum(one.retry == 0 for one in flood)} writes (at most {IN_DOUBT_MAX:.0%})")


def recovery(attempts: list[Attempt]) -> Check:
    light = [one for one in attempts if one.write.due >= SETTLED and one.retry == 0]
    served = sum(one.outcome is Outcome.ACKNOWLEDGED for one in light)
    return Check(served == len(light),
                 f"light load: {served} of {len(light)} writes served at the first attempt, from "
                 f"{SETTLED - FLOOD_ENDS} s after the flood (all)")


def timeline(attempts: list[Attempt]) -> str:
    """An attempt counts in the second in which it was sent. Second 0 is the flood's first."""
    writes = Counter(int(one.began) for one in attempts if one.retry == 0)
    outcomes = Counter((int(one.began), one.outcome) for one in attempts)
    rows: list[list[object]] = [["second", "new writes", *(kind.value for kind in Outcome)]]
    rows += [[second - FLOOD_BEGINS, writes[second], *(outcomes[second, kind] for kind in Outcome)]
             for second in range(int(attempts[-1].began) + 1)]
    return "\n".join("".join(f"{cell:>12}" for cell in row) for row in rows)
