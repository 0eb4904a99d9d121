// Links to a program's failure, as the command line prints them.
import { fileURLToPath } from "node:url";
import { assert, pageTest, sample } from "../support/lib.mjs";
import { alert, boxOf, button, eventually, go } from "../support/lab.mjs";
import { native } from "../support/native.mjs";

const PAXOS = fileURLToPath(new URL("../../../crates/extras/playground/tests/playground/programs/paxos--counts-duplicates.js", import.meta.url));

for (const size of sample(["projector", "phone"], 2, 1)) {
  pageTest(`a link to a failure opens on its violation, on a ${size}`, { size, route: null }, async ({ page, url }) => {
    const { link } = native("run", PAXOS, "--seed", "50", "--set", "duplicate=30", "--until", "149.321ms");
    await go(page, url(link));
    const banner = alert(page).filter({ hasText: "“Agreement” is violated" });
    await eventually("the violation is in view", async () => {
      const { y, height } = await boxOf(banner);
      return y >= 0 && y + height <= page.viewportSize().height;
    });
    await button(banner, "Replay what led to this").click();
    await page.getByText("has now received").first().waitFor();
    assert.ok(await banner.isVisible(), "the violation stays beside its causes");
  });
}
