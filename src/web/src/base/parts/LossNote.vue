<script setup lang="ts">
/** Warns that votes were lost when the server was restored from a backup, and explains who must vote again. */
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { moment } from '../figures.ts';
import type { Schema } from '../query.ts';

const { poll } = defineProps<{ poll: Schema<'PublicPoll'> }>();

function describeLoss({ since }: Schema<'LostEntries'>): Bilingual {
  const from = since === undefined ? bilingual('开始投票', 'voting began') : moment(since);

  // Staff may still have the envelopes, so paper voters are not told to vote again.
  if (poll.paper_only)
    return bilingual(
      `服务器出过故障，${from.zh} 以后投的票没有保存下来。请在“查我的票”里核对。`,
      `The server failed, and votes cast after ${from.en} were lost. Please check your ballot.`,
    );

  return poll.state === 'open'
    ? bilingual(
        `服务器出过故障，${from.zh} 以后投的票没有保存下来。这以后投过票的，请用原来的通知单再投一次，或者用纸质选票。`,
        `The server failed, and votes cast after ${from.en} were lost. If you voted after that, please vote again with the same slip, or on paper.`,
      )
    : bilingual(
        `服务器出过故障，${from.zh} 以后投的票没有保存下来；没有重新投的，没有计入。留有回执的，请在“查我的票”里交回。`,
        `The server failed, and votes cast after ${from.en} were lost. They were not counted unless cast again. If you have a receipt, submit it when you check your ballot.`,
      );
}

/** The warning for when no loss is known but one cannot be ruled out. */
function askToCheck(since: string | undefined): Bilingual {
  const from = since === undefined ? bilingual('开始投票', 'voting began') : moment(since);
  return bilingual(
    `服务器出过故障，${from.zh} 以后投的票可能没有保存下来。请在“查我的票”里核对。`,
    `The server failed, and votes cast after ${from.en} may be lost. Please check your ballot.`,
  );
}
</script>

<template>
  <p v-for="loss in poll.losses" :key="loss.index" class="panel warn"><b>{{ t(describeLoss(loss)) }}</b></p>
  <p
    v-for="(one, at) in poll.restorations?.filter(({ since }) => !poll.losses?.some((loss) => loss.since === since))"
    :key="`restored-${at}`"
    class="panel warn"
  >
    {{ t(askToCheck(one.since)) }}
  </p>
  <p v-if="poll.lost_receipts && !poll.restorations" class="panel warn">{{ t(askToCheck(undefined)) }}</p>
</template>
