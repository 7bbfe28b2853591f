<script setup lang="ts">
/** Records that a member leaves, or that an alternate steps in. */
import { computed, ref } from 'vue';
import { dayNamed } from '../../base/figures.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { api } from '../client.ts';
import { session } from '../session.ts';
import DayField from './DayField.vue';
import FormDialog from '../parts/FormDialog.vue';
import type { Member, Outlook, TermEvent } from './term.ts';
import { describeStepIn, EVENTS, previewChangeNotice, T } from './words.ts';

const {
  community,
  term,
  outlook,
  member,
  presetKind = undefined,
} = defineProps<{
  community: string;
  term: string;
  outlook: Outlook;
  member: Member;
  /** The kind of event, if the caller already knows it. */
  presetKind?: TermEvent['kind'] | undefined;
}>();
const kind = ref<TermEvent['kind'] | ''>(presetKind ?? '');
const day = ref(outlook.today);
const causes = computed(() =>
  (['resigned', 'sold_flat', 'incapacity', 'recalled'] as const)
    .filter((cause) => cause !== 'recalled' || member.standing === 'sitting')
    .map((value) => ({ value, name: say(EVENTS[value]) })),
);
const preview = computed(() =>
  kind.value && day.value ? say(previewChangeNotice(member.name, kind.value, dayNamed(day.value))) : '',
);

async function submit(key: Form['key']): Promise<void> {
  if (!kind.value) return;
  const body = { kind: kind.value, member: member.id, day: day.value };
  await api.POST('/api/v1/communities/{community}/terms/{term}/events', {
    params: { path: { community, term }, header: key(body) },
    body,
  });
}
</script>

<template>
  <FormDialog
    v-if="presetKind === 'stepped_in'"
    v-slot="{ wrong }"
    :heading="say(describeStepIn(member.name))"
    :hint="say(T.stepInEffect)"
    :button="say(T.stepIn)"
    :submit="submit"
  >
    <DayField v-model="day" :label="say(T.day)" :latest="outlook.today" :wrong="wrong['day']" />
    <p v-if="preview" class="panel">{{ preview }}</p>
  </FormDialog>
  <FormDialog
    v-else
    v-slot="{ wrong }"
    :heading="`${say(T.recordDeparture)} · ${member.name}`"
    :hint="say(T.leaveEffect)"
    :button="say(T.enterAndPost)"
    :submit="submit"
  >
    <ChoiceField
      v-model="kind"
      :label="say(T.cause)"
      :choices="causes"
      :hint="(kind === 'recalled' ? outlook.recall : outlook.seat_ends).source"
    />
    <DayField v-model="day" :label="say(T.day)" :latest="outlook.today" :wrong="wrong['day']" />
    <p v-if="preview" class="panel">{{ preview }}</p>
    <p v-if="day && day < outlook.today && member.standing === 'sitting'" class="panel warn">{{
      say(T.leaveBackdated)
    }}</p>
    <p v-if="kind === 'sold_flat' && !member.in_doubt" class="hint">{{ say(T.saleHint) }}</p>
    <p v-if="!member.account" class="hint">{{ say(T.leaveUnlinked) }}</p>
    <p v-else-if="member.account === session.me?.id" class="panel warn">{{ say(T.leaveSelf) }}</p>
    <p v-else class="hint">{{ say(T.leaveLinked) }}</p>
  </FormDialog>
</template>
