/** Reads the owners that staff type when they correct a flat. */
import type { Schema } from '../../base/query.ts';
import { readMobile } from '../../public/objections/phone.ts';

function parseName(text: string): Schema<'OwnerCorrection'> {
  const [, name, deathMark] = text.match(/^(.+?)\s*[(（](?:(已故|deceased)|健在|living)[)）]$/) ?? [];
  return name ? { name, is_deceased: deathMark !== undefined } : { name: text };
}

function parseLine(line: string): Schema<'OwnerCorrection'> {
  const [first = '', ...numbers] = line.split(/[,，、\t]/).map((part) => part.trim());

  // The comma in "Lee, David" is part of the name. An ID number would contain a digit.
  let name = first;
  while (/[\p{Script=Latin}.]$/u.test(name) && /^\p{Script=Latin}\P{Nd}*$/u.test(numbers[0] ?? '')) {
    name = [name, numbers.shift()].join(', ');
  }

  // An ID number never looks like a mobile number, so the user can omit the ID column.
  if (numbers.length === 1 && readMobile(numbers.join('')) !== undefined) numbers.unshift('');

  const [id = '', phone = ''] = numbers;
  return { ...parseName(name), ...(id && { id_number: id }), ...(phone && { phone }) };
}

/** Parses one owner per line. */
export function parseOwners(text: string): Schema<'OwnerCorrection'>[] {
  const owners = text.split('\n').map(parseLine);
  return owners.filter(({ name }) => name !== '');
}
