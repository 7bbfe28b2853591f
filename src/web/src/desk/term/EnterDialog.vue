<script setup lang="ts">
/** Enters a committee that was elected elsewhere. */
import { reactive } from 'vue';
import type { Form } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { session } from '../session.ts';
import { usePlace } from '../work.ts';
import DayField from './DayField.vue';
import FormDialog from '../parts/FormDialog.vue';
import PastEndField from './PastEndField.vue';
import { listSittingMembers, splitNames, type Term } from './term.ts';
import { updateMember } from './update-member.ts';
import { TEXTS } from './words.ts';

const { community, replaces } = defineProps<{ community: string; replaces: boolean }>();
const fields = reactive({
  starts_on: '',
  ends_on: '',
  director: '',
  deputy: '',
  member: '',
  alternates: '',
  vacant: '0',
});

const { isInGroup } = usePlace();

/** A director who enters their own committee needs no invitation. */
async function linkOwnSeat(term: Term): Promise<void> {
  const director = listSittingMembers(term).find(
    ({ office, name }) => office === 'director' && name === session.me?.name,
  );
  if (!director || !session.me || replaces || !isInGroup.value) return;

  await updateMember(community, term, director.id, { name: director.name, account: session.me.id });
}

async function submit(key: Form['key']): Promise<void> {
  const members = (['director', 'deputy', 'member'] as const).flatMap((office) =>
    splitNames(fields[office]).map((name) => ({ name, office })),
  );
  const alternates = splitNames(fields.alternates).map((name) => ({ name }));
  const seats = members.length + (Number.parseInt(fields.vacant, 10) || 0);
  const body = { starts_on: fields.starts_on, ends_on: fields.ends_on, seats, members, alternates };

  const term = await api.POST('/api/v1/communities/{community}/terms', {
    params: { path: { community }, header: key(body) },
    body,
  });
  await linkOwnSeat(term);
}

/**
 * Returns the first error for any item of a list. The service reports an index such as `members/2`, and its message
 * names the person.
 */
const findListError = (wrong: Form['wrong'], list: string): string | undefined =>
  Object.entries(wrong).find(([pointer]) => pointer.startsWith(list))?.[1];
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(TEXTS.enterCommittee)"
    :hint="t(replaces ? TEXTS.enterNextHint : TEXTS.enterHint)"
    :button="t(replaces ? TEXTS.enter : TEXTS.enterAndPost)"
    :submit="submit"
  >
    <p v-if="replaces" class="panel warn">{{ t(TEXTS.replaceWarning) }}</p>
    <div class="fields-row">
      <DayField v-model="fields.starts_on" :label="t(TEXTS.startsOn)" :wrong="wrong['starts_on']" />
      <DayField v-model="fields.ends_on" :label="t(TEXTS.endsOn)" :wrong="wrong['ends_on']" />
      <TextField v-model="fields.director" :label="t(TEXTS.director)" :most="40" optional />
      <TextField v-model="fields.deputy" :label="t(TEXTS.deputies)" optional />
    </div>
    <TextField
      v-model="fields.member"
      :label="t(TEXTS.otherMembers)"
      :hint="t(TEXTS.namesHint)"
      :lines="3"
      :most="1000"
      :wrong="findListError(wrong, 'members')"
      optional
    />
    <div class="fields-row">
      <TextField
        v-model="fields.alternates"
        :label="t(TEXTS.alternates)"
        :most="1000"
        :wrong="findListError(wrong, 'alternates')"
        optional
      />
      <TextField
        v-model="fields.vacant"
        :label="t(TEXTS.emptySeats)"
        inputmode="numeric"
        :most="2"
        :wrong="wrong['seats']"
        optional
      />
    </div>
    <PastEndField :ends-on="fields.ends_on" />
  </FormDialog>
</template>
