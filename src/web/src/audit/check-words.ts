/** Display names for the checks. They have their own module to keep them out of the audit worker's bundle. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import type { ArchiveCheck } from './archive/checks.ts';
import type { RecordCheck } from './record/checks.ts';

/** A check's name, and a description of what passing it means. */
export interface Words {
  readonly name: Bilingual;
  readonly meaning: Bilingual;
}

const words = (name: readonly [string, string], meaning: readonly [string, string]): Words => ({
  name: bilingual(...name),
  meaning: bilingual(...meaning),
});

export const ARCHIVE_CHECKS: Readonly<Record<ArchiveCheck, Words>> = {
  // Headers and padding must be canonical. Otherwise two different files could represent the same election.
  bytes: words(['文件', 'File'], ['文件完整，没有夹带别的东西', 'complete, with nothing hidden in it']),
  digests: words(['内容', 'Contents'], ['每份内容都与它的文件校验码相符', 'every part matches its checksum']),
  chain: words(['前后相连', 'Sequence'], ['每条记录都接着前一条，没有抽掉或插入', 'no event was removed or inserted']),
  // Belenios does not check the order of events, and misses some ballots if they are out of order.
  grammar: words(
    ['先后次序', 'Order of events'],
    ['先设定，再投票、截止、相加、开票', 'setup, votes, close, sum, decryption, result'],
  ),
  election: words(
    ['选举设定', 'Election'],
    ['题目、选项和加密的钥匙都合规定', 'the questions, answers and key are valid'],
  ),
  trustees: words(
    ['钥匙保管人', 'Trustees'],
    ['每位保管人都证明了自己持有钥匙', 'each trustee proved they hold their key'],
  ),
  election_key: words(
    ['选举的钥匙', 'Election key'],
    ['只由保管人的钥匙合成，别人打不开选票', "built only from the trustees' keys"],
  ),
  credentials: words(
    ['投票资格码', 'Credentials'],
    ['没有重复的资格码，每票按多少计都写得明白', 'no duplicates; every weight is a plain number'],
  ),
  ballots: words(
    ['选票', 'Ballots'],
    ['每张都填得合规，并有投票资格码的签名', 'every ballot is well formed and signed'],
  ),
  ballot_credentials: words(
    ['投票资格', 'Right to vote'],
    ['每张选票的资格码都在名单上', "every ballot's credential is on the list"],
  ),
  // Replaying a ballot would undo the same voter's later ballot.
  ballot_copies: words(['复制的选票', 'Copied ballots'], ['没有一张选票被原样放进两次', 'no ballot appears twice']),
  encrypted_tally: words(
    ['加密的总数', 'Encrypted sum'],
    ['重新加过，正是每人最后一张选票之和', "matches the sum of each voter's last ballot"],
  ),
  tally_size: words(
    ['参加的人数', 'Turnout'],
    ['写明的人数和票数，与计入的选票相符', 'the voter count and total weight are correct'],
  ),
  shares: words(['保管人开票', 'Decryption'], ['开票的保管人用的都是自己的钥匙', 'every trustee used the right key']),
  quorum: words(['开票人数', 'Enough trustees'], ['开票的保管人够数', 'the required number of trustees took part']),
  result: words(
    ['公布的结果', 'Result'],
    ['重新核过，正是保管人开出的数字', 'matches the totals the trustees decrypted'],
  ),
};

export const RECORD_CHECKS: Readonly<Record<RecordCheck, Words>> = {
  // Rejects duplicate names, unsafe paths, zip bombs and stray bytes, so that every zip reader sees the same record.
  container: words(['压缩包', 'Zip'], ['只装着档案的文件，没有夹带', "contains only the record's files"]),
  files: words(['文件齐全', 'Files'], ['该有的文件都在，没有多余的', 'no file is missing or unexpected']),
  manifest: words(['文件清单', 'Manifest'], ['每个文件都与清单上的文件校验码相符', 'every file matches its checksum']),
  rules: words(['规则', 'Rules'], ['就是事先定下的那套规则', 'match the rules locked before voting']),
  roll: words(
    ['业主名册', "Owners' roll"],
    ['就是公示的名册，人数和面积都对得上', 'as published; people and areas agree'],
  ),
  package: words(['公告内容', 'Announcement'], ['选票上问的就是公告的事项', 'the ballot matches the announcement']),
  // The election fingerprint φ binds every ballot and decryption to both credential lists, their weights and the
  // service's keys.
  opening: words(
    ['投票前约定', 'Setup'],
    ['名单、面积、钥匙都在投票前定死', 'lists, areas and keys locked in advance'],
  ),
  // Without a majority, two separate groups of trustees could decrypt different sums. Duplicate keys are also rejected,
  // since they would let one trustee sign for another.
  threshold: words(
    ['保管人门限', 'Threshold'],
    ['要过半数的保管人一起才能解密', 'decryption needs a majority of trustees'],
  ),
  log: words(['公开记录', 'Log'], ['每条都合规则，截止后没有再添选票', 'valid entries; no ballots after closing']),
  checkpoint: words(['防改码', 'Checkpoint'], ['公布的防改码就是这份记录的', 'the signed checkpoint matches the log']),
  // For an uncounted ballot, only the digest and credential are compared with the log. Its proofs cannot affect the
  // result.
  cast: words(['收到的选票', 'Ballots cast'], ['记录里的每一张选票都在', 'every logged ballot is present']),
  pair: words(['两份档案', 'Both archives'], ['人数、面积两份里的选票完全相同', 'both contain the same ballots']),
  rebuilt: words(['重新生成', 'Rebuilt'], ['由公开记录重新生成，一字不差', 'rebuilt from the log, byte for byte']),
  annex: words(['投票渠道', 'Channels'], ['每一票从哪个渠道来，都有据可查', "each vote's channel is recorded"]),
  paper: words(['纸质选票', 'Paper'], ['票数平衡，没有人投了两次', 'totals add up; nobody is counted twice']),
  turnout: words(['参加情况', 'Turnout'], ['参加的人数和面积算得对', 'correct by both people and area']),
  closing: words(
    ['保管人签字', 'Signatures'],
    ['保管人签字解密的正是这两个合计', 'the trustees signed these exact totals'],
  ),
  // The archives' own decryption proofs do not commit to the ciphertext that was decrypted.
  strong: words(['解密证明', 'Decryption'], ['每位保管人都证明没有解密别的', 'trustees decrypted the signed totals']),
  outcome: words(['表决结果', 'Outcome'], ['按法律和规则重新算过', 'recomputed under the law and the rules']),
  certificate: words(
    ['结果证书', 'Certificate'],
    ['由约定的钥匙签发，说的就是这份档案', 'validly signed, and matches this record'],
  ),
};

/** A public record has no archive by area, so these checks show less. */
export const PUBLIC_RECORD_CHECKS: Readonly<Record<RecordCheck, Words>> = {
  ...RECORD_CHECKS,
  pair: words(['选票档案', 'Archive'], ['公开档案只有人数这一份', 'a public record has only the one by people']),
  turnout: words(['参加情况', 'Turnout'], ['人数算得对，面积都在名册上', 'people are correct; areas are on the roll']),
  closing: words(
    ['保管人签字', 'Signatures'],
    ['保管人签字解密的正是这个人数合计', 'the trustees signed this total by people'],
  ),
  outcome: words(
    ['表决结果', 'Outcome'],
    ['人数重新算过，与面积的结论不矛盾', 'people recounted; they fit the verdict'],
  ),
};
