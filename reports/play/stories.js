// The stories of stale reads, lost writes and failures, as `dunlin-sim replay` tells them.

/** @type {Record<string, string>} By the kinds that play_run.c gives to harms */
const HARM_PLURALS = {
  "stale read": "stale reads",
  "lost write": "lost writes",
  "lost delete": "lost deletes",
  "write that lost to a clock": "writes that lost to a clock",
};

/** @param {Played} played @param {Harm} harm */
function missedName({data}, {write}) {
  if (write === 0) return "an acknowledged increment";
  return `the acknowledged ${data.writes[write]?.[0] ? "delete" : "write"} #${write}`;
}

/** @param {Played} played @param {Harm} harm */
function harmSentence(played, harm) {
  const key = keyName(played.plan, harm.key);
  const client = played.run.name(harm.client);
  if (harm.kind === "stale read")
    return `A read of ${key} by ${client} misses ${missedName(played, harm)}.`;
  const write = `${harm.kind === "lost delete" ? "Delete" : "Write"} #${harm.write} of ${key}`;
  return harm.isByClock
    ? `${write} is acknowledged, but loses to an earlier one.`
    : `${write} is lost: its last copy is gone.`;
}

/** @param {Harm} harm */
function causeSentence({cause}) {
  return cause && `${cause[0].toUpperCase()}${cause.slice(1)}.`;
}

/**
 * The page listens for all such buttons at once, because each frame may replace them.
 * @param {string} label
 * @param {number} index Of a harm. -1: the run's failure
 */
function storyButton(label, index) {
  return Object.assign(html("button.tells", label), {value: `${index}`});
}

/** @param {string} title @param {string} summary @param {string} story */
function showStory(title, summary, story) {
  const lines = story.trimEnd().split("\n");
  update("tale-title", title);
  update("tale-summary", summary);
  update("tale-lines", ...lines.map(line => html(line.includes("<==") ? "mark" : "span", line)));
  if (!dialog("tale").open) dialog("tale").showModal();
  allOf("#tale-lines mark").pop()?.scrollIntoView({block: "nearest"});
}

/** @param {Played} played @param {number} index */
function showHarm(played, index) {
  const harm = played.harms[index],
    alike = [...played.harms.keys()].filter(one => played.harms[one].kind === harm.kind);
  const place = alike.indexOf(index),
    summary = `${harmSentence(played, harm)} ${causeSentence(harm)}`;
  byId("tale-steps").hidden = alike.length < 2;
  Object.assign(control("tale-number"), {max: alike.length, value: place + 1, name: harm.kind});
  update("tale-count", `of ${countText(alike.length)}`);
  for (const [id, other] of Object.entries({earlier: alike[place - 1], later: alike[place + 1]}))
    Object.assign(control(id), {value: other, disabled: other === undefined});
  showStory(`A ${harm.kind} at ${timeText(harm.at)}`, summary, harm.story ?? "");
}

/** @param {Playground} page */
function setUpStories(page) {
  addEventListener("click", ({target}) => {
    const pressed = /** @type {HTMLButtonElement} */ (target);
    if (!pressed.matches("button.tells")) return;
    if (+pressed.value >= 0) return page.explain(+pressed.value);
    byId("tale-steps").hidden = true;
    showStory("Why the run fails", page.played.data.because, page.played.failure);
  });
  byId("tale-number").onchange = () => {
    const {name, value} = control("tale-number"),
      {harms} = page.played;
    const alike = [...harms.keys()].filter(one => harms[one].kind === name);
    page.explain(alike[Math.max(1, Math.min(alike.length, Math.floor(+value))) - 1]);
  };
}
