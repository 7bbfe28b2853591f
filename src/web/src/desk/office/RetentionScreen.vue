<script setup lang="ts">
/**
 * Data retention (资料保存): upcoming erasures, the legal hold that pauses them during a dispute, and the retention
 * period of each kind of personal data.
 */
import { computed, ref } from 'vue';
import { day } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import { tell } from '../told.ts';
import { loadWork, usePlace } from '../work.ts';

const { community } = defineProps<{ community: string }>();
const path = { community };
const retentionQuery = useQuery(() => api.GET('/api/v1/communities/{community}/retention', { params: { path } }));
const { hasRole } = usePlace();
const mayHold = computed(() => hasRole('chair', 'supervisor'));

const TEXTS = {
  heading: bilingual('资料保存', 'Retention'),
  upcoming: bilingual('即将删除的资料', 'About to be erased'),
  nothing: bilingual('30 天以内没有要删除的资料。', 'Nothing will be erased in the next 30 days.'),
  permanentWarning: bilingual(
    '删除以后不能恢复。要留底，请先下载备案材料，选举档案也在里面。表决结果、结果证书和最新的名册不会删除。',
    'Erasure cannot be undone. To keep a copy, download the filing bundle, which includes the election record. Results, certificates and the latest roll are not erased.',
  ),
  filing: bilingual('去备案页下载', 'Go to the filing'),
  toPetitions: bilingual('去查看', 'View'),
  dispute: bilingual('有诉讼或投诉？', 'Is there a lawsuit or a complaint?'),
  disputeHint: withTitles(({ chair }) =>
    bilingual(
      `${chair.zh}或街道、社区可以暂停删除，留下证据。`,
      `The ${chair.en} or a supervisor can put erasure on hold, to keep the evidence.`,
    ),
  ),
  askForHold: bilingual('请找他们在这一页暂停。', 'Ask one of them to do so on this page.'),
  reason: bilingual('是什么争议', 'What is the dispute about?'),
  reasonHint: withTitles(({ chair, member }) =>
    bilingual(
      `${chair.zh}和${member.zh}也能看到，请不要提没有递交的联名。`,
      `The ${chair.en} and members can read this, so do not mention any petition that has not been submitted.`,
    ),
  ),
  hold: bilingual('暂停删除', 'Put erasure on hold'),
  bySupervisor: bilingual(
    '这是街道、社区暂停的，只有街道、社区能恢复。',
    'A supervisor placed this hold, and only a supervisor can lift it.',
  ),
  byChair: withTitles(({ chair }) =>
    bilingual(
      `这是${chair.zh}暂停的，${chair.zh}随时可以恢复。`,
      `The ${chair.en} placed this hold, and can lift it at any time.`,
    ),
  ),
  takeOver: bilingual('改由街道、社区暂停', 'Take over the hold'),
  held: bilingual('删除已暂停', 'Erasure is on hold'),
  heldHint: bilingual(
    '所有资料都留着，选举档案和备案材料照常在“计票与结果”里下载。',
    'Nothing will be erased. You can still download the election record and the filing under “Count and result”.',
  ),
  lifted: bilingual(
    '已恢复到期删除。删除以前 30 天，“今天”会提醒您。',
    'The hold has been lifted. The Today page will remind you 30 days before anything is erased.',
  ),
  liftHint: bilingual(
    '争议结束以后请恢复。已经到期的资料，恢复 30 天以后删除。',
    'Lift the hold when the dispute is over. Data past its retention period will be erased 30 days later.',
  ),
  lift: bilingual('争议已结束，恢复到期删除', 'The dispute is over: lift the hold'),
  kinds: bilingual('各种资料保存多久', 'Retention periods'),
  why: bilingual('为什么：', 'Why: '),
  who: bilingual('给谁看：', 'Who sees it: '),
  until: bilingual('到什么时候：', 'Until: '),
};

function describeErasure({ kind, title = '', count, of_petitions }: Schema<'UpcomingErasure'>): Bilingual {
  if (of_petitions)
    return bilingual(
      `${count} 份联名的名单（业委会看不到这一条）`,
      `Signers of petitions (the committee does not see this row): ${count}`,
    );
  if (kind === 'poll')
    return bilingual(`“${title}”的选举档案和材料`, `The election record and documents for “${title}”`);
  if (kind === 'list')
    return bilingual(`${count} 份意见征集、记名表决里的姓名和签名`, `Names and signatures in consultations: ${count}`);
  if (kind === 'roll') return bilingual(`${count} 份旧版名册`, `Older versions of the roll: ${count}`);
  if (kind === 'import') return bilingual(`${count} 份没有导入完的名册文件`, `Unfinished roll imports: ${count}`);
  if (kind === 'issue')
    return bilingual(`议事厅 ${count} 个问题的原文和照片`, `Descriptions and photos of reported issues: ${count}`);
  return bilingual(`${count} 份处理过的业主登记`, `Processed registrations: ${count}`);
}

const reason = ref('');
const [sendAndReload, { sending, problem, wrong, key }] = useAction(async (request: () => Promise<unknown>) => {
  await request();
  await Promise.all([retentionQuery.again(), loadWork()]);
});
const placeHold = (text: string): Promise<void> =>
  sendAndReload(() =>
    api.POST('/api/v1/communities/{community}/retention/hold', {
      params: { path, header: key(text) },
      body: { reason: text },
    }),
  );
const liftHold = (): Promise<void> =>
  sendAndReload(async () => {
    await api.DELETE('/api/v1/communities/{community}/retention/hold', { params: { path } });
    tell(TEXTS.lifted);
  });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <AskedPart v-slot="{ value }" :asked="retentionQuery">
    <FormProblem :problem="problem" />
    <section v-if="value.hold" class="card">
      <h2>{{ t(TEXTS.held) }}</h2>
      <p>{{ t(day(value.hold.since)) }} · {{ value.hold.reason }}</p>
      <p class="soft">{{ t(TEXTS.heldHint) }} {{ t(TEXTS.liftHint) }}</p>
      <p v-if="value.hold.by_supervisor">{{ t(TEXTS.bySupervisor) }}</p>
      <p v-else-if="value.acts_as_supervisor">{{ t(TEXTS.byChair) }}</p>
      <div v-if="value.hold.by_supervisor ? value.acts_as_supervisor : mayHold" class="actions">
        <button
          v-if="value.acts_as_supervisor && !value.hold.by_supervisor"
          type="button"
          class="button"
          :disabled="sending"
          @click="placeHold(value.hold.reason)"
        >
          {{ t(TEXTS.takeOver) }}
        </button>
        <button type="button" class="button" :disabled="sending" @click="liftHold">{{ t(TEXTS.lift) }}</button>
      </div>
    </section>
    <template v-else>
      <section class="card">
        <h2>{{ t(TEXTS.upcoming) }}</h2>
        <p class="soft">{{ t(value.upcoming.length > 0 ? TEXTS.permanentWarning : TEXTS.nothing) }}</p>
        <ul v-if="value.upcoming.length > 0" class="list">
          <li
            v-for="erasure in value.upcoming"
            :key="erasure.poll ?? (erasure.of_petitions ? 'petition' : erasure.kind)"
          >
            <b class="grow">{{ t(describeErasure(erasure)) }}</b>
            <span class="tag warn">{{ t(day(erasure.due)) }}</span>
            <RouterLink v-if="erasure.poll" class="small-button" :to="linkTo('filing', community, erasure.poll)">
              {{ t(TEXTS.filing) }}
            </RouterLink>
            <RouterLink v-else-if="erasure.of_petitions" class="small-button" :to="linkTo('petitions', community)">
              {{ t(TEXTS.toPetitions) }}
            </RouterLink>
          </li>
        </ul>
      </section>
      <FoldPart :title="t(TEXTS.dispute)" :hint="t(TEXTS.disputeHint)" :open="value.upcoming.length > 0">
        <form v-if="mayHold" novalidate @submit.prevent="placeHold(reason)">
          <TextField
            v-model="reason"
            :label="t(TEXTS.reason)"
            :hint="value.acts_as_supervisor ? t(TEXTS.reasonHint) : ''"
            :most="500"
            :wrong="wrong['reason']"
          />
          <button type="submit" class="button" :disabled="sending">{{ t(TEXTS.hold) }}</button>
        </form>
        <p v-else>{{ t(TEXTS.askForHold) }}</p>
      </FoldPart>
    </template>
    <FoldPart :title="t(TEXTS.kinds)">
      <ul class="list">
        <li v-for="kind in value.kinds" :key="kind.what.en">
          <div class="grow">
            <b>{{ t(kind.what) }}</b>
            <p v-for="part in ['why', 'who', 'until'] as const" :key="part" class="soft">
              {{ t(TEXTS[part]) }}{{ t(kind[part]) }}
            </p>
          </div>
        </li>
      </ul>
    </FoldPart>
  </AskedPart>
</template>
