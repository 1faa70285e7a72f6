// Lays the chapters out, and steps through their pictures.

/**
 * @typedef {{run: Run, view: ViewName, at: number, key: number, caption: string,
 *   draw?: (scene: Scene) => Child[]}} Step
 * @typedef {{title: string, text: string[], steps: Step[], figures: [string, string][],
 *   change: {run: Run, from: string, to: string, why: string, opens?: string}}} Chapter
 *   `opens`: the flags that choose where the changed run's page opens
 * @typedef {{program: string, folder: string, hasPlayground: boolean, runs: RunData[]}} Tour
 *   `program` and `folder` are words for the shell.
 * @typedef {Record<string, Run>} Runs By their scenarios' names, without "tour_"
 */

const STEP_MILLISECONDS = 4000,
  MOTION_MILLISECONDS = 2500;

/**
 * The times to show on the way to a step. They leave out the pauses in which nothing travels, and
 * give each hop of a request the same length.
 * @param {Step} step
 * @param {Step | undefined} previous
 */
function framesBefore({run, view, at}, previous) {
  const since = previous?.run === run ? previous.at : at - ANSWER_SHOWN;
  const trips = run.data.facts.filter(([, , kind]) => kind <= FACT.write || kind === FACT.message);
  const times = [...new Set([since, at, ...trips.flatMap(([sent, arrives]) => [sent, arrives])])]
    .filter(time => view === "ring" && since <= time && time <= at)
    .sort((a, b) => a - b);
  const hops = times
    .slice(1)
    .map((until, i) => [times[i], until])
    .filter(([from, until]) => trips.some(trip => trip[0] <= from && until <= trip[1]));
  const length = Math.ceil(MOTION_MILLISECONDS / FRAME_MILLISECONDS / hops.length);
  return hops.flatMap(([from, until]) =>
    Array.from({length}, (_, i) => from + ((until - from) * i) / length),
  );
}

/** @param {HTMLElement} card @param {Step[]} steps */
function showSteps(card, steps) {
  let current = 0,
    timer = 0;
  const captions = steps.map(step => html("p", step.caption)),
    position = html("span");
  const back = button("Back", () => go(current - 1, false));
  const next = Object.assign(
    button("Next", () => go(current + 1, false)),
    {className: "next"},
  );
  const play = button("Play", () => go(timer ? current : (current + 1) % steps.length, !timer));
  card.append(
    html("div.controls", back, next, play, position),
    Object.assign(html("div.captions", ...captions), {ariaLive: "polite"}),
  );
  const panel = new Panel(card, false);

  /** @param {number} index @param {boolean} plays */
  function go(index, plays) {
    const {run, view, at, key, draw} = steps[(current = index)],
      isLast = index === steps.length - 1;
    clearTimeout(timer);
    back.toggleAttribute("disabled", index === 0);
    next.toggleAttribute("disabled", isLast);
    position.textContent = `${index + 1} of ${steps.length}, at ${timeText(at)}`;
    captions.forEach((caption, i) => caption.classList.toggle("current", i === index));
    Object.assign(panel, {view, picks: {}});
    const frames = plays ? framesBefore(steps[index], steps[index - 1]) : [];
    (function advance() {
      const frame = frames.shift();
      panel.show(run, frame ?? at, key, draw);
      if (frame !== undefined) timer = setTimeout(advance, FRAME_MILLISECONDS);
      else timer = plays && !isLast ? setTimeout(() => go(index + 1, true), STEP_MILLISECONDS) : 0;
      play.textContent = timer ? "Pause" : "Play";
    })();
  }
  go(0, false);
}

/** @param {string} href @param {string} text */
function link(href, text) {
  return Object.assign(html("a", text), {href});
}

/** @param {string} scenario @param {Tour} tour */
function playgroundNote(scenario, {program, folder, hasPlayground}) {
  return html(
    "p.playground",
    html("b", "Break it. "),
    hasPlayground
      ? link(`play.html#preset=${scenario}`, "Open this chapter in the playground.")
      : "This opens the chapter in the playground: ",
    !hasPlayground && html("code", `${program} play ${folder}/${scenario}.yaml`),
  );
}

/** @param {Chapter} chapter @param {number} number @param {Tour} tour */
function showChapter({title, text, steps, figures, change}, number, tour) {
  const card = html("div.card"),
    names = [...new Set(steps.map(step => step.run.data.scenario))];
  const section = html(
    "section",
    html("h2", html("span", `${number}. `), title),
    ...text.map(words =>
      html("p", ...words.split("*").map((part, i) => (i % 2 ? html("b", part) : part))),
    ),
    card,
    html("div.figures", ...figures.map(([figure, words]) => html("div", html("b", figure), words))),
    html("p", html("b", "Try it. "), change.why),
    html(
      "pre",
      `sed 's/${change.from}/${change.to}/' ${tour.folder}/${change.run.data.scenario}.yaml ` +
        `>mine.yaml\n${tour.program} replay mine.yaml --seed 1 --html mine.html` +
        (change.opens ? " " + change.opens : ""),
    ),
    playgroundNote(change.run.data.scenario, tour),
    html(
      "p.whole",
      "Every event and all five views: ",
      ...names.flatMap((name, i) => [i > 0 && ", ", link(`tour/${name}.html`, name)]),
    ),
  );
  section.id = `chapter${number}`;
  document.body.append(section);
  document.getElementById("contents")?.append(html("li", link("#" + section.id, title)));
  showSteps(card, steps);
}

/** @param {Tour} tour */
function showTour(tour) {
  const {runs} = tour;
  // Handshakes and gossip would only distract from the messages about a chapter's key.
  for (const data of runs)
    data.facts = data.facts.filter(fact => fact[2] !== FACT.message || fact[5] >= 0);
  const named = Object.fromEntries(
    runs.map(data => [data.scenario.replace("tour_", ""), new Run(data)]),
  );
  [
    hashingChapter,
    centresChapter,
    quorumChapter,
    clocksChapter,
    gossipChapter,
    hintsChapter,
    merkleChapter,
    storageChapter,
  ].forEach((make, i) => showChapter(make(named), i + 1, tour));
}
