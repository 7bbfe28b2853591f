<script setup lang="ts">
/** Invites one or more people to a role, then shows each person's link with a message to send. */
import { UserPlus } from 'lucide';
import { computed, ref, shallowRef, useId } from 'vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { COMMON_TEXTS } from '../../base/words.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { splitNames } from '../papers/witnesses.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import FormActions from '../parts/FormActions.vue';
import LinkCard from '../parts/LinkCard.vue';
import type { Grant } from '../screen.ts';
import { usePlace } from '../work.ts';
import { DESK_TEXTS, ROLES } from '../words.ts';
import CanvasserTable from './CanvasserTable.vue';
import { invitationWords } from './invitation-words.ts';
import { isCounted, type Colleague } from './staff.ts';
import { describeAppointment, JOBS, TEXTS } from './words.ts';

const { community, roles, buildings, staff } = defineProps<{
  community: string;
  /** The roles that the user may grant. */
  roles: readonly Grant[];
  buildings: readonly Schema<'Building'>[];
  staff: readonly Colleague[];
}>();
const emit = defineEmits<{ close: []; made: [] }>();

const context = usePlace();
const formId = useId();
const role = ref<Grant | ''>(roles.length === 1 ? (roles[0] ?? '') : '');
/** These roles are hidden by default until the community has a committee. */
const LATER_ROLES: readonly Grant[] = ['auditor', 'property_company'];
const showsAllRoles = ref(context.community.value?.has_committee === true);
const shownRoles = computed(() => roles.filter((grant) => showsAllRoles.value || !LATER_ROLES.includes(grant)));

const runningPoll = computed(() => (isCounted(context.poll.value?.state) ? undefined : context.poll.value));
const canvassers = computed(() => staff.filter((person) => person.role === 'canvasser'));

const isPropertyStaff = ref(false);
const namesText = ref('');
const names = computed(() => splitNames(namesText.value).map((name) => name.trim()));

const links = shallowRef<readonly { name: string; link: Schema<'Link'> }[]>([]);
const linkIndex = ref(0);
const currentLink = computed(() => links.value[linkIndex.value]);
const { sending, problem, wrong, key, send } = useForm();

/** The people who still need a link. After a failure, only these are retried. */
const pendingNames = shallowRef<readonly string[]>([]);
const createPendingLinks = (): Promise<void> =>
  send(async () => {
    for (const name of pendingNames.value) {
      if (!role.value) return;
      const body = { role: role.value, property_staff: isPropertyStaff.value, ...(name && { name }) };

      // Two people can have the same name, so the idempotency key includes the invitation's position.
      const header = key([links.value.length, body]);
      const link = await api.POST('/api/v1/communities/{community}/invitations', {
        params: { path: { community }, header },
        body,
      });

      links.value = [...links.value, { name, link }];
      pendingNames.value = pendingNames.value.slice(1);
    }
  }).then(() => emit('made'));

function invite(): Promise<void> {
  pendingNames.value = names.value.length > 0 ? names.value : [''];
  return createPendingLinks();
}

const pendingMessage = computed(() =>
  bilingual(`还没有链接：${pendingNames.value.join('、')}`, `No link yet for: ${pendingNames.value.join(', ')}`),
);
const describeRole = (grant: Grant): string => (grant === 'operator' ? '' : t(JOBS[grant]));
</script>

<template>
  <DialogFrame :heading="t(currentLink ? TEXTS.linkReady : TEXTS.invite)" :icon="UserPlus" @close="$emit('close')">
    <template v-if="currentLink && role">
      <p v-if="problem" class="panel bad" role="alert">
        {{ t(pendingMessage) }}<br />{{ wrong['name'] ?? problem.message }}
        <button type="button" class="small-button" :disabled="sending" @click="createPendingLinks">
          {{ t(COMMON_TEXTS.again) }}
        </button>
      </p>
      <p v-if="links.length > 1">
        <button
          v-for="({ name }, index) in links"
          :key="index"
          type="button"
          class="small-button"
          lang="zh-CN"
          :aria-pressed="index === linkIndex"
          @click="linkIndex = index"
        >
          {{ name }}
        </button>
      </p>
      <LinkCard
        :link="currentLink.link.link"
        :words="invitationWords(context.community.value?.name ?? '', role, currentLink.link.link, currentLink.name)"
        :until="currentLink.link.expires_at"
        :busy="sending"
        @done="$emit('close')"
      >
        <button v-if="linkIndex + 1 < links.length" type="button" class="button" @click="linkIndex += 1">
          {{ t(TEXTS.next) }}
        </button>
      </LinkCard>
    </template>
    <template v-else>
      <FormProblem :problem="problem" />
      <fieldset class="field">
        <legend>{{ t(TEXTS.role) }}</legend>
        <div>
          <label v-for="grant in shownRoles" :key="grant" class="choice">
            <input v-model="role" type="radio" name="role" :form="formId" :value="grant" required />
            <span><strong>{{ t(ROLES[grant]) }}</strong> <small>{{ describeRole(grant) }}</small></span>
          </label>
        </div>
        <button
          v-if="shownRoles.length < roles.length"
          type="button"
          class="small-button"
          @click="showsAllRoles = true"
        >
          {{ t(TEXTS.otherRoles) }}
        </button>
      </fieldset>
      <template v-if="role === 'canvasser'">
        <p v-if="runningPoll">{{ t(describeAppointment(runningPoll.title)) }}</p>
        <CanvasserTable
          :community="community"
          :poll="runningPoll?.poll"
          :buildings="buildings"
          :canvassers="canvassers"
          @changed="$emit('made')"
        >
          <button type="button" class="button" @click="$emit('close')">{{ t(DESK_TEXTS.back) }}</button>
        </CanvasserTable>
      </template>
      <form v-else :id="formId" @submit.prevent="invite">
        <p v-if="role === 'chair'" class="hint">{{ t(TEXTS.secretary) }}</p>
        <TextField
          v-model="namesText"
          :label="t(TEXTS.names)"
          :hint="t(TEXTS.namesHint)"
          :lines="3"
          :most="2000"
          optional
          :wrong="wrong['name']"
        />
        <label v-if="role !== 'property_company'" class="tick">
          <input v-model="isPropertyStaff" type="checkbox" />{{ t(TEXTS.isProperty) }}
        </label>
        <FormActions :label="t(TEXTS.make)" :disabled="sending" @cancel="$emit('close')" />
      </form>
    </template>
  </DialogFrame>
</template>
