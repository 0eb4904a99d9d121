// Prints a line for each test as soon as it has ended. run.mjs counts them by their first word.
import { relative } from "node:path";

export default async function* report(events) {
  for await (const { type, data } of events) {
    if (type === "test:pass") yield passed(data);
    if (type === "test:fail") yield failed(data);
    // An error thrown after its test has ended is reported only as a diagnostic.
    if (type === "test:diagnostic" && /^(Warning|Error)/.test(data.message)) yield indent(data.message);
  }
}

function passed({ name, details, skip }) {
  return skip ? `skipped  ${name}: ${skip}\n` : `ok       ${name} (${(details.duration_ms / 1000).toFixed(1)} s)\n`;
}

function failed({ name, details, file, line }) {
  const cause = details.error?.cause ?? details.error;
  const place = file ? `${relative(process.cwd(), file)}:${line ?? 1}` : "";
  return `FAILED   ${name}  ${place}\n${indent(cause?.stack ?? String(cause))}`;
}

const indent = (text) =>
  text
    .split("\n")
    .map((line) => `         ${line}\n`)
    .join("");
