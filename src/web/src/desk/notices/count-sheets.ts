/**
 * Counts the sheets of a printout. Only the browser knows where a long text breaks, so each part is laid out in columns
 * of the size of a printed page, which follow the same rules for breaks.
 */
const STYLE = /<style>([^]*?)<\/style>/g;

/** A4 without the margins in `crates/server/src/render/print/styles/base.css`. */
const AS_COLUMNS =
  'body>.page{width:180mm;height:277mm;columns:180mm;column-gap:0;column-fill:auto}.paper+.paper{break-before:column}';

const isForScreen = (rule: CSSRule): boolean => rule instanceof CSSMediaRule && rule.conditionText.includes('screen');

function buildPrintStyle(html: string): CSSStyleSheet {
  const style = new CSSStyleSheet();
  style.replaceSync([...html.matchAll(STYLE)].map(([, css]) => css).join('') + AS_COLUMNS);

  const printRules = [...style.cssRules].filter((rule) => !isForScreen(rule));
  style.replaceSync(printRules.map((rule) => rule.cssText).join(''));
  return style;
}

/** Returns nothing in a browser that is too old to print. */
export function countSheets(html: string): number | undefined {
  if (!('adoptedStyleSheets' in document)) return undefined;

  const host = document.createElement('div');
  host.lang = 'zh-CN';
  const root = host.attachShadow({ mode: 'open' });
  root.adoptedStyleSheets = [buildPrintStyle(html)];

  // Even parsing a `<style>` element would violate the content security policy.
  const { body } = new DOMParser().parseFromString(html.replace(STYLE, ''), 'text/html');
  root.append(document.importNode(body, true));

  document.body.append(host);
  const parts = [...root.querySelectorAll('body > .page')];
  const count = parts.reduce((sum, part) => sum + Math.round(part.scrollWidth / part.clientWidth), 0);
  host.remove();

  return count;
}
