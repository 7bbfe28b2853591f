<script setup lang="ts">
/** Takes the names and buildings of new canvassers, and shows a link for each until they have joined. */
import { computed, reactive, ref, watch } from 'vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { useRepeat } from '../repeat.ts';
import InvitationPart from '../team/InvitationPart.vue';
import { TEXTS as TEAM_TEXTS } from '../team/words.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { formatBuildingList, isSame, readInvitations, withdrawInvitation } from './staff.ts';
import type { Colleague, Invitation } from './staff.ts';
import { matchBuildings } from './typed-buildings.ts';
import { labelCanvasser, TEXTS } from './words.ts';
import './people.css';

const { community, poll, buildings, canvassers } = defineProps<{
  community: string;
  /** The poll to which the links appoint their holders, if any. */
  poll: string | undefined;
  buildings: readonly Schema<'Building'>[];
  /** The canvassers who have already joined. */
  canvassers: readonly Colleague[];
}>();
const emit = defineEmits<{ changed: [] }>();
defineSlots<{ default?(): unknown }>();

interface Row {
  readonly id: number;
  name: string;
  buildings: string;
}

const { sending, problem, key, send } = useForm();
const roll = computed(() => buildings.map(({ name }) => name));
const asksForBuildings = computed(() => roll.value.length > 1);
const listBuildings = (row: Row): readonly string[] =>
  asksForBuildings.value ? matchBuildings(row.buildings, roll.value).names : roll.value;

const rows = reactive<Row[]>([]);
const filledRows = computed(() => rows.filter((row) => (row.name + row.buildings).trim() !== ''));
let lastId = 0;
watch(
  () => rows.length - filledRows.value.length,
  (emptyCount) => {
    if (emptyCount === 0) rows.push({ id: ++lastId, name: '', buildings: '' });
  },
  { immediate: true },
);

const hasSubmitted = ref(false);
function findFault(row: Row): string {
  if (!hasSubmitted.value || !asksForBuildings.value || !filledRows.value.includes(row)) return '';

  const { names, unknown } = matchBuildings(row.buildings, roll.value);
  if (unknown.length > 0) return t(labelled(TEXTS.unknownBuildings, unknown.join(' ')));
  return names.length === 0 ? t(TEXTS.whereMissing) : '';
}

const invitations = useQuery(() => readInvitations(community));
const pending = computed(() =>
  (invitations.value ?? []).filter(
    (one) => one.role === 'canvasser' && one.poll === poll && ['open', 'expired'].includes(one.state),
  ),
);
/** The service returns each link only once. */
const links = reactive(new Map<string, string>());

const unassigned = computed(() => {
  const assigned = [...canvassers, ...pending.value].flatMap((one) => one.buildings);
  assigned.push(...filledRows.value.flatMap(listBuildings));
  return roll.value.filter((name) => !assigned.some((other) => isSame(other, name)));
});

async function refresh(): Promise<void> {
  await invitations.again();
  emit('changed');
}
useRepeat(() => pending.value.length > 0, refresh);

/** Two people can have the same name, so `source` keeps their idempotency keys apart. */
async function createLink(source: number | string, name: string, assigned: readonly string[]): Promise<void> {
  const body = { role: 'canvasser', name, buildings: [...assigned], ...(poll && { poll }) };
  const params = { path: { community }, header: key([source, body]) };
  const { id, link } = await api.POST('/api/v1/communities/{community}/invitations', { params, body });
  links.set(id, link);
}

async function inviteAll(): Promise<void> {
  hasSubmitted.value = true;
  if (rows.some((row) => findFault(row) !== '')) return;

  await send(async () => {
    // A row leaves the table once it has a link, so trying again after a failure invites nobody twice.
    for (const row of filledRows.value) {
      await createLink(row.id, row.name.trim(), listBuildings(row));
      rows.splice(rows.indexOf(row), 1);
    }
    hasSubmitted.value = false;
  });
  await refresh();
}

async function renew(invitation: Invitation): Promise<void> {
  await send(async () => {
    await withdrawInvitation(community, invitation.id);
    await createLink(invitation.id, invitation.name ?? '', invitation.buildings);
  });
  await refresh();
}

async function withdraw(invitation: Invitation): Promise<void> {
  await send(async () => {
    await withdrawInvitation(community, invitation.id);
    tell(TEXTS.withdrawn);
  });
  await refresh();
}
</script>

<template>
  <ul v-if="pending.length > 0" class="canvasser-links">
    <li v-for="invitation in pending" :key="invitation.id">
      <p>
        <strong lang="zh-CN">{{ invitation.name ?? t(TEXTS.unnamed) }}</strong>
        <span class="tag warn">{{ t(TEXTS.notJoined) }}</span>
      </p>
      <p class="soft">{{ t(formatBuildingList(invitation.buildings)) }}</p>
      <InvitationPart
        v-if="links.has(invitation.id)"
        grant="canvasser"
        :name="invitation.name ?? ''"
        :link="links.get(invitation.id) ?? ''"
      />
      <button v-else type="button" class="small-button" :disabled="sending" @click="renew(invitation)">
        {{ t(TEAM_TEXTS.showInvitation) }}
      </button>
      <button type="button" class="small-button" :disabled="sending" @click="withdraw(invitation)">
        {{ t(TEXTS.withdraw) }}
      </button>
    </li>
  </ul>
  <form @submit.prevent="inviteAll">
    <h3>{{ t(TEXTS.addCanvassers) }}</h3>
    <p>{{ t(TEXTS.noPropertyStaff) }}</p>
    <FormProblem :problem="problem" />
    <div v-for="(row, index) in rows" :key="row.id" class="canvasser-row">
      <TextField
        v-model="row.name"
        :label="t(labelCanvasser(index + 1))"
        :most="40"
        :optional="filledRows.length > 0 && !filledRows.includes(row)"
      />
      <TextField
        v-if="asksForBuildings"
        v-model="row.buildings"
        :label="t(TEXTS.where)"
        :remark="t(TEXTS.whereExample)"
        :wrong="findFault(row)"
        optional
      />
    </div>
    <p v-if="roll.length === 0" class="hint">{{ t(TEXTS.noRoll) }}</p>
    <p v-else-if="asksForBuildings && unassigned.length > 0" role="status">
      {{ t(TEXTS.unassigned) }}<strong>{{ t(formatBuildingList(unassigned)) }}</strong>
    </p>
    <div class="actions">
      <button type="submit" class="button" :class="{ main: filledRows.length > 0 }" :disabled="sending">
        {{ t(TEXTS.make) }}
      </button>
      <slot />
    </div>
  </form>
</template>
