// check - reads what the receivers got, with parsers that share no code with the daemon.
//
//   node check.js MODULES < records        one JSON document a line: {type, body, mentions?, secret?, headers?}
//
// Says one JSON document a line: {texts: [what a person sees, by place], quotes: [the quotation blocks], links, raw?} or {fault}.
// A fault is a message that the real receiver would refuse, cut or misread, that mentions others than the chat names in `mentions`,
// or in which something that a customer wrote became more than words.
"use strict";
const path = require("path");
const readline = require("readline");
const modules = process.argv[2];
const need = (name) => require(path.join(modules, "node_modules", name));
const Ajv = need("ajv/dist/2020").default;
const cards = need("adaptivecards/dist/adaptivecards.js");
const discord = need("discord-markdown-parser");
const { simpleParser } = need("mailparser");
const { Webhook } = need("standardwebhooks");
const { Kafka } = need("cloudevents");
// ES modules, which Node.js 18 cannot require(). They are imported before the first record is read.
const load = (name) => import(require.resolve(name, { paths: [modules] }));
let marked, Parser;

class Fault extends Error {}
function claim(condition, what) {
  if (!condition) throw new Fault(what);
}

// --- schemas of our own, from the documented limits; nobody publishes these for incoming webhooks

const text = (max, min = 1) => ({ type: "string", minLength: min, maxLength: max });
const object = (properties, required) =>
  ({ type: "object", additionalProperties: false, properties, required: required || Object.keys(properties) });
const list = (items, max, min = 1) => ({ type: "array", items, minItems: min, maxItems: max });
const plain = (max) => object({ type: { const: "plain_text" }, text: text(max), emoji: { const: false } });
const run = object({ type: { const: "TextRun" }, text: text(28000), size: { enum: ["Medium", "Small"] },
                     weight: { const: "Bolder" }, isSubtle: { const: true } }, ["type", "text"]);
const rich_text = object({ type: { const: "RichTextBlock" }, spacing: { enum: ["None", "Default"] }, separator: { const: true },
                           inlines: list(run, 1) }, ["type", "inlines"]);
const PAGE = "https://loop\\.example\\.com/(?:(?:c|t|list|board)/[-_A-Za-z0-9]{30,})?";
const LABEL = "Record what happened|Open the case|Open the list|View your team|Test the link";
const url = { type: "string", maxLength: 200, pattern: `^${PAGE}$` };
const label = { enum: LABEL.split("|") };
const quote = object({ type: { const: "rich_text_quote" },
                       elements: list(object({ type: { const: "text" }, text: text(3000) }), 1) });
const field = { oneOf: [plain(2000), object({ type: { const: "mrkdwn" }, verbatim: { const: true }, text: text(2000) })] };
const slack = (more) => object({
    ...more, text: text(3000), mrkdwn: { const: false }, link_names: { const: false }, unfurl_links: { const: false },
    unfurl_media: { const: false },
    blocks: list({ oneOf: [
      object({ type: { const: "header" }, text: plain(150) }),
      object({ type: { const: "section" }, text: plain(3000) }),
      object({ type: { const: "section" }, text: object({ type: { const: "mrkdwn" }, verbatim: { const: true }, text: text(3000) }, ["type", "text"]) }),
      object({ type: { const: "section" }, fields: list(field, 10) }),
      object({ type: { const: "rich_text" }, elements: list(quote, 1) }),
      object({ type: { const: "context" }, elements: list(plain(2000), 10) })] }, 50) });
const schemas = {
  slack: slack({}),
  "slack-app": slack({ channel: { pattern: "^[A-Z0-9]+$" } }),
  teams: object({
    type: { const: "message" }, recipient: text(320), summary: text(1000),
    attachments: list(object({
      contentType: { const: "application/vnd.microsoft.card.adaptive" }, contentUrl: { const: null },
      content: object({
        $schema: { const: "http://adaptivecards.io/schemas/adaptive-card.json" }, type: { const: "AdaptiveCard" },
        version: { const: "1.4" }, fallbackText: text(1000),
        msteams: object({ entities: list(object({ type: { const: "mention" }, text: text(100),
                                                  mentioned: object({ id: text(80), name: text(80) }) }), 50) }),
        body: list({ oneOf: [
          rich_text,
          object({ type: { const: "Container" }, style: { const: "emphasis" }, items: list(rich_text, 500) }),
          object({ type: { const: "TextBlock" }, wrap: { const: true }, text: text(28000) }),
          object({ type: { const: "FactSet" }, facts: list(object({ title: text(256), value: text(2000) }), 25) })] }, 500),
        actions: list(object({ type: { const: "Action.OpenUrl" }, title: label, url }), 1) },
        ["$schema", "type", "version", "fallbackText", "body"]) }), 1) }, ["type", "summary", "attachments"]),
  mattermost: object({
    text: text(16383),
    attachments: list(object({ fallback: text(1000), text: text(16383, 0), footer: text(300),
                               fields: list(object({ short: { const: true }, title: text(256), value: text(2000) }), 25) },
                             ["fallback", "text"]), 1) }),
  "google-chat": object({
    text: text(4096), fallbackText: text(4096),
    cardsV2: list(object({
      cardId: text(64),
      card: object({ header: object({ title: text(4096) }),
                     sections: list(object({
                       widgets: list({ oneOf: [
                         object({ textParagraph: object({ text: text(30000) }) }),
                         object({ divider: object({}) }),
                         object({ decoratedText: object({ topLabel: text(256), wrapText: { const: true }, text: text(4000) }) }),
                         object({ buttonList: object({ buttons: list(object({
                           text: label, onClick: object({ openLink: object({ url }) }) }), 1) }) })] }, 100) }), 1) }) }), 1) }),
  discord: object({
    content: text(2000), allowed_mentions: object({ parse: list({}, 0, 0), users: list({ type: "string", pattern: "^\\d+$" }, 100) }, ["parse"]),
    embeds: list(object({ title: text(256), description: text(4096), footer: object({ text: text(2048) }),
                          fields: list(object({ inline: { const: true }, name: text(256), value: text(1024) }), 25) },
                        ["title"]), 10) }, ["allowed_mentions", "embeds"]),
  telegram: object({
    chat_id: text(64), parse_mode: { const: "HTML" }, text: text(4096 * 2),
    reply_markup: object({ inline_keyboard: list(list(object({ text: label, url }), 1), 1) }),
    link_preview_options: object({ is_disabled: { const: true } }) },
    ["chat_id", "parse_mode", "text", "link_preview_options"]),
  ntfy: object({ topic: { type: "string", pattern: "^[-_A-Za-z0-9]{1,64}$" }, title: text(250), message: text(4000),
                 click: url, actions: list(object({ action: { const: "view" }, label, url }), 3),
                 priority: { enum: [1, 2, 3, 4, 5] } }, ["topic", "title", "message", "priority"]),
  pagerduty: object({
    routing_key: text(64), event_action: { enum: ["trigger", "acknowledge", "resolve"] }, dedup_key: text(255),
    client: text(255), links: list(object({ href: url, text: label }), 1),
    payload: object({ summary: text(1024), source: text(255), severity: { enum: ["critical", "error", "warning", "info"] },
                      custom_details: object({ customer: text(100000), text: text(100000), note: text(100000) }, ["text"]) },
                    ["summary", "source", "severity"]) },
    ["routing_key", "event_action", "dedup_key", "client", "payload"]),
};
const ajv = new Ajv({ allErrors: true, strict: true, strictTypes: false });
const validate = Object.fromEntries(Object.entries(schemas).map(([type, schema]) => [type, ajv.compile(schema)]));
const BYTES_MAX = { teams: 28 * 1024, "google-chat": 32000, ntfy: 8192, pagerduty: 512000 };

// --- what each kind of markup shows

const joiner = /\u2060/g;
function no_mention(shown) {
  claim(!/(^|[^A-Za-z0-9])@[\w\p{L}]/u.test(shown), "a mention: " + shown);
}

// A quotation block has what a customer wrote, and nothing else.
let quotes;
function quoted(words) {
  claim(/^\u201c[^]*\u201d$/.test(words.trim()), "not what a customer wrote: " + words);
  quotes.push(words.trim().replace(joiner, ""));
  return words;
}

// Without a block, it is one line in quotation marks.
function excerpt(words) {
  claim(/^\u201c[^\n]*\u201d$/.test(words), "not an excerpt: " + words);
  return words;
}

function html(source, allowed) {
  let shown = "", fault = "";
  const open = [];
  const parser = new Parser({
    onopentag(name, attributes) {
      open.push(name);
      if (name === "br") shown += "\n";
      if (!allowed(name, attributes)) fault = fault || `the element <${name} ${JSON.stringify(attributes)}>`;
    },
    onclosetag: () => open.pop(),
    ontext: (part) => { shown += part; },
    oncomment: () => { fault = fault || "a comment"; },
    onprocessinginstruction: (name) => { if (name !== "!doctype") fault = fault || "an instruction " + name; },
  }, { decodeEntities: true });
  parser.end(source);
  claim(!fault, fault);
  claim(!/&(?!(amp|lt|gt|quot|#39);)/.test(source), "a bare & in " + source);
  return shown;
}
const no_elements = () => false;
const only = (...names) => (name, attributes) => names.includes(name) && Object.keys(attributes).length === 0;

// Where a chat has no buttons our link stands last in the text, and is the only one that has other words than its address.
const OURS = new RegExp(`\\n\\n\\*\\*\\[(?:${LABEL})\\]\\(${PAGE}\\)\\*\\*$`);
const without_ours = (source) => source.replace(OURS, "");
const ours = (source) => (OURS.exec(source) || [""])[0].trim();

const unescaped = (shown) => shown.replace(/&lt;/g, "<").replace(/&gt;/g, ">").replace(/&quot;/g, '"')
  .replace(/&#39;/g, "'").replace(/&#58;/g, ":").replace(/&#61;/g, "=").replace(/&amp;/g, "&");

function markdown(source) { // as Mattermost, whose parser is a fork of this one; HTML is shown there as it is
  claim(!/[<>]/.test(source.replace(/^> /gm, "")), "an angle bracket in Mattermost's text");
  no_mention(source);
  const words = (tokens) => tokens.map((token) => {
    if (token.type === "space") return "\n\n";
    if (token.type === "link" && token.raw === unescaped(token.text)) return token.text; // a URL, written out
    // An email address, written out: marked recognises it even with our backslashes.
    if (token.autolink && token.href === `mailto:${token.text}` && token.raw.replace(/\\(.)/g, "$1") === token.text) return token.text;
    if (token.type === "blockquote") {
      const quote = words(token.tokens);
      return quoted(unescaped(quote)) && `\n${quote}\n`;
    }
    claim(["paragraph", "text", "escape", "br"].includes(token.type), `Markdown: ${token.type} ${token.raw}`);
    return token.tokens ? words(token.tokens) : token.type === "br" ? "\n" : token.text;
  }).join("");
  return unescaped(words(marked.lexer(source, { gfm: true, breaks: true })));
}

function discord_text(source) {
  return discord.parse(source, "normal").map(function words(node) {
    if (Array.isArray(node)) return node.map(words).join("");
    if (node.type === "br" || node.type === "newline") return "\n";
    if (node.type === "url" || node.type === "autolink") {
      const label = node.content.map(words).join("");
      claim(label === node.target, "a link that is not what it says: " + node.target);
      return label;
    }
    if (node.type === "twemoji") return node.name; // a picture in place of the same character
    if (node.type === "blockQuote") return quoted(words(node.content)) + "\n";
    claim(["text", "escape"].includes(node.type), `Discord: ${node.type} in ${source}`);
    return typeof node.content === "string" ? node.content : node.content.map(words).join("");
  }).join("");
}

// A fact may link to the customer's number or address, or to the system that the tests configure. It is shown as "Label: value".
const FACT_URL = "tel:\\+?\\d+|mailto:[-\\w.%+]+@[-\\w.]+|https://shop\\.example\\.com/o\\?v=1&(?:amp;)?id=[-\\w.~%]+";
const is_fact_url = (href) => new RegExp(`^(?:${FACT_URL})$`).test(href);
const or_fact_link = (allowed) => (name, given) => allowed(name, given) || (name === "a" && Object.keys(given).length === 1 && is_fact_url(given.href));
const unlinked = (source) => source.replace(new RegExp(`^\\[(.*)\\]\\((?:${FACT_URL})\\)$`), "$1");
function inert(source) {
  claim(!/[*~`[\]<>\\|{]|(^|[^A-Za-z0-9])_|_([^A-Za-z0-9]|$)|&#?\w+;|^([-+#]+|\d+[.)]) /.test(source), "markup that cannot be escaped: " + source);
  return source;
}
const slack_inert = (source) => inert(source.replace(/&amp;/g, "&").replace(/[[\]{\\]/g, "(")) && source;
// A title may keep the signs that form no markup in it.
function title(source) {
  claim(!/\*.*\*|`.*`|\|\||\][(:]|^\* /.test(source), "markup in a title: " + source);
  return inert(source.replace(/[*`|[\]{]/g, "(")) && source;
}
const slack_field = (f) => (f.type === "plain_text" ? f.text
  : slack_inert(f.text.replace(new RegExp(`\\n<(?:${FACT_URL})\\|(.*)>$`), "\n$1"))).replace("\n", ": ");

// A daily summary has bold headings, and entries that begin with a link to their case. These take that markup away.
const is_page = (href) => new RegExp(`^${PAGE}$`).test(href);
const or_page_link = (allowed) => (name, given) => allowed(name, given) || (name === "a" && Object.keys(given).length === 1 && is_page(given.href));
const markdown_entries = (source, name) => source.replace(/^\*\*(\w[^*\n]*)\*\*(?=\n\u2022 )/gm, "$1")
  .replace(new RegExp(`^\u2022 \\[(.*?)\\]\\(${PAGE}\\)`, "gm"), (_, words) => `\u2022 ${name(words)}`);
const discord_name = (words) => inert(words).replace(/[!-/:-@]/g, "\\$&");
const slack_entry = ({ type, verbatim, text }) => (type === "plain_text" || SLACK_LINK.test(text) ? text
  : slack_inert(verbatim ? text.replace(new RegExp(`^<${PAGE}\\|(.*)>\\n`), "$1\n") : /^\*(.*)\*$/.exec(text)[1]));

// --- each receiver

const SLACK_LINK = new RegExp(`^\\*<(${PAGE})\\|(?:${LABEL})>\\*$`);
const see = {
  slack(m) {
    const blocks = m.blocks.filter((b) => b.type === "rich_text").map((b) => quoted(b.elements[0].elements[0].text));
    const parts = [m.text, ...m.blocks.filter((b) => b.type !== "rich_text")
      .flatMap((b) => b.fields ? b.fields.map(slack_field) : b.elements ? b.elements.map((e) => e.text) : [slack_entry(b.text)])];
    claim(!/<.*>/.test(blocks.join("\n")), "a pair of angle brackets in Slack's quote");
    return blocks.concat(parts.filter((part) => !SLACK_LINK.test(part)).map((part) => {
      claim(!/[<>]/.test(part), "an angle bracket in Slack's text");
      return html(part, no_elements);
    }));
  },
  teams(m) {
    const card = m.attachments[0].content, context = new cards.SerializationContext();
    const parsed = new cards.AdaptiveCard();
    parsed.parse(card, context);
    const events = Array.from({ length: context.eventCount }, (_, i) => context.getEventAt(i).message);
    claim(events.length === 0, "Adaptive Card: " + events.join("; "));
    const items = (container) => Array.from({ length: container.getItemCount() }, (_, i) => container.getItemAt(i));
    function line(block) {
      claim(block instanceof cards.RichTextBlock, "not a RichTextBlock");
      const words = block.getInlineAt(0).text;
      claim(!/\{\{(DATE|TIME)\(|\n/.test(words), "a date function or a line feed: " + words);
      return words;
    }
    return items(parsed).flatMap((block) => {
      if (block instanceof cards.FactSet) return block.facts.map((fact) => `${inert(fact.name)}: ${inert(unlinked(fact.value))}`);
      if (block instanceof cards.TextBlock) return inert(block.text.replace(new RegExp(`^\\[(.*)\\]\\(${PAGE}\\)$`), "$1"));
      if (!(block instanceof cards.Container)) return line(block);
      return quoted(items(block).map((item) => (item.spacing === cards.Spacing.None ? "" : "\n") + line(item)).join("\n"));
    });
  },
  mattermost: (m) => [markdown(title(m.text)), markdown(markdown_entries(without_ours(m.attachments[0].text), String)),
                      ...(m.attachments[0].fields || []).map((f) => `${f.title}: ${markdown(unlinked(f.value))}`), m.attachments[0].footer || ""],
  "google-chat"(m) {
    const card = m.cardsV2[0].card;
    claim(!/[<>]/.test(m.fallbackText + card.header.title), "an angle bracket in Google Chat's title");
    const widgets = card.sections[0].widgets, facts = widgets.flatMap((widget) => widget.decoratedText || []);
    const paragraph = ({ textParagraph: { text } }, next) => (next && next.divider
      ? quoted(html(/^<i>(.*)<\/i>$/.exec(text)[1], only("br"))) : html(text, or_page_link(only("b", "br"))));
    return [card.header.title, title(m.text), ...facts.map((f) => `${f.topLabel}: ${html(f.text, or_fact_link(no_elements))}`),
            ...widgets.flatMap((widget, i) => (widget.textParagraph ? paragraph(widget, widgets[i + 1]) : []))];
  },
  discord(m) {
    const embed = m.embeds[0], sizes = [embed.title, embed.description || "", embed.footer ? embed.footer.text : ""];
    const fields = embed.fields || [];
    claim(sizes.concat(fields.map((f) => f.name + f.value)).reduce((sum, part) => sum + part.length, 0) <= 6000, "an embed of more than 6000");
    return [discord_text(title(sizes[0])), discord_text(markdown_entries(without_ours(sizes[1]), discord_name)),
            ...fields.map((f) => `${discord_text(f.name)}: ${(unlinked(f.value) === f.value ? discord_text : inert)(unlinked(f.value))}`), sizes[2]]; // a footer is plain text
  },
  telegram(m) {
    const shown = html(m.text, or_page_link(or_fact_link(only("b", "i", "blockquote"))));
    for (const [, words] of m.text.matchAll(/<blockquote>([^]*?)<\/blockquote>/g)) quoted(html(words, no_elements));
    no_mention(shown);
    return [shown];
  },
  ntfy(m) {
    claim(Buffer.byteLength(m.message) <= 4096, "more than 4096 bytes: it would become a file");
    return [m.title, m.message];
  },
  pagerduty(m) {
    const details = m.payload.custom_details || {};
    return [m.payload.summary, details.customer ? excerpt(details.customer) : "", details.text || "", details.note || ""];
  },
};

// The address that a tap opens, as each one's own parser reads it.
const marked_link = (source) => marked.lexer(source).flatMap((token) => token.tokens[0].tokens[0].href);
const discord_link = (source) => source ? [discord.parse(source, "extended")[0].content[0].target] : [];
const open = {
  slack: (m) => m.blocks.flatMap((b) => b.text && SLACK_LINK.test(b.text.text) ? [SLACK_LINK.exec(b.text.text)[1]] : []),
  teams: (m) => (m.attachments[0].content.actions || []).map((action) => action.url),
  mattermost: (m) => marked_link(ours(m.attachments[0].text)),
  "google-chat": (m) => m.cardsV2[0].card.sections[0].widgets.filter((widget) => widget.buttonList)
    .map((widget) => widget.buttonList.buttons[0].onClick.openLink.url),
  discord: (m) => discord_link(ours(m.embeds[0].description || "")),
  telegram: (m) => m.reply_markup ? [m.reply_markup.inline_keyboard[0][0].url] : [],
  ntfy: (m) => (m.actions || []).map((action) => action.url),
  pagerduty: (m) => (m.links || []).map((link) => link.href),
};

// Takes our mentions out of the message, and returns their chat names. Any that stays behind is a fault.
function mentions_cut(holder, key, pattern) {
  const names = [];
  for (let found; (found = new RegExp(`^${pattern} ?`).exec(holder[key])); holder[key] = holder[key].slice(found[0].length)) names.push(found[1]);
  return names;
}
function block_cut(blocks, holder, pattern) {     // they have the block after the title
  const names = holder ? mentions_cut(holder, "text", pattern) : [];
  if (names.length > 0 && holder.text === "") blocks.splice(1, 1);
  return names;
}
const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);
const mentioned = {
  slack: (m) => block_cut(m.blocks, m.blocks[1]?.text?.type === "mrkdwn" && m.blocks[1].text, "<@(\\w+)>"),
  teams(m) {
    const card = m.attachments[0].content, names = block_cut(card.body, card.body[1]?.type === "TextBlock" && card.body[1], "<at>([^<]+)</at>");
    const entities = card.msteams?.entities || [];
    claim(same(entities.map((e) => [e.text, e.mentioned.name]), names.map((name) => [`<at>${name}</at>`, name])), "the entities are not the mentions");
    delete card.msteams;
    return entities.map((e) => e.mentioned.id);
  },
  mattermost: (m) => mentions_cut(m, "text", "@([-\\w.]+)"),
  "google-chat": (m) => mentions_cut(m, "text", "<users/(\\d+)>"),
  discord(m) {
    const names = mentions_cut(m, "content", "<@(\\d+)>");
    claim(!m.content && same(m.allowed_mentions.users || [], names), "allowed_mentions are not the mentions");
    return names;
  },
  telegram(m) {
    claim(html(m.text, () => true).length <= 4096, "more than 4096");
    return mentions_cut(m, "text", "@(\\w+)");
  },
};

mentioned["slack-app"] = mentioned.slack;
see["slack-app"] = see.slack;
open["slack-app"] = open.slack;

function webhook(record) {
  new Webhook(record.secret).verify(record.body, record.headers); // throws
  const raw = JSON.parse(record.body), url = raw.data.case && raw.data.case.url;
  return { texts: [], links: url ? [url] : [], raw };
}

const MAIL_HEADERS = ["auto-submitted", "content-type", "date", "from", "in-reply-to", "message-id", "mime-version",
                      "references", "subject", "to", "x-auto-response-suppress"];
async function mail(record) {
  const message = await simpleParser(Buffer.from(record.raw_base64, "base64"));
  const names = message.headerLines.map((line) => line.key);
  claim(names.every((name) => MAIL_HEADERS.includes(name)) && new Set(names).size === names.length,
        "headers: " + names.join(" "));
  claim(message.to.value.length === 1 && message.to.value[0].address === record.to, "another addressee");
  claim(message.attachments.length === 0, "an attachment");
  const elements = ["html", "head", "meta", "title", "body", "table", "tr", "td", "a", "span", "br", "div", "h1"], links = [];
  const attributes = ["lang", "charset", "name", "content", "style", "role", "width", "cellpadding", "cellspacing",
                      "border", "dir", "align", "bgcolor", "href"];
  const shown = html(message.html, (name, given) => {
    if (given.href && !is_fact_url(given.href)) links.push(given.href);
    return elements.includes(name) && Object.keys(given).every((attribute) => attributes.includes(attribute));
  });
  claim(links.every((link) => is_page(link) && message.text.split(/\n */).includes(link)),
        "links: " + links.join(" "));
  for (const block of message.text.match(/(^>.*\n)+/gm) || []) quoted(block.replace(/^> ?/gm, ""));
  const framed = [...message.html.matchAll(/<(td|div) dir="auto" style="[^"]*border:1px[^"]*">(.*?)<\/\1>/g)].map((found) => html(found[2], only("br")));
  claim(quotes.every((words) => framed.includes(words)), "text and HTML quote different words: " + framed);
  framed.filter((words) => !quotes.includes(words)).forEach(excerpt);
  return { texts: [message.subject, message.text, shown], quotes, links };
}

function event(record) {
  const read = Kafka.toEvent({ headers: record.headers, key: record.key, value: record.body, body: record.body });
  claim(read.validate() && !Array.isArray(read), "no CloudEvent"); // validate() throws, too
  return { texts: [], links: [], raw: read.toJSON() };
}

async function check(record) {
  quotes = [];
  if (record.type === "event") return event(record);
  if (record.type === "webhook") return webhook(record);
  if (record.type === "email") return mail(record);
  const m = JSON.parse(record.body);
  claim(validate[record.type](m), "schema: " + ajv.errorsText(validate[record.type].errors));
  claim(Buffer.byteLength(record.body) <= (BYTES_MAX[record.type] || 65536), "larger than the receiver takes");
  const names = mentioned[record.type]?.(m) || [];
  claim(same(names.sort(), (record.mentions || []).sort()), "mentions: " + names);
  return { texts: see[record.type](m).map((part) => part.replace(joiner, "")), quotes, links: open[record.type](m) };
}

(async () => {
  [{ marked }, { Parser }] = await Promise.all(["marked", "htmlparser2"].map(load));
  for await (const line of readline.createInterface({ input: process.stdin, crlfDelay: Infinity })) {
    let said;
    try {
      said = await check(JSON.parse(line));
    } catch (error) {
      said = { fault: String(error.message || error) };
    }
    process.stdout.write(JSON.stringify(said) + "\n");
  }
})();
