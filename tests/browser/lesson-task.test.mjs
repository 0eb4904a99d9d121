// Tests the step in which a lesson hands over the controls.
import { THOROUGH, assert, axe, pageTest, sample } from "./support/lib.mjs";
import { button, node, split } from "./support/lab.mjs";

const LESSON = `---
lab: raft
topic: Mine
about: Mine.
settings: servers=3 clients=0
---
# Majorities

\`\`\`netsplit
ask How many crashes stop three servers?
- [ ] One | Two servers are still a majority.
- [x] Two | One server is no majority.
task Stop the cluster.
goal status blocked within 50 ms
solution kill {follower}
solution kill {follower}
\`\`\`

---
The end.
`;

const progress = (page, name) => page.locator(`[data-task="${name}"]`).waitFor();

async function predict(page, url, body = LESSON) {
  await page.route("**/task.md", (route) => route.fulfill({ body, contentType: "text/markdown" }));
  await page.goto(url("#/lesson?from=task.md"));
  await button(page, "One").click();
  await progress(page, "waiting");
}

for (const size of sample(["laptop", "phone"], 2, 1)) {
  pageTest(`on a ${size}, a task explains a miss, can be tried again, and accepts any way to its goal`, { route: null, size }, async ({ page, url }) => {
    await predict(page, url);
    assert.equal(await page.getByText("Not what you predicted.").count(), 0);
    await button(page, "Kill nodes").click();
    await node(page, "n1").click();
    await progress(page, "missed");
    await page.locator("[data-status-state]").waitFor();
    assert.deepEqual(await axe(page), []);
    await button(page, "Try again").click();
    await page.locator('[data-node="n1"][data-status="up"]').waitFor();
    await node(page, "n2").click();
    await split(page, { n1: "A", n2: "B", n3: "B" });
    await progress(page, "solved");
    await page.getByText("Not what you predicted.").waitFor();
    await button(page, "Continue").click();
    await page.locator('[data-node="n2"][data-status="up"]').waitFor();
    assert.equal(await button(page, "Kill nodes").count(), 0);
  });
}

pageTest("Show me solves a task without giving the reader the credit", { route: null }, async ({ page, url }) => {
  await predict(page, url);
  await button(page, "Show me").click();
  await page.locator('[data-status-state="blocked"]').waitFor();
  await page.getByText("Not what you predicted.").waitFor();
  assert.equal(await page.getByText("You did it.").count(), 0);
});

if (THOROUGH)
  pageTest("a goal that is reached long after the action is noticed while the run plays", { route: null }, async ({ page, url }) => {
    await predict(page, url, LESSON.replace("status blocked within 50 ms", "leader elected within 2 s"));
    await button(page, "Kill nodes").click();
    await node(page, "n3").click();
    await progress(page, "solved");
  });

pageTest("a task names the limit that an action breaks, and can be tried again", { route: null }, async ({ page, url }) => {
  await predict(page, url, LESSON.replace("solution", "allow kill\nsolution"));
  await split(page, { n1: "A", n2: "B", n3: "B" });
  await page.getByText("This run splits the network, which the task doesn't allow.").waitFor();
  await button(page, "Try again").click();
  await progress(page, "waiting");
});
