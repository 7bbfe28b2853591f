<script setup lang="ts">
/** Records when and where the ballot boxes were opened, with witnesses and photos. */
import { computed, ref } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { serviceNow } from '../../base/service.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { useDraft } from '../draft.ts';
import FolderPart from '../parts/FolderPart.vue';
import MinuteField from '../parts/MinuteField.vue';
import SheetButton from '../parts/SheetButton.vue';
import { suggestBoxNames } from './issue.ts';
import { splitNames } from './witnesses.ts';
import { BOXES as T, describeSeal } from './words.ts';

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
const seals = computed(() => [
  { value: 'intact', name: say(T.intact) },
  { value: 'broken', name: say(T.broken) },
]);

const { sending, problem, wrong, key, send } = useForm();
const record = (): Promise<void> =>
  send(async () => {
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
    <h2>{{ say(T.heading) }}</h2>
    <p v-for="(opening, index) in boxes.openings" :key="index">
      {{ say(moment(opening.opened_at)) }} · {{ say(opening.seals_intact ? T.intact : T.broken) }} ·
      <span lang="zh-CN">{{ opening.place }} · {{ opening.witnesses.join('、') }} {{ opening.remark }}</span>
    </p>
    <p v-if="boxes.takes_entries && canRecord" class="panel good">{{ say(T.ready) }}</p>
    <template v-for="{ box, seal } in boxes.boxes" v-else :key="box">
      <p v-if="seal"><strong lang="zh-CN">{{ box }}</strong> {{ say(describeSeal(seal)) }}</p>
    </template>
    <div
      v-if="canRecord || boxes.openings.length > 0"
      class="box-photos"
      :class="{ 'panel warn': boxes.photos === 0 && boxes.openings.length > 0 }"
    >
      <h3>{{ say(T.photos) }}</h3>
      <FolderPart v-bind="path" folder="boxes" :name="say(T.photos)" @changed="$emit('changed')" />
      <span v-if="boxes.photos === 0 && poll.state !== 'filed'" class="small">{{
        say(boxes.openings.length > 0 ? T.photosNeeded : T.takePhotos)
      }}</span>
    </div>
    <form v-if="canRecord && (isAddingAnother || boxes.openings.length === 0)" @submit.prevent="record">
      <p class="hint">{{ say(T.asFound) }}</p>
      <div class="grid halves">
        <MinuteField v-model="openedAt" :label="say(T.time)" :wrong="wrong['opened_at']" />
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
      <FormProblem :problem="problem" />
      <button type="submit" class="button main" :disabled="sending">{{ say(T.record) }}</button>
    </form>
    <p v-else-if="boxes.openings.length === 0">{{ say(T.none) }}</p>
    <p v-else>
      <SheetButton v-bind="path" sheet="boxes" :name="say(T.heading)" />
      <button v-if="canRecord && poll.state !== 'filed'" type="button" class="quiet" @click="isAddingAnother = true">{{
        say(T.further)
      }}</button>
    </p>
  </section>
</template>
