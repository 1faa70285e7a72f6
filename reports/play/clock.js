// The time cursor and its bar. In slow motion, each hop of a request takes long enough to be seen.

const HOP_MILLISECONDS = 220,
  SLOW_TRIP_MAX = 100e3,
  MARKS_MAX = 300;

/** @param {string} id Of an input, a select or a text area */
function control(id) {
  return /** @type {HTMLInputElement} */ (byId(id));
}

/**
 * Leaves equal content alone, so that a selection, a scroll position or an open list survives.
 * @param {string} id
 * @param {Child[]} children
 */
function update(id, ...children) {
  const next = /** @type {HTMLElement} */ (byId(id).cloneNode());
  next.append(...present(children));
  if (!next.isEqualNode(byId(id))) byId(id).replaceChildren(...next.childNodes);
}

class Clock {
  /** @param {() => void} draw @param {(skip: number) => void} extend Makes the run longer. */
  constructor(draw, extend) {
    this.draw = draw;
    this.now = 0;
    this.end = 0;
    /** The clock runs by itself up to here. */
    this.stopsAt = Infinity;
    /** When the latest action is over. The next one waits for that, however fast the clicks are. */
    this.settled = 0;
    /** @type {FactRow[]} */
    this.trips = [];
    /** @type {Entry[]} */
    this.entries = [];
    byId("play").onclick = () => {
      this.stopsAt = this.isRunning() ? 0 : Infinity;
      if (this.now >= this.end) extend(0);
      draw();
    };
    byId("skip").onclick = () => extend(5e6);
    byId("back").onclick = () =>
      this.goTo((this.entries.filter(one => one.at < this.now).pop()?.at ?? 0) - 100e3);
    byId("time").oninput = () => this.goTo(+control("time").value);
    byId("time").onkeydown = event => {
      const direction = {ArrowLeft: -1, ArrowRight: 1}[event.key];
      if (direction) this.goTo(this.now + (direction * this.span()) / 100);
      return !direction;
    };
    byId("zoom").onchange = draw;
  }

  isRunning() {
    return this.now < Math.min(this.end, this.stopsAt);
  }

  span() {
    return +control("zoom").value || this.end + 1;
  }

  /** @param {Played} played @param {number} key */
  load(played, key) {
    const {data, plan} = played;
    // All faults are undone at `duration`, which would look like a repair that nobody asked for.
    this.end = Math.max(0, Math.min(data.end, plan.duration - 1));
    this.now = Math.min(this.now, this.end);
    this.entries = journalOf(played, key);
    this.trips = data.facts.filter(
      ([sent, arrives, kind, , , about]) =>
        (kind === FACT.message || kind <= FACT.write) &&
        about === key &&
        sent < arrives &&
        arrives < sent + SLOW_TRIP_MAX,
    );
  }

  /**
   * Also pauses.
   * @param {number} at
   */
  goTo(at) {
    this.now = Math.max(0, Math.min(this.end, at));
    this.stopsAt = this.settled = 0;
    this.draw();
  }

  /**
   * A paused clock also plays an action to its end.
   * @param {number} from
   * @param {number} until
   */
  playThrough(from, until) {
    this.now = Math.min(from, this.end);
    this.settled = Math.min(until, this.end);
    if (this.stopsAt < Infinity) this.stopsAt = this.settled;
  }

  /** @param {number} milliseconds Of real time */
  advance(milliseconds) {
    if (!this.isRunning()) return;
    const pace = +control("pace").value;
    let step = 1000 * milliseconds * (pace || 1);
    for (const [sent, arrives, kind] of pace ? [] : this.trips) {
      const hop = (arrives - sent) / (kind === FACT.message ? 1 : 3);
      if (sent > this.now) step = Math.min(step, sent - this.now + 1);
      else if (this.now < arrives) step = Math.min(step, (hop * milliseconds) / HOP_MILLISECONDS);
    }
    this.now = Math.min(this.now + step, this.end, this.stopsAt);
    this.draw();
  }

  show() {
    const span = this.span(),
      from = Math.floor(this.now / span) * span;
    const range = {min: from, max: from + span - 1, value: this.now};
    Object.assign(byId("time"), range, {ariaValueText: timeText(this.now)});
    update("now", timeText(this.now));
    update("play", this.isRunning() ? "Pause" : this.now < this.end ? "Play" : "Run on");
    const shown = this.entries.filter(({at}) => from <= at && at < from + span);
    // Each place has one mark, in which a harm or a fault takes precedence.
    const places = new Map(
      [...shown, ...shown.filter(one => one.kind === "fault" || one.harm !== undefined)].map(
        one => [Math.round((MARKS_MAX * (one.at - from)) / span), one.kind],
      ),
    );
    const marks = [...places].map(([place, kind]) =>
      styled(html("i." + kind), {left: `${(100 * place) / MARKS_MAX}%`}),
    );
    update("marks", ...marks);
    update("journal", ...journalRows(this.entries, this.now));
    update("latest", byId("journal").querySelector("li:not(.repair)")?.cloneNode(true));
  }
}
