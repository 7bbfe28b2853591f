/** Translates cryptographic faults into Chinese. They carry only English text, which keeps the voting page small. */
import type { DetailValues } from '../crypto/fault-detail.ts';
import { Fault, type Code } from '../crypto/fault.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';

const POINT_FAULTS: Partial<Record<Code, string>> = {
  'point-not-on-curve': '不是曲线上的点',
  'point-not-canonical': '点的写法不是规定的唯一写法',
  'point-not-prime-order': '点不在规定的群里',
};

const describePoint = (code: Code): string => POINT_FAULTS[code] ?? '不是有效的点';

const DETAILS: { readonly [Kind in keyof DetailValues]: (...values: DetailValues[Kind]) => string } = {
  // JSON and elections.
  notCanonical: (offset) => `从其中第 ${offset} 字节起，写法不是规定的唯一写法`,
  version: (version) => `协议是第 ${version} 版，只认第 1 版`,
  group: () => '用的群只认 Ed25519',
  uuid: () => '编号不是至少 14 个 Base58 字符',
  keyIsIdentity: () => '加密的钥匙是空的，谁都能看到选票内容',
  keyPoint: (cause) => `加密的钥匙：${describePoint(cause)}`,
  minAboveMax: (question) => `第 ${question + 1} 题：最少要选的比最多能选的还多`,
  ballotSize: (size, limit) => `题目太大：选项和可选个数合计 ${size}，最多 ${limit}`,

  // Ballots.
  otherUuid: () => '这张选票是为另一次选举做的（编号不同）',
  otherHash: () => '这张选票是为另一次选举做的（选举校验码不同）',
  answerCount: (found, expected) => `答了 ${found} 题，应是 ${expected} 题`,
  choiceCount: (question, found, expected) => `第 ${question + 1} 题有 ${found} 份密文，应是 ${expected} 份`,
  proofCount: (question) => `第 ${question + 1} 题的证明缺少、多出，或份数不对`,
  notHidden: (question, choice) => `第 ${question + 1} 题第 ${choice + 1} 份密文没有加密，谁都看得见`,
  choicePoint: (question, choice, cause) => `第 ${question + 1} 题第 ${choice + 1} 份密文：${describePoint(cause)}`,
  individualProof: (question, choice) => `第 ${question + 1} 题第 ${choice + 1} 份密文“只选或不选”的证明是假的`,
  overallProof: (question) => `第 ${question + 1} 题“没有多选或少选”的证明是假的`,
  blankProof: (question) => `第 ${question + 1} 题“空白票没有另选”的证明是假的`,
  credentialIsIdentity: () => '投票资格码是空的，谁都能用',
  credentialPoint: (cause) => `投票资格码：${describePoint(cause)}`,
  signedHash: () => '签的不是这张选票',
  ballotSignature: () => '签名是假的，不是用这个投票资格码签的',

  // Notes, checkpoints and receipts.
  noteLayout: () => '不是带签名的文本（正文、空行、签名行）',
  notPlainText: () => '不是纯文本',
  signatureCount: () => '签名太多',
  signatureLine: (index) => `第 ${index + 1} 行签名的格式不对`,
  noteSignature: (signer) => `${signer} 的签名是假的`,
  unsigned: (signer) => `没有 ${signer} 的签名`,
  unsignedBySender: () => '没有发送人的签名',
  checkpointLayout: () => '不是防改码（应有三行：来源、条数、哈希）',
  otherLog: () => '是另一份公开记录的防改码',
  logTooShort: (expected, found) => `防改码说公开记录有 ${expected} 条，这里只有 ${found} 条`,
  logDiffers: (size) => `公开记录的前 ${size} 条不是当时签名的那些：有一份损坏了，或者被改过`,
  receiptLayout: () => '不是回执（应有八行）',
  otherPoll: () => '是另一次表决的回执',
  notABallot: () => '回执里的记录不是选票',
  receiptLine: (index) => `回执第 ${index + 1} 行与其中的记录不一致`,

  // Signed documents.
  tooLong: (limit) => `超过 ${limit} 字节`,
  jwsLayout: () => '不是用点隔开的三段',
  jwsHeader: (member) => `开头不是这种文件和这把钥匙唯一的开头（${member}）`,
  jwsEncoding: (part) => `${part} 段的写法不是规定的唯一写法`,
  jwsSignature: () => '签名是假的，或不是约定的钥匙签的',
};

function describeDetail<Kind extends keyof DetailValues>(kind: Kind, values: DetailValues[Kind]): string {
  return DETAILS[kind](...values);
}

function translate({ code, detail }: Fault): string | undefined {
  if (!detail) return POINT_FAULTS[code];

  const [kind, ...values] = detail;
  return describeDetail(kind, values);
}

/** Faults without a translation concern the file format, so their English text is kept for programmers. */
const quoteEnglish = (english: string): Bilingual => bilingual(`内容的格式不对（程序原话：${english}）`, english);

/** A fault in a record that is already in words. */
export class Finding extends Error {
  readonly said: Bilingual;

  constructor(said: Bilingual) {
    super(said.en);
    this.said = said;
  }
}

/** Describes anything that was thrown. Untrusted input can also exhaust the stack or the memory. */
export function saidOf(error: unknown): Bilingual {
  if (error instanceof Finding) return error.said;
  if (!(error instanceof Fault))
    return quoteEnglish(`cannot be read here (${error instanceof Error ? error.name : 'unknown'})`);

  const chinese = translate(error);
  return chinese === undefined ? quoteEnglish(error.message) : bilingual(chinese, error.message);
}

type Attempt<T> = { readonly value: T; readonly fault?: never } | { readonly fault: Bilingual; readonly value?: never };

/** Returns the result of `read`, or a description of the error that it throws. */
export function attempt<T>(read: () => T): Attempt<T> {
  try {
    return { value: read() };
  } catch (error) {
    return { fault: saidOf(error) };
  }
}
