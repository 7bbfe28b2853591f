<script setup lang="ts">
/** Shows a poll's result, with links to its certificate, its record and the verifier. */
import { computed } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { day } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { orNone, useQuery } from '../../base/query.ts';
import { DECIDED_NOTHING } from '../../base/undecided.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { listCaveats, listCurrentItems } from '../../public/result/current.ts';
import OutcomeTag from '../../public/result/OutcomeTag.vue';
import type { CommunityPoll } from './states.ts';

const { poll } = defineProps<{ poll: CommunityPoll }>();
const outcomes = useQuery(async () => {
  const result = await fetchJson(`polls/${poll.id}/result`, { fresh: true });
  const isTied = result.certified.items.some(
    (item) => item.type === 'committee' && item.readings.by_rule.ties.length > 0,
  );
  const lot = isTied ? await orNone(fetchJson(`polls/${poll.id}/tie-lot`)) : null;

  return { items: listCurrentItems(result, lot), caveats: listCaveats(result) };
});

const TEXTS = {
  resultNotFinal: bilingual('结果还在公示，没有生效', 'Published, not yet final'),
  undecided: bilingual('同意的不够，不能实施', 'Not enough votes in favour to go ahead'),
  closedOn: bilingual('投票截止于', 'voting ended '),
  resultFinal: bilingual('结果已生效', 'Final'),
};
const finality = computed(() => (poll.state === 'published' ? TEXTS.resultNotFinal : TEXTS.resultFinal));
const EVIDENCE_LINKS = [
  { name: bilingual('全部数字和结果证书', 'All figures, and the certificate'), href: `/p/${poll.id}#/result` },
  { name: bilingual('下载选举档案', 'Download the record'), href: `/p/${poll.id}#/files` },
  { name: bilingual('自己核对结果', 'Check the result yourself'), href: `/verify?poll=${poll.id}` },
];
</script>

<template>
  <section class="card lines outcomes">
    <div class="card-head"><h2 lang="zh-CN">{{ poll.title }}</h2></div>
    <p class="small soft">
      {{ t(poll.decided_nothing ? DECIDED_NOTHING : finality) }}<template v-if="poll.closes">
        · {{ t(TEXTS.closedOn) }}{{ t(day(new Date(Date.parse(poll.closes) - 1).toISOString())) }}
      </template>
    </p>
    <AskedPart v-slot="{ value }" :asked="outcomes">
      <p v-for="caveat in value.caveats" :key="caveat.en" class="panel warn small">{{ t(caveat) }}</p>
      <a
        v-for="({ item, outcome }, index) in value.items"
        :key="index"
        class="go small"
        :href="`/p/${poll.id}#/result`"
      >
        <span class="grow">
          <span lang="zh-CN">{{ item.title }}</span>
          <span v-if="outcome.verdict === 'no_decision'" class="soft">
            <br />{{ t(TEXTS.undecided) }}
          </span>
        </span>{{ ' ' }}
        <OutcomeTag :outcome="outcome" />
      </a>
    </AskedPart>
    <GoRow v-for="{ name, href } in EVIDENCE_LINKS" :key="href" class="small" :href="href">
      <span class="grow soft">{{ t(name) }}</span>
    </GoRow>
  </section>
</template>
