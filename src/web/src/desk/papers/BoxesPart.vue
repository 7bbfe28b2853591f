<script setup lang="ts">
/** 开箱: when, where and before whom the boxes were opened, with photos. */
import { computed, ref } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import TickField from '../../base/parts/TickField.vue';
import { serviceNow } from '../../base/service.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import FolderPart from '../parts/FolderPart.vue';
import MinuteField from '../parts/MinuteField.vue';
import SheetButton from '../parts/SheetButton.vue';
import { BOXES as T, describeSeal, SEALS } from './words.ts';

const { own, boxes, returned, acts } = defineProps<{
  own: Schema<'Poll'>;
  boxes: Schema<'Boxes'>;
  /** How many envelopes are recorded, from the boxes or not. */
  returned: number;
  /** Whether a teller is looking. */
  acts: boolean;
}>();
const emit = defineEmits<{ done: []; uploaded: [] }>();
const path = { community: own.community, poll: own.id };
const { fields, clear } = useDraft(`boxes/${own.id}`, {
  place: own.contact?.place ?? '',
  boxes: own.contact?.boxes?.join('、') ?? '',
  witnesses: '',
  seals: '',
  remark: '',
});
const [opened, further, entered] = [
  ref(new Date(Math.floor(serviceNow() / 60_000) * 60_000).toISOString()),
  ref(false),
  ref(false),
];
const seals = computed(() => [
  { value: 'intact', name: say(T.intact) },
  { value: 'broken', name: say(T.broken) },
]);
/** Whether two tellers have confirmed every announced box. */
const isConfirmed = computed(
  () =>
    boxes.seals.length >= Math.max(1, own.contact?.boxes?.length ?? 0) &&
    boxes.seals.every(({ tellers }) => tellers.length > 1),
);
/** A box may also hold envelopes that were recorded before the end, so fewer are no cause for a warning. */
const isEmptied = computed(() => isConfirmed.value && boxes.seals.every(({ valid, envelopes }) => valid >= envelopes));
const unrecorded = computed(() => boxes.seals.reduce((sum, { envelopes }) => sum + envelopes, 0) - returned);

const { sending, problem, wrong, key, send } = useForm();
const record = (): Promise<void> =>
  send(async () => {
    const witnesses = fields.witnesses.split(/[\n,;，；、]/).filter((name) => name.trim());
    const body = {
      opened_at: opened.value,
      place: fields.place,
      boxes: fields.boxes,
      witnesses,
      seals_intact: fields.seals === 'intact',
      remark: fields.remark,
    };
    await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/boxes', {
      params: { path, header: key(body) },
      body,
    });
    clear();
    further.value = false;
    emit('done');
  });
</script>

<template>
  <section class="card">
    <h2>{{ say(T.heading) }}</h2>
    <p v-for="(one, index) in boxes.openings" :key="index">
      {{ say(moment(one.opened_at)) }} · {{ say(one.seals_intact ? T.intact : T.broken) }} ·
      <span lang="zh-CN">{{ one.place }} · {{ one.witnesses.join('、') }} {{ one.remark }}</span>
    </p>
    <p v-for="seal in boxes.seals" :key="seal.box"
      ><strong lang="zh-CN">{{ seal.box }}</strong> {{ say(describeSeal(seal)) }}</p
    >
    <div
      v-if="acts && boxes.takes_entries && !isEmptied"
      class="panel"
      :class="{ warn: !isConfirmed || unrecorded > 0 }"
    >
      <p v-if="unrecorded > 0">{{ say(SEALS.unrecorded(unrecorded)) }}</p>
      <p v-else>{{ say(isConfirmed ? SEALS.rest : SEALS.first) }}</p>
      <RouterLink class="button" :to="linkTo('envelopes', own.community, own.id)">{{ say(SEALS.toDesk) }}</RouterLink>
    </div>
    <div
      v-if="acts || boxes.openings.length > 0"
      class="box-photos"
      :class="{ 'panel warn': boxes.photos === 0 && boxes.openings.length > 0 }"
    >
      <h3>{{ say(T.photos) }}</h3>
      <FolderPart v-bind="path" folder="boxes" :name="say(T.photos)" @changed="$emit('uploaded')" />
      <span v-if="boxes.photos === 0 && own.state !== 'filed'" class="small">{{
        say(boxes.openings.length > 0 ? T.photosNeeded : T.takePhotos)
      }}</span>
    </div>
    <form v-if="acts && (further || boxes.openings.length === 0)" @submit.prevent="record">
      <p class="hint">{{ say(T.asFound) }}</p>
      <div class="grid halves">
        <MinuteField v-model="opened" :label="say(T.time)" :wrong="wrong['opened_at']" />
        <TextField v-model="fields.place" :label="say(T.place)" :most="100" :wrong="wrong['place']" />
        <TextField v-model="fields.boxes" :label="say(T.which)" :wrong="wrong['boxes']" />
        <TextField
          v-model="fields.witnesses"
          :label="say(T.witnesses)"
          :lines="3"
          :most="800"
          :wrong="wrong['witnesses']"
        />
        <ChoiceField v-model="fields.seals" class="inline" :label="say(T.seals)" :choices="seals" />
        <TextField
          v-model="fields.remark"
          :label="say(T.remark)"
          :most="1000"
          :optional="fields.seals !== 'broken'"
          :wrong="wrong['remark']"
        />
      </div>
      <TickField v-if="boxes.takes_entries" v-model="entered">{{ say(T.allEntered) }}</TickField>
      <FormProblem :problem="problem" />
      <button type="submit" class="button main" :disabled="sending">{{ say(T.record) }}</button>
    </form>
    <p v-else-if="boxes.openings.length === 0">{{ say(T.none) }}</p>
    <p v-else>
      <SheetButton v-bind="path" sheet="boxes" :name="say(T.heading)" />
      <button v-if="acts && own.state !== 'filed'" type="button" class="quiet" @click="further = true">{{
        say(T.further)
      }}</button>
    </p>
  </section>
</template>
