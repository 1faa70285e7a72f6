// Finds the moments of a run that a chapter shows, so that its words follow what happened.

/** @template T @param {T | undefined} found */
function needed(found) {
  if (found === undefined) throw new Error("a run of the tour lacks what its chapter describes");
  return found;
}

/** @param {Run} run @param {ViewName} view @returns {(at: number, caption: string) => Step} */
function stepsOf(run, view, key = 0) {
  return (at, caption) => ({run, view, at, key, caption});
}

/** @param {Run} run @param {keyof typeof FACT} kind @param {number} key -1: about none */
function factsOf(run, kind, key = 0) {
  return run.data.facts
    .filter(fact => fact[2] === FACT[kind] && fact[5] === key)
    .map(([at, until, , host, other, , ids, text]) => ({at, until, host, other, ids, text}));
}

/**
 * The samples of all nodes, in the order of time.
 * @template {keyof Values} K
 * @param {Run} run
 * @param {K} kind
 */
function changesOf(run, kind, subject = 0) {
  return run
    .tracks(kind, subject)
    .flatMap(track => track.samples)
    .sort((a, b) => a.from - b.from);
}

/**
 * When the last replica has got this write.
 * @param {Run} run
 * @param {number} write
 */
function whenEverywhere(run, write, key = 0) {
  return Math.max(
    ...run
      .tracks("copy", key)
      .map(
        track =>
          needed(track.samples.find(({value}) => value?.siblings.some(one => one[4] === write)))
            .from,
      ),
  );
}

/**
 * While the first message with this write after that time is half way.
 * @param {Run} run
 * @param {number} write
 */
function whenInFlight(run, write, after = 0) {
  const {at, until} = needed(
    factsOf(run, "message").find(
      message =>
        message.text === "write" &&
        message.ids.includes(write) &&
        message.at >= after &&
        message.until > 0,
    ),
  );
  const first = Math.min(
    until,
    ...factsOf(run, "message")
      .filter(message => message.at === at && message.until > 0)
      .map(message => message.until),
  );
  return (at + first) / 2;
}

/** @param {{at: number, until: number}} span */
function durationText({at, until}) {
  const milliseconds = (until - at) / 1000;
  return milliseconds < 1000
    ? `${milliseconds.toFixed(1)}\u00a0ms`
    : `${(milliseconds / 1000).toFixed(1)}\u00a0s`;
}
