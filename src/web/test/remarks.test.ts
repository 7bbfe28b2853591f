/** What the auditor's page says beside a result: everything that `yepiao verify` says there, in both languages. */
import { describe, expect, it } from 'vitest';
import { sourceOf } from '../src/audit/input.ts';
import { auditRecord } from '../src/audit/record/audit.ts';
import { warningsOf } from '../src/audit/record/warnings.ts';
import { decisionsOf, remarksOf, explainSecondTally } from '../src/verify/remarks.ts';
import type { RecordView } from '../src/verify/work/messages.ts';
import { Remembering, unpack } from './archives.ts';

const files = unpack('forged.tar.zst');
const checker = new Remembering();

async function view(name: string): Promise<RecordView> {
  const report = await auditRecord(sourceOf(files.get(name) as Uint8Array), checker);
  if (typeof report === 'string') throw new Error(report);
  return { ...report, madeBy: report.opening?.credentials.madeBy };
}

const told = (all: readonly { readonly zh: string; readonly en: string }[], zh: string, en: string): void => {
  expect(all.some((own) => own.zh.includes(zh) && own.en.includes(en)), `${zh}: ${all.map((own) => own.zh).join('\n')}`).toBe(true);
};

describe('beside a result', () => {
  it('how long people could vote, who made the credentials, what is assumed', async () => {
    const remarks = remarksOf(await view('simulated-papers.zip'));
    told(remarks, '是假定的', 'are assumptions');
    told(remarks, '怎样核验是不是本人', 'were identified');
  });

  it('that entries were lost, before a result can weigh them: as a warning, which is not folded away with the rest', async () => {
    const report = { ...(await view('simulated-papers.zip')), disclosure: undefined, losses: [{ index: 9, kept: 7, size: 9, root: '' }] };
    told(warningsOf(report), '丢了 2 条记录', 'lost 2 entries');
    expect(remarksOf(report).filter(({ zh }) => zh.includes('丢了'))).toEqual([]);
  });

  it('that voting was too short: once, unless the disclosure states another length than the log shows', async () => {
    const report = await view('v4-registered-full.zip');
    const day = 86_400_000;
    const window = { from: 0, until: 2 * day - 5000, min: 5, max: 60, isKept: false };
    const countOwnWarnings = (actualMs: number): number => {
      if (!report.disclosure) throw new Error('no disclosure');
      const periods = [{ period: 'vote_window', requiredDays: 5, isWorkingDays: false, actualMs, reason: '' }] as const;
      const disclosure = { ...report.disclosure, facts: { ...report.disclosure.facts, periods } };
      const warnings = warningsOf({ ...report, disclosure, remarks: { ...report.remarks, window } });
      return warnings.filter(({ zh }) => zh.includes('投票历时')).length;
    };

    expect([2 * day, 4 * day].map(countOwnWarnings)).toEqual([0, 1]);
  });

  it.each(['full', 'public'])('how many counted ballots rest on each proof, in the %s record', async (edition) => {
    const report = await view(`v4-registered-${edition}.zip`);
    told(remarksOf(report), '核对证件照片 1 人，两位工作人员核对本人（不用通知单） 1 人', '1 by a photo of the ID, 1 by two live ID checks');
    expect(warningsOf(report).filter(({ zh }) => zh.includes('照片'))).toEqual([]);
  });

  it('that the weak way to recognise voters is weak', async () => {
    told(remarksOf(await view('remarks-the_weak_way_to_recognise_voters_is_called_so.zip')), '知道这四位的人都能冒充', 'are weak proof');
  });

  it('the second tally, never as the result', async () => {
    const report = await view('remarks-where_the_silent_follow_the_majority_that_is_counted_apart.zip');
    const { silent, items } = report.remarks.second ?? { silent: { people: 0n, area: 0n }, items: [] };
    expect(silent.people).toBeGreaterThan(0n);
    expect(explainSecondTally(report)?.zh).toContain('无法核对');
    const sentences = items.flatMap((item) => item.sentences);
    expect(sentences.length).toBeGreaterThan(0);
    for (const { zh, en } of sentences) {
      expect(zh.startsWith('另计（')).toBe(true);
      expect(en.startsWith('Counted apart, ')).toBe(true);
    }
  });

  it('who took ballots out, and who cancelled a poll', async () => {
    told(decisionsOf(await view('simulated-committee.zip')), '作废。理由：', 'was voided by entry');
    told(decisionsOf(await view('honest-a_poll_cancelled_while_people_vote_has_a_record.zip')), '表决取消。理由：', 'the poll was cancelled');
  });
});
