// Plays a homework's SCORM 1.2 package in scorm-again, an existing implementation of a learning platform's side of the standard.
import { readFileSync, writeFileSync } from "node:fs";
import { extname } from "node:path";
import { TYPES } from "../../../xtask/scripts/server.mjs";
import { DOWNLOADS, assert, pageTest, serve } from "../support/lib.mjs";
import { answerAll, download, exercises, field } from "../support/homework.mjs";
import { button, eventually } from "../support/lab.mjs";
import { native } from "../support/native.mjs";
import { unzip } from "../support/saved-file.mjs";

const HOMEWORK = "#/homework?kinds=elections:2&challenges=raft/same-term:18&seed=7&variants=1";
const RUNTIME = readFileSync(new URL("../node_modules/scorm-again/dist/scorm12.min.js", import.meta.url), "utf8");
const PLATFORM = `<!doctype html><title>Course</title><link rel="icon" href="data:,"><script src="/runtime.js"></script><body>`;

// Launches the package with the data of earlier visits, and returns the frame that shows the homework.
async function launch(page, platform, cmi) {
  await page.goto(`${platform.url}/course.html`);
  await page.evaluate((cmi) => {
    const api = (window.API = new window.Scorm12API({ logLevel: 5 }));
    api.loadFromJSON({ cmi });
    window.rejected = [];
    const set = api.LMSSetValue.bind(api);
    api.LMSSetValue = (name, value) => {
      const result = window.isBroken ? "false" : set(name, value);
      if (result !== "true" && !window.isBroken) window.rejected.push(`${name} = ${value}`);
      return result;
    };
    api.on("LMSCommit", () => (window.committed = api.renderCMIToJSONObject().cmi));
    document.body.append(Object.assign(document.createElement("iframe"), { src: "/package/index.html", width: 1400, height: 850 }));
  }, cmi);
  return page.frameLocator("iframe").frameLocator("iframe");
}

// Leaves the package, and returns what the platform has stored.
async function leave(page) {
  await page.evaluate(() => (document.querySelector("iframe").src = "about:blank"));
  await page.waitForFunction(() => window.API.isTerminated());
  assert.deepEqual(await page.evaluate(() => window.rejected), [], "the runtime accepts every value");
  return page.evaluate(() => window.committed);
}

const resumed = ({ core, suspend_data }) => ({ core: { student_id: core.student_id, lesson_status: core.lesson_status, entry: "resume" }, suspend_data });

pageTest(
  "the SCORM package takes the ID from the platform, resumes, and reports score and status",
  { route: `${HOMEWORK}&edit=on`, fresh: true, chromium: DOWNLOADS },
  async ({ page }) => {
    const saved = await download(page, "Download SCORM package");
    const served = (path, html) => [path, { html, headers: { "content-type": TYPES[extname(path)] ?? "text/xml" } }];
    const files = Object.entries(unzip(saved.buffer)).map(([name, text]) => served(`/package/${name}`, text));
    // The platform has its own server, so that the package and Netsplit have different origins.
    const platform = await serve({ hostPages: Object.fromEntries([...files, served("/course.html", PLATFORM), served("/runtime.js", RUNTIME)]) });
    try {
      await page.goto(`${platform.url}/package/index.html`);
      await page.getByRole("alert").getByText("This page can't reach your course.").waitFor();

      const [{ parts }] = exercises("elections:2", 7);
      let homework = await launch(page, platform, { core: { student_id: "S0042" } });
      await homework.getByText("Student ID: s0042").waitFor();
      await answerAll(homework, parts);
      await button(homework, "Hand in").click();
      const link = await field(homework, "The link with your answers").inputValue();
      await eventually("the answers are committed", async () => link.includes(await page.evaluate(() => window.committed?.suspend_data || "nothing")));
      let cmi = await leave(page);
      assert.deepEqual([cmi.core.lesson_status, cmi.core.exit, cmi.core.score.raw], ["incomplete", "suspend", ""]);

      homework = await launch(page, platform, resumed(cmi));
      await button(homework, "Hand in").click();
      await homework.getByText("You haven't answered 1 question yet.").waitFor();
      await page.evaluate(() => (window.isBroken = true));
      await button(homework, "Submit my answers").click();
      await homework.getByText("Your learning platform couldn't save your work.").waitFor();
      await page.evaluate(() => (window.isBroken = false));
      await button(homework, "Submit my answers").click();
      await homework.getByText("Your score is 6 out of 24.").waitFor();
      cmi = await leave(page);
      assert.deepEqual([cmi.core.lesson_status, Number(cmi.core.score.raw), cmi.core.score.max], ["completed", 25, "100"]);

      homework = await launch(page, platform, resumed(cmi));
      await homework.getByText("Your score is 6 out of 24.").waitFor();
      assert.equal(await button(homework, "Submit my answers").count(), 0);

      // A teacher can check the score against the answers that the platform has stored.
      writeFileSync(saved.path, JSON.stringify(cmi));
      assert.deepEqual(
        native("mark", HOMEWORK, saved.path).marked.map(({ id, points }) => [id, points]),
        [["s0042", 6]],
      );
    } finally {
      await platform.close();
    }
  },
);
