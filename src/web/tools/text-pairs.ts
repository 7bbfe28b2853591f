/** Finds the Chinese and English texts in the web app's sources. */
import ts from 'typescript';
import { parse, type SFCTemplateBlock } from 'vue/compiler-sfc';

type TemplateNode = NonNullable<SFCTemplateBlock['ast']>['children'][number];
type Snippet = Pick<TemplateNode['loc'], 'source' | 'start'>;

export interface TextPair {
  readonly file: string;
  readonly line: number;
  readonly zh: string;
  readonly en: string;
}

const isText = (node: ts.Node): boolean => ts.isStringLiteralLike(node) || ts.isTemplateExpression(node);
const containsText = (node: ts.Node): boolean => isText(node) || ts.forEachChild(node, containsText) === true;
const hasChinese = (node: ts.Node): boolean => /\p{Script=Han}/u.test(node.getText());

/** Placeholders and conditions are shown as they are written. */
function readText(node: ts.Node): string {
  if (ts.isStringLiteralLike(node)) return node.text;
  return ts.isTemplateExpression(node) ? node.getText().slice(1, -1) : node.getText();
}

function listOperands(node: ts.Node): readonly ts.Node[] {
  if (ts.isCallExpression(node) || ts.isNewExpression(node)) return node.arguments ?? [];
  if (ts.isArrayLiteralExpression(node)) return node.elements;
  if (ts.isConditionalExpression(node) && /\bzh\b/.test(node.condition.getText()))
    return [node.whenTrue, node.whenFalse];
  if (!ts.isObjectLiteralExpression(node)) return [];

  return node.properties
    .filter(ts.isPropertyAssignment)
    .filter(({ name }) => ['zh', 'en'].includes(name.getText()))
    .map(({ initializer }) => initializer);
}

/** Besides calls of `bilingual`, this matches helpers and tables in which an English text follows a Chinese one. */
function matchPairs(node: ts.Node): (readonly [zh: ts.Node, en: ts.Node])[] {
  const isBilingualCall = ts.isCallExpression(node) && ['bilingual', 'said'].includes(node.expression.getText());
  const operands = listOperands(node);

  return operands.flatMap((zh, index) => {
    const en = operands[index + 1];
    if (!en) return [];

    const isPair = isBilingualCall
      ? containsText(node)
      : isText(zh) && isText(en) && hasChinese(zh) && !hasChinese(en) && /[a-z]/i.test(readText(en));
    return isPair ? [[zh, en] as const] : [];
  });
}

function findInScript(file: string, code: string, firstLine: number): TextPair[] {
  const script = ts.createSourceFile('script.ts', code, ts.ScriptTarget.Latest, true);
  const pairs: TextPair[] = [];

  function visit(node: ts.Node): void {
    for (const [zh, en] of matchPairs(node)) {
      const line = firstLine + script.getLineAndCharacterOfPosition(zh.getStart()).line;
      pairs.push({ file, line, zh: readText(zh), en: readText(en) });
    }
    ts.forEachChild(node, visit);
  }

  visit(script);
  return pairs;
}

function listExpressions(node: TemplateNode): Snippet[] {
  if ('tag' in node) {
    const bindings = node.props.flatMap((prop) => ('exp' in prop && prop.exp ? [prop.exp.loc] : []));
    return [...bindings, ...node.children.flatMap(listExpressions)];
  }
  return 'content' in node && typeof node.content === 'object' ? [node.content.loc] : [];
}

export function findTextPairs(file: string, source: string): TextPair[] {
  if (!file.endsWith('.vue')) return findInScript(file, source, 1);

  const { script, scriptSetup, template } = parse(source, { sourceMap: false }).descriptor;
  const snippets = [script?.loc, scriptSetup?.loc, ...(template?.ast?.children.flatMap(listExpressions) ?? [])];
  return snippets.flatMap((snippet) => (snippet ? findInScript(file, snippet.source, snippet.start.line) : []));
}

/** The apostrophe stops a spreadsheet from reading a text as a formula. */
const toCell = (text: string): string => `"${text.replace(/^[=+@-]/, "'$&").replace(/"/g, '""')}"`;

/** Starts with a byte order mark, without which Excel garbles Chinese. */
export function toCsv(pairs: readonly TextPair[]): string {
  const rows = pairs.map(({ file, line, zh, en }) => [`${file}:${line}`, zh, en].map(toCell).join(','));
  return ['\uFEFFSource,Chinese,English', ...rows, ''].join('\r\n');
}
