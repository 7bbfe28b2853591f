<script setup lang="ts">
/** Shows how the nominee's identity was verified: by SMS code, or by two staff members checking an ID document. */
import { computed } from 'vue';
import { groupedSerial } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { day } from '../calendar.ts';
import { TEXTS } from './words.ts';

const { nominee, names } = defineProps<{
  number: string;
  nominee: Schema<'Nominee'>;
  names: ReadonlyMap<string, string> | undefined;
}>();
const verifierNames = computed(() => nominee.identified_by.map((account) => names?.get(account) ?? '…').join('、'));
const isVerified = computed(() => nominee.identified_by_code || nominee.identified_by.length >= 2);

function describePhoneChange(at: string): Bilingual {
  const { zh, en } = day(at);
  return bilingual(
    `凭验证码报的名，但名册上这位业主的手机号是工作人员在 ${zh}登记或更改的，收到验证码的不一定是本人。审查以前，请当面向本人核实。`,
    `The nomination was confirmed by SMS code, but staff added or changed this owner’s phone number on ${en}. Someone else may have received the code. Ask the owner in person before you review.`,
  );
}

function describeRegistration({ approved_by: name, approved_at: at }: Schema<'NomineeRegistration'>): Bilingual {
  const { zh, en } = day(at);
  return bilingual(
    `验证码发到了业主登记时填的手机号，登记由${name}在 ${zh}确认。`,
    `The SMS code went to the number in this owner’s registration, which ${name} approved on ${en}.`,
  );
}
</script>

<template>
  <section class="card">
    <h2>{{ t(TEXTS.identity) }} <span v-if="isVerified && !nominee.phone_changed_at" class="is-good">✓</span></h2>
    <p v-if="nominee.phone_changed_at" class="panel warn">{{ t(describePhoneChange(nominee.phone_changed_at)) }}</p>
    <p v-else-if="nominee.registration">{{ t(describeRegistration(nominee.registration)) }}</p>
    <p v-else-if="nominee.identified_by_code">{{ t(TEXTS.byCode) }}</p>
    <template v-else>
      <p v-if="!isVerified">{{ t(TEXTS.byDocument) }}</p>
      <p v-if="!isVerified && nominee.is_sent_without_code">
        {{ t(TEXTS.compareReceipt) }}<strong class="keep">{{ groupedSerial(number) }}</strong>
      </p>
      <p>
        <template v-if="verifierNames">
          {{ t(TEXTS.sawIt) }}<span lang="zh-CN">{{ verifierNames }}</span>
        </template>
        <template v-else>{{ t(TEXTS.nobodySaw) }}</template>
      </p>
    </template>
  </section>
</template>
