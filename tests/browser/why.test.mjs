import { assert, pageTest } from "./support/lib.mjs";
import { button, eventually, seek, state, tab } from "./support/lab.mjs";

for (const [device, size] of Object.entries({ laptop: { width: 1280, height: 720 }, phone: { width: 390, height: 844 } })) {
  pageTest(`Why? names the crash behind an election on a ${device}`, { route: "#/raft?scenario=leader-dies", size }, async ({ page }) => {
    await seek(page, 2_000);
    const story = await tab(page, "Story");
    const election = story.locator("[data-story]").filter({ hasText: "is elected leader" }).first();
    await election.getByRole("button", { name: /^Why/ }).click();
    const answer = page.getByRole("region", { name: "What led to this" });
    await answer.getByText(/^Because n\d was killed/).waitFor();
    const asked = await state(page);
    await answer.getByRole("listitem").first().click();
    await eventually("the crash is shown", async () => (await state(page)).time < asked.time);
    await button(answer, "Show both runs").click();
    await page.locator('[data-side="right"]').waitFor();
    assert.equal(await answer.count(), 0);
  });
}
