// remote - a Chromium without JavaScript, driven by the Browser of test_journey.py. Reads one JSON command per line, and answers
// each with what the page then shows. Controls are found by their visible label, so hidden or disabled ones cannot be used.
"use strict";
const [modules, executablePath] = process.argv.slice(2);
const { chromium } = require(require.resolve("playwright-core", { paths: [modules] }));

async function navigate(page, control) {
  const [response] = await Promise.all([page.waitForNavigation(), control.first().click()]);
  return { status: response.status() };
}

// A link under "More" or "Menu" takes a second tap.
async function reveal(link) {
  await link.waitFor({ state: "attached" });
  if (await link.isVisible()) return { taps: 1 };
  await link.locator("xpath=ancestor::details/summary").click();
  return { taps: 2 };
}

async function follow(page, name) {
  const visible = page.getByRole("link", { name });
  if (await visible.count()) return navigate(page, visible);
  const inMenu = page.locator("nav a", { hasText: name });
  return { ...await reveal(inMenu), ...await navigate(page, inMenu) };
}

async function unfold(page, hasText) {
  const titles = page.locator("main :is(summary, .option > a:first-child)", { hasText }), visible = titles.locator("visible=true");
  const title = (await visible.count() ? visible : titles).first();
  const result = await reveal(title);
  await title.click();
  return result;
}

const labelled = (page, label) => page.getByLabel(label).locator("visible=true").first();
const COMMANDS = {
  open: async (page, url) => ({ status: (await page.goto(url)).status() }),
  follow,
  jump: (page, name) => page.getByRole("link", { name, exact: true }).click(),
  figure: (page, hasText, label) => navigate(page, page.locator("tr", { hasText }).locator(`td[data-label="${label}"] a`)),
  headline: (page, label) => navigate(page, page.locator(`dt:text-is("${label}") + dd a`)),
  press: (page, name) => navigate(page, page.getByRole("button", { name })),
  back: async page => ({ status: (await page.goBack())?.status() }),
  unfold,
  check: (page, label) => labelled(page, label).check(),
  fill: (page, label, text) => page.getByLabel(label).and(page.locator(":not([type=radio]):visible")).first().fill(text),
  type: (page, label, keys) => labelled(page, label).pressSequentially(keys),
  tap: (page, name) => page.getByRole("button", { name }).click().then(() => ({})),
  size: (page, width, height) => page.setViewportSize({ width, height }),
  evaluate: async (page, expression) => ({ text: await page.evaluate(expression) }),
  async select(page, label, hasText) {
    const select = labelled(page, label);
    await select.selectOption({ label: await select.locator("option:enabled", { hasText }).textContent() });
  },
  async download(page, name) {
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name }).click()]);
    return { text: require("fs").readFileSync(await download.path(), "utf-8") };
  },
};

(async () => {
  const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
  try {
    const page = await browser.newPage({ javaScriptEnabled: false, viewport: { width: 390, height: 780 } });
    page.setDefaultTimeout(60000);
    for await (const line of require("readline").createInterface({ input: process.stdin })) {
      const [command, ...values] = JSON.parse(line);
      const result = await COMMANDS[command](page, ...values).catch(error => ({ error: error.message }));
      console.log(JSON.stringify({ url: page.url(), text: result ? await page.locator("main").innerText() : "", ...result }));
    }
  } finally {
    await browser.close();
  }
})().catch(error => { console.error(error); process.exit(1); });
