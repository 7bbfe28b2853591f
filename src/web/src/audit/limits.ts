/** What a file alone does not prove, and what would. Every report says it. */
import { said, type Said } from './said.ts';

export interface Limit {
  /** A stable name for machines. */
  readonly code: string;
  /** What is not proved. */
  readonly what: Said;
  /** What to do about it. */
  readonly remedy: Said;
}

const limit = (code: string, what: readonly [string, string], remedy: readonly [string, string]): Limit => ({
  code,
  what: said(...what),
  remedy: said(...remedy),
});

const CREDENTIALS = limit(
  'credentials',
  ['投票通知单是不是都在本人手里。', "Whether each credential was held by its owner."],
  [
    '公开页上有参加名单，每户都可以看看自己家；没投却在名单上，请马上提出异议。',
    'Check the participation list, and object if you are on it but did not vote.',
  ],
);

const THIS_PROGRAM = limit(
  'this_program',
  ['这一页自己算得对不对。', 'Whether this program itself is correct.'],
  [
    '懂电脑的人可以用别人写的程序再查一遍，方法在下面。',
    'You can cross-check with an independent program, as described below.',
  ],
);

/** Of an archive. */
export const ARCHIVE_LIMITS: readonly Limit[] = [
  // A ballot left out before it was chained leaves no trace in the file.
  limit(
    'omitted_ballots',
    ['大家投的票是不是都在这份文件里。', 'Whether any ballot was left out.'],
    [
      '请检查整套选举档案（record.zip）；投票人请拿回执上的查票码到公开记录里查。',
      'Check the election record, record.zip. Voters can look up their receipts in the public log.',
    ],
  ),
  // Any weights are consistent in themselves.
  limit(
    'weights',
    ['每票按多少计，是不是与业主名册一致。', "Whether the weights match the owner roll."],
    ['请把上面的合计与公示的业主名册核对。', 'Compare the sums above with the published roll.'],
  ),
  CREDENTIALS,
  // The decryption proof of version 1 hashes neither the ciphertext nor the factor (weak Fiat–Shamir).
  limit(
    'decryption_proof',
    [
      '保管人与最后投票的人串通时，开出的数字是不是真的。',
      'Whether the totals are correct if a trustee colluded with the last voter.',
    ],
    [
      '整套选举档案里有更强的开票证明，请一并检查。',
      "The election record contains a stronger decryption proof, so verify that too.",
    ],
  ),
  // An archive counts once, by people or by area, and knows no paper; the law asks for both, and counts paper.
  limit(
    'legal_outcome',
    ['表决在法律上有没有通过。', 'Whether the proposal legally passed.'],
    [
      '那要看人数、面积两份文件，还要加上纸质选票；请看整套选举档案里的计票证书。',
      'That depends on both archives (people and area) and the paper ballots. See the certificate in the election record.',
    ],
  ),
  THIS_PROGRAM,
];

/** Of a record. */
export const RECORD_LIMITS: readonly Limit[] = [
  // A ballot that never reached the log leaves no trace in it; nor does a second log shown to others.
  limit(
    'omitted_ballots',
    ['大家投的票是不是都进了公开记录。', 'Whether any ballot failed to reach the log.'],
    [
      '每位业主都可以用“查我的票”找到自己的那一张；回执和公告栏上的防改码，可以在下面核对。',
      'Voters can use “Find my ballot”. You can also check receipts, and checkpoints from the notice board, below.',
    ],
  ),
  limit(
    'roll',
    ['名册上的人和面积对不对。', 'Whether the owners and areas on the roll are correct.'],
    ['可以与公示的业主名册对照。', 'Compare with the posted roll.'],
  ),
  CREDENTIALS,
  limit(
    'devices',
    ['手机加密的是不是投票人自己的选择。', "Whether a voter's device encrypted what the voter chose."],
    ['投票时可以按“先检查加密”验证，也可以改投纸质选票。', 'Each voter can check the encryption before casting, or vote on paper.'],
  ),
  THIS_PROGRAM,
];
