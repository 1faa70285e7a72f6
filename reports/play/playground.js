// The page. Each action changes the scenario, which then runs again from its start. So undo, rewind
// and links need no state but the scenario's text, its seed and the time.

class Playground {
  /** @param {Setup} setup */
  constructor(setup) {
    this.engine = document.getElementById("engine.wasm") ? workerEngine() : serverEngine;
    /**
     * Nothing can be clicked before the first run.
     * @type {Played}
     */
    this.played = /** @type {any} */ (undefined);
    /** @type {Bookmark[]} */
    this.past = [];
    this.key = 0;
    this.queue = Promise.resolve();
    this.queued = 0;
    this.stopper = new AbortController();
    this.panel = new Panel(byId("views"), true);
    this.clock = new Clock(this.draw.bind(this), this.runOn.bind(this));
    this.desk = new Desk(this);
    this.menu = new Menu(this, setup);
    setUpStories(this);
    setUpEditor(this);
    setUpSharing(this);
    setUpLicences();
    this.listen();
    this.follow(location.hash.slice(1));
  }

  listen() {
    byId("undo").onclick = () => this.undo();
    byId("dismiss").onclick = () => update("problem");
    for (const one of allOf(".busy button")) one.onclick = () => this.stopper.abort();
    for (const tab of this.panel.tabs) tab.addEventListener("click", () => this.draw());
    // The next frame would replace a view's own control while that control is being used.
    for (const type of ["pointerdown", "focusin"])
      this.panel.body.addEventListener(type, () => {
        if (this.panel.view !== "ring") this.clock.stopsAt = 0;
        this.clock.show();
      });
    addEventListener("resize", () => this.draw());
    addEventListener("hashchange", () => this.follow(location.hash.slice(1)));
    addEventListener("keydown", event => this.onKey(event));
    // After a click with the mouse, Space must pause, and not press that button again.
    addEventListener("click", ({detail}) => detail > 0 && allOf("button:focus")[0]?.blur());
    let last = performance.now();
    setInterval(() => {
      const passed = performance.now() - last;
      last += passed;
      if (!this.queued && !document.hidden && !document.querySelector("dialog[open]"))
        this.clock.advance(Math.min(passed, 200));
    }, FRAME_MILLISECONDS);
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    if (!this.played || document.querySelector("dialog[open]")) return;
    const target = /** @type {Element} */ (event.target);
    if (event.key === "z" && (event.ctrlKey || event.metaKey)) this.undo();
    else if (event.key === "Escape" && this.desk.side) this.desk.chooseSide(undefined);
    else if (event.key === " " && target.matches("body, #time")) byId("play").click();
    else return;
    event.preventDefault();
  }

  /**
   * Runs tasks in the order of their clicks. A task that fails leaves the last good run in place,
   * and Stop also drops the tasks that wait.
   * @param {() => Promise<void>} task
   */
  enqueue(task) {
    if (this.queued++ === 0) this.stopper = new AbortController();
    document.body.setAttribute("aria-busy", "true");
    this.queue = this.queue
      .then(async () => {
        try {
          if (this.played) update("problem");
          await task();
          await this.updateAddress();
        } catch (error) {
          const {message} = /** @type {Error} */ (error);
          const words = this.stopper.signal.aborted ? "The run was stopped." : message;
          update(dialog("editor").open ? "mistakes" : "problem", words);
        }
        document.body.setAttribute("aria-busy", `${--this.queued > 0}`);
        if (this.played) this.load();
      })
      .catch(reportError);
  }

  /** @param {Question} question @returns {Promise<Played>} */
  async simulate(question) {
    const {kibibytesMax} = this.menu.setup;
    if (question.scenario.length > kibibytesMax << 10)
      throw new Error(`The scenario is larger than ${kibibytesMax} KiB.`);
    const focus = {key: question.key ?? this.key, at: Math.round(question.at ?? this.clock.now)};
    const {answer, messages} = await this.engine({...question, ...focus}, this.stopper.signal);
    // Nobody has seen the lines of a scenario that a click has written.
    if (!answer) throw new Error(question.reformats ? withoutLines(messages) : messages.trim());
    update("warnings", messages);
    const run = new Run(answer.data),
      stale = answer.operations.filter(one => one.isStale);
    run.afterglow = {answer: 2e6, message: 300e3};
    run.staleReads = new Set(stale.map(one => `${one.client}@${one.at}`));
    return {...answer, run, seed: question.seed, changes: []};
  }

  /** @param {Played} played */
  adopt(played, canBeUndone = true) {
    if (this.played && canBeUndone) this.past.push(this.bookmark());
    this.played = played;
    this.clock.load(played, this.key);
  }

  /** When an action would happen now. */
  moment() {
    return Math.max(this.clock.now, this.clock.settled);
  }

  /** @param {(draft: Draft) => void} change @param {number} at */
  async simulateChange(change, at) {
    const draft = new Draft(this.played, at);
    change(draft);
    const scenario = JSON.stringify(draft.tree);
    const played = await this.simulate({scenario, seed: this.played.seed, reformats: true});
    return {...played, changes: draft.changes};
  }

  /**
   * Shows the same history with another setting.
   * @param {(draft: Draft) => void} change
   */
  rewrite(change) {
    this.enqueue(async () => this.adopt(await this.simulateChange(change, this.moment())));
  }

  /** @param {number} at */
  refuseAfterViolation(at) {
    const {data, plan} = this.played;
    if (data.property && data.end < plan.duration && at >= data.end)
      throw new Error("An oracle has ended the run here. Rewind, undo, or change a setting.");
  }

  /**
   * @param {(draft: Draft) => void} change
   * @param {number} lasts How long the next action waits
   * @param {number} [node] The next action also waits for the answer of this node.
   */
  act(change, lasts, node) {
    this.enqueue(async () => {
      const at = Math.ceil(this.moment() / 1000) * 1000;
      this.refuseAfterViolation(at);
      this.adopt(await this.simulateChange(change, at));
      const answered = node === undefined ? at : answerTime(this.played, node, at);
      // The answers of a random load would push the player's out of sight.
      const halts = node !== undefined && hasRandomLoad(this.played.plan);
      if (halts) this.clock.stopsAt = 0;
      this.clock.playThrough(at + 1, answered + (halts ? 1 : lasts));
    });
  }

  /**
   * Skips some time, and makes the run longer if it ends before.
   * @param {number} skip
   */
  runOn(skip) {
    this.enqueue(async () => {
      const at = this.moment() + skip;
      this.refuseAfterViolation(this.clock.now);
      if (at >= this.clock.end)
        this.adopt(await this.simulateChange(draft => draft.extend(), at), false);
      this.clock.playThrough(at, at);
    });
  }

  /** @param {number} key */
  chooseKey(key) {
    this.key = key;
    this.enqueue(async () => {
      if (leavesOut(this.played, key)) this.adopt(await this.simulate(this.bookmark()), false);
    });
  }

  /**
   * Goes to the key and the moment of a harm, and tells its story.
   * @param {number} index
   */
  explain(index) {
    this.enqueue(async () => {
      const {key, at, story} = this.played.harms[index];
      if (!story || leavesOut(this.played, key))
        this.adopt(await this.simulate({...this.bookmark(), key, at, told: index}), false);
      this.key = key;
      this.clock.goTo(at);
      showHarm(this.played, index);
    });
  }

  undo() {
    this.enqueue(async () => {
      const previous = this.past.at(-1);
      if (!previous) return;
      this.adopt(await this.simulate(previous), false);
      this.past.pop();
      this.clock.playThrough(previous.at ?? 0, previous.at ?? 0);
    });
  }

  /** @returns {Required<Bookmark>} */
  bookmark() {
    const {text: scenario, seed, release, hash} = this.played;
    return {scenario, seed, release, hash, at: this.moment(), key: this.key, view: this.panel.view};
  }

  async updateAddress() {
    const fragment = await fragmentOf(this.bookmark());
    history.replaceState(history.state, "", fragment);
  }

  /** @param {string} fragment */
  async follow(fragment) {
    const fields = new URLSearchParams(fragment);
    this.open(async () =>
      fields.has("scenario")
        ? bookmarkOf(fields, this.menu.setup.kibibytesMax)
        : this.menu.bookmark(fields.get("preset") ?? "own"),
    );
    await this.queue;
    if (!this.played) this.open(async () => this.menu.bookmark("play_free"));
  }

  /** @param {() => Promise<Bookmark>} find */
  open(find) {
    this.enqueue(async () => {
      const bookmark = await find(),
        {scenario, seed, at = 0, key = 0, release, hash} = bookmark;
      const played = await this.simulate({scenario, seed, key, at});
      this.adopt(played);
      this.begin(bookmark);
      if (release && release !== played.release && hash !== played.hash)
        update(
          "problem",
          `This link was made with Dunlin ${release}. This is ${played.release}, in which the ` +
            "run differs, so you may not see what the sender saw.",
        );
    });
  }

  /**
   * Chooses the key, the view and the moment for a scenario that has just been opened.
   * @param {Partial<Bookmark>} bookmark
   */
  begin({at, key, view = ""}) {
    const {data, operations, plan} = this.played;
    this.key = key ?? Math.max(0, data.property ? data.key : 0);
    const wish = view || TOUR_VIEWS[data.scenario];
    this.panel.view = Object.hasOwn(VIEWS, wish) ? /** @type {ViewName} */ (wish) : "ring";
    this.panel.picks = {};
    this.desk.side = undefined;
    const prefersRest = matchMedia("(prefers-reduced-motion)").matches;
    control("pace").value = !hasRandomLoad(plan) && !prefersRest ? "0" : "1";
    this.clock.stopsAt = at === undefined && !prefersRest ? Infinity : 0;
    const [first] = operations;
    this.clock.playThrough(at ?? first?.at ?? 0, at ?? (first?.until ?? 0) + 200e3);
  }

  /** Shows what changes only with the run or the key. */
  load() {
    const {played} = this;
    if (!played.plan.groups.some(group => groupHasKey(group, this.key))) this.key = 0;
    document.body.classList.add("ready");
    this.clock.load(played, this.key);
    this.desk.load(played, this.key);
    this.menu.load(played);
    control("undo").disabled = this.past.length === 0;
    update("verdict", ...verdictWords(played));
    update("changes", played.changes.length > 0 && `Also changed: ${played.changes.join("; ")}.`);
    update("identity", `Dunlin ${played.release}, seed ${played.seed}, hash `);
    update("hash", played.hash);
    this.draw();
  }

  draw() {
    if (!this.played) return;
    const {run, data} = this.played,
      {now} = this.clock;
    this.panel.show(run, now, run.keys.includes(this.key) ? this.key : -1);
    this.clock.show();
    this.menu.show(data.scenario, now);
    this.desk.show(run, now, this.key);
  }
}

/** @param {Played} played @param {number} key */
function leavesOut({data, run}, key) {
  return data.spans.some(([, until]) => until >= 0) || !run.keys.includes(key);
}

/** @param {string} messages The loader's */
function withoutLines(messages) {
  return messages.replace(/^scenario:[\d:]* ?|^\s.*\n/gm, "").trim();
}

/** @param {Played} played @param {number} node @param {number} at When the player has asked it */
function answerTime({operations, plan, run}, node, at) {
  const sent = operations
    .filter(one => one.node === node && one.at >= at)
    .filter(one => !hasRandomLoad(plan) || run.name(one.client).startsWith(GUEST));
  // A causal write begins when the read for its context ends.
  return (sent.find(one => one.at === sent[0].until) ?? sent[0])?.until ?? at;
}
