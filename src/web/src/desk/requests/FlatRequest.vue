<script setup lang="ts">
/** Shows an owner's request on their flat's page, with its deadline and the steps that staff need to take. */
import { computed } from 'vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { readAppointedStaff } from '../people/staff.ts';
import CallbackList from './CallbackList.vue';
import { describeDue, UNVERIFIED_REQUEST_WARNING, REQUEST_LABELS, type VoterRequest } from './words.ts';

const { community, poll, request, isOpen, needsDelivery, isTeller, seesStaff } = defineProps<{
  community: string;
  poll: string;
  request: VoterRequest;
  isOpen: boolean;
  /** Whether the flat's slip has not reached its owner. */
  needsDelivery: boolean;
  isTeller: boolean;
  seesStaff: boolean;
}>();

const TEXTS = {
  asked: bilingual('业主申请：', 'The owner '),
  slip: bilingual(
    '补好、打印以后，交给这一栋的楼栋长送上门。',
    'Print the new slip and give it to the building’s canvasser to deliver.',
  ),
  issue: bilingual(
    '不用补通知单。纸质选票在下面发，一户一张；点了就记为已交给业主，请马上送去或寄出。',
    'No new slip is needed. Issue one paper ballot below. It will be recorded as handed over, so deliver or mail it straight away.',
  ),
  onlyTellers: bilingual(
    '不用补通知单。纸质选票只有计票人能发：请计票人登录，在“业主申请”里点这一户的“去办理”。',
    'No new slip is needed. Only tellers can issue paper ballots, so ask one to sign in and open this flat under “Owners’ requests”.',
  ),
  deliverSlip: bilingual(
    '还差一步：新的通知单印好以后，交给这一栋的楼栋长送上门。',
    'One step remains. Print the new slip and give it to the building’s canvasser.',
  ),
  deliverPaper: bilingual(
    '选票还在您手里的话，请马上送去或寄出。',
    'If you still have the ballot, deliver or mail it straight away.',
  ),
  done: bilingual('这个申请办好了。', 'This request is complete.'),
  tellers: (names: readonly string[]): Bilingual =>
    bilingual(`计票人：${names.join('、')}`, `Tellers: ${names.join(', ')}`),
  address: bilingual(
    '邮寄地址在电话里问清，直接写在信封上，不用存进系统。',
    'Ask for the address on the phone and write it on the envelope. It is not stored.',
  ),
};

const servingQuery = useQuery(async () =>
  request.wants === 'paper' && !isTeller && seesStaff ? await readAppointedStaff(community, poll) : [],
);
const tellers = computed(() =>
  (servingQuery.value ?? []).filter(({ role }) => role === 'teller').map(({ name }) => name),
);
const lastStep = computed(() =>
  request.wants === 'paper' ? TEXTS.deliverPaper : needsDelivery ? TEXTS.deliverSlip : undefined,
);
</script>

<template>
  <div v-if="!isOpen" class="panel good" role="status">
    <p><strong>{{ t(lastStep ?? TEXTS.done) }}</strong></p>
    <p v-if="lastStep">{{ t(describeDue(moment(request.due))) }}</p>
    <p v-if="request.ways.includes('post')">{{ t(TEXTS.address) }}</p>
  </div>
  <div v-else class="panel warn">
    <p>
      <strong>
        {{ t(TEXTS.asked) }}{{ request.ways.map((way) => t(REQUEST_LABELS[way])).join(' · ') }}
      </strong>
    </p>
    <p>{{ t(describeDue(moment(request.due))) }}</p>
    <p v-if="!request.with_slip">{{ t(UNVERIFIED_REQUEST_WARNING) }}</p>
    <p v-if="request.ways.includes('slip')">{{ t(TEXTS.slip) }}</p>
    <p v-if="request.wants === 'paper'">{{ t(isTeller ? TEXTS.issue : TEXTS.onlyTellers) }}</p>
    <p v-if="tellers.length > 0">{{ t(TEXTS.tellers(tellers)) }}</p>
    <p v-if="request.ways.includes('post')">{{ t(TEXTS.address) }}</p>
  </div>
  <CallbackList
    v-if="request.ways.some((way) => way !== request.wants)"
    :community="community"
    :poll="poll"
    :request="request.id"
  />
</template>
