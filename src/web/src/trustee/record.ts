/** Verifies the whole record with the auditor's workers, and compares it with the trustee's saved checkpoints. */
import { computed } from 'vue';
import { shown } from '../audit/said.ts';
import { task } from '../guide/task.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { toDecrypt } from '../participants/decrypt.ts';
import { ParticipantError } from '../participants/trouble.ts';
import { useSession } from '../verify/session.ts';
import type { Link } from './link.ts';

const NO_RECORD = bilingual('这不是完整档案 full-record.zip。', 'This is not the full record (full-record.zip).');
const PUBLIC_RECORD = bilingual(
  '这是公开档案，里面没有各票的面积，不能用它签名。请向负责人要完整档案 full-record.zip，再放进来。',
  'This is the public record, which lacks the areas that you must check before signing. Ask the chair for the full record (full-record.zip), and add that instead.',
);
const OTHER_ZIP = bilingual(
  '这个压缩包不是选举档案。full-record.zip 要原样放进来，不要解压再压缩；别的压缩包请先解压，再选里面的文件。',
  'This zip file is not the record. Add full-record.zip exactly as you received it, without unzipping it. For any other zip file, unzip it first and choose the files inside.',
);
const CANCELLED = bilingual('这次表决已经取消，不开票。', 'The poll was cancelled, so there is nothing to decrypt.');
const OTHER_POLL = bilingual('这是另一次表决的档案。', 'This is the record of another poll.');
const NOT_FETCHED = bilingual(
  '档案没有下载下来。请检查网络，再试一次。',
  'The record could not be downloaded. Check your connection and try again.',
);

/** `poll` returns the poll's ID, or an empty string if it is unknown. */
export function useRecord(poll: () => string) {
  const audit = useSession();
  const report = computed(() => (audit.opened.value?.kind === 'record' ? audit.opened.value.report : undefined));

  /** The reason why the record must not be signed, if there is one. */
  const objection = computed((): Bilingual | undefined => {
    const opened = audit.opened.value;
    const held = audit.held.value;
    if (!opened) return undefined;
    if (!report.value) return NO_RECORD;
    if (!opened.valid) return opened.conclusion;
    if (report.value.stage === 'cancelled' || held.some(({ since }) => since === 'cancelled')) return CANCELLED;
    if (poll() && report.value.archives[0].election?.parameters.uuid !== poll()) return OTHER_POLL;
    if (report.value.edition === 'public') return PUBLIC_RECORD;

    const broken = held.find(({ holds, since }) => !holds && since !== 'lost');
    if (!broken) return undefined;

    const name = shown(broken.name);
    const { zh, en } = broken.said;
    const needs = broken.needs ?? '';
    return bilingual(`${name}：${zh} ${needs}`, `${name}: ${en} ${needs}`);
  });

  function throwProblem(): void {
    if (audit.state.problem) throw new ParticipantError(audit.state.problem);
  }

  /** These are compared with every record opened in this tab, so that checking again does not clear an objection. */
  const checkpoints: File[] = [];

  async function check(file: File): Promise<void> {
    task.doing = bilingual('正在核对每一张选票，请不要关掉这一页……', 'Checking every ballot; keep this page open…');
    await audit.open([file]);
    if (audit.state.isOtherZip) throw new ParticipantError(OTHER_ZIP);
    throwProblem();
    // The wrong download is no reason to raise the alarm, which an objection would do.
    if (objection.value === PUBLIC_RECORD) {
      audit.again();
      throw new ParticipantError(PUBLIC_RECORD);
    }
    if (report.value && checkpoints.length > 0) await audit.keep(checkpoints).then(throwProblem);
  }

  return {
    state: audit.state,
    held: audit.held,
    report,
    objection,
    /** The data to sign and decrypt. It is available only if the record passed every check. */
    checked: computed(() =>
      report.value?.statement && !objection.value ? toDecrypt(report.value.statement, report.value.sums) : undefined,
    ),
    check,
    async fetch(link: Link): Promise<void> {
      const record = await link.fetchRecord((part) => {
        const percent = Math.floor(100 * part);
        task.doing = bilingual(`正在下载档案：${percent}%`, `Fetching the record: ${percent}%`);
      });
      if (!record) throw new ParticipantError(NOT_FETCHED);
      await check(new File([record], 'full-record.zip'));
    },
    hold(files: readonly File[]): Promise<void> {
      if (!report.value)
        throw new ParticipantError(
          bilingual('请先核对档案，再放防改码。', 'Check the record first, then add the checkpoints.'),
        );
      checkpoints.push(...files);
      return audit.keep(files).then(throwProblem);
    },
  };
}
