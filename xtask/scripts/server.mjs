// A static server for dist/, as strict as the strictest host we support: it sends the Content-Security-Policy as a header, also serves the
// files under a sub-path, and compresses responses.
// Usage: node xtask/scripts/server.mjs [port [lesson]]
// The file `lesson` is served as /lesson.md. With --folder, the server serves that folder instead, and exits when stdin closes.
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";

export const CSP = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data: blob:";
export const SUB_PATH = "/some/sub/path/";
const EXAMPLES = fileURLToPath(new URL("../../examples", import.meta.url));
export const DIST = process.env.NETSPLIT_PAGE ?? fileURLToPath(new URL("../../dist", import.meta.url));

export const TYPES = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".md": "text/markdown; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2",
};

// Starts the server. Options:
//   hostPages  host pages for embed tests, by URL path, each as HTML or {html, headers}; they are served without our CSP
//   files      extra files to serve, by URL path
//   dist       returns the folder to serve; called for every request
//   policy     the CSP header, or null to rely on the page's own policy
export async function serve({ port = 0, hostPages = {}, files = {}, dist = () => DIST, policy = CSP } = {}) {
  const server = createServer((request, response) => {
    answer(request, response, hostPages, files, dist(), policy).catch((error) => response.writeHead(500).end(String(error)));
  });
  await new Promise((done, failed) => server.once("error", failed).listen(port, "127.0.0.1", done));
  const url = `http://127.0.0.1:${server.address().port}`;
  const close = () =>
    new Promise((done) => {
      server.close(done);
      server.closeAllConnections();
    });
  return { url, close };
}

async function answer(request, response, hostPages, files, dist, policy) {
  const path = decodeURIComponent(new URL(request.url, "http://localhost").pathname);
  if (path in hostPages) {
    const page = hostPages[path];
    response.writeHead(200, { "content-type": TYPES[".html"], ...page.headers }).end(page.html ?? page);
    return;
  }
  const file = files[path] ?? fileOf(path, dist);
  const body = file && (await readFile(file).catch(() => null));
  if (!body) {
    response.writeHead(404, { "content-type": "text/plain" }).end(`no file for ${path}\n`);
    return;
  }
  const headers = {
    "content-type": TYPES[extname(file)] ?? "application/octet-stream",
    // mdBook pages contain inline scripts.
    ...(policy && !path.startsWith("/examples/mdbook/") && { "content-security-policy": policy }),
    // A sandboxed frame has an opaque origin, and module scripts are always fetched with CORS.
    "access-control-allow-origin": "*",
    "cache-control": "no-cache",
  };
  if (body.length <= PACKED_BYTES_MAX && /\bgzip\b/.test(request.headers["accept-encoding"] ?? "")) {
    response.writeHead(200, { ...headers, "content-encoding": "gzip" }).end(packed(body));
  } else {
    response.writeHead(200, headers).end(body);
  }
}

// Only the development build has a larger file, and compressing it would take far longer than sending it.
const PACKED_BYTES_MAX = 8_000_000;

// Cache compressed bodies, as real hosts do. Compressing the largest file every time would block all other requests.
const PACKED = new Map();
function packed(body) {
  const hash = createHash("sha1").update(body).digest("hex");
  if (!PACKED.has(hash)) PACKED.set(hash, gzipSync(body));
  return PACKED.get(hash);
}

function fileOf(path, dist) {
  if (path.startsWith("/examples/")) return within(EXAMPLES, path.slice("/examples".length));
  return within(dist, path.startsWith(SUB_PATH) ? path.slice(SUB_PATH.length - 1) : path);
}

// Resolves a URL path within `folder`. Returns null if the path escapes the folder.
function within(folder, path) {
  // On Windows, `folder` can have both kinds of separator.
  const root = resolve(folder);
  const file = join(root, path.endsWith("/") ? `${path}index.html` : path);
  return file.startsWith(root + sep) ? file : null;
}

if (import.meta.main) {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: { folder: { type: "string" } } });
  const [port = 8090, lesson] = positionals;
  const { url } = await serve({ port: Number(port), files: lesson ? { "/lesson.md": lesson } : {}, dist: () => values.folder ?? DIST });
  if (values.folder) process.stdin.on("end", () => process.exit()).resume();
  else console.log(`${DIST} is served at ${url}/ and ${url}${SUB_PATH}; examples/ at ${url}/examples/`);
}
