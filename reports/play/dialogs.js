// The scenario as text and as a link, and the licences.

/** @param {string} id @returns {{showModal: () => void, close: () => void, open: boolean}} */
function dialog(id) {
  return /** @type {any} */ (byId(id));
}

/**
 * A scenario's name needs no quotes, but one that begins with a dash would be taken for an option.
 * @param {string} name
 */
function fileNameOf(name) {
  return `${name.replace(/^-+/, "") || "scenario"}.yaml`;
}

/** @param {Played} played */
function downloadScenario({text, seed, hash, release, data}) {
  const name = fileNameOf(data.scenario),
    body = text.replace(/^# (dunlin-sim run .* gives the hash|release:) .*\n/gm, "").trimEnd();
  const command = `# dunlin-sim run ${name} --seed ${seed} --jsonl gives the hash ${hash}`;
  const href = URL.createObjectURL(new Blob([`${body}\n${command}\n# release: ${release}\n`]));
  Object.assign(html("a"), {href, download: name}).click();
}

/** @param {Playground} page */
function setUpEditor(page) {
  let isTyped = false;
  byId("editor").oninput = () => (isTyped = true);
  /** @param {() => void} then */
  const apply = then =>
    page.enqueue(async () => {
      const question = {scenario: control("yaml").value, seed: control("seed").value.trim()};
      const {played} = page;
      if (isTyped) page.adopt(await page.simulate(question));
      // The moment and the key of one scenario mean nothing in another.
      if (page.played.data.scenario !== played.data.scenario) {
        page.begin({});
        page.chooseKey(page.key);
      }
      isTyped = false;
      dialog("editor").close();
      then();
    });
  const revert = () => {
    const {text, seed} = page.played;
    control("yaml").value = text;
    control("seed").value = seed;
    isTyped = false;
    update("mistakes");
  };
  byId("revert").onclick = revert;
  byId("edit").onclick = () => {
    const {seed, data} = page.played;
    // What was typed stays until it is run or reverted.
    if (!isTyped) revert();
    else update("mistakes", "This is your draft, which has not run. Revert shows the present run.");
    update("command", `dunlin-sim run ${fileNameOf(data.scenario)} --seed ${seed}`);
    dialog("editor").showModal();
  };
  byId("apply").onclick = () => apply(() => {});
  byId("download").onclick = () => apply(() => downloadScenario(page.played));
}

/** @param {Playground} page */
function setUpSharing(page) {
  // The link must hold the actions that are still queued, and packing it takes time of its own.
  byId("share").onclick = () =>
    page.enqueue(async () => {
      await page.updateAddress();
      control("link").value = location.href;
      update("copy", "Copy");
      byId("local").hidden = !["", "127.0.0.1", "localhost"].includes(location.hostname);
      if (!dialog("sharing").open) dialog("sharing").showModal();
      control("link").select();
    });
  byId("copy").onclick = async () => {
    control("link").select();
    try {
      await navigator.clipboard.writeText(control("link").value);
      update("copy", "Copied");
    } catch {
      update("copy", "Press Ctrl-C");
    }
  };
  byId("follow").onsubmit = () =>
    page.follow(control("pasted").value.trim().split("#")[1] || "scenario=");
}

function setUpLicences() {
  const texts = document.querySelector("template")?.content.textContent;
  byId("show-licences").hidden = !texts;
  byId("show-licences").onclick = () => {
    update("licence-text", texts);
    dialog("licences").showModal();
  };
}
