/** Tests the trustee and registrar computations against the vectors shared with the Rust implementation. */
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Trustees, type SignedMessage, type TrusteeKey } from '../src/audit/election/trustees.ts';
import type { Sums } from '../src/audit/record/report.ts';
import { groupIntoPiles, sortSlips, stairOf } from '../src/credentials/stairs.ts';
import { textOf, utf8 } from '../src/crypto/bytes.ts';
import { encode, IDENTITY } from '../src/crypto/group.ts';
import type { ProofText } from '../src/crypto/proof.ts';
import type { Random } from '../src/crypto/random.ts';
import { reduce } from '../src/crypto/scalar.ts';
import { readSavedJson } from '../src/guide/text.ts';
import {
  assemble,
  certify,
  checkCertificates,
  checkPolynomials,
  deal,
  openShare,
  proveKey,
  receive,
} from '../src/participants/ceremony.ts';
import {
  findHolder,
  firstMessage,
  makeCustody,
  readCustody,
  writeCustody,
  type Custody,
  type Seat,
} from '../src/participants/custody.ts';
import { addSignature, decryptSums, signStatement, toDecrypt } from '../src/participants/decrypt.ts';
import { isTrivial } from '../src/guide/passphrase.ts';
import { digestOf, expectedGroups, groupsOfSpeaker, spokenGroups, typedGroups } from '../src/participants/digits.ts';
import { Member, publicKeyOf } from '../src/participants/member.ts';
import {
  linkOf,
  makePrivateList,
  readPrivateList,
  readVoters,
  renewSlips,
  writePoints,
} from '../src/participants/registrar.ts';
import { advanceSeat, messagesOf, type Table } from '../src/participants/seat.ts';
import { openVault, sealVault } from '../src/participants/vault.ts';
import { Key } from '../src/trustee/key.ts';
import { readCodes, writeCodes } from '../src/trustee/paper.ts';
import { namedSource, scalarSource, vectorPath, vectors } from './support.ts';

type Texts<Name extends string> = Record<Name, string>;
type Sent = { file: string; nonces: string[] };
type Side = { event: string; tally: Sums['people']; factors: string[][] };
type Vector = Texts<'seed' | 'certificate' | 'polynomial' | 'voutput' | 'share' | 'dkey'> & {
  randomness: Record<1 | 3 | 5, string[]>;
};
const ceremony = vectors<{ members: [Vector, Vector, Vector]; trustees: string }>('ceremony-v1.json');
const custody = vectors<
  Texts<'private_key' | 'trustees' | 'statement' | 'statement_spoken'> & {
    tallies: Pick<Sums, 'people' | 'area'>;
    signature: Sent;
    part: Sent;
    authority: Texts<'voters' | 'private_list' | 'points' | 'slips'>;
  }
>('custody-v1.json');

function replay(scalars: readonly string[]): Random {
  const left = [...scalars];
  return (length) => scalarSource(BigInt(left.shift() ?? 'none left'))(length);
}
const random = namedSource('participants');
const SHAPE = { members: 3, threshold: 2 };
const FIELDS = ['certificate', 'polynomial', 'voutput'] as const;
const roundOf = (round: 0 | 1 | 2): string[] => ceremony.members.map((own) => own[FIELDS[round]]);
const [first, second, third] = ceremony.members;
const one = new Member(first.seed);
const two = new Member(second.seed);
const three = new Member(third.seed);

const fresh: Seat = { seed: first.seed, index: 1, ...SHAPE, certificate: first.certificate };
const answerTo = (round: 0 | 1, message: string) => ({ to: digestOf(`${roundOf(round).join('\n')}\n`), message });
const dealt: Seat = { ...fresh, polynomial: answerTo(0, first.polynomial) };
/** Returns the messages of members 2 and 3 up to a round, optionally replacing member 2's message in that round. */
const tableUntil =
  (last: number, other?: string): Table =>
  (round, member) =>
    member === 1 || round > last
      ? undefined
      : ((member === 2 && round === last ? other : undefined) ?? roundOf((round - 1) as 0)[member - 1]);
const keyOf = (secret: Custody['secret']): Custody => ({ format: 'yepiao/trustee/v1', name: '', secret });

describe('the ceremony', () => {
  it('reproduces every message in the test vectors', () => {
    const senders = checkCertificates(SHAPE, roundOf(0));
    const dealers = checkPolynomials(SHAPE, senders, roundOf(1));
    const { joint, shares } = assemble(SHAPE, dealers, roundOf(2));
    expect(JSON.stringify([['Pedersen', joint]])).toBe(ceremony.trustees);
    for (const [at, own] of ceremony.members.entries()) {
      const member = new Member(own.seed);
      expect(certify(member, SHAPE, at + 1, replay(own.randomness[1]))).toBe(own.certificate);
      expect(deal(member, SHAPE, senders, replay(own.randomness[3]))).toBe(own.polynomial);
      expect(receive(member, at + 1, dealers, replay(own.randomness[5]))).toBe(own.voutput);
      expect([shares[at], String(openShare(member, at + 1, joint, own.dkey))]).toEqual([own.dkey, own.share]);
    }
  });

  const FALSE: ProofText = { challenge: '1', response: '2' };
  const ZERO = encode(IDENTITY);
  const NO_POINT = 'f'.repeat(64);
  const cert = JSON.parse(second.certificate) as SignedMessage;
  const polynomial = JSON.parse(second.polynomial) as { secrets: string[]; coefexps: SignedMessage };
  const key = JSON.parse(second.voutput) as { public_key: TrusteeKey };
  const certWith = (encryption: string) =>
    two.signJson({ ...(JSON.parse(cert.message) as object), encryption }, random);
  const withCoefficients = (...coefexps: string[]) => ({ ...polynomial, coefexps: two.signJson({ coefexps }, random) });
  const withSecret = (sealed: string) => ({ ...polynomial, secrets: [sealed, ...polynomial.secrets.slice(1)] });
  const withKey = (change: object) => ({ ...key, public_key: { ...key.public_key, ...change } });

  it.each<[string, number, string | object, string]>([
    ['a certificate with a space', 1, ` ${second.certificate}`, 'not in its original format'],
    ['a certificate for another place', 1, certify(two, SHAPE, 3, random), 'certificate'],
    ['a certificate for another shape', 1, certify(two, { members: 4, threshold: 3 }, 2, random), 'certificate'],
    ['a key that is no point', 1, certWith(NO_POINT), 'certificate'],
    ['a key that everybody knows', 1, certWith(ZERO), 'certificate'],
    ['the key of another member', 1, certWith(one.verification), 'another trustee’s key'],
    ['an unsigned certificate', 1, { ...cert, signature: FALSE }, 'certificate'],
    ['half a polynomial', 2, second.polynomial.slice(0, 999), 'not in its original format'],
    ['another degree', 2, withCoefficients(one.encryption), 'coefficients or'],
    ['a coefficient that is no point', 2, withCoefficients(one.encryption, NO_POINT), 'coefficients or'],
    ['a coefficient 0', 2, withCoefficients(one.encryption, ZERO), 'coefficients or'],
    [
      'unsigned coefficients',
      2,
      { ...polynomial, coefexps: { ...polynomial.coefexps, signature: FALSE } },
      'coefficients or',
    ],
    [
      'an answer to other certificates',
      2,
      deal(two, SHAPE, checkCertificates(SHAPE, roundOf(0)).reverse(), random),
      'different messages',
    ],
    ['too few secrets', 2, { ...polynomial, secrets: polynomial.secrets.slice(0, 2) }, 'encrypted part'],
    ['an own polynomial that is not sealed', 2, { ...polynomial, polynomial: '{}' }, 'encrypted part'],
    [
      'a secret for somebody else',
      2,
      withSecret(two.seal(three.encryption, { secret: '5' }, random)),
      'encrypted part',
    ],
    [
      'a secret from somebody else',
      2,
      withSecret(three.seal(one.encryption, { secret: '5' }, random)),
      'encrypted part',
    ],
    [
      'a secret off the polynomial',
      2,
      withSecret(two.seal(one.encryption, { secret: '5' }, random)),
      'share does not match',
    ],
    ['a polynomial in the place of a key', 3, second.polynomial, 'not in its original format'],
    ['a share that is not sealed', 3, { ...key, private_key: '5' }, 'encrypted part'],
    ['a key of its own choice', 3, withKey(proveKey(5n, random)), 'key does not match'],
    ['a false proof of the key', 3, withKey({ pok: FALSE }), 'proof or signature'],
    ['an unsigned key', 3, withKey({ signature: undefined }), 'proof or signature'],
  ])('names the sender of %s', (_, round, message, words) => {
    const table = tableUntil(round, typeof message === 'string' ? message : JSON.stringify(message));
    expect(() => advanceSeat(dealt, table)).toThrow(
      expect.objectContaining({ member: 2, message: expect.stringContaining(words) as string }),
    );
  });

  it('refuses a second set of messages, and messages forged in its own name', () => {
    expect(() => advanceSeat(dealt, tableUntil(1, certify(two, SHAPE, 2, random)))).toThrow('someone has replaced one');
    expect(() => advanceSeat(fresh, (round, member) => roundOf((round - 1) as 0)[member - 1])).toThrow(
      'round 2 message sent in your name',
    );
  });

  it('generates a different polynomial when the certificates differ', () => {
    const coefficientsFor = (table: Table): string =>
      (JSON.parse(advanceSeat(fresh, table).polynomial?.message ?? '') as typeof polynomial).coefexps.message;
    expect(coefficientsFor(tableUntil(1))).not.toBe(coefficientsFor(tableUntil(1, certify(two, SHAPE, 2, random))));
  });

  it('never lets a member decrypt as a Single trustee', () => {
    const member = keyOf({ member: advanceSeat(dealt, tableUntil(3)) });
    expect(findHolder(member, Trustees.read(utf8(ceremony.trustees)).trustees)).toEqual({
      owner: 1,
      x: BigInt(first.share),
    });
    expect(() =>
      findHolder(member, Trustees.read(utf8(`[${firstMessage(keyOf({ single: first.share }))}]`)).trustees),
    ).toThrow('Your key is not in this record');
  });
});

const single = keyOf({ single: custody.private_key });
const unsigned = toDecrypt(custody.statement, {
  ...custody.tallies,
  trustees: utf8(custody.trustees),
  needsPeopleProof: false,
  closing: undefined,
});
const signed = addSignature(unsigned, '', custody.signature.file);
const holder = findHolder(single, unsigned.trustees);
const another = { ...unsigned, statement: custody.statement.replace('|12|', '|13|') };

describe('the count', () => {
  it('reproduces the digits, signature and partial decryption in the test vectors', () => {
    expect(spokenGroups(digestOf(custody.statement)).join(' ')).toBe(custody.statement_spoken);
    expect(typedGroups('１５９，581125 0')).toEqual(['159', '581', '125', '0']);
    expect(signStatement(holder, custody.statement, replay(custody.signature.nonces))).toBe(custody.signature.file);
    expect(decryptSums(holder, signed, replay(custody.part.nonces))).toBe(custody.part.file);
  });

  it('reproduces the strong proof in the test vectors', () => {
    const { phi, x, w, owner, people, area, proof } = vectors<
      Texts<'phi' | 'x' | 'w' | 'proof'> & { owner: number; people: Side; area: Side }
    >('strong-v1.json');
    const statement = `yepiao/close/v1|${phi}|1|${people.event}|${people.event}|${area.event}`;
    const what = addSignature(
      { ...unsigned, statement, people: people.tally, area: area.tally },
      '',
      signStatement(holder, statement),
    );
    expect(JSON.parse(decryptSums({ x: BigInt(x), owner }, what, scalarSource(BigInt(w))))).toMatchObject({
      strong: JSON.parse(proof) as object,
      area: { decryption_factors: area.factors },
    });
  });

  it('adds the proof for the people alone as the last field, with a nonce of its own', () => {
    type Proof = { proof: { challenge: string; response: string } };
    const before = decryptSums(holder, signed);
    const after = decryptSums(holder, { ...signed, needsPeopleProof: true });
    expect(after.startsWith(`${before.slice(0, -1)},"strong_people":{"owner":1,"proof":`)).toBe(true);

    const { strong, strong_people: ofPeople } = JSON.parse(after) as Record<'strong' | 'strong_people', Proof>;
    const findNonce = ({ proof }: Proof): bigint => reduce(BigInt(proof.response) + holder.x * BigInt(proof.challenge));
    expect(findNonce(ofPeople)).not.toBe(findNonce(strong));
  });

  it('decrypts nothing without signatures, and names the sender of an invalid one', () => {
    expect(() => decryptSums(holder, unsigned)).toThrow('Not enough');
    expect(() => addSignature(another, 'Li', custody.signature.file)).toThrow(
      'Li: this signature is for another record',
    );
    for (const wrong of [
      signStatement({ x: 5n, owner: 1 }, custody.statement),
      signStatement({ ...holder, owner: 2 }, custody.statement),
      '{}',
    ]) {
      expect(() => addSignature(unsigned, 'Li', wrong)).toThrow('Li: the signature is invalid');
    }
  });
});

it('a saved key produces the same messages in every release, so that paper backups keep working', () => {
  const all = [
    ...messagesOf(advanceSeat(fresh, tableUntil(2))),
    firstMessage(single),
    signStatement(holder, custody.statement),
    decryptSums(holder, signed),
  ];
  expect(digestOf(all.join('\n'))).toMatchInlineSnapshot(
    `"67270e4f8ade0a86adfe1ed9d18763f727c279264281df967454157e78b6d7f0"`,
  );
});

describe('a key file', () => {
  const open = async (own: Custody): Promise<Key> =>
    Key.open(await sealVault(writeCustody(own), 'passphrase', 2), 'passphrase');
  function newBrowser(): Map<string, string> {
    const stored = new Map<string, string>();
    vi.stubGlobal('localStorage', {
      getItem: (name: string) => stored.get(name),
      setItem: (name: string, value: string) => stored.set(name, value),
    });
    return stored;
  }
  afterEach(() => void vi.unstubAllGlobals());

  it('is locked in the browser and in the file that is saved', async () => {
    const stored = newBrowser();
    let locked: Uint8Array = new Uint8Array();
    await (await open(single)).sign(unsigned, (file) => (locked = file));
    expect([...stored]).toEqual([
      [
        `yepiao.lock/${publicKeyOf(holder.x)}`,
        JSON.stringify({ lock: (await openVault(locked, 'passphrase', readCustody)).lock }),
      ],
    ]);
    await expect((await open(single)).sign(another, () => {})).rejects.toThrow('will not sign a second');
    newBrowser();
    const key = await Key.open(locked, 'passphrase');
    await expect(key.decrypt(another, () => {})).rejects.toThrow('will not sign a second');
    await expect(key.sign({ ...unsigned, statement: custody.statement.replace('|', '|x') }, () => {})).rejects.toThrow(
      'another poll',
    );
  });

  it('cannot sign in a browser without storage until its locked copy is loaded', async () => {
    vi.stubGlobal('localStorage', undefined);
    let locked: Uint8Array = new Uint8Array();
    const key = await open(single);
    for (let press = 0; press < 2; press += 1)
      await expect(key.sign(unsigned, (file) => (locked = file))).rejects.toThrow('cannot remember');
    expect(await (await Key.open(locked, 'passphrase')).sign(unsigned, () => {})).toBe(
      signStatement(holder, custody.statement),
    );
  });

  it('returns the partial decryption that the CLI already produced', async () => {
    newBrowser();
    expect(await (await open({ ...single, given: custody.part.file })).decrypt(signed, () => {})).toBe(
      custody.part.file,
    );
  });

  it('deals shares only after the digits are compared, and binds an earlier copy to the same certificates', async () => {
    newBrowser();
    const key = await open(keyOf({ member: fresh }));
    const copy = await open(keyOf({ member: fresh }));
    const { messages, certificates } = key.advance(tableUntil(2), 'other digits');
    expect(messages).toEqual([first.certificate]);
    const after = key.advance(tableUntil(2), certificates);
    expect(after.messages).toHaveLength(3);
    expect(() => copy.advance(tableUntil(1, certify(two, SHAPE, 2, random)), undefined)).toThrow(
      'someone has replaced one',
    );
    expect(copy.advance(tableUntil(2), undefined)).toEqual(after);
  });

  it('gives different errors for a wrong passphrase, a damaged file and a wrong file type', async () => {
    const file = new Uint8Array(readFileSync(vectorPath('age/two-parts.age')));
    const passphrase = '业主大会 7 号楼';
    expect(await openVault(file, passphrase, textOf)).toBe('v'.repeat(70_000));
    await expect(Key.open(file, 'other')).rejects.toThrow('passphrase is wrong');
    await expect(Key.open(file.slice(0, -1), passphrase)).rejects.toThrow('damaged');
    await expect(Key.open(file, passphrase)).rejects.toThrow('not a trustee’s key file');
  });

  it('can be restored from paper, even with the longest name', async () => {
    const file = await sealVault(
      writeCustody(makeCustody('𠮷'.repeat(40), { index: 32, members: 32, threshold: 17 }, random)),
      'passphrase',
      10,
    );
    const [a = '', b = '', c = ''] = writeCodes(file);
    expect(readCodes(`${c}\n${a.replace(/.{50}/g, '$& ')}${b}${b}`)).toEqual(file);
    expect(readCodes(b)).toEqual([1, 3]);
    expect(() => readCodes(`${a}${b}${c.slice(0, -2)}.`)).toThrow('A character is wrong');
    expect(() => readCodes(a + writeCodes(file.slice(1)).join())).toThrow('from different sheets');
  });
});

describe('credentials', () => {
  const { authority } = custody;
  const voters = readVoters(readSavedJson(authority.voters));
  const list = readPrivateList(utf8(authority.private_list));

  it('reproduce the files in the test vectors', async () => {
    expect(await writePoints(list, async () => {})).toBe(authority.points);
    expect(list.slips.map((slip) => linkOf(list, slip))).toEqual(authority.slips.match(/https\S+/g));
    const blanked = (text = ''): string => text.replace(/"credential":"\w{5}-\w{6}-\w{5}-\w{6}"/g, '');
    expect(blanked(textOf(makePrivateList(voters, random)))).toBe(blanked(authority.private_list));
  });

  it.each([
    ['https://vote.example.cn', 'http://vote.example.cn', 'weborigin'],
    ['example.cn', 'example.cn/x', 'weborigin'],
    ['2u7ms3', '0u7ms3', 'uuid'],
    ['"v2"', '"v1"', 'voters[1].voter'],
    ['"serial":"0', '"serial":"1', 'voters[0].serial'],
    ['王', '\\n', 'voters[0].name'],
    ['"people":1', '"people":2', 'voters[0].weight'],
    ['voters/v1', 'voters/v2', 'format'],
  ])('refuse a list in which %s was changed to %s', (from, to, place) => {
    expect(() => readVoters(readSavedJson(authority.voters.replace(from, to)))).toThrow(`(${place}: not`);
  });

  it('take only the serial numbers from a newer voter list', () => {
    const newer = { ...voters, voters: [{ voter: 'v2', room: 'elsewhere', name: '', serial: 'K7P492XP' }] };
    expect(renewSlips(list, newer)).toEqual([{ ...list.slips[1], serial: 'K7P492XP' }]);
    expect(() => renewSlips(list, { ...newer, uuid: 'other' })).toThrow('Ask the chair');
  });

  it('are printed by stairwell, in numeric order', () => {
    const slips = ['10-1-101', '2-2-1001', '2-2-901', '2-1-101'].map((room) => ({
      room,
      voter: '',
      name: '',
      serial: '',
      credential: '',
    }));
    expect(groupIntoPiles(sortSlips(slips), stairOf).map(({ name }) => name.zh)).toEqual([
      '2栋1单元101',
      '2栋2单元901 … 2栋2单元1001',
      '10栋1单元101',
    ]);
  });
});

it('the digits that a trustee reads out differ from those they must enter', () => {
  const digest = '5a'.repeat(32);
  const [first, second, third] = [1, 2, 3].map((speaker) => groupsOfSpeaker(digest, speaker));
  // These digits match the CLI's, in `src/cli/confirm.rs`.
  expect(second?.join(' ')).toBe('133 209 259 129 819 327 645 858 863 505 507 684 076');
  expect(expectedGroups(digest, 1, 2)).toEqual([spokenGroups(digest), second]);
  expect(expectedGroups(digest, 1)).toContainEqual(third);
  expect(expectedGroups(digest, 1)).not.toContainEqual(first);
});

it('weak passphrases are detected by the same rule as in the CLI', () => {
  const [trivial, good] = vectors<[string[], string[]]>('passphrases-v1.json');
  expect([...trivial, ...good].filter(isTrivial)).toEqual(trivial);
});
