<script setup lang="ts">
/** Records that a member leaves, or that an alternate steps in. */
import { computed, ref } from 'vue';
import { dayNamed } from '../../base/figures.ts';
import type { Form } from '../../base/form.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { session } from '../session.ts';
import DayField from './DayField.vue';
import FormDialog from '../parts/FormDialog.vue';
import type { Member, Outlook, TermEvent } from './term.ts';
import { describeStepIn, EVENTS, previewChangeNotice, TEXTS } from './words.ts';

const { community, term, outlook, member, presetKind } = defineProps<{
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
    .map((value) => ({ value, name: t(EVENTS[value]) })),
);
const preview = computed(() =>
  kind.value && day.value ? t(previewChangeNotice(member.name, kind.value, dayNamed(day.value))) : '',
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
    :heading="t(describeStepIn(member.name))"
    :hint="t(TEXTS.stepInEffect)"
    :button="t(TEXTS.stepIn)"
    :submit="submit"
  >
    <DayField v-model="day" :label="t(TEXTS.day)" :latest="outlook.today" :wrong="wrong['day']" />
    <p v-if="preview" class="panel">{{ preview }}</p>
  </FormDialog>
  <FormDialog
    v-else
    v-slot="{ wrong }"
    :heading="`${t(TEXTS.recordDeparture)} · ${member.name}`"
    :hint="t(TEXTS.leaveEffect)"
    :button="t(TEXTS.enterAndPost)"
    :submit="submit"
  >
    <ChoiceField
      v-model="kind"
      :label="t(TEXTS.cause)"
      :choices="causes"
      :hint="(kind === 'recalled' ? outlook.recall : outlook.seat_ends).source"
    />
    <DayField v-model="day" :label="t(TEXTS.day)" :latest="outlook.today" :wrong="wrong['day']" />
    <p v-if="preview" class="panel">{{ preview }}</p>
    <p v-if="day && day < outlook.today && member.standing === 'sitting'" class="panel warn">
      {{ t(TEXTS.leaveBackdated) }}
    </p>
    <p v-if="kind === 'sold_flat' && !member.in_doubt" class="hint">{{ t(TEXTS.saleHint) }}</p>
    <p v-if="!member.account" class="hint">{{ t(TEXTS.leaveUnlinked) }}</p>
    <p v-else-if="member.account === session.me?.id" class="panel warn">{{ t(TEXTS.leaveSelf) }}</p>
    <p v-else class="hint">{{ t(TEXTS.leaveLinked) }}</p>
  </FormDialog>
</template>
