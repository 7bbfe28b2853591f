/**
 * What the page calls each check. They stand apart from the audit, so that its worker does not carry them a second
 * time.
 */
import type { ArchiveCheck } from './archive/checks.ts';
import type { RecordCheck } from './record/checks.ts';
import { said, type Said } from './said.ts';

/** What a check is called, and what holds if it passed. */
export interface Words {
  readonly name: Said;
  readonly meaning: Said;
}

const words = (name: readonly [string, string], meaning: readonly [string, string]): Words => ({
  name: said(...name),
  meaning: said(...meaning),
});

export const ARCHIVE_CHECKS: Readonly<Record<ArchiveCheck, Words>> = {
  // Every byte that carries no content is the one the format forces: else two files could claim to be the same
  // election.
  bytes: words(['文件', 'File'], ['文件完整，没有夹带别的东西', 'complete, with nothing hidden in it']),
  digests: words(
    ['内容', 'Contents'],
    ['每份内容都与它的文件校验码相符', 'every part matches the code it is filed under'],
  ),
  chain: words(
    ['前后相连', 'Sequence'],
    ['每条记录都接着前一条，没有抽掉或插入', 'each event follows on; none removed or added'],
  ),
  // The independent tool does not ask this, and counts only part of the ballots where the order is another.
  grammar: words(
    ['先后次序', 'Order of events'],
    ['先设定，再投票、截止、相加、开票', 'setup, votes, close, sum, opening, result'],
  ),
  election: words(
    ['选举设定', 'Election'],
    ['题目、选项和加密的钥匙都合规定', 'questions, answers and key are in order'],
  ),
  trustees: words(['钥匙保管人', 'Trustees'], ['每位保管人都证明了自己持有钥匙', 'each has proved to hold a key']),
  election_key: words(
    ['选举的钥匙', 'Election key'],
    ['只由保管人的钥匙合成，别人打不开选票', "made of the trustees' keys and no other"],
  ),
  credentials: words(
    ['投票资格码', 'Credentials'],
    ['没有重复的资格码，每票按多少计都写得明白', 'no duplicates; every weight is a plain number'],
  ),
  ballots: words(
    ['选票', 'Ballots'],
    ['每张都填得合规，并有投票资格码的签名', 'each is filled in properly and signed'],
  ),
  ballot_credentials: words(
    ['投票资格', 'Right to vote'],
    ['每张选票的资格码都在名单上', "every ballot's credential is on the list"],
  ),
  // A copied ballot would undo a later one of the same voter.
  ballot_copies: words(['复制的选票', 'Copied ballots'], ['没有一张选票被原样放进两次', 'no ballot was put in twice']),
  encrypted_tally: words(
    ['加密的总数', 'Encrypted sum'],
    ['重新加过，正是每人最后一张选票之和', "each voter's last ballot, added up again"],
  ),
  tally_size: words(
    ['参加的人数', 'Turnout'],
    ['写明的人数和票数，与计入的选票相符', 'as many voters and as much weight as stated'],
  ),
  shares: words(['保管人开票', 'Opening'], ['开票的保管人用的都是自己的钥匙', 'every trustee used the right key']),
  quorum: words(['开票人数', 'Enough trustees'], ['开票的保管人够数', 'as many trustees as needed took part']),
  result: words(
    ['公布的结果', 'Result'],
    ['重新核过，正是保管人开出的数字', 'what the trustees opened, checked again'],
  ),
};

export const RECORD_CHECKS: Readonly<Record<RecordCheck, Words>> = {
  // No name twice, no path trick, no bomb, no byte that belongs to no file: else two programs could see two records in
  // one file.
  container: words(['压缩包', 'Zip'], ['只装着档案的文件，没有夹带', "holds the record's files and nothing hidden"]),
  files: words(['文件齐全', 'Files'], ['该有的文件都在，没有多余的', 'all that belong to this stage, no others']),
  manifest: words(
    ['文件清单', 'Manifest'],
    ['每个文件都与清单上的文件校验码相符', 'every file matches the list of digests'],
  ),
  rules: words(['规则', 'Rules'], ['就是事先定下的那套规则', 'the rule set that was fixed beforehand']),
  roll: words(
    ['业主名册', "Owners' roll"],
    ['就是公示的名册，人数和面积都对得上', 'as published; people and areas agree'],
  ),
  package: words(['公告内容', 'Announcement'], ['选票上问的就是公告的事项', 'the ballot asks what was announced']),
  // With φ every ballot and every decryption commits to both lists of credentials, their weights and the service's
  // keys.
  opening: words(
    ['投票前约定', 'Opening'],
    ['名单、面积、钥匙都在投票前定死', 'lists, areas and keys were fixed before'],
  ),
  // Else two sums could be decrypted without anybody who signs twice; and a copied key could sign in its owner's name.
  threshold: words(['保管人门限', 'Threshold'], ['要过半数的保管人一起才能解密', 'it takes more than half to decrypt']),
  log: words(['公开记录', 'Log'], ['每条都合规则，截止后没有再添选票', 'keeps the rules; no ballot after the close']),
  checkpoint: words(['防改码', 'Head of log'], ['公布的防改码就是这份记录的', 'the signed head is that of this log']),
  // Of a ballot that does not count, digest and credential are compared with the log; nothing follows from its proofs.
  cast: words(['收到的选票', 'Ballots cast'], ['记录里的每一张选票都在', 'every ballot of the log is here']),
  pair: words(
    ['两份档案', 'Both archives'],
    ['人数、面积两份里的选票完全相同', 'people and area hold the same ballots'],
  ),
  rebuilt: words(['重新生成', 'Rebuilt'], ['由公开记录重新生成，一字不差', 'made again from the log, byte for byte']),
  annex: words(['投票渠道', 'Channels'], ['每一票从哪个渠道来，都有据可查', 'how each vote came is on file']),
  paper: words(['纸质选票', 'Paper'], ['票数平衡，没有人投了两次', 'the papers balance; nobody counts twice']),
  turnout: words(['参加情况', 'Turnout'], ['参加的人数和面积算得对', 'people and area that took part']),
  closing: words(
    ['保管人签字', 'Signatures'],
    ['保管人签字解密的正是这两个合计', 'the trustees signed these very sums'],
  ),
  // The proofs of the archives alone do not bind what was decrypted.
  strong: words(
    ['解密证明', 'Decryption'],
    ['每位保管人都证明没有解密别的', 'each proved to have decrypted just that'],
  ),
  outcome: words(['表决结果', 'Outcome'], ['按法律和规则重新算过', 'computed again by law and rules']),
  certificate: words(
    ['结果证书', 'Certificate'],
    ['由约定的钥匙签发，说的就是这份档案', 'signed, and about this very record'],
  ),
};
