// Drives WebKitGTK's MiniBrowser with plain WebDriver calls, on a virtual display.
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LIMIT, PATIENCE } from "./browser.mjs";

const DRIVER = "/usr/bin/WebKitWebDriver";
const SCREEN = "/usr/bin/Xvfb";

// Debian's path to the browser includes the machine's architecture.
const places = existsSync("/usr/lib") ? readdirSync("/usr/lib").map((folder) => `/usr/lib/${folder}/webkit2gtk-4.1/MiniBrowser`) : [];
// The path to MiniBrowser, or undefined if it or a dependency is missing.
export const WEBKIT = [DRIVER, SCREEN].every(existsSync) ? places.find(existsSync) : undefined;

// Launches a browser with one page. Returns {open(url), run(script, …values), screenshot(), close()}.
export async function launch({ width = 1440, height = 900 } = {}) {
  const home = mkdtempSync(join(tmpdir(), "netsplit-webkit-"));
  const screen = spawn(SCREEN, ["-displayfd", "3", "-screen", "0", `${width}x${height}x24`, "-nolisten", "tcp"], {
    stdio: ["ignore", "ignore", "ignore", "pipe"],
  });
  const display = await new Promise((resolve, reject) => {
    screen.once("error", reject);
    screen.stdio[3].once("data", (number) => resolve(`:${String(number).trim()}`));
  });
  const port = await freePort();
  // There is no desktop session, so disable the settings backend and the accessibility bridge.
  const env = {
    ...process.env,
    DISPLAY: display,
    HOME: home,
    XDG_RUNTIME_DIR: home,
    GSETTINGS_BACKEND: "memory",
    NO_AT_BRIDGE: "1",
    WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: "1",
  };
  const driver = spawn(DRIVER, [`--port=${port}`], { env, stdio: "ignore", detached: true });
  const stop = () => {
    process.kill(-driver.pid);
    screen.kill();
  };
  // Clean up even if a failing test never closes the browser.
  process.once("exit", stop);
  const call = async (method, path, body) => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, ...(body && { body: JSON.stringify(body) }) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(`WebKit: ${value.error}: ${value.message}`);
    return value;
  };
  const options = { binary: WEBKIT, args: ["--automation"] };
  const capabilities = { alwaysMatch: { "webkitgtk:browserOptions": options, timeouts: { script: LIMIT } } };
  const { sessionId } = await answering(() => call("POST", "/session", { capabilities }));
  const at = (method, what, body) => call(method, `/session/${sessionId}${what}`, body);
  await at("POST", "/window/rect", { x: 0, y: 0, width, height });
  return {
    open: (url) => at("POST", "/url", { url }),
    run: (script, ...args) => at("POST", "/execute/sync", { script: `return (${script}).apply(null, arguments)`, args }),
    screenshot: async () => Buffer.from(await at("GET", "/screenshot"), "base64"),
    close: async () => {
      await at("DELETE", "").catch(() => {});
      process.off("exit", stop);
      stop();
      rmSync(home, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

async function freePort() {
  const server = createServer();
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address();
  await new Promise((resolve) => server.close(resolve));
  return port;
}

// Retries `ask`, because the driver takes a moment to start listening.
async function answering(ask) {
  for (const end = Date.now() + PATIENCE; ;) {
    try {
      return await ask();
    } catch (error) {
      if (Date.now() > end || error.cause?.code !== "ECONNREFUSED") throw error;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
}
