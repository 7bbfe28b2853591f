<script setup lang="ts">
/** Records when and where the ballot boxes were opened, with witnesses and photos. */
import { ref } from 'vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import type { Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import FolderPart from '../parts/FolderPart.vue';
import MinuteField from '../parts/MinuteField.vue';
import SheetButton from '../parts/SheetButton.vue';
import BoxPiles from './BoxPiles.vue';
import { suggestBoxNames } from './issue.ts';
import { splitNames } from './witnesses.ts';
import { BOXES, describeSeal } from './words.ts';

const { poll, boxes } = defineProps<{ poll: Schema<'Poll'>; boxes: Schema<'Boxes'>; canRecord: boolean }>();
const emit = defineEmits<{ changed: [] }>();

const path = { community: poll.community, poll: poll.id };
const { fields, clear } = useDraft(`boxes/${poll.id}`, {
  place: poll.contact?.place ?? '',
  boxes: suggestBoxNames({ details: poll, boxes }).join('、'),
  witnesses: '',
  seals: '',
  remark: '',
});
const openedAt = ref(new Date(Math.floor(serviceNow() / 60_000) * 60_000).toISOString());
const isAddingAnother = ref(false);
const SEAL_STATES = { intact: BOXES.intact, broken: BOXES.broken };

const [record, { sending, problem, wrong, key }] = useAction(async () => {
  const witnesses = splitNames(fields.witnesses);
  const body = {
    opened_at: openedAt.value,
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
  isAddingAnother.value = false;
  emit('changed');
});
</script>

<template>
  <section class="card">
    <h2>{{ t(BOXES.heading) }}</h2>
    <p v-for="(opening, index) in boxes.openings" :key="index">
      {{ t(moment(opening.opened_at)) }} · {{ t(opening.seals_intact ? BOXES.intact : BOXES.broken) }} ·
      <span lang="zh-CN">{{ opening.place }} · {{ opening.witnesses.join('、') }} {{ opening.remark }}</span>
    </p>
    <p v-if="boxes.takes_entries && canRecord" class="panel good">{{ t(BOXES.ready) }}</p>
    <template v-for="box in boxes.boxes" v-else :key="box.box">
      <p v-if="box.seal"><strong lang="zh-CN">{{ box.box }}</strong> {{ t(describeSeal(box.seal)) }}</p>
      <BoxPiles v-if="poll.state === 'closed'" :box="box" />
    </template>
    <div
      v-if="canRecord || boxes.openings.length > 0"
      class="box-photos"
      :class="{ 'panel warn': boxes.photos === 0 && boxes.openings.length > 0 }"
    >
      <h3>{{ t(BOXES.photos) }}</h3>
      <FolderPart v-bind="path" folder="boxes" :name="t(BOXES.photos)" @changed="$emit('changed')" />
      <span v-if="boxes.photos === 0 && poll.state !== 'filed'" class="small">
        {{ t(boxes.openings.length > 0 ? BOXES.photosNeeded : BOXES.takePhotos) }}
      </span>
    </div>
    <form v-if="canRecord && (isAddingAnother || boxes.openings.length === 0)" @submit.prevent="record">
      <p class="hint">{{ t(BOXES.asFound) }}</p>
      <div class="grid halves">
        <MinuteField v-model="openedAt" :label="t(BOXES.time)" :wrong="wrong['opened_at']" />
        <TextField v-model="fields.place" :label="t(BOXES.place)" :most="100" :wrong="wrong['place']" />
        <TextField v-model="fields.boxes" :label="t(BOXES.which)" :wrong="wrong['boxes']" />
        <TextField
          v-model="fields.witnesses"
          :label="t(BOXES.witnesses)"
          :lines="3"
          :most="800"
          :wrong="wrong['witnesses']"
        />
        <ChoiceField v-model="fields.seals" class="inline" :label="t(BOXES.seals)" :choices="toChoices(SEAL_STATES)" />
        <TextField
          v-model="fields.remark"
          :label="t(BOXES.remark)"
          :most="1000"
          :optional="fields.seals !== 'broken'"
          :wrong="wrong['remark']"
        />
      </div>
      <FormProblem :problem="problem" />
      <button type="submit" class="button main" :disabled="sending">{{ t(BOXES.record) }}</button>
    </form>
    <p v-else-if="boxes.openings.length === 0">{{ t(BOXES.none) }}</p>
    <p v-else>
      <SheetButton v-bind="path" sheet="boxes" :name="t(BOXES.heading)" />
      <button v-if="canRecord && poll.state !== 'filed'" type="button" class="quiet" @click="isAddingAnother = true">
        {{ t(BOXES.further) }}
      </button>
    </p>
  </section>
</template>
