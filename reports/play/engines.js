// The two ways to play_run.c: the server of `dunlin-sim play`, and WebAssembly in a worker.
// The files of this folder become one script, behind the views. Times are microseconds.

/**
 * @typedef {Record<string, any>} Yaml A scenario's YAML. All scalars arrive as texts.
 * @typedef {{scenario: string, seed: string, key?: number, at?: number, told?: number,
 *   reformats?: boolean, hashOnly?: boolean}} Question A large run has the most detail at `key`
 *   and `at`. The harm with the index `told` gets its story, as do a few after it.
 * @typedef {{at: number, until: number | null, client: number, node: number, key: number,
 *   command: string, write: number, values: number[], why: string, reply: string,
 *   end: "done" | "declined" | "failed" | "in doubt", isStale: boolean,
 *   endsWrite: boolean}} Operation The oracles have decided `isStale`.
 * @typedef {{kind: string, at: number, client: number, key: number, write: number, cause: string,
 *   isByClock: boolean, isByFallback: boolean, story?: string}} Harm `write` was missed or lost
 *   (harness/explain/harms.h). `isByFallback`: a sloppy quorum is the only cause of a stale read.
 * @typedef {{name: string, centres: string[], draws: boolean, start: number, prefix: string,
 *   database: number, firstKey: number, keys: number}} Group `centres` has one for each client.
 * @typedef {{groups: Group[], centres: string[], times: number[], duration: number,
 *   shift: number}} Plan `centres` has one for each node. `times` are those of the listed
 *   operations. A preload has delayed the file's times by `shift`.
 * @typedef {{hash: string, release: string, text: string, tree: Yaml, plan: Plan,
 *   operations: Operation[], harms: Harm[], failure: string,
 *   data: RunData & {because: string}}} Answer `failure` is the story of a run that fails.
 * @typedef {{answer?: Answer, messages: string}} Outcome
 * @typedef {(question: Question, signal: AbortSignal) => Promise<Outcome>} Engine
 */

/** @type {Engine} */
async function serverEngine(question, signal) {
  const body = JSON.stringify(question);
  const response = await fetch("run", {method: "POST", body, signal}).catch(() => {
    throw new Error("The simulator does not answer. Is `dunlin-sim play` still running?");
  });
  return response.ok ? response.json() : {messages: await response.text()};
}

/**
 * Runs in the worker. Each run has a new instance, because a failed check ends the old one.
 * @param {(options: object) => Promise<any>} create Emscripten's loader
 * @param {{module: WebAssembly.Module, question: Question}} task
 * @returns {Promise<Outcome>}
 */
async function runInstance(create, {module, question}) {
  let messages = "";
  const print = (/** @type {string} */ line) => (messages += line + "\n");
  /** @param {WebAssembly.Imports} imports @param {(instance: object) => void} done */
  const instantiateWasm = (imports, done) => done(new WebAssembly.Instance(module, imports));
  try {
    const {FS, callMain} = await create({print, printErr: print, instantiateWasm});
    FS.writeFile("request", JSON.stringify(question));
    if (callMain([]) !== 0) return {messages};
    return {messages, answer: JSON.parse(FS.readFile("answer", {encoding: "utf8"}))};
  } catch (error) {
    return {messages: messages + error};
  }
}

/** @returns {Engine} */
function workerEngine() {
  const part = (/** @type {string} */ id) => new Response(unpacked(byId(id).textContent ?? ""));
  const parts = Promise.all([
    part("engine.js").text(),
    part("engine.wasm").arrayBuffer().then(WebAssembly.compile),
  ]);
  const serve = `;onmessage = async e => postMessage(await (${runInstance})(createEngine, e.data))`;
  /** @type {Worker | undefined} */
  let idle;
  return async (question, signal) => {
    const [loader, module] = await parts;
    if (signal.aborted) return {messages: ""};
    const worker =
      idle ?? new Worker(URL.createObjectURL(new Blob([loader, serve], {type: "text/javascript"})));
    idle = undefined;
    return new Promise(resolve => {
      signal.onabort = worker.onerror = () => {
        worker.terminate();
        resolve({messages: "This browser could not run the simulator."});
      };
      worker.onmessage = ({data}) => {
        signal.onabort = null;
        idle = worker;
        resolve(data);
      };
      worker.postMessage({module, question});
    });
  };
}
