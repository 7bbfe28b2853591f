<script setup lang="ts">
/** A form for correcting one flat on the roll without importing a file. */
import { computed, ref, shallowRef } from 'vue';
import { useForm } from '../../base/form.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import EffectsNote from '../parts/EffectsNote.vue';
import PhoneChangeNote from '../parts/PhoneChangeNote.vue';
import { useCommunity } from '../parts/place.ts';
import UnusualValues from '../parts/UnusualValues.vue';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import { parseOwners } from './typed-owners.ts';

const { unit } = defineProps<{
  /** The unit's id. */
  unit: string;
  /** Shows the form unfolded, with only the fields for a change of owner. */
  ownersOnly?: boolean;
}>();
const emit = defineEmits<{ done: [] }>();

const TEXTS = {
  heading: bilingual('更正名册上的这一户', 'Correct this flat on the roll'),
  hint: bilingual(
    '面积或业主不改的，那一栏空着。名册已经公示的，不用重新公示，到“公告与异议”里把更正印出来张贴。已经发出会议公告的表决，面积不变，换业主要另一位同事复核；表决锁定名册以后，还用原来的手机号。',
    'Leave the area or owners blank to keep the current values. A published roll need not be published again: print the correction under “Notices” and post it. Polls that have been announced keep their areas, and need a colleague to approve new owners. Polls whose voter list is locked keep their phone numbers.',
  ),
  area: bilingual('专有面积（平方米）', 'Area (m²)'),
  owners: bilingual('业主，一行一位', 'Owners, one per line'),
  ownersHint: bilingual(
    '要写全这一户的每一位业主，没写的会从这一户去掉。姓名，证件号码，手机号，用逗号隔开；也可以只写姓名。证件号码和原来不同的，按换了业主算，请把手机号也写上。去世了、继承人还没定的，姓名后加（已故）；记错了加（健在）。有业主会被去掉的，系统先列出姓名，记作您看过一次。',
    'List every owner. Anyone left out is removed from the flat. Enter the name, ID number and phone, separated by commas. The name alone is enough. Another ID number counts as a new owner, so enter the phone too. Add (deceased) to a name if the heir is not known yet, or (living) to undo that. You are first shown anyone who would be removed, which is logged as access to personal data.',
  ),
  leaveOut: bilingual('这一户不该在名册上，去掉', 'Remove this flat from the roll'),
  reason: bilingual('依据', 'Supporting document'),
  save: bilingual('更正', 'Correct'),
  saved: bilingual('已保存更正。', 'Correction saved.'),
  savedForReview: bilingual(
    '已保存更正。换了业主的，还要另一位同事在“今天”点“去复核”，才能投票。',
    'Correction saved. A new owner can vote once a colleague has chosen Review under Today and approved it.',
  ),
  reasonHint: bilingual(
    '写看过的证明，例如：房产证、死亡证明、结婚证',
    'Name the documents that you saw, such as the title deed',
  ),
  saveAnyway: bilingual('仍然更正', 'Correct it anyway'),
  badArea: bilingual(
    '请写数字，最多两位小数，例如 89.56',
    'Enter a number with up to two decimal places, such as 89.56',
  ),
};

const { community, findPollIn } = useCommunity();

const ROUTE = '/api/v1/communities/{community}/roll/units/{unit}';

const area = ref('');
const owners = ref('');
const reason = ref('');
const leaveOut = ref(false);
const badArea = ref(false);
const confirmed = ref<Schema<'UnusualValue'>[]>([]);
const { sending, problem, wrong, key, send } = useForm();
const ownersError = computed(() => Object.entries(wrong).find(([field]) => /^(?:owners|phone)/.test(field))?.[1]);

/** Parses an area such as `89.56` into hundredths of a square metre, without rounding. */
function parseArea(text: string): number | undefined {
  const [, whole = '', part = ''] = /^([0-9]{1,6})(?:[.．]([0-9]{1,2}))?$/.exec(text.trim()) ?? [];
  return whole === '' ? undefined : Number(whole) * 100 + Number(part.padEnd(2, '0'));
}

const includesPhone = computed(() => parseOwners(owners.value).some(({ phone }) => phone));
/** Set while the user confirms a correction that would remove owners or invalidate their responses. */
const warning = shallowRef<{ effects: Schema<'CorrectionEffects'>; removed: string[] }>();
const describeRemoved = (names: readonly string[]) =>
  bilingual(
    `${names.join('、')}会从这一户去掉，不再是这一户的业主。还是业主的，请点“${DESK_TEXTS.cancel.zh}”，把姓名也写上。只是改错别字的，请把证件号码和手机号一起写上，不写就不保留。`,
    `These owners will be removed: ${names.join(', ')}. If they still own the flat, cancel and add them. If you are only correcting a typo, enter the ID number and phone too, or they will be dropped.`,
  );
const describeMembers = (names: readonly string[]) =>
  bilingual(
    `${names.join('、')}是委员或候补委员。名册上没有别的房子的，可能按卖房登记离任，并向业主公告。改错了，请在有人递补或补选以前把名册改回来。`,
    `These owners are committee members or alternates: ${names.join(', ')}. Unless they own another flat, this may end their membership, and owners will be told. To undo a mistake, correct the roll before the seat is filled.`,
  );

/** Returns the names of the current owners at these positions. */
async function findNames(positions: readonly number[]): Promise<string[]> {
  if (positions.length === 0) return [];

  const params = { path: { community, unit } };
  const current = await api.POST(`${ROUTE}/look`, { params, body: { purpose: 'identity' } });

  return current.owners.filter((_, position) => positions.includes(position)).map(({ name }) => name);
}

function correct(): Promise<void> | undefined {
  const isConfirmed = warning.value !== undefined;
  warning.value = undefined;

  const parsedArea = parseArea(area.value);
  badArea.value = !leaveOut.value && area.value.trim() !== '' && parsedArea === undefined;
  if (badArea.value) return undefined;

  const people = parseOwners(owners.value);
  const changes = {
    ...(parsedArea !== undefined && { area_centi_m2: parsedArea }),
    ...(people.length > 0 && { owners: people }),
    ...(confirmed.value.length > 0 && { confirm: confirmed.value }),
  };
  const body = { reason: reason.value, leave_out: leaveOut.value, ...(leaveOut.value ? {} : changes) };

  return send(async () => {
    const params = { path: { community, unit } };
    if (!isConfirmed && (leaveOut.value || people.length > 0)) {
      const effects = await api.POST(`${ROUTE}/preview`, { params, body });
      const removed = await findNames(effects.removed_owners ?? []);
      const dropsPhone = people.some(({ id_number, phone }) => id_number && !phone) && effects.changed_phones > 0;
      if (effects.lapsing_lines > 0 || removed.length > 0 || effects.affected_members || dropsPhone) {
        warning.value = { effects, removed };
        return;
      }
    }

    await api.POST(`${ROUTE}/correct`, { params, body, headers: key({ unit, body }) });

    area.value = '';
    owners.value = '';
    reason.value = '';

    tell(findPollIn('announced', 'open') && people.length > 0 ? TEXTS.savedForReview : TEXTS.saved);
    emit('done');
  });
}
</script>

<template>
  <FoldPart :title="t(TEXTS.heading)" :open="ownersOnly || undefined">
    <form @submit.prevent="correct">
      <p v-if="!ownersOnly">{{ t(TEXTS.hint) }}</p>
      <FormProblem :problem="problem" />
      <template v-if="!leaveOut">
        <TextField
          v-if="!ownersOnly"
          v-model="area"
          :label="t(TEXTS.area)"
          inputmode="numeric"
          :wrong="badArea ? t(TEXTS.badArea) : wrong['area_centi_m2']"
          optional
        />
        <TextField
          v-model="owners"
          :label="t(TEXTS.owners)"
          :hint="t(TEXTS.ownersHint)"
          :lines="3"
          :most="5000"
          :wrong="ownersError"
          :optional="!ownersOnly"
        />
        <PhoneChangeNote v-if="includesPhone" />
      </template>
      <label v-if="!ownersOnly" class="choice">
        <input v-model="leaveOut" type="checkbox" />
        <span>{{ t(TEXTS.leaveOut) }}</span>
      </label>
      <TextField
        v-model="reason"
        :label="t(TEXTS.reason)"
        :hint="t(TEXTS.reasonHint)"
        :most="1000"
        :wrong="wrong['reason']"
      />
      <UnusualValues v-model="confirmed" :problem="problem" :values="JSON.stringify([area, owners, leaveOut])" />
      <button type="submit" class="button" :class="leaveOut ? 'danger' : 'main'" :disabled="sending">
        {{ t(TEXTS.save) }}
      </button>
    </form>
    <DialogFrame v-if="warning" :heading="t(TEXTS.heading)" @close="warning = undefined">
      <p v-if="warning.removed.length > 0" class="panel warn">
        <strong>{{ t(describeRemoved(warning.removed)) }}</strong>
      </p>
      <p v-if="warning.effects.affected_members" class="panel warn">
        <strong>{{ t(describeMembers(warning.effects.affected_members)) }}</strong>
      </p>
      <EffectsNote :effects="warning.effects" />
      <div class="actions">
        <button type="button" class="button danger" :disabled="sending" @click="correct">
          {{ t(TEXTS.saveAnyway) }}
        </button>
        <button type="button" class="button" @click="warning = undefined">{{ t(DESK_TEXTS.cancel) }}</button>
      </div>
    </DialogFrame>
  </FoldPart>
</template>
