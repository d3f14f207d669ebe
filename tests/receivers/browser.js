// browser - a rep with a phone and a browser that runs no script. Reads {"modules", "case", "pages", "pictures"}: the link of a
// case that waits for a call, of pages that are only looked at, and of those that are photographed. Prints what it found as one
// JSON document.
"use strict";
const input = JSON.parse(require("fs").readFileSync(0, "utf-8"));
const load = name => require(require.resolve(name, { paths: [input.modules] }));
const { chromium } = load("playwright-core");
const axe = load("axe-core");

const WIDTHS = [320, 360, 980];
const isTooWide = page => page.evaluate(() => document.documentElement.scrollWidth > document.documentElement.clientWidth);

async function faults(page, url, colorScheme) {
  const found = [];
  await page.goto("about:blank");       // the same URL with a fragment would not be loaded again
  await page.emulateMedia({ colorScheme });
  await page.goto(url);
  await page.evaluate(() => {
    document.querySelectorAll(".choices details").forEach(e => { e.open = true; });
    document.querySelectorAll(".option").forEach(e => e.classList.add("open"));
  });
  await page.evaluate(axe.source);
  const result = await page.evaluate(() => axe.run({ resultTypes: ["violations"], runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"] }));
  for (const { id, nodes } of result.violations) found.push(`${id}: ${nodes[0].html.slice(0, 200)}`);
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 780 });
    if (await isTooWide(page)) found.push(`wider than ${width} pixels`);
    if (await page.evaluate(() => [...document.querySelectorAll(".ranking")].some(e => e.offsetWidth > e.parentElement.clientWidth + 1)))
      found.push(`a ranking is cut off at ${width} pixels`);
  }
  await page.setViewportSize({ width: 360, height: 780 });
  // Mail programs ignore padding on inline links, so mail is left to axe, which also accepts enough space around them.
  const small = await page.evaluate(() => !document.querySelector("main") ? [] : [...document.querySelectorAll("a, button, .choice, select")]
    .filter(e => e.getClientRects().length && e.getBoundingClientRect().height < 24).map(e => e.outerHTML.slice(0, 100)));
  found.push(...small.map(html => `smaller than 24 pixels: ${html}`));
  await page.addStyleTag({ content: "html { font-size: 200% }" });
  if (await isTooWide(page)) found.push("wider than the phone with letters of twice the size");
  return found;
}

// A table must not scroll sideways on a phone, nor break a short name where there is room for it.
async function tableFaults(page, url) {
  const found = [];
  await page.goto(url);
  await page.evaluate(() => document.querySelectorAll("details:not(.menu)").forEach(e => { e.open = true; }));
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 780 });
    found.push(...await page.evaluate(() => {
      const isCutOff = table => table.offsetWidth > table.parentElement.clientWidth + 1;
      const lines = cell => {
        const range = document.createRange();
        range.selectNodeContents(cell.firstElementChild ?? cell);
        return range.getClientRects().length;
      };
      const tables = [...document.querySelectorAll("table")].filter(isCutOff);
      const names = [...document.querySelectorAll(".groups tbody th")].filter(th => th.innerText.length <= 10 && lines(th) > 1);
      return [...tables, ...names].map(e => `cut off or broken at ${innerWidth} pixels: ${e.innerText.slice(0, 60)}`);
    }));
  }
  return found;
}

// Tab, space and enter, as whoever cannot point does it.
async function byKeyboard(page, wanted, limit = 40) {
  for (let i = 0; i < limit; i++) {
    if (await page.evaluate(selector => document.activeElement?.matches(selector), wanted)) return;
    await page.keyboard.press("Tab");
  }
  throw new Error(`the keyboard does not reach ${wanted}`);
}

async function story(browser) {
  const context = await browser.newContext({ javaScriptEnabled: false, viewport: { width: 360, height: 780 } });
  const page = await context.newPage(), said = [];
  page.on("console", message => said.push(message.text()));
  await page.goto(input.case);
  const seen = { first: await page.locator("main").innerText(), said };
  seen.askedAt = (await page.locator("#result h2").boundingBox()).y;
  await byKeyboard(page, "#result .option > a");
  await page.keyboard.press("Enter");
  await byKeyboard(page, "[name=spoke-note]");
  await page.keyboard.type("She is glad that we called");
  await byKeyboard(page, "button");
  await page.keyboard.press("Enter");
  await page.getByText("Saved.").waitFor();
  seen.after = await page.locator("main").innerText();
  await page.getByRole("button", { name: "Undo" }).click();
  await page.getByText("Undone.").waitFor();
  seen.undone = await page.locator("main").innerText();
  await page.getByRole("link", { name: "Reassign" }).click();
  await page.getByLabel("New owner").first().selectOption("ben");
  await page.getByRole("button", { name: "Reassign" }).click();
  await page.getByText("This case is now assigned to").waitFor();
  await page.goBack();
  await context.close();
  return seen;
}

async function photograph(browser, { url, width, height, path, choice, fullPage }) {
  const context = await browser.newContext({ javaScriptEnabled: false, viewport: { width, height: height ?? (width < 500 ? 780 : 620) } });
  const page = await context.newPage();
  await page.goto(url);
  if (choice) {
    await page.getByRole("link", { name: choice }).click();
    await page.locator("#result").evaluate(e => e.scrollIntoView());
  }
  await page.screenshot({ path, fullPage });
  await context.close();
}

// On how many sheets each of "printed" comes out.
async function sheets(browser, url) {
  const page = await browser.newPage();
  await page.goto(url);
  return (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g).length;
}

(async () => {
  const browser = await chromium.launch({ executablePath: input.browser, args: ["--no-sandbox"] });
  try {
    const result = { faults: {} };
    for (const picture of input.pictures ?? []) await photograph(browser, picture);
    const page = await browser.newPage({ bypassCSP: true, viewport: { width: 360, height: 780 } });
    for (const url of input.pages)
      for (const scheme of ["light", "dark"])
        for (const fault of await faults(page, url, scheme)) (result.faults[`${url} ${scheme}`] ??= []).push(fault);
    for (const url of input.tables ?? [])
      for (const fault of await tableFaults(page, url)) (result.faults[url] ??= []).push(fault);
    for (const url of input.printed ?? []) (result.sheets ??= []).push(await sheets(browser, url));
    result.story = input.case && await story(browser);
    console.log(JSON.stringify(result));
  } finally {
    await browser.close();
  }
})().catch(error => { console.error(error); process.exit(1); });
