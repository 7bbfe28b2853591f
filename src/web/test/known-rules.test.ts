/** Checks that rule sources contain no English remarks, and that users are told which local rules apply. */
import { readdirSync, readFileSync } from 'node:fs';
import { parse } from 'smol-toml';
import { expect, it } from 'vitest';
import { sourceSaid } from '../src/base/known-rules.ts';
import { describeLegalSources, listNotes, PLACES, ruleSetFor } from '../src/desk/office/places.ts';
import { valueSaid } from '../src/public/items/value.ts';

const FOLDER = new URL('../../../crates/election/src/rules/', import.meta.url);
const FILES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.toml'));
const readSet = (file: string) => parse(readFileSync(new URL(file, FOLDER), 'utf8'));
const readRules = (file: string) =>
  Object.entries(readSet(file)).flatMap(([key, own]) => {
    const { basis, source, value } = own as { basis?: string; source?: string; value?: unknown };
    return basis && source ? [{ key, basis, source, value }] : [];
  });

it.each(FILES)('the values and sources of %s are in Chinese', (file) => {
  const rules = readRules(file);
  expect(rules.length).toBeGreaterThan(file.startsWith('places') ? 5 : 20);
  const foreign = rules
    .flatMap((rule) => [sourceSaid(rule).zh, valueSaid(rule.key, rule.value).zh])
    .filter((zh) => zh === '' || /[a-z]{3}/i.test(zh));
  expect(foreign).toEqual([]);
});

it('each rule’s source is either a sentence or a legal citation', () => {
  const sources = (file: string, keys: string[]): string[] =>
    keys.flatMap((key) =>
      readRules(file)
        .filter((rule) => rule.key === key)
        .map((rule) => sourceSaid(rule).zh),
    );
  expect(sources('national.toml', ['proxy_ban', 'non_response'])).toEqual(['舟山有这样的规定。', '民法典第 278 条']);
  expect(sources('jilin-changchun.toml', ['tie', 'non_response'])).toEqual([
    '《吉林省物业管理条例》第 45 条',
    '民法典第 278 条',
  ]);
});

it('the console offers exactly the rule sets that exist', () => {
  expect(new Set(PLACES.map(({ value }) => ruleSetFor(value)))).toEqual(
    new Set(FILES.map((file) => readSet(file)['id'])),
  );
});

it('the console flags a compulsory platform or withheld local rules, even from the address alone', () => {
  const readAdvice = (chosen: string, address = ''): string =>
    listNotes(chosen, address)
      .map(({ zh }) => zh)
      .join();
  expect(readAdvice('beijing')).toMatch(/不收手机投的票.*纸质选票/);
  for (const note of [readAdvice('shenzhen', '深圳市南山区'), readAdvice('national', '广东省深圳市南山区')])
    expect(note).toMatch(/^深圳[^,]*整理名册[^,]*$/);
  expect(readAdvice('national', '北京市朝阳区')).toContain('地址像是在北京市');
  expect(readAdvice('jilin-changchun', '长春市南京大街')).toBe('');
  expect(readAdvice('shanghai')).toMatch(/一份第二手资料.*第 21 条/);
  for (const place of ['shaanxi-xian', 'henan-zhengzhou']) expect(readAdvice(place)).toContain('实名投票');
});

it.each(FILES.filter((file) => file !== 'national.toml'))(
  'the console shows the years of the regulations that %s follows',
  (file) => {
    const [head = ''] = readFileSync(new URL(file, FOLDER), 'utf8').split('\nschema');
    const findYears = (text: string): Set<string> => new Set(text.match(/20\d\d/g));
    const { id } = readSet(file) as { id?: string };
    const texts = describeLegalSources(id ?? '');
    expect([texts?.zh ?? '', texts?.en ?? ''].map(findYears)).toEqual([findYears(head), findYears(head)]);
  },
);

it('a jurisdiction whose local rules are withheld uses the national rules', () => {
  expect(describeLegalSources('shenzhen')?.zh).toContain('《民法典》2020 年');
  expect(describeLegalSources('')).toBeUndefined();
});
