// Helpers for tests of the files that Netsplit saves.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { inflateRawSync } from "node:zlib";

export const SAVE = "Save as one HTML file";

// Writes a page into an empty folder, and returns its `file:` URL.
export function onDisk(html) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-file-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  writeFileSync(join(folder, "lab.html"), html);
  return pathToFileURL(join(folder, "lab.html")).href;
}

// Returns the files of a zip archive as {name: buffer}, by walking its central directory.
export function unzip(zip) {
  const files = {};
  for (let at = zip.readUInt32LE(zip.length - 6); zip.readUInt32LE(at) === 0x02014b50;) {
    const [nameLength, extraLength, commentLength] = [28, 30, 32].map((field) => zip.readUInt16LE(at + field));
    const header = zip.readUInt32LE(at + 42);
    const data = header + 30 + zip.readUInt16LE(header + 26) + zip.readUInt16LE(header + 28);
    files[zip.toString("utf8", at + 46, at + 46 + nameLength)] = inflateRawSync(zip.subarray(data, data + zip.readUInt32LE(at + 20)));
    at += 46 + nameLength + extraLength + commentLength;
  }
  return files;
}

// Returns the size in bytes that the open dialog announces for its download.
export async function announcedSize(page) {
  const sentence = await page.getByText(/^The download is about/).innerText();
  return Number(sentence.match(/[\d.]+/)[0]) * 1e6;
}
