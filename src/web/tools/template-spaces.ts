/**
 * Keeps the formatter from changing a page's text. Vue renders a line break next to text as a space, which is wrong in
 * Chinese, and drops a line break between two elements, which joins English words. Biome knows neither rule.
 */
import { parse, type SFCTemplateBlock } from 'vue/compiler-sfc';

type TemplateNode = NonNullable<SFCTemplateBlock['ast']>['children'][number];

/** The source between two tags, interpolations or comments. */
interface Gap {
  readonly start: number;
  readonly end: number;
  /** The text that Vue makes of it. */
  readonly rendered: string;
}

const TEXT_NODE = 2;
/** Splits off the white space at both ends. Unlike `\s`, HTML does not count full-width or non-breaking spaces. */
const PADDED = /^([ \t\r\n]*)([^]*?)([ \t\r\n]*)$/;
const isSpace = (character: string | undefined): boolean => /[ \t\r\n]/.test(character ?? '');

const readText = (node: TemplateNode): string | undefined =>
  Number(node.type) === TEXT_NODE && 'content' in node && typeof node.content === 'string' ? node.content : undefined;

function findGaps(source: string, siblings: readonly TemplateNode[]): Gap[] {
  let start = siblings[0]?.loc.start.offset;
  let end = siblings[siblings.length - 1]?.loc.end.offset;
  if (start === undefined || end === undefined) return [];

  // Vue has already dropped the white space around the first and last child.
  while (isSpace(source[start - 1])) start -= 1;
  while (isSpace(source[end])) end += 1;

  const gaps: Gap[] = [];
  let rendered = '';
  for (const node of siblings) {
    const text = readText(node);
    if (text !== undefined) {
      rendered += text;
      continue;
    }

    gaps.push({ start, end: node.loc.start.offset, rendered });
    if ('tag' in node) gaps.push(...findGaps(source, node.children));
    start = node.loc.end.offset;
    rendered = '';
  }
  return [...gaps, { start, end, rendered }];
}

function listGaps(source: string, options: { comments: boolean }): Gap[] {
  const { template } = parse(source, { sourceMap: false, templateParseOptions: options }).descriptor;
  return findGaps(source, template?.ast?.children ?? []);
}

/** The static text of a production build, in which the spaces on both sides of a comment merge. */
const renderText = (source: string): string =>
  JSON.stringify(listGaps(source, { comments: false }).map(({ rendered }) => rendered));

/** Restores a gap's text, but keeps the formatter's line breaks wherever there was a space. */
function repairGap(original: string, formatted: string, rendered: string): string {
  const [, hadBefore, text, hadAfter] = PADDED.exec(original) ?? [];
  if (!text) return rendered;

  const [, before, , after] = PADDED.exec(formatted) ?? [];
  return `${hadBefore ? before || ' ' : ''}${text}${hadAfter ? after || ' ' : ''}`;
}

/**
 * Undoes each change in a formatted component that would add or remove a space on the page. Returns `undefined` if the
 * text would still differ.
 */
export function restoreSpaces(original: string, formatted: string): string | undefined {
  const originalGaps = listGaps(original, { comments: true });

  let restored = '';
  let position = 0;
  for (const [index, { start, end, rendered }] of listGaps(formatted, { comments: true }).entries()) {
    const wanted = originalGaps[index];
    if (!wanted || wanted.rendered === rendered) continue;

    restored += formatted.slice(position, start);
    restored += repairGap(original.slice(wanted.start, wanted.end), formatted.slice(start, end), wanted.rendered);
    position = end;
  }
  restored += formatted.slice(position);

  return restored === original || renderText(restored) === renderText(original) ? restored : undefined;
}
