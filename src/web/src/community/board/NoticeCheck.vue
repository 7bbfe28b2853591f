<script setup lang="ts">
/** Shows whether the board still matches the signed checkpoint in a printed notice's QR code. */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import type { Outcome } from './compare.ts';

type Finding = Outcome | 'takenDown';

const { parameter, entry } = defineProps<{
  /** `note=…`, from the link in the QR code. */
  parameter: string;
  entry?: Schema<'BoardEntry'> | undefined;
}>();
const outcomeQuery = useQuery(async (): Promise<Finding> => {
  const outcome = await (await import('./compare.ts')).compareNotice(parameter, entry);
  // No digest covers what remains of an entry that was taken down.
  return outcome === 'included' && !entry?.content ? 'takenDown' : outcome;
});

const VERDICTS: Record<Finding, { tone: string; verdict: Bilingual; advice: Bilingual }> = {
  included: {
    tone: 'good',
    verdict: bilingual('✓ 和纸上的二维码对得上。', '✓ This notice matches the printed QR code.'),
    advice: bilingual(
      '这份公告印出来以后没有改过，更早的公告也没有少。纸上的正文和数字应当和下面的一样；系统加的说明，写法会有不同。',
      'This entry has not changed since it was printed, and no earlier entry is missing. The printed text and figures should match those below, though automatic notes may be worded differently.',
    ),
  },
  takenDown: {
    tone: 'warn',
    verdict: bilingual(
      '纸上的二维码是真的，但这份公告已经撤下。',
      'The printed QR code is genuine, but this entry was taken down.',
    ),
    advice: bilingual(
      '下面留着的字和数字没法核对，请以纸上的为准。',
      'The remaining text cannot be verified. Rely on the printed notice.',
    ),
  },
  lost: {
    tone: 'warn',
    verdict: bilingual(
      '纸上二维码对应的记录不见了，系统自称是恢复备份时丢的。',
      'The record for this QR code is missing. The service reports that it was lost when a backup was restored.',
    ),
    advice: bilingual(
      '这个说法无法证实。请留着这张纸；公告不见了或者不一样的，请业委会重新发布，并告诉街道、社区。',
      'This explanation cannot be verified. Keep the printed notice. If the entry is gone or differs, ask the committee to post it again, and tell the subdistrict office.',
    ),
  },
  fork: {
    tone: 'bad',
    verdict: bilingual('✗ 和纸上的二维码对不上。', '✗ This notice does not match the printed QR code.'),
    advice: bilingual(
      '这份公告或者更早的公告，印出来以后被改过或删掉了。请把这张纸连二维码拍下来，告诉居委会。',
      'This entry or an earlier one was changed or deleted after printing. Photograph the notice and its QR code, and tell the residents’ committee.',
    ),
  },
  unsigned: {
    tone: 'bad',
    verdict: bilingual(
      '✗ 纸上的二维码不是本小区为这份公告签的。',
      '✗ The community did not sign the printed QR code for this entry.',
    ),
    advice: bilingual(
      '请再扫一次。还是这样，请把这张纸拍下来，告诉居委会。',
      'Scan it again. If it still fails, photograph the paper and tell the residents’ committee.',
    ),
  },
};
</script>

<template>
  <AskedPart v-slot="{ value: outcome }" :asked="outcomeQuery">
    <p class="panel" :class="VERDICTS[outcome].tone" role="status">
      <b>{{ t(VERDICTS[outcome].verdict) }}</b>
      {{ t(VERDICTS[outcome].advice) }}
    </p>
  </AskedPart>
</template>
