// Lays the chapters out, and steps through their pictures.

/**
 * @typedef {{run: Run, view: ViewName, at: number, key: number, caption: string}} Step
 * @typedef {{title: string, text: string[], steps: Step[], figures: [string, string][],
 *   change: {run: Run, from: string, to: string, why: string}}} Chapter
 * @typedef {Record<string, Run>} Runs By their scenarios' names, without "tour_"
 */

const STEP_MILLISECONDS = 4000;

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
    const {run, view, at, key} = steps[(current = index)],
      isLast = index === steps.length - 1;
    clearTimeout(timer);
    timer = plays && !isLast ? setTimeout(() => go(index + 1, true), STEP_MILLISECONDS) : 0;
    play.textContent = timer ? "Pause" : "Play";
    back.toggleAttribute("disabled", index === 0);
    next.toggleAttribute("disabled", isLast);
    position.textContent = `${index + 1} of ${steps.length}, at ${timeText(at)}`;
    captions.forEach((caption, i) => caption.classList.toggle("current", i === index));
    Object.assign(panel, {view, picks: {}}).show(run, at, key);
  }
  go(0, false);
}

/** @param {string} href @param {string} text */
function link(href, text) {
  return Object.assign(html("a", text), {href});
}

/** @param {Chapter} chapter @param {number} number @param {string} folder As a word for the shell */
function showChapter({title, text, steps, figures, change}, number, folder) {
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
      `sed 's/${change.from}/${change.to}/' ${folder}/${change.run.data.scenario}.yaml ` +
        ">mine.yaml\ndunlin-sim replay mine.yaml --seed 1 --html mine.html",
    ),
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

/** @param {{folder: string, runs: RunData[]}} tour */
function showTour({folder, runs}) {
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
  ].forEach((make, i) => showChapter(make(named), i + 1, folder));
}
