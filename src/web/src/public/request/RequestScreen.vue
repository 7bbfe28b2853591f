<script setup lang="ts">
/** Asks for a new slip or a paper ballot. Anybody can type a flat here, so the request changes nothing by itself. */
import { Check } from 'lucide';
import { computed, nextTick, ref } from 'vue';
import { said } from '../../audit/said.ts';
import { fetchJson } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import { PAPER_MAY_SHOW } from '../../base/secrecy.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { unitComplaints } from '../parts/unit.ts';
import UnitFields from '../parts/UnitFields.vue';
import { path, type Poll } from '../poll.ts';

defineProps<{ poll: Poll }>();

const W = {
  what: said('您需要什么', 'What you need'),
  slip: said('补一张投票通知单', 'A new slip'),
  paper: said('要一张纸质选票', 'A paper ballot'),
  send: said('告诉工作人员', 'Tell the staff'),
  taken: said('已经登记', 'It is noted'),
  seen: said('工作人员会看到您的申请。着急的话，请直接找工作人员。', 'The staff will see your request. If it is urgent, ask the staff directly.'),
  slipStays: said('工作人员换发新的以前，原来的通知单仍然能用。', 'Your old slip works until the staff replace it.'),
  notVoted: said('这还不是投票：拿到纸质选票后，请在截止前填好交回。', 'This is no vote yet: fill in the paper ballot and hand it back before the end.'),
};
const choices = computed(() => (['slip', 'paper'] as const).map((value) => ({ value, name: say(W[value]) })));

const wants = ref<'slip' | 'paper' | ''>('');
const [building, stair, room] = [ref(''), ref(''), ref('')];
const isTaken = ref(false);
const answer = ref<HTMLElement>();
const { sending, problem, wrong, send } = useForm();

const submit = (): Promise<void> =>
  send(async () => {
    const body = { building: building.value.trim(), stair: stair.value.trim(), room: room.value.trim(), wants: wants.value };
    await fetchJson(path('voter-requests'), { body });
    isTaken.value = true;
    await nextTick();
    answer.value?.focus();
  });
</script>

<template>
  <template v-if="isTaken">
    <div ref="answer" class="card" role="status" tabindex="-1">
      <div class="row lead">
        <span class="tile solid"><AppIcon :icon="Check" /></span>
        <h2 class="grow">{{ say(W.taken) }}</h2>
      </div>
      <p>{{ say(W.seen) }}</p>
      <p>{{ say(wants === 'slip' ? W.slipStays : W.notVoted) }}</p>
    </div>
    <HelperPart :contact="poll.contact" />
  </template>
  <form v-else class="task" @submit.prevent="submit">
    <ChoiceField v-model="wants" :label="say(W.what)" :choices="choices" :wrong="wrong['wants']" />
    <p v-if="wants === 'paper'" class="small soft">{{ say(PAPER_MAY_SHOW) }}</p>
    <UnitFields v-model:building="building" v-model:stair="stair" v-model:room="room" :wrong="unitComplaints(wrong)" />
    <PrivacyNote />
    <FormProblem :problem="problem" />
    <HelperPart :contact="poll.contact" />
    <div class="foot"><button type="submit" class="button main" :disabled="sending">{{ say(W.send) }}</button></div>
  </form>
</template>
