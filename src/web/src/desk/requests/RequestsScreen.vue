<script setup lang="ts">
/** Lists owners' requests for a paper ballot or a new slip. Staff fulfil them on the flat's page. */
import { Mail, QrCode } from 'lucide';
import { computed, ref } from 'vue';
import { RouterLink } from 'vue-router';
import { room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { withTitles } from '../../base/titles.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import { linkToFlat } from '../roll/flats.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { loadWork, usePlace } from '../work.ts';
import CallbackList from './CallbackList.vue';
import { describeDue, UNVERIFIED_REQUEST_WARNING, REQUEST_LABELS, type VoterRequest } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const loadPage = (query: ListQuery) =>
  read(api.GET('/api/v1/communities/{community}/polls/{poll}/voter-requests', { params: { path, query } }));

const context = usePlace();
const acceptsRequests = computed(() => ['announced', 'open'].includes(context.poll.value?.state ?? ''));

/** Incremented to reload the list. */
const reloadCount = ref(0);
/** The request that is about to be closed, which cannot be undone. */
const closingId = ref<string>();
function toggleClosing({ id }: VoterRequest): void {
  closingId.value = closingId.value === id ? undefined : id;
}

const { sending, problem, send } = useForm();
const closeRequest = (request: VoterRequest): Promise<void> =>
  send(async () => {
    await api.POST('/api/v1/communities/{community}/polls/{poll}/voter-requests/{request}/done', {
      params: { path: { ...path, request: request.id } },
    });
    tell(labelled(TEXTS.finished, room(request)));
    reloadCount.value += 1;
    await loadWork();
  });

const TEXTS = {
  heading: bilingual('业主申请', 'Owners’ requests'),
  intro: withTitles(({ chair }) =>
    bilingual(
      `业主申请的纸质选票由计票人发，投票通知单由${chair.zh}补，都在那一户的页面上办。办完以后，申请自动从这里消失；补好的通知单还要打印，交给楼栋长送上门。`,
      `Open the flat to handle a request. Tellers issue paper ballots and the ${chair.en} replaces slips. The request then leaves this list, but a new slip still needs to be printed and delivered.`,
    ),
  ),
  when: bilingual(
    '从发布会议公告到投票截止，业主可以在手机上申请纸质选票或新的投票通知单。现在不在这段时间，没有申请要办。',
    'From the announcement until voting ends, owners can ask on their phones for a paper ballot or a new slip. Requests are closed now.',
  ),
  find: bilingual('房号', 'Flat'),
  open: bilingual('去办理', 'Open the flat'),
  finish: bilingual('不用再办', 'No action needed'),
  finishWarning: bilingual(
    '结束以后不能恢复，也不会发出通知单或选票。请先和业主说好。',
    'This cannot be undone, and no slip or ballot will be issued. Check with the owner first.',
  ),
  finishSure: bilingual('确定结束', 'Close the request'),
  keep: bilingual('不结束', 'Keep it open'),
  finished: bilingual('申请已结束', 'Request closed'),
  none: bilingual('没有等着办的申请。', 'There are no open requests.'),
};
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.heading) }}</h1>
  <p :class="acceptsRequests ? 'soft' : 'empty'">{{ t(acceptsRequests ? TEXTS.intro : TEXTS.when) }}</p>
  <FormProblem :problem="problem" />
  <ListFrame
    v-if="acceptsRequests"
    :key="reloadCount"
    :page="loadPage"
    :search="t(TEXTS.find)"
    :sheet="{ path: `/api/v1/communities/${community}/polls/${poll}/voter-requests`, name: t(TEXTS.heading) }"
  >
    <template #default="{ rows }">
      <ul class="list">
        <li v-for="request in rows" :key="request.id">
          <span class="tile warn minor"><AppIcon :icon="request.wants === 'paper' ? Mail : QrCode" /></span>
          <div class="grow">
            <strong>{{ t(room(request)) }} <span lang="zh-CN">{{ request.name }}</span></strong>
            <p>{{ request.ways.map((way) => t(REQUEST_LABELS[way])).join(' · ') }} · {{ t(moment(request.since)) }}</p>
            <p>{{ t(describeDue(moment(request.due))) }}</p>
            <CallbackList
              v-if="request.ways.some((way) => way !== request.wants)"
              :community="community"
              :poll="poll"
              :request="request.id"
            />
            <strong v-if="!request.with_slip" class="is-warn small">{{ t(UNVERIFIED_REQUEST_WARNING) }}</strong>
            <div v-if="closingId === request.id" class="panel warn" role="alert">
              <p>{{ t(TEXTS.finishWarning) }}</p>
              <button type="button" class="small-button" :disabled="sending" @click="closeRequest(request)">
                {{ t(TEXTS.finishSure) }}
              </button>
            </div>
          </div>
          <RouterLink class="small-button" :to="{ path: linkToFlat(community, request), query: { asked: poll } }">
            {{ t(TEXTS.open) }}
          </RouterLink>
          <button type="button" class="small-button" @click="toggleClosing(request)">
            {{ t(closingId === request.id ? TEXTS.keep : TEXTS.finish) }}
          </button>
        </li>
      </ul>
    </template>
    <template #none><p class="empty">{{ t(TEXTS.none) }}</p></template>
  </ListFrame>
</template>
