/**
 * Encrypts private files with a passphrase, in the age v1 format. Plaintext is wiped once it is encrypted or parsed.
 */
import { Decrypter, Encrypter } from 'age-encryption';
import { bilingual } from '../i18n/text.ts';
import { ParticipantError } from './trouble.ts';

/** log2 of scrypt's N, as in `age` and the command-line tool. Each guess costs 256 MiB and a second or two. */
const DEFAULT_WORK_FACTOR = 18;
const MAX_WORK_FACTOR = 20;

/**
 * Returns a file's scrypt work factor, or `undefined` if it is too high or this is not a passphrase-protected age file.
 */
export function readWorkFactor(file: Uint8Array): number | undefined {
  const work = Number(
    /^age-encryption\.org\/v1\n-> scrypt \S+ (\d+)\n/.exec(String.fromCharCode(...file.subarray(0, 80)))?.[1],
  );
  return work <= MAX_WORK_FACTOR ? work : undefined;
}

/** Firefox throws a bare string when an allocation fails, and other browsers throw a `RangeError`. */
export const isOutOfMemory = (error: unknown): boolean => error instanceof RangeError || error === 'out of memory';

export async function sealVault(
  plain: Uint8Array,
  passphrase: string,
  work = DEFAULT_WORK_FACTOR,
): Promise<Uint8Array> {
  const encrypter = new Encrypter();
  encrypter.setPassphrase(passphrase);
  encrypter.setScryptWorkFactor(work);
  return encrypter.encrypt(plain).finally(() => plain.fill(0));
}

export async function openVault<T>(file: Uint8Array, passphrase: string, read: (plain: Uint8Array) => T): Promise<T> {
  const decrypter = new Decrypter();
  decrypter.addPassphrase(passphrase);
  const plain = await decrypter.decrypt(file).catch((error: unknown) => {
    // Running out of memory does not mean that the file is damaged.
    if (isOutOfMemory(error)) throw error;
    throw new ParticipantError(
      // The library has no error types, so the message is the only way to tell.
      String(error).includes('no identity matched')
        ? bilingual(
            '口令不对。请注意大小写、空格和中英文标点，再输一次。',
            'The passphrase is wrong. Check capital letters, spaces and punctuation, and try again.',
          )
        : bilingual('这个文件损坏了。请用备份。', 'This file is damaged. Use a backup copy.'),
    );
  });

  try {
    return read(plain);
  } finally {
    plain.fill(0);
  }
}
