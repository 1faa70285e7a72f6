// The top of the page: which scenario is played, and what to try in it.

/**
 * @typedef {{own: string, seed: string, kibibytesMax: number, presets: string, tour: string}} Setup
 */

/** @type {Record<string, ViewName>} */
const TOUR_VIEWS = {
  tour_clocks: "versions",
  tour_gossip: "gossip",
  tour_merkle: "repair",
  tour_storage: "storage",
};

class Menu {
  /** @param {Playground} page @param {Setup} setup */
  constructor(page, setup) {
    this.setup = setup;
    const texts = `${setup.presets}\f${setup.tour}`.split("\f");
    this.presets = new Map(texts.map(text => [text.match(/^name: (\w+)/m)?.[1] ?? "", text]));
    /** @type {number[]} When each goal of the challenge is reached */
    this.reached = [];
    const open = (/** @type {string} */ name) => page.open(async () => this.bookmark(name));
    const titles = [
      ...(setup.own ? [["own", "Your file"]] : []),
      ["play_free", "Free play"],
      ...Object.entries(CHALLENGES).map(([name, {title}], i) => [name, `${i + 1}. ${title}`]),
    ];
    for (const [value, title] of titles)
      byId("chapters").before(
        Object.assign(
          button(title, () => open(value)),
          {value},
        ),
      );
    for (const one of allOf("#menu button"))
      one.classList.toggle("solved", !!history.state?.includes(one.value));
    const chapters = [...this.presets].flatMap(([name, text]) => {
      const number = text.match(/^# Chapter (\d+)/)?.[1];
      return number ? [[name, `${number}. ${name.slice(5).replaceAll("_", " ")}`]] : [];
    });
    offer("chapters", [["", "From the tour"], ...chapters.sort((a, b) => +a[1][0] - +b[1][0])], "");
    byId("chapters").onchange = () => control("chapters").value && open(control("chapters").value);
  }

  /** @param {string} name @returns {Bookmark} */
  bookmark(name) {
    if (name === "own" && this.setup.own) return {scenario: this.setup.own, seed: this.setup.seed};
    const scenario = this.presets.get(name === "own" ? "play_free" : name);
    if (!scenario) throw new Error(`The playground has no scenario “${clipped(name, 40)}”.`);
    const isOfTour = name.startsWith("tour_");
    return {scenario, seed: isOfTour ? "1" : this.setup.seed};
  }

  /** @param {Played} played */
  load(played) {
    const {scenario, proves} = played.data,
      challenge = challengeNamed(scenario);
    const pressed = this.presets.has(scenario) ? scenario : "own";
    for (const one of allOf("#menu button"))
      one.setAttribute("aria-pressed", `${one.value === pressed}`);
    control("chapters").value = pressed.startsWith("tour_") ? pressed : "";
    // A repair after `duration` is the simulator's doing, and not the player's.
    this.reached = (challenge?.goals ?? [])
      .map(([, reached]) => reached(played) || Infinity)
      .map(at => (at < played.plan.duration ? at : Infinity));
    const fails = played.data.property && !provesNothing(played),
      advice = fails ? "This run fails." : "Click a node, and try to break that.";
    const invitation =
      proves && scenario !== "play_free"
        ? `${scenario} claims: ${clipped(proves, 300)}. ${advice}`
        : "Click a node and kill it. Then write through another node, and see where the copies go.";
    update("task", challenge?.task ?? invitation);
    byId("hint").hidden = !challenge;
    if (byId("hint-text").textContent !== challenge?.hint) byId("hint").removeAttribute("open");
    update("hint-text", challenge?.hint);
  }

  /** @param {string} scenario @param {number} now */
  show(scenario, now) {
    const challenge = challengeNamed(scenario),
      isSolved = !!challenge && this.reached.every(at => at <= now);
    const goals = (challenge?.goals ?? []).map(([words], i) =>
      this.reached[i] <= now ? html("li.reached", "✓ ", words) : html("li", "○ ", words),
    );
    update("goals", ...goals);
    update("lesson", isSolved && html("b", "Solved. "), isSolved && challenge.lesson);
    byId("brief").classList.toggle("solved", isSolved);
    for (const entry of isSolved ? allOf("#menu [aria-pressed=true]:not(.solved)") : []) {
      entry.classList.add("solved");
      history.replaceState([...(history.state ?? []), entry.value], "");
      byId("brief").scrollIntoView({block: "nearest"});
    }
  }
}
