// A link holds a run behind its "#", so no server sees the run. A link may be a stranger's.

/**
 * @typedef {{scenario: string, seed: string, at?: number, key?: number, view?: string,
 *   release?: string, hash?: string}} Bookmark
 */

/** @param {string} base64 Of gzip, in either alphabet */
function unpacked(base64) {
  const letters = atob(base64.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = new Uint8Array(letters.length).map((_, i) => letters.charCodeAt(i));
  return new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
}

/** @param {Required<Bookmark>} bookmark */
async function fragmentOf({scenario, at, key, ...texts}) {
  const stream = new Blob([scenario]).stream().pipeThrough(new CompressionStream("gzip"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const base64 = btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(""));
  const packed = base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  return "#" + new URLSearchParams({scenario: packed, ...texts, at: at.toFixed(), key: `${key}`});
}

/**
 * Gives undefined as soon as the text exceeds the limit, however much more would follow.
 * @param {string} packed
 * @param {number} limit
 */
async function unpackedText(packed, limit) {
  if (packed.length > limit) return undefined;
  const reader = unpacked(packed).pipeThrough(new TextDecoderStream()).getReader();
  for (let text = ""; text.length <= limit;) {
    const {done, value} = await reader.read();
    if (done) return text;
    text += value;
  }
  await reader.cancel();
  return undefined;
}

/** @param {URLSearchParams} fields @param {number} kibibytesMax @returns {Promise<Bookmark>} */
async function bookmarkOf(fields, kibibytesMax) {
  const field = (/** @type {string} */ name) => clipped(fields.get(name) ?? "", 70);
  const whole = (/** @type {string} */ name, /** @type {number} */ most) =>
    Math.max(0, Math.min(most, Math.floor(Number(field(name))) || 0));
  const scenario = await unpackedText(fields.get("scenario") ?? "", kibibytesMax << 10).catch(
    () => {
      throw new Error("This link is damaged. Perhaps only a part of it was copied.");
    },
  );
  if (scenario === undefined)
    throw new Error(`The scenario in this link is larger than ${kibibytesMax} KiB.`);
  return {
    scenario,
    seed: field("seed") || "1",
    at: whole("at", 1e13),
    key: whole("key", 1e9),
    view: field("view"),
    release: field("release"),
    hash: field("hash"),
  };
}
