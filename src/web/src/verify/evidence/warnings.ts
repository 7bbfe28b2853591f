/** Warnings about a valid evidence file that could change how its result is interpreted. */
import type { ConsultationEvidence, Evidence } from '../../audit/evidence/audit.ts';
import type { Line } from '../../audit/evidence/list.ts';
import { listOmissions, type Omission } from '../../audit/evidence/omissions.ts';
import type { MatterVerdict } from '../../audit/outcome/matter.ts';
import { equals, squareMetres, ZERO } from '../../audit/outcome/weight.ts';
import { describeCount } from '../../audit/said.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

const VERDICT_NAMES: Readonly<Record<MatterVerdict, Bilingual>> = {
  carried: bilingual('表决通过', 'passed'),
  rejected: bilingual('表决未通过', 'failed'),
  no_decision: bilingual('未形成有效决定', 'no decision'),
  too_few_took_part: bilingual('未达参与比例', 'too few took part'),
};

const OMISSIONS: Readonly<Record<Omission, Bilingual>> = {
  entry: bilingual(
    '文件里没有公告的正文，无法核对当时公布的内容。',
    "The file omits the post's text, so what was published cannot be checked.",
  ),
  wording: bilingual(
    '文件里没有题目和选项的原文，无法核对当时问的是什么。',
    'The file omits the questions and options, so what was asked cannot be checked.',
  ),
  list: bilingual(
    '文件里只有结果公告，没有答复的记录，无法核对公告里的数字。',
    'The file has the posted result but no responses, so its figures cannot be checked.',
  ),
  attachments: bilingual(
    '公告写明的附件没有全在文件里，缺的无法核对。',
    'The file omits attachments that the post names, so they cannot be checked.',
  ),
};

/** The verdicts that the vote would have had without the staff's changes. */
export function listOtherVerdicts({ conduct, disclosure }: ConsultationEvidence): Bilingual[] {
  const describe = (verdict: MatterVerdict | undefined, { zh, en }: Bilingual): Bilingual[] =>
    verdict
      ? [
          bilingual(
            `${zh}，结果是“${VERDICT_NAMES[verdict].zh}”。`,
            `${en}, the result would be: ${VERDICT_NAMES[verdict].en}.`,
          ),
        ]
      : [];

  return [
    ...describe(
      (conduct ?? disclosure)?.verdictByOwnLines,
      bilingual(
        '如果以业主自己用原手机号作的答复为准',
        "If the responses from the owners' original phone numbers had counted",
      ),
    ),
    ...describe(
      disclosure?.verdictAsPublished,
      bilingual('如果按发布时的名册计算', 'With the roll as it was at publication'),
    ),
  ];
}

function describeResponses({ conduct, disclosure }: ConsultationEvidence): Bilingual[] {
  const counts = (conduct ?? disclosure)?.lines;
  if (!counts) {
    return [
      bilingual(
        '这个文件看不出有多少答复由工作人员登记或取代，须核验完整版。',
        'This file does not show how many responses the staff entered or replaced. Verify the full file.',
      ),
    ];
  }

  const { phone, door, paper, mandate } = counts;
  return [
    bilingual(
      `计入的答复：手机 ${phone} 户；工作人员登记的：上门 ${door} 户、纸质 ${paper} 户、委托 ${mandate} 户。`,
      `Counted responses by phone: ${phone}. Entered by staff: ${door} at the door, ${paper} on paper, ${mandate} by proxy.`,
    ),
    ...describeCount(
      counts.ownReplaced,
      bilingual('户的手机答复被工作人员的登记取代。', 'Phone responses that staff replaced'),
    ),
    ...describeCount(
      counts.enteredReplaced,
      bilingual('户的登记后来被工作人员改过。', 'Entries that staff changed later'),
    ),
    ...describeCount(counts.enteredLate, bilingual('户是截止以后补录的。', 'Responses entered after the deadline')),
    ...describeCount(
      counts.fromChangedNumbers,
      bilingual('户用新改的手机号答复。', 'Responses from recently changed phone numbers'),
    ),
    ...describeCount(
      counts.heldBack,
      bilingual('户改号以后的答复没有计入。', 'Uncounted responses from changed phone numbers'),
    ),
  ];
}

function describeSignatures({ lines = [], statuses, hasRoll }: ConsultationEvidence): Bilingual[] {
  const signatures = lines.filter((_, index) => statuses?.[index] === 'counts');
  const count = (matches: (line: Line) => boolean | undefined): number => signatures.filter(matches).length;
  const all = signatures.length;
  const entered = count(({ way }) => way !== 'phone');
  const withoutRoll = bilingual(
    '没有对照业主名册：房号和面积是自己填的，也算不出比例。',
    'There was no roll: the flats and areas are self-declared, and their share of all owners is unknown.',
  );

  return [
    bilingual(
      `${all} 个签名中，${entered} 个由发起人登记，${all - entered} 个是业主用手机签的。`,
      `The initiator entered ${entered} of the ${all} signatures, and ${all - entered} came from owners' phones.`,
    ),
    ...describeCount(
      count(({ petition }) => petition?.isFromChangedNumber),
      bilingual('个签名来自新改的手机号。', 'Signatures from recently changed phone numbers'),
    ),
    ...describeCount(
      count(({ petition }) => petition?.isEnteredAgain),
      bilingual('个签名是撤回以后重新登记的。', 'Signatures entered again after a withdrawal'),
    ),
    ...(hasRoll ? [] : [withoutRoll]),
  ];
}

function describeDisclosure({ disclosure }: ConsultationEvidence): Bilingual[] {
  if (!disclosure) return [];
  const { removed, added, rollVersions, renamed, numbersChanged } = disclosure.electorate;
  const { earlier } = disclosure;
  const warnings: Bilingual[] = [];

  if (equals(removed, ZERO) && equals(added, ZERO)) {
    warnings.push(
      ...describeCount(
        rollVersions,
        bilingual(
          '次名册更正是发布以后作的，最后的人数和面积没有变。',
          'Roll corrections after publication that left the totals unchanged',
        ),
      ),
    );
  } else {
    warnings.push(
      bilingual(
        `发布以后，名册减少 ${removed.people} 人（${squareMetres(removed.area)} ㎡），增加 ${added.people} 人（${squareMetres(added.area)} ㎡）。`,
        `Owners removed from the roll after publication: ${removed.people} (${squareMetres(removed.area)} m²). Added: ${added.people} (${squareMetres(added.area)} m²).`,
      ),
    );
  }
  warnings.push(
    ...describeCount(
      renamed,
      bilingual('户在发布以后改了姓名或共有人。', 'Voters whose names or co-owners changed after publication'),
    ),
    ...describeCount(
      numbersChanged,
      bilingual('户的手机号在发布以后被更改或补登。', 'Voters whose phone number staff changed or added'),
    ),
  );

  if (earlier.isRollErased) {
    warnings.push(
      bilingual(
        `发布前不久的名册已删除，无法核对增减；${earlier.numbers} 户改了手机号。`,
        `The roll from shortly before publication was erased, so its changes are unknown. Phone numbers changed: ${earlier.numbers}.`,
      ),
    );
  } else if (earlier.removed > 0 || earlier.added > 0 || earlier.numbers > 0) {
    warnings.push(
      bilingual(
        `发布前不久，名册减少 ${earlier.removed} 人，增加 ${earlier.added} 人，${earlier.numbers} 户改了手机号。`,
        `Owners removed shortly before publication: ${earlier.removed}. Added: ${earlier.added}. Phone numbers changed: ${earlier.numbers}.`,
      ),
    );
  }
  return warnings;
}

function describeRestores({ end: { restores } }: ConsultationEvidence): Bilingual[] {
  if (restores.length === 0) return [];
  return [
    bilingual(
      `系统自称进行期间从备份恢复过 ${restores.length} 次，可能少了答复。这个说法无法证实。`,
      `Backup restores that the service reported during the response period: ${restores.length}. That cannot be confirmed, and responses may be missing.`,
    ),
  ];
}

function describeEnding({ opening, end, disclosure }: ConsultationEvidence): Bilingual[] {
  if (opening.purpose !== 'petition' && end.endedAt < opening.closesAt) {
    return [bilingual('工作人员在截止时间以前就结束了。', 'Staff closed the consultation before the deadline.')];
  }
  return disclosure?.ending === 'during_late_entry'
    ? [bilingual('工作人员没有等满两天的补录期就结束了。', 'Staff did not wait the two days allowed for late entries.')]
    : [];
}

function describeConsultation(list: ConsultationEvidence): Bilingual[] {
  const { opening, end, conduct, hashes } = list;
  if (!end.totals) return describeRestores(list);

  const isPetition = opening.purpose === 'petition';
  const withoutOwnResponse = Number(end.totals.answered.people) - hashes.length;
  return [
    ...listOtherVerdicts(list),
    ...(isPetition ? describeSignatures(list) : describeResponses(list)),
    ...describeDisclosure(list),
    ...describeCount(
      conduct?.changedVoters ?? 0,
      bilingual(
        '户计票时的房屋、姓名或面积与答复时不同。',
        'Voters whose flats, names or area changed after they responded',
      ),
    ),
    ...describeCount(
      withoutOwnResponse,
      bilingual('人没有单独的答复却被计入，请查名册的更正。', 'Voters counted without a response of their own'),
    ),
    ...describeCount(
      end.totals.lapsed,
      bilingual('人答复以后不在名册上了，没有计入。', 'Responses not counted because the owner left the roll'),
    ),
    ...describeEnding(list),
    ...describeRestores(list),
  ];
}

export function listWarnings(evidence: Evidence): Bilingual[] {
  const omissions = listOmissions(evidence).map((omission) => OMISSIONS[omission]);
  return [...omissions, ...(evidence.list ? describeConsultation(evidence.list) : [])];
}
