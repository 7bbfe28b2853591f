<script setup lang="ts">
/**
 * Invites one person or several: what they will do, for a canvasser where, then each link and the words to send with
 * it.
 */
import { UserPlus } from 'lucide';
import { computed, ref, shallowRef } from 'vue';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { W as SHARED } from '../../base/words.ts';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import LinkCard from '../parts/LinkCard.vue';
import type { Grant } from '../screen.ts';
import { usePlace } from '../work.ts';
import { ROLES, W } from '../words.ts';
import BuildingTicks from './BuildingTicks.vue';
import { invitationWords } from './invitation-words.ts';
import type { Colleague } from './staff.ts';
import { JOBS, T } from './words.ts';

const { community, place, roles, buildings, staff } = defineProps<{
  community: string;
  /** The estate's name. */
  place: string;
  /** What the person who invites can give. */
  roles: readonly Grant[];
  buildings: readonly Schema<'Building'>[];
  staff: readonly Colleague[];
}>();
const emit = defineEmits<{ close: []; made: [] }>();
const role = ref<Grant | ''>(roles.length === 1 ? (roles[0] ?? '') : '');
/** Nobody needs these two before a committee is in office. */
const LATER_ROLES: readonly Grant[] = ['auditor', 'property_company'];
const showsAllRoles = ref(usePlace().community.value?.has_committee === true);
const shownRoles = computed(() => roles.filter((own) => showsAllRoles.value || !LATER_ROLES.includes(own)));
const ticked = ref<readonly string[]>([]);
const property = ref(false);
const typed = ref('');
const names = computed(() =>
  typed.value
    .split(/[\n、，,；;]/)
    .map((name) => name.trim())
    .filter(Boolean),
);
const links = shallowRef<readonly { name: string; link: Schema<'Link'> }[]>([]);
const at = ref(0);
const shown = computed(() => links.value[at.value]);
const { sending, problem, wrong, key, send } = useForm();

/** Those whose link is still to be made. After a failure they can be tried again; the links that were made stay. */
const left = shallowRef<readonly string[]>([]);
const makeLeft = (): Promise<void> =>
  send(async () => {
    for (const name of left.value) {
      if (!role.value) return;
      const places = role.value === 'canvasser' && { buildings: names.value.length > 1 ? [] : [...ticked.value] };
      const body = { role: role.value, property_staff: property.value, ...(name && { name }), ...places };
      // Two people may have one name, so the key also says which invitation it is.
      const header = key([links.value.length, body]);
      const link = await read(
        api.POST('/api/v1/communities/{community}/invitations', { params: { path: { community }, header }, body }),
      );
      links.value = [...links.value, { name, link }];
      left.value = left.value.slice(1);
    }
  }).then(() => emit('made'));
function make(): Promise<void> {
  left.value = names.value.length > 0 ? names.value : [''];
  return makeLeft();
}
const lacking = computed(() =>
  said(`还没有链接：${left.value.join('、')}`, `No link yet for: ${left.value.join(', ')}`),
);
const job = (own: Grant): string => (own === 'operator' ? '' : say(JOBS[own]));
</script>

<template>
  <DialogFrame :heading="say(shown ? T.linkReady : T.invite)" :icon="UserPlus" @close="$emit('close')">
    <template v-if="shown && role">
      <p v-if="problem" class="panel bad" role="alert">
        {{ say(lacking) }}<br />{{ wrong['name'] ?? problem.message }}
        <button type="button" class="small-button" :disabled="sending" @click="makeLeft">{{
          say(SHARED.again)
        }}</button>
      </p>
      <p v-if="links.length > 1">
        <button
          v-for="({ name }, index) in links"
          :key="index"
          type="button"
          class="small-button"
          lang="zh-CN"
          :aria-pressed="index === at"
          @click="at = index"
          >{{
            name
          }}</button
        >
      </p>
      <LinkCard
        :link="shown.link.link"
        :words="invitationWords(place, role, shown.link.link, shown.name)"
        :until="shown.link.expires_at"
        :busy="sending"
        @done="$emit('close')"
      >
        <button v-if="at + 1 < links.length" type="button" class="button" @click="at += 1">{{ say(T.next) }}</button>
      </LinkCard>
    </template>
    <form v-else @submit.prevent="make">
      <FormProblem :problem="problem" />
      <fieldset class="field">
        <legend>{{ say(T.role) }}</legend>
        <div>
          <label v-for="own in shownRoles" :key="own" class="choice">
            <input v-model="role" type="radio" name="role" :value="own" required /><span
              ><strong>{{ say(ROLES[own]) }}</strong> <small>{{ job(own) }}</small></span
            >
          </label>
        </div>
        <button
          v-if="shownRoles.length < roles.length"
          type="button"
          class="small-button"
          @click="showsAllRoles = true"
          >{{
            say(T.otherRoles)
          }}</button
        >
      </fieldset>
      <p v-if="role === 'chair'" class="hint">{{ say(T.secretary) }}</p>
      <TextField
        v-model="typed"
        :label="say(T.names)"
        :hint="say(T.namesHint)"
        :lines="3"
        :most="2000"
        optional
        :wrong="wrong['name']"
      />
      <p v-if="role === 'canvasser' && names.length > 1" class="hint">{{ say(T.whereLater) }}</p>
      <BuildingTicks
        v-else-if="role === 'canvasser' && buildings.length > 0"
        v-model="ticked"
        :label="say(T.where)"
        :hint="say(T.whereHint)"
        :buildings="buildings"
        :others="staff"
      />
      <label v-if="role !== 'property_company'" class="tick"
        ><input v-model="property" type="checkbox" />{{ say(T.isProperty) }}</label
      >
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.make) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
