/** Money as people read it. Amounts are whole numbers of fen. */
import { said, type Said } from '../audit/said.ts';
import { grouped } from './figures.ts';

/** `2,620.07 元`, always with the fen. */
export function money(fen: number): Said {
  const digits = String(fen).padStart(3, '0');
  const text = `${grouped(digits.slice(0, -2))}.${digits.slice(-2)}`;
  return said(`${text} 元`, `${text} yuan`);
}
