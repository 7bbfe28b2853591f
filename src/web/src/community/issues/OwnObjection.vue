<script setup lang="ts">
/** Shows an owner's objection to a poll, with its status, the answer and their original message. */
import { day } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { ABOUT, W as OBJECTION_TEXTS } from '../../public/objections/words.ts';
import { formatIssueNumber } from './issue.ts';
import { loadOwnObjections } from './own.ts';
import { tagObjection } from './own-things.ts';
import OwnWords from './OwnWords.vue';
import { OWN, TEXTS } from './words.ts';

const { community, poll, number } = defineProps<{ community: string; poll: string; number: string }>();
const objectionQuery = useQuery(
  async () =>
    (await loadOwnObjections(community)).find((own) => own.poll === poll && own.number === Number(number)) ?? null,
);
</script>

<template>
  <h1 tabindex="-1">{{ t(TEXTS.myObjection) }} · {{ t(formatIssueNumber(Number(number))) }}</h1>
  <AskedPart v-slot="{ value: objection }" :asked="objectionQuery">
    <p v-if="!objection" class="panel warn">{{ t(OWN.notYours) }}</p>
    <template v-else>
      <section class="card">
        <h2 lang="zh-CN">{{ objection.poll_title }}</h2>
        <p><span class="tag" :class="tagObjection(objection).tone">{{ t(tagObjection(objection).words) }}</span></p>
        <p v-if="objection.answer" class="text" lang="zh-CN">{{ objection.answer }}</p>
        <dl class="facts">
          <dt>{{ t(OBJECTION_TEXTS.aboutWhat) }}</dt>
          <dd>{{ t(ABOUT[objection.about] ?? OBJECTION_TEXTS.aboutWhat) }}</dd>
          <dt>{{ t(TEXTS.raisedOn) }}</dt>
          <dd>{{ t(day(objection.at)) }}</dd>
        </dl>
      </section>
      <OwnWords
        :statement="objection"
        :link="`#/issues/poll/${poll}/${number}`"
        :is-open="!objection.decision && !objection.withdrawn"
        :can-withdraw="objection.about !== 'ballot'"
      />
    </template>
    <div class="card lines">
      <GoRow :label="OBJECTION_TEXTS.list" :href="`/p/${poll}#/objections`" />
    </div>
  </AskedPart>
</template>
