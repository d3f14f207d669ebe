// cards - renders Teams messages with Microsoft's Adaptive Cards library, in a browser as narrow as a phone. Reads {"modules",
// "browser", "bodies", "pictures"?: a folder}, and prints for each {faults, text, quotes, links}. Teams' own styles are not available.
"use strict";
const input = JSON.parse(require("fs").readFileSync(0, "utf-8"));
const file = (name) => require("path").join(input.modules, "node_modules", name);
const { chromium } = require(file("playwright-core"));

function render(content) {
  AdaptiveCards.AdaptiveCard.onProcessMarkdown = (text, result) => Object.assign(result, { outputHtml: marked.parse(text), didProcess: true });
  const card = new AdaptiveCards.AdaptiveCard(), context = new AdaptiveCards.SerializationContext();
  card.hostConfig = new AdaptiveCards.HostConfig({ containerStyles: { emphasis: { backgroundColor: "#eeeeee" } } });
  card.parse(content, context);
  const events = [...Array.from({ length: context.eventCount }, (_, i) => context.getEventAt(i)), ...card.validateProperties().validationEvents];
  document.body.replaceChildren(card.render());
  const items = Array.from({ length: card.getItemCount() }, (_, i) => card.getItemAt(i));
  const lines = (item) => [...item.renderedElement.querySelectorAll(".ac-textRun")].map((run) => run.textContent);
  return { faults: events.map((event) => event.message), text: document.body.innerText, links: [...document.links].map((link) => link.href),
           quotes: items.filter((item) => item instanceof AdaptiveCards.Container).map(lines) };
}

(async () => {
  const browser = await chromium.launch({ executablePath: input.browser, args: ["--no-sandbox"] });
  try {
    const page = await browser.newPage({ viewport: { width: 360, height: 200 } }), results = [];
    for (const script of ["adaptivecards/dist/adaptivecards.js", "marked/lib/marked.umd.js"]) await page.addScriptTag({ path: file(script) });
    for (const body of input.bodies) {
      results.push(await page.evaluate(render, JSON.parse(body).attachments[0].content));
      if (input.pictures) await page.screenshot({ path: `${input.pictures}/card-${results.length}.png`, fullPage: true });
    }
    console.log(JSON.stringify(results));
  } finally {
    await browser.close();
  }
})().catch((error) => { console.error(error); process.exit(1); });
