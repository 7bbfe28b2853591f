<script setup lang="ts">
/** Answers an owner's online request. Viewing its phone numbers and address is logged. */
import { ref, shallowRef } from 'vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { COLON, listed } from '../words.ts';
import type { ListContext } from './homes.ts';
import PhoneNumbers from './PhoneNumbers.vue';
import { APPROVALS, REQUEST, REQUEST_STEPS, REQUESTS } from './words.ts';

const { context, request } = defineProps<{ context: ListContext; request: Schema<'DoorRequest'> }>();
const emit = defineEmits<{ done: [words: Bilingual] }>();

const ROUTE = '/api/v1/communities/{community}/polls/{poll}/voter-requests/{request}';
const params = { path: { ...context.path, request: request.id } };

const contacts = shallowRef<Schema<'RequestCallbacks'>>();
const isClosing = ref(false);
const { sending, problem, send } = useForm();

const listMethods = (): (keyof typeof APPROVALS)[] =>
  contacts.value?.numbers_to_call.length ? ['call', 'video', 'in_person'] : ['video', 'in_person'];

const showContacts = (): Promise<void> =>
  send(async () => {
    contacts.value = await api.POST(`${ROUTE}/look`, { params });
  });

const approve = (address: string, method: keyof typeof APPROVALS): Promise<void> =>
  send(async () => {
    await api.POST(`${ROUTE}/approve-address`, { params, body: { address, method } });
    emit('done', REQUEST.approved);
  });

const close = (): Promise<void> =>
  send(async () => {
    await api.POST(`${ROUTE}/done`, { params });
    emit('done', REQUEST.closed);
  });
</script>

<template>
  <div class="panel">
    <p><strong>{{ t(listed(request.ways.map((way) => REQUESTS[way]))) }}</strong></p>
    <p>{{ t(REQUEST.due(moment(request.due))) }}</p>
    <p v-if="!request.with_slip && !request.has_address" class="is-warn">{{ t(REQUEST.unverified) }}</p>
    <template v-if="contacts">
      <!-- The server withholds the roll's numbers where a call to them would prove nothing. -->
      <template v-if="contacts.numbers_to_call.length > 0">
        <p>{{ t(REQUEST.check) }}</p>
        <PhoneNumbers :phones="contacts.numbers_to_call" />
      </template>
      <p v-else>{{ t(REQUEST.checkByVideo) }}</p>
      <div v-for="(callback, index) in contacts.callbacks" :key="index">
        <p>
          {{ t(REQUEST.left) }}{{ t(COLON) }}<a :href="`tel:${callback.phone}`">{{ callback.phone }}</a>
        </p>
        <p v-if="!callback.address">{{ t(REQUEST_STEPS[callback.way] ?? REQUESTS[callback.way]) }}</p>
        <template v-else>
          <p>
            {{ t(REQUEST.address) }}{{ t(COLON) }}<b lang="zh-CN">{{ callback.address }}</b>
          </p>
          <p v-if="callback.is_address_approved" class="is-good">✓ {{ t(REQUEST.approved) }}</p>
          <p v-else>
            <button
              v-for="method in listMethods()"
              :key="method"
              type="button"
              class="small-button"
              :disabled="sending"
              @click="approve(callback.address, method)"
            >
              {{ t(APPROVALS[method]) }}
            </button>
          </p>
        </template>
      </div>
    </template>
    <p v-if="isClosing" class="is-warn" role="alert">{{ t(REQUEST.closeWarning) }}</p>
    <FormProblem :problem="problem" />
    <p v-if="context.mayRecord">
      <button v-if="request.away && !contacts" type="button" class="button" :disabled="sending" @click="showContacts">
        {{ t(REQUEST.show) }}
      </button>
      <button type="button" class="button" :disabled="sending" @click="isClosing ? close() : (isClosing = true)">
        {{ t(isClosing ? REQUEST.confirmClose : REQUEST.close) }}
      </button>
    </p>
  </div>
</template>
