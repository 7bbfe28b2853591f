/**
 * Private files: age, version 1, with a passphrase. Plain bytes are wiped here as soon as they are encrypted or parsed.
 */
import { Decrypter, Encrypter } from 'age-encryption';
import { said } from '../audit/said.ts';
import { Trouble } from './trouble.ts';

/** log2 of scrypt's N: 256 MiB and a second or two for each guess, as `age` and the program choose. */
const USUAL_WORK = 18;
const MOST_WORK = 20;

/** The cost of a guess that a file asks for; nothing if it is no age file with a passphrase. */
export function workOf(file: Uint8Array): number | undefined {
  const work = Number(
    /^age-encryption\.org\/v1\n-> scrypt \S+ (\d+)\n/.exec(String.fromCharCode(...file.subarray(0, 80)))?.[1],
  );
  return work <= MOST_WORK ? work : undefined;
}

/** Firefox throws a bare string when an allocation fails, and other browsers throw a `RangeError`. */
export const isOutOfMemory = (error: unknown): boolean => error instanceof RangeError || error === 'out of memory';

export async function sealVault(plain: Uint8Array, passphrase: string, work = USUAL_WORK): Promise<Uint8Array> {
  const encrypter = new Encrypter();
  encrypter.setPassphrase(passphrase);
  encrypter.setScryptWorkFactor(work);
  return encrypter.encrypt(plain).finally(() => plain.fill(0));
}

export async function openVault<T>(file: Uint8Array, passphrase: string, read: (plain: Uint8Array) => T): Promise<T> {
  const decrypter = new Decrypter();
  decrypter.addPassphrase(passphrase);
  const plain = await decrypter.decrypt(file).catch((error: unknown) => {
    // Too little memory is no fault of the file.
    if (isOutOfMemory(error)) throw error;
    throw new Trouble(
      // The library has no types of errors.
      String(error).includes('no identity matched')
        ? said(
            '口令不对。请注意大小写、空格和中英文标点，再输一次。',
            'The passphrase is wrong. Mind capitals, spaces and punctuation, and type it again.',
          )
        : said('这个文件损坏了。请用备份。', 'This file is damaged. Use a copy of it.'),
    );
  });
  try {
    return read(plain);
  } finally {
    plain.fill(0);
  }
}
